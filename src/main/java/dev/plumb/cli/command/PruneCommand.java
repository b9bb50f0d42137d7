package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.ReportOptions;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.RunOptions;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.prune.Prune;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code plumb prune}. */
public final class PruneCommand implements Subcommand<PruneCommand.Options> {
  /** The options of the command. */
  public record Options(
      PlaybookCommand.Options run, List<String> named, List<String> forgotten, boolean confirmed) {}

  @Override
  public Usage usage() {
    return new Usage(
        "prune", "Remove leftovers of a playbook, and what is undeclared in its places.");
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.positional(
        spec, "0..*", "PLAYBOOK", "Playbooks, as they were applied" + MainPlaybook.DEFAULT);
    Flags.flag(
        spec, "Only show what would be removed; exit status 2 if there is any.", "-C", "--check");
    Flags.flag(spec, "Remove without asking; required without a terminal.", "-y", "--yes");
    declareNames(spec);
    PlaybookCommand.declareSafe(spec);
    HostOptions.declare(spec);
    HostOptions.declareFleet(spec);
    PlaybookCommand.declareTags(spec);
    ReportOptions.declare(spec);
  }

  static void declareNames(CommandSpec spec) {
    Flags.values(
        spec,
        "PATTERN",
        "Also remove these accounts, packages or doubtful leftovers.",
        PlaybookCommand.ALSO);
    Flags.values(
        spec, "PATTERN", "Keep these leftovers, and no longer list them.", PlaybookCommand.FORGET);
  }

  @Override
  public List<String> implied(ParseResult given, ProcessEnvironment environment) {
    return MainPlaybook.unlessNamed(given, environment);
  }

  @Override
  public Options options(ParseResult given, ProcessEnvironment environment) {
    boolean check = Flags.has(given, "--check");
    boolean confirmed = Flags.has(given, "--yes");
    if (!check && !confirmed && !environment.prompter().isInteractive()) {
      throw new BadInputException(
          "No terminal to ask on",
          "A prune asks before it removes anything. Look at the list with -C, then add --yes.");
    }
    PlaybookCommand.Options run =
        PlaybookCommand.read(
            Flags.positionals(given),
            check ? RunOptions.Mode.CHECK : RunOptions.Mode.APPLY,
            given,
            environment);
    if (!run.hosts().run().records().findsLeftovers()) {
      throw new BadInputException(
          "Prune with tags",
          "Only all tasks together show what a playbook declares. Remove --tags and --skip-tags, also from the settings.");
    }
    return new Options(run, Flags.all(given, "--also"), Flags.all(given, "--forget"), confirmed);
  }

  @Override
  public int run(Options options, ProcessEnvironment environment) {
    return LoadedProject.run(options.run(), environment, project -> runOnHosts(options, project));
  }

  private static int runOnHosts(Options options, LoadedProject project) {
    ProcessEnvironment environment = project.runner().environment();
    return withFormerHosts(project)
        .reverse(prompter ->
            new Prune(
                options.named(),
                options.forgotten(),
                count ->
                    options.confirmed()
                        || prompter
                            .prompt(
                                "Remove %d leftover%s? (y/N) "
                                    .formatted(count, count == 1 ? "" : "s"),
                                false)
                            .orElse("")
                            .strip()
                            .matches("(?i)y|yes"),
                new OtherPlaybooks(options.run().hosts(), environment).around(project.playbooks()),
                false));
  }

  /** A limit that matches no host of any play selects hosts that have left the playbook. */
  private static LoadedProject withFormerHosts(LoadedProject project) {
    RunOptions run = project.runner().hosts().run();
    List<Play> plays = project.playbooks().stream().flatMap(each -> each.plays().stream()).toList();
    Function<Object, List<HostName>> match =
        pattern -> project.inventory().current().match(pattern.toString(), Place.NONE, _ -> {});
    Set<HostName> limited = Set.copyOf(run.limit().map(match).orElse(List.of()));
    if (limited.isEmpty()
        || plays.isEmpty()
        || plays.stream()
            .map(
                project.engine(_ -> {}).hostPatterns(project.playbooks(), project.inventory(), run))
            .anyMatch(hosts -> !Collections.disjoint(limited, match.apply(hosts)))) {
      return project;
    }
    List<Playbook> playbooks = new ArrayList<>(project.playbooks());
    Playbook last = playbooks.removeLast();
    playbooks.add(
        new Playbook(
            last.file(),
            Stream.concat(last.plays().stream(), Stream.of(project.allHosts())).toList(),
            last.warnings()));
    return new LoadedProject(project.runner(), playbooks, project.inventory());
  }
}
