package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.ProjectSettings;
import dev.plumb.cli.option.ReportOptions;
import dev.plumb.cli.option.RunWords;
import dev.plumb.cli.run.Inventories;
import dev.plumb.cli.run.Wiring;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.undo.SavedRun;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.inventory.Inventory;
import dev.plumb.reversal.Reversal;
import dev.plumb.tool.history.GitCheckout;
import dev.plumb.tool.history.RecordedRun;
import dev.plumb.tool.history.RunHistory;
import dev.plumb.value.HostName;
import dev.plumb.value.Secret;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** {@code plumb undo}. The hosts know the runs; the local history only supplies their options. */
public final class UndoCommand implements Subcommand<UndoCommand.Options> {
  private static final String PLAYBOOK = "--playbook";

  private static final String INVENTORY = "--inventory";

  /** Marks an inventory that the history has supplied. */
  private static final String RECALLED = "--recalled-inventory";

  /**
   * The options of the command.
   *
   * @param id empty to list the runs
   */
  public record Options(
      PlaybookCommand.Options run,
      Optional<String> id,
      boolean partial,
      boolean hasRecalledInventory) {}

  @Override
  public Usage usage() {
    return new Usage("undo", "Return what a run has changed to its former state.");
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.positional(
        spec, "0..1", "RUN", "ID of the run, or last: the latest one that hosts have kept.");
    Flags.flag(
        spec, "Only show what would be restored; exit status 2 if there is any.", "-C", "--check");
    Flags.flag(spec, "Undo the rest of a run that cannot be undone as a whole.", "--partial");
    Flags.values(
        spec, "FILE", "Playbook with the connections and handlers (default: the run's).", PLAYBOOK);
    Flags.flag(spec, "List the runs that the hosts can undo.", "--list");
    spec.addOption(
        OptionSpec.builder(RECALLED).type(boolean.class).arity("0").hidden(true).build());
    HostOptions.declare(spec);
    HostOptions.declareFleet(spec);
    ReportOptions.declare(spec);
  }

  @Override
  public List<String> defaults(ParseResult given, ProcessEnvironment environment) {
    RunHistory history = new RunHistory(environment);
    if (Flags.positionals(given).isEmpty() != Flags.has(given, "--list")) {
      throw new BadInputException("Bad usage", "Give either the ID of a run, or last, or --list.");
    }
    String id = Flags.positionals(given).stream().findFirst().orElse(RunHistory.LAST);
    // Like every other command, the list is for the project's own inventory.
    List<String> inventory =
        Flags.has(given, "--list") && !Flags.has(given, INVENTORY)
            ? usualInventory(Flags.has(given, "--ansible"), environment)
            : HostOptions.inventory(given);
    List<String> command =
        (id.equals(RunHistory.LAST) ? history.ids().stream() : Stream.of(id))
            .flatMap(each -> history.find(each).stream())
            .filter(
                run ->
                    !run.isCheck()
                        && !run.command().isEmpty()
                        && run.end()
                            .map(
                                end ->
                                    end.hosts().values().stream()
                                        .anyMatch(host -> host.changed() + host.failed() > 0))
                            .orElse(true))
            .map(RecordedRun::command)
            .filter(
                words -> !id.equals(RunHistory.LAST) || mayBeLast(words, inventory, environment))
            .findFirst()
            .orElse(List.of(""));
    List<String> words = new ArrayList<>();
    if (List.of("apply", "up", "prune", "watch").contains(command.getFirst())) {
      command.stream()
          .skip(1)
          .takeWhile(word -> !word.startsWith("-"))
          .filter(file -> Files.exists(Path.of(file)))
          .forEach(file -> words.addAll(List.of(PLAYBOOK, file)));
    }
    CommandSpec repeated = CommandSpec.create();
    HostOptions.declareRepeated(repeated);
    words.addAll(
        select(
            command,
            given,
            option -> option.equals(PLAYBOOK) || repeated.findOption(option) != null));
    if (words.contains(INVENTORY) && !Flags.has(given, INVENTORY)) {
      words.add(RECALLED);
    }
    List<String> recorded = RunWords.withoutRepeated(words, given);
    return Stream.concat(
            recorded.stream(),
            select(
                ProjectSettings.asArguments(given, environment),
                given,
                option -> !recorded.contains(option))
                .stream())
        .toList();
  }

  /** A plain ad hoc command saves nothing, and the options of another inventory do not fit. */
  private static boolean mayBeLast(
      List<String> command, List<String> inventory, ProcessEnvironment environment) {
    List<String> own = values(command, INVENTORY);
    return !(command.getFirst().equals("run")
            && Set.of("command", "shell", "raw").containsAll(values(command, "--module-name")))
        && (inventory.isEmpty() || own.isEmpty() || areSame(own, inventory, environment));
  }

