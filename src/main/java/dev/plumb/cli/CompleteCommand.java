package dev.plumb.cli;

import dev.plumb.cli.command.Subcommand;
import dev.plumb.cli.command.Verb;
import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.ProjectOptions;
import dev.plumb.cli.option.ProjectSettings;
import dev.plumb.cli.option.ReportFile;
import dev.plumb.cli.run.Inventories;
import dev.plumb.cli.run.RunModules;
import dev.plumb.cli.run.Wiring;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Place;
import dev.plumb.language.template.Functions;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.inventory.Inventory;
import dev.plumb.project.playbook.Keyword;
import dev.plumb.project.playbook.PlaybookKeywords;
import dev.plumb.project.playbook.Task;
import dev.plumb.tool.history.RunHistory;
import dev.plumb.value.HostName;
import dev.plumb.value.Secret;
import dev.plumb.yaml.Decryption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * {@code plumb complete}: prints the words that can replace the last one, for the scripts of {@link
 * CompletionCommand}. Without any, the shell completes file names.
 */
final class CompleteCommand implements Subcommand<List<String>> {

  private static final int LATEST_RUNS = 30;

  /** Names of hosts and tags need no passwords. */
  private static final Decryption WITHOUT_PASSWORDS =
      new Decryption() {
        @Override
        public Optional<String> decrypt(String encrypted, Place place, Diagnostics problems) {
          return Optional.of("");
        }

        @Override
        public void registerSecret(Secret secret) {}
      };

  @Override
  public Usage usage() {
    return new Usage("complete", "");
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.positional(spec, "0..*", "WORD", "Words after plumb, the last of them unfinished.");
  }

  @Override
  public List<String> defaults(ParseResult given, ProcessEnvironment environment) {
    return List.of();
  }

  @Override
  public List<String> options(ParseResult given, ProcessEnvironment environment) {
    return Flags.positionals(given);
  }

  @Override
  public int run(List<String> words, ProcessEnvironment environment) {
    String last = words.isEmpty() ? "" : words.getLast();
    try {
      candidates(words, last, environment)
          .filter(word -> word.startsWith(last))
          .distinct()
          .sorted()
          .forEach(environment.out()::println);
    } catch (BadInputException _) {
      // An unfinished command line or a broken file has nothing to complete.
    }
    return ExitStatus.DONE.number();
  }

  private static Stream<String> candidates(
      List<String> words, String last, ProcessEnvironment environment) {
    if (words.size() < 2) {
      return Cli.commandNames().stream();
    }
    CommandLine plumb = Cli.commandLine(words.getFirst());
    CommandLine command = plumb.getSubcommands().get(words.getFirst());
    if (command == null) {
      return Stream.of();
    }
    String previous = words.get(words.size() - 2);
    // picocli also finds an option by its name without dashes.
    OptionSpec option =
        previous.startsWith("-") ? command.getCommandSpec().findOption(previous) : null;
    if (option != null && option.arity().max() > 0) {
      return values(Flags.name(option), words, plumb, environment);
    }
    if (last.startsWith("-")) {
      return command.getCommandSpec().options().stream().map(Flags::name);
    }
    List<String> verbs =
        ((Subcommand<?>) command.getCommandSpec().userObject())
            .verbs().stream().map(Verb::name).toList();
    Optional<String> verb =
        words.subList(1, words.size() - 1).stream().filter(verbs::contains).findFirst();
    if (verb.isEmpty() && !verbs.isEmpty()) {
      return verbs.stream();
    }
    return switch (words.getFirst() + verb.map(name -> " " + name).orElse("")) {
      case "run", "facts", "unlock", "inventory host" -> hosts(words, plumb, environment);
      case "doc" ->
          Stream.of(
                  modules(environment),
                  PlaybookKeywords.all().stream().map(Keyword::name),
                  Functions.names().stream())
              .flatMap(names -> names);
      case "runs show", "runs diff" -> runs(environment);
      case "help" -> Cli.commandNames().stream();
      case "completion" -> Stream.of("bash", "zsh", "fish");
      case "lab" -> Stream.of("up", "down", "status", "ssh");
      default -> Stream.of();
    };
  }

  private static Stream<String> values(
      String option, List<String> words, CommandLine plumb, ProcessEnvironment environment) {
    return switch (option) {
      case "--limit", "--host" -> hosts(words, plumb, environment);
      case "--module-name" -> modules(environment);
      case "--tags", "--skip-tags" ->
          tasks(words, environment).flatMap(task -> task.inherited().tags().stream());
      case "--start-at-task", "--ignore" ->
          tasks(words, environment).map(task -> task.name().toString());
      case "--resume" -> runs(environment);
      case "--report" -> Stream.of(ReportFile.Format.values()).map(format -> format + "=");
      case "--color" -> Stream.of("auto", "always", "never");
      case "--connection" -> Stream.of("ssh", "local");
      case "--host-keys" -> Stream.of("strict", "accept-new", "off");
      default -> Stream.of();
    };
  }

  private static Stream<String> modules(ProcessEnvironment environment) {
    return new ModuleRegistry(RunModules.find(environment)).names().stream();
  }

  private static Stream<String> runs(ProcessEnvironment environment) {
    return Stream.concat(
        Stream.of(RunHistory.LAST), new RunHistory(environment).ids().stream().limit(LATEST_RUNS));
  }

  private static Stream<Task> tasks(List<String> words, ProcessEnvironment environment) {
    List<Path> playbooks =
        words.subList(1, words.size() - 1).stream()
            .filter(word -> word.matches(".*\\.ya?ml"))
            .map(environment.workingDirectory()::resolve)
            .filter(Files::isRegularFile)
            .toList();
    return Wiring.playbooks(
            playbooks,
            new ModuleRegistry(RunModules.find(playbooks, environment)),
            WITHOUT_PASSWORDS,
            ProjectOptions.DEFAULT,
            Map.of())
        .stream()
        .flatMap(playbook -> playbook.plays().stream())
        .flatMap(play -> play.tasks().stream());
  }

  /** Returns the hosts and groups of the inventory that the words or the settings name. */
  private static Stream<String> hosts(
      List<String> words, CommandLine plumb, ProcessEnvironment environment) {
    // The command line is not finished.
    plumb.getCommandSpec().parser().collectErrors(true);
    plumb
        .getSubcommands()
        .values()
        .forEach(each -> each.getCommandSpec().parser().collectErrors(true));
    ParseResult given =
        plumb.parseArgs(words.subList(0, words.size() - 1).toArray(String[]::new)).subcommand();
    List<String> inventories = new ArrayList<>(HostOptions.inventory(given));
    List<String> settings = ProjectSettings.asArguments(given, environment);
    for (int i = 0; i + 1 < settings.size(); i++) {
      if (settings.get(i).equals("--inventory")) {
        inventories.add(settings.get(i + 1));
      }
    }
    Inventory inventory =
        Inventories.listing(inventories, WITHOUT_PASSWORDS, ProjectOptions.DEFAULT, environment)
            .inventory();
    return Stream.concat(
        inventory.hosts().stream().map(HostName::value), inventory.groups().keySet().stream());
  }
}
