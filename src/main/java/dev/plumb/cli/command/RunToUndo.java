package dev.plumb.cli.command;

import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.run.Inventories;
import dev.plumb.cli.run.Wiring;
import dev.plumb.engine.RunOptions;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.protect.Undo;
import dev.plumb.protect.undo.SavedRun;
import dev.plumb.tool.history.GitCheckout;
import dev.plumb.tool.history.RecordedRun;
import dev.plumb.tool.history.RunHistory;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A run that hosts have kept, and how its undo gets the playbooks, inventory and variables that it
 * had.
 */
record RunToUndo(UndoCommand.Options options, LoadedProject project, KeptRuns kept, SavedRun run) {

  private HostOptions hosts() {
    return project.runner().hosts();
  }

  private ProcessEnvironment environment() {
    return project.runner().environment();
  }

  private GitCheckout checkout() {
    return Wiring.checkout(project.playbooks(), hosts(), environment());
  }

  /** Returns a run's playbooks if this project has them. A host must not name other files. */
  static List<Path> playbooks(SavedRun run, GitCheckout checkout) {
    return within(checkout, run.by().playbook())
        .filter(file -> file.toString().matches(".*\\.ya?ml") && Files.isRegularFile(file))
        .toList();
  }

  private static Stream<Path> within(GitCheckout checkout, String names) {
    return Stream.of(names.split(","))
        .filter(name -> name.matches("[^\\p{Cntrl}]+"))
        .map(name -> checkout.root().resolve(name).normalize())
        .filter(file -> file.startsWith(checkout.root()));
  }

  private boolean hasItsPlaybooks() {
    return playbooks(run, checkout()).isEmpty()
        || checkout().playbook().equals(run.by().playbook());
  }

  private List<Path> playbooks() {
    return hasItsPlaybooks()
        ? project.playbooks().stream().map(each -> Path.of(each.file())).toList()
        : playbooks(run, checkout());
  }

  /**
   * Returns the run's inventory, if it is another one of the project. A host must not name a
   * program.
   */
  private Optional<List<String>> itsInventory() {
    String names = run.owner().inventory();
    List<Path> sources = within(checkout(), names).filter(RunToUndo::hasNoProgram).toList();
    Path working = environment().workingDirectory().toAbsolutePath();
    // The working directory of the process is another one only in tests, and in a warm run.
    boolean isHere = working.equals(Path.of("").toAbsolutePath());
    return Optional.of(
            sources.stream()
                .map(file -> (isHere ? working.relativize(file) : file).toString())
                .toList())
        .filter(_ ->
            checkout().isOtherInventory(names) && sources.size() == names.split(",", -1).length);
  }

  private static boolean hasNoProgram(Path source) {
    return Files.isDirectory(source)
        ? LintTargets.entries(source).stream().allMatch(RunToUndo::hasNoProgram)
        : !Files.isExecutable(source);
  }

  /** Changes to the run's inventory, unless the user has named one. */
  RunToUndo withItsInventory() {
    return itsInventory()
        .filter(_ -> !options.hasOwnInventory())
        .map(sources -> {
          LoadedProject its =
              LoadedProject.of(
                  options.run(), hosts().withInventory(sources), playbooks(), environment());
          return new RunToUndo(options, its, new KeptRuns(its), run);
        })
        .orElse(this);
  }

  /** Returns the run's inventory if the handlers would get the variables of another one. */
  Optional<String> otherInventory() {
    String names = run.owner().inventory();
    if (!checkout().isOtherInventory(names)) {
      return Optional.of(names)
          .filter(_ -> checkout().lacksInventory(names) && !options.hasOwnInventory());
    }
    // Hosts that add_host has created need an inventory of their own.
    boolean hasHosts =
        itsInventory()
            .map(sources ->
                LoadedProject.of(
                        options.run(), hosts().withInventory(sources), playbooks(), environment())
                    .inventory()
                    .current()
                    .hosts()
                    .stream()
                    .anyMatch(host -> kept.hostsOf(run).contains(host.value())))
            .orElse(true);
    return Optional.of(names).filter(_ -> hasHosts);
  }

