package dev.plumb.cli.command;

import dev.plumb.cli.option.ExtraVars;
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
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.inventory.Inventory;
import dev.plumb.protect.undo.SavedRun;
import dev.plumb.report.terminal.TextTable;
import dev.plumb.tool.history.GitCheckout;
import dev.plumb.tool.history.RecordedRun;
import dev.plumb.tool.history.RunHistory;
import dev.plumb.value.HostName;
import dev.plumb.value.Secret;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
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

/**
 * {@code plumb undo}. The hosts know the runs and their owners; the local history only supplies
 * options.
 */
public final class UndoCommand implements Subcommand<UndoCommand.Options> {
  private static final String PLAYBOOK = "--playbook";

  private static final String INVENTORY = "--inventory";
  private static final String VAULT = "--vault-password-file";

  /** Marks an inventory that the history has supplied. */
  private static final String RECALLED = "--recalled-inventory";

  /** The run whose options the history has supplied. */
  private static final String RECALLED_RUN = "--recalled-run";

  // These repeat what the user has typed, which the merged options no longer show.
  private static final String OWN_INVENTORY = "--own-inventory";
  private static final String OWN_VARS = "--own-vars";

  /**
   * The options of the command.
   *
   * @param id empty to list the runs
   * @param recalledRun the run whose options the history has supplied
   * @param ownVariables the names of those that the user has given
   */
  public record Options(
      PlaybookCommand.Options run,
      Optional<String> id,
      boolean partial,
      boolean hasRecalledInventory,
      boolean hasOwnInventory,
      Optional<String> recalledRun,
      Set<String> ownVariables) {}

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
    for (String flag : List.of(RECALLED, OWN_INVENTORY)) {
      spec.addOption(OptionSpec.builder(flag).type(boolean.class).arity("0").hidden(true).build());
    }
    spec.addOption(OptionSpec.builder(RECALLED_RUN).type(String.class).hidden(true).build());
    spec.addOption(OptionSpec.builder(OWN_VARS).type(int.class).hidden(true).build());
    PlaybookCommand.declareSafe(spec);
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
    // The options of the user's last run also lead to the hosts of a colleague's.
    boolean isLast = id.equals(RunHistory.LAST) || history.find(id).isEmpty();
    // Like every other command, the list is for the project's own inventory, and so are its IDs.
    List<String> inventory =
        isLast
                && !Flags.positionals(given).contains(RunHistory.LAST)
                && !Flags.has(given, INVENTORY)
            ? usualInventory(Flags.has(given, "--ansible"), environment)
            : HostOptions.inventory(given);
    Optional<RecordedRun> recalled =
        (isLast ? history.ids().stream() : Stream.of(id))
            .flatMap(each -> history.find(each).stream())
            .filter(run ->
                !run.isCheck()
                    && !run.command().isEmpty()
                    && run.end()
                        .map(end ->
                            end.hosts().values().stream()
                                .anyMatch(host -> host.changed() + host.failed() > 0))
                        .orElse(true))
            .filter(run -> !isLast || mayBeLast(run.command(), inventory, environment))
            .findFirst();
    List<String> command = recalled.map(RecordedRun::command).orElse(List.of(""));
    List<String> words = new ArrayList<>();
    if (List.of("apply", "up", "prune", "watch").contains(command.getFirst())) {
      command.stream()
          .skip(1)
          .takeWhile(word -> !word.startsWith("-"))
          .filter(file -> Files.exists(Path.of(file)))
          .forEach(file -> words.addAll(List.of(PLAYBOOK, file)));
    }
    List<String> settings = ProjectSettings.asArguments(given, environment);
    CommandSpec repeated = CommandSpec.create();
    HostOptions.declareRepeated(repeated);
    words.addAll(
        select(
            command,
            given,
            // The vault may have got another password since.
            option ->
                option.equals(PLAYBOOK)
                    || (repeated.findOption(option) != null
                        && !(option.equals(VAULT) && settings.contains(VAULT)))));
    if (words.contains(INVENTORY) && !Flags.has(given, INVENTORY)) {
      words.add(RECALLED);
    }
    recalled.ifPresent(run -> words.addAll(List.of(RECALLED_RUN, run.id())));
    words.addAll(List.of(OWN_VARS, Integer.toString(Flags.all(given, "--extra-vars").size())));
    if (Flags.has(given, INVENTORY)) {
      words.add(OWN_INVENTORY);
    }
    List<String> recorded = RunWords.withoutRepeated(words, given);
    return Stream.concat(
            recorded.stream(),
            select(settings, given, option -> !recorded.contains(option)).stream())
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
    PlaybookCommand.Options run =
        PlaybookCommand.read(
            Flags.all(given, PLAYBOOK),
            Flags.has(given, "--check") ? RunOptions.Mode.CHECK : RunOptions.Mode.APPLY,
            given,
            environment);
    List<String> variables = Flags.all(given, "--extra-vars");
    return new Options(
        run,
        Flags.positionals(given).stream().findFirst(),
        Flags.has(given, "--partial"),
        Flags.has(given, RECALLED),
        Flags.has(given, OWN_INVENTORY),
        Flags.text(given, RECALLED_RUN),
        ExtraVars.read(
                variables.subList(
                    variables.size() - given.matchedOptionValue(OWN_VARS, 0), variables.size()),
                environment,
                run.hosts().vault(),
                run.hosts().project().language())
            .keySet());
  }

  @Override
  public int run(Options options, ProcessEnvironment environment) {
    return LoadedProject.run(options.run(), environment, project -> runOnHosts(options, project));
  }

  private static int runOnHosts(Options options, LoadedProject project) {
    HostOptions hosts = options.run().hosts();
    ProcessEnvironment environment = project.runner().environment();
    KeptRuns kept = new KeptRuns(project, options.id().isEmpty());
    GitCheckout checkout = Wiring.checkout(project.playbooks(), hosts, environment);
    if (options.id().isEmpty()) {
      return list(kept, checkout, hosts, environment);
    }
    boolean isLast = options.id().get().equals(RunHistory.LAST);
    if (kept.isEmpty() && !kept.problems().isEmpty()) {
      return giveUp(
          kept,
          "If a playbook or its group_vars have the login, name it with --playbook.",
          environment);
    }
    if (isLast && options.hasRecalledInventory()) {
      requireOneInventory(options.run(), kept, environment);
    }
    SavedRun run =
        isLast
            ? kept.last(
                checkout.identities(),
                each -> !RunToUndo.playbooks(each, checkout).isEmpty(),
                each ->
                    !options.hasOwnInventory()
                        || !checkout.isOtherInventory(each.owner().inventory()))
            : kept.find(options.id().get());
    RunToUndo chosen = new RunToUndo(options, project, kept, run);
    if (isLast && options.hasOwnInventory() && chosen.otherInventory().isPresent()) {
      return giveUp(
          kept,
          "The hosts have kept no run of this inventory. For one of another inventory, leave out -i:"
              + kept.candidates(),
          environment);
    }
    if (isLast
        && kept.lacksHosts()
        && (!chosen.sparesDownHosts() || chosen.mayBeFollowedOnDownHosts())) {
      return giveUp(
          kept,
          "The last run may be on a host that does not answer. Name the run by its ID, or the other hosts with --limit.",
          environment);
    }
    if (isLast
        && (hosts.run().limit().isEmpty()
            || kept.hosts().containsAll(project.inventory().current().hosts()))) {
      Set<String> ofOthers =
          kept.undoable().stream()
              .filter(each -> checkout.isOtherInventory(each.owner().inventory()))
              .map(SavedRun::id)
              .collect(Collectors.toSet());
      requireLatest(
          run, kept.hosts(), project.inventory().current(), new RunHistory(environment), ofOthers);
    }
    RunToUndo ready = chosen.withItsInventory();
    ready
        .heading()
        .forEach(line -> environment.err().println(environment.redaction().filter(line)));
    warnOfMissingHosts(run, ready.project().inventory().current(), environment);
    return ready.undo();
  }

  private static int giveUp(KeptRuns kept, String remedy, ProcessEnvironment environment) {
    environment.printProblems(kept.problems());
    environment.err().println("plumb: nothing was undone. " + remedy);
    return (kept.lacksHosts() ? ExitStatus.UNREACHABLE : ExitStatus.REFUSED).number();
  }

  private static int list(
      KeptRuns kept, GitCheckout checkout, HostOptions hosts, ProcessEnvironment environment) {
    environment.out().println(RunToUndo.inventory(hosts, environment));
    List<SavedRun> all = kept.undoable();
    Set<String> recorded = Set.copyOf(new RunHistory(environment).ids());
    Set<String> projects = new HashSet<>(checkout.identities());
    all.stream()
        .filter(run -> recorded.contains(run.id()))
        .forEach(run -> projects.add(run.project()));
    List<SavedRun> own =
        all.stream()
            .filter(run -> projects.contains(run.project()) || checkout.has(run.by().commit()))
            .toList();
    // A directory without a name and without git may be a copy of any project, or of none.
    List<SavedRun> shown =
        hosts.run().verbosity() > 0 || (own.isEmpty() && checkout.identities().size() == 1)
            ? all
            : own;
    shown.stream()
        .map(run -> environment.redaction().filter(kept.describeWithChanges(run)))
        .flatMap(line ->
            environment.terminals().out() ? TextTable.wrapped(line).stream() : Stream.of(line))
        .forEach(environment.out()::println);
    if (shown.size() < all.size()) {
      environment
          .err()
          .println(
              "Runs of other projects: %d. Add -v to list them."
                  .formatted(all.size() - shown.size()));
    }
    if (all.isEmpty() && kept.problems().isEmpty()) {
      environment.out().println("The hosts have kept no former state.");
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
        .filter(host ->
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
   * @param ofOthers the runs that are known to have had another inventory
   */
  private static void requireLatest(
      SavedRun run,
      Set<HostName> asked,
      Inventory inventory,
      RunHistory history,
      Set<String> ofOthers) {
    for (String id : history.ids()) {
      Map<HostName, HostSummary> hosts =
          id.compareTo(run.id()) > 0 && !ofOthers.contains(id)
              ? hostsOfApply(id, history)
              : Map.of();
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

  private static List<String> latestInventory(RunHistory history) {
    return history.ids().stream()
        .limit(1)
        .flatMap(id -> history.find(id).stream())
        .flatMap(run -> values(run.command(), INVENTORY).stream())
        .distinct()
        .toList();
  }
}