  private static List<String> values(List<String> words, String option) {
    return IntStream.range(1, words.size())
        .filter(i -> words.get(i - 1).equals(option))
        .mapToObj(words::get)
        .toList();
  }

  private static boolean areSame(
      List<String> one, List<String> other, ProcessEnvironment environment) {
    Function<List<String>, Set<Path>> paths =
        names ->
            names.stream()
                .map(name -> environment.workingDirectory().resolve(name).normalize())
                .collect(Collectors.toSet());
    return paths.apply(one).equals(paths.apply(other));
  }

  private static List<String> usualInventory(boolean isAnsible, ProcessEnvironment environment) {
    List<String> set = ProjectSettings.inventory(isAnsible, environment);
    return set.isEmpty() ? Inventories.sourcesOrNone(set, Inventories.DEFAULT, environment) : set;
  }

  /** Returns some options with their values. Secrets are not recorded. */
  private static List<String> select(
      List<String> words, ParseResult given, Predicate<String> wanted) {
    List<String> kept = new ArrayList<>();
    for (int i = 0; i < words.size(); i++) {
      OptionSpec option =
          words.get(i).startsWith("--") ? given.commandSpec().findOption(words.get(i)) : null;
      if (option != null && wanted.test(words.get(i))) {
        List<String> both =
            words.subList(i, Math.min(words.size(), i + (option.arity().max() == 0 ? 1 : 2)));
        kept.addAll(both.getLast().contains(Secret.MASK) ? List.of() : both);
      }
    }
    return kept;
  }

  @Override
  public Options options(ParseResult given, ProcessEnvironment environment) {
    return new Options(
        PlaybookCommand.read(
            Flags.all(given, PLAYBOOK),
            Flags.has(given, "--check") ? RunOptions.Mode.CHECK : RunOptions.Mode.APPLY,
            given,
            environment),
        Flags.positionals(given).stream().findFirst(),
        Flags.has(given, "--partial"),
        Flags.has(given, RECALLED));
  }

  @Override
  public int run(Options options, ProcessEnvironment environment) {
    return LoadedProject.run(options.run(), environment, project -> runOnHosts(options, project));
  }

  private static int runOnHosts(Options options, LoadedProject project) {
    HostOptions hosts = options.run().hosts();
    ProcessEnvironment environment = project.runner().environment();
    KeptRuns kept = new KeptRuns(project);
    List<String> sources =
        Inventories.sourcesOrNone(hosts.inventory(), Inventories.DEFAULT, environment);
    String inventory =
        "Inventory: " + (sources.isEmpty() ? "only localhost" : String.join(" ", sources));
    if (options.id().isEmpty()) {
      return list(kept, inventory, environment);
    }
    boolean isLast = options.id().get().equals(RunHistory.LAST);
    // The latest run may be on the host that does not answer.
    if ((kept.isEmpty() && !kept.problems().isEmpty()) || (kept.lacksHosts() && isLast)) {
      environment.printProblems(kept.problems());
      environment
          .err()
          .println(
              "plumb: nothing was undone. Name the run by its ID, or the other hosts with --limit.");
      return (kept.lacksHosts() ? ExitStatus.UNREACHABLE : ExitStatus.REFUSED).number();
    }
    if (isLast && options.hasRecalledInventory()) {
      requireOneInventory(options.run(), kept, environment);
    }
    GitCheckout checkout = Wiring.checkout(project.playbooks(), hosts, environment);
    SavedRun run =
        isLast
            ? kept.last(checkout.identities(), each -> !playbooks(each, checkout).isEmpty())
            : kept.find(options.id().get());
    if (isLast
        && (hosts.run().limit().isEmpty()
            || kept.hosts().containsAll(project.inventory().current().hosts()))) {
      requireLatest(run, kept.hosts(), project.inventory().current(), new RunHistory(environment));
    }
    Optional<SavedRun> resumed = kept.unfinishedUndoOf(run);
    List<String> heading =
        new ArrayList<>(
            List.of(
                (resumed.isPresent() ? "Finishing the undo of " : "Undo of ") + kept.describe(run),
                inventory));
    kept.emptyAfter(run)
        .forEach(
            later ->
                heading.add("A later run has saved nothing and stays: " + kept.describe(later)));
    heading.forEach(line -> environment.err().println(environment.redaction().apply(line)));
    warnOfMissingHosts(run, project.inventory().current(), environment);
    List<Path> files = playbooks(run, checkout);
    return (files.isEmpty() || checkout.playbook().equals(run.by().playbook())
            ? project
            : LoadedProject.of(options.run(), files, environment))
        .reverse(_ -> new Reversal.Undo(run, project.allHosts(), resumed, options.partial()));
  }