  /** Returns whether the run is known to have changed none of the hosts that do not answer. */
  boolean sparesDownHosts() {
    return kept.hasAllHostsOf(run)
        || new RunHistory(environment())
            .find(run.id())
            .filter(own -> !mayHaveChangedDownHost(own))
            .isPresent();
  }

  /** Returns whether a later run of this user may have changed a host that does not answer. */
  boolean mayBeFollowedOnDownHosts() {
    RunHistory history = new RunHistory(environment());
    return history.ids().stream()
        .filter(id -> id.compareTo(run.id()) > 0)
        .flatMap(id -> history.find(id).stream())
        .anyMatch(later -> !later.isCheck() && mayHaveChangedDownHost(later));
  }

  /** A change may be what has cut the connection. */
  private boolean mayHaveChangedDownHost(RecordedRun recorded) {
    return recorded
        .end()
        .map(end ->
            kept.down().stream()
                .flatMap(host -> Stream.ofNullable(end.hosts().get(host)))
                .anyMatch(host ->
                    host.changed() + host.failed() > 0 || (host.unreachable() && host.ok() > 0)))
        .orElse(true);
  }

  private List<HostName> leftOut() {
    return kept.lacksHosts() && sparesDownHosts() ? kept.down() : List.of();
  }

  static String inventory(HostOptions hosts, ProcessEnvironment environment) {
    List<String> sources =
        Inventories.sourcesOrNone(hosts.inventory(), Inventories.DEFAULT, environment);
    return "Inventory: " + (sources.isEmpty() ? "only localhost" : String.join(" ", sources));
  }

  List<String> heading() {
    List<String> lines =
        new ArrayList<>(
            List.of(
                (kept.unfinishedUndoOf(run).isPresent() ? "Finishing the undo of " : "Undo of ")
                    + kept.describe(run),
                inventory(hosts(), environment())));
    Set<String> taken = new TreeSet<>(savedVariables().keySet());
    taken.removeAll(options.ownVariables());
    if (!taken.isEmpty()) {
      lines.add("Variables of the run: " + String.join(", ", taken));
    }
    kept.emptyAfter(run)
        .forEach(
            later -> lines.add("A later run has saved nothing and stays: " + kept.describe(later)));
    if (!leftOut().isEmpty()) {
      lines.add(
          "Left out, because the run has not changed them and they do not answer: "
              + HostName.join(leftOut()));
    }
    return lines;
  }

  private Map<String, Value> savedVariables() {
    return kept.hostsOf(run).isEmpty() ? Map.of() : kept.variablesOf(run);
  }

  /** Those that the history has supplied for another run count only for the login. */
  private Map<String, Value> variables() {
    boolean isRecalled = options.recalledRun().map(run.id()::equals).orElse(true);
    Map<String, Value> all = new LinkedHashMap<>(savedVariables());
    hosts()
        .run()
        .extraVars()
        .forEach((name, value) -> {
          if (isRecalled || options.ownVariables().contains(name) || name.startsWith("ansible_")) {
            all.put(name, value);
          } else if (run.kind().isEmpty()) {
            // The run of an older plumb does not show its variables.
            all.putIfAbsent(name, value);
          }
        });
    return all;
  }

  /** Returns the exit status. */
  int undo() {
    RunOptions own = hosts().run().withExtraVars(variables()).without(leftOut());
    LoadedProject loaded =
        own.equals(hosts().run()) && hasItsPlaybooks()
            ? project
            : LoadedProject.of(options.run(), hosts().with(own), playbooks(), environment());
    return loaded.reverse(_ ->
        new Undo(
            run,
            loaded.allHosts(),
            kept.unfinishedUndoOf(run),
            options.partial(),
            otherInventory(),
            kept.failedBefore(run).stream().map(SavedRun::id).toList()));
  }
}