  private static int list(KeptRuns kept, String inventory, ProcessEnvironment environment) {
    environment.out().println(inventory);
    kept.undoable()
        .forEach(
            run -> environment.out().println(environment.redaction().apply(kept.describe(run))));
    if (kept.undoable().isEmpty() && kept.problems().isEmpty()) {
      environment
          .out()
          .println("The hosts have kept no former state. The setting keep_undo lets them.");
    }
    environment.printProblems(kept.problems());
    return (kept.lacksHosts() ? ExitStatus.UNREACHABLE : ExitStatus.DONE).number();
  }

  /** Refuses if the inventory that every other command would use has another last run. */
  private static void requireOneInventory(
      PlaybookCommand.Options run, KeptRuns recalled, ProcessEnvironment environment) {
    HostOptions hosts = run.hosts();
    List<String> usual = usualInventory(hosts.project().isAnsible(), environment);
    if (usual.isEmpty()) {
      usual = latestInventory(new RunHistory(environment));
    }
    if (usual.isEmpty() || areSame(usual, hosts.inventory(), environment)) {
      return;
    }
    KeptRuns others;
    try {
      others =
          new KeptRuns(LoadedProject.of(run, hosts.withInventory(usual), List.of(), environment));
    } catch (BadInputException e) {
      if (hosts.run().limit().isEmpty()) {
        throw e;
      }
      // The limit names hosts that only the recalled inventory has.
      return;
    }
    if (others.lacksHosts()
        || others.undoable().stream()
            .limit(1)
            .anyMatch(last -> !recalled.undoable().contains(last))) {
      throw new BadInputException(
          "Last run is ambiguous",
          "Your last change had another inventory than the project or your last command. Choose one with -i.\nWith -i %s:%s\nWith -i %s:%s"
              .formatted(
                  String.join(" -i ", hosts.inventory()),
                  recalled.candidates(),
                  String.join(" -i ", usual),
                  others.candidates()
                      + (others.lacksHosts() ? "\n    Some hosts do not answer." : "")));
    }
  }

  /** Only the history has the hosts that add_host created, or that have left the inventory. */
  private static List<String> missingHosts(Map<HostName, HostSummary> ofRun, Inventory inventory) {
    return ofRun.entrySet().stream()
        .filter(
            host ->
                host.getValue().changed() + host.getValue().failed() > 0
                    && !inventory.vars().containsKey(host.getKey()))
        .map(host -> host.getKey().value())
        .filter(name -> !name.equals("localhost"))
        .toList();
  }

  private static Map<HostName, HostSummary> hostsOfApply(String id, RunHistory history) {
    return history
        .find(id)
        .filter(run -> !run.isCheck())
        .flatMap(RecordedRun::end)
        .<Map<HostName, HostSummary>>map(end -> end.hosts())
        .orElse(Map.of());
  }

  /**
   * @param asked the hosts of the undo; a run without any of them had another inventory
   */
  private static void requireLatest(
      SavedRun run, Set<HostName> asked, Inventory inventory, RunHistory history) {
    for (String id : history.ids()) {
      Map<HostName, HostSummary> hosts =
          id.compareTo(run.id()) > 0 ? hostsOfApply(id, history) : Map.of();
      List<String> missing = missingHosts(hosts, inventory);
      if (!missing.isEmpty() && !Collections.disjoint(asked, hosts.keySet())) {
        throw new BadInputException(
            "Last run on other hosts",
            "Run %s changed or failed on %s, which the inventory lacks. Add them to it, or name the earlier run %s by its ID."
                .formatted(id, String.join(", ", missing), run.id()));
      }
    }
  }

  private static void warnOfMissingHosts(
      SavedRun run, Inventory inventory, ProcessEnvironment environment) {
    List<String> missing =
        missingHosts(hostsOfApply(run.id(), new RunHistory(environment)), inventory);
    if (!missing.isEmpty()) {
      environment.printProblems(
          List.of(
              Diagnostic.warning(
                  "Hosts not undone",
                  Place.NONE,
                  "The run also changed or failed on %s, which the inventory lacks. Undo run %s again with an inventory that has them with their groups and variables, and select them with --limit."
                      .formatted(String.join(", ", missing), run.id()))));
    }
  }

  /** Returns the run's playbooks if this project has them. A host must not name other files. */
  private static List<Path> playbooks(SavedRun run, GitCheckout checkout) {
    return Stream.of(run.by().playbook().split(","))
        .filter(name -> name.matches("[^\\p{Cntrl}]+\\.ya?ml"))
        .map(name -> checkout.root().resolve(name).normalize())
        .filter(file -> file.startsWith(checkout.root()) && Files.isRegularFile(file))
        .toList();
  }

  private static List<String> latestInventory(RunHistory history) {
    return history.ids().stream()
        .limit(1)
        .flatMap(id -> history.find(id).stream())
        .flatMap(run -> values(run.command(), INVENTORY).stream())
        .distinct()
        .toList();
  }
}
