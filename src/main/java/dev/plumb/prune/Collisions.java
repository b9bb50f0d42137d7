package dev.plumb.prune;

import dev.plumb.engine.event.Status;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.prepare.TaskKind;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.internal.Housekeeping;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Task;
import dev.plumb.protect.undo.SavedRun;
import dev.plumb.protect.undo.UndoRecorder;
import dev.plumb.remote.Step;
import dev.plumb.restore.RestoreModule;
import dev.plumb.shell.SimpleCommand;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Watches the calls of one host for a successor that does not work beside its leftover. It then
 * tries the successor alone, and brings the leftover back at once if that does not help.
 */
record Collisions(EarlyRemoval removal, List<Rename> renames, Duration settle)
    implements CallInterceptor {

  private TaskContext context() {
    return removal.run().shared().tasks();
  }

  /** Returns the renames that have both the leftover and a successor on the host. */
  private List<Rename> open() {
    return renames.stream().filter(each -> each.isReached && !each.isGone).toList();
  }

  private boolean mayRemove() {
    // An undo records nothing, and removes nothing either.
    return !removal.host().isFailed()
        && !context().interruption().isRequested()
        && context().feature(UndoRecorder.class).isOf(SavedRun.APPLY);
  }

  @Override
  public Outcome around(ModuleCall<?, ?> call, Supplier<Outcome> attempt) {
    Outcome outcome = attempt.get();
    TaskInstance task = call.instance();
    boolean hasFailed = outcome.status() == Status.FAILED;
    if (call.module() instanceof RestoreModule
        || context().mode().checks(task)
        || (outcome.failed() && !hasFailed)) {
      return outcome;
    }
    Set<String> started = SuccessorWatch.startedBy(call, outcome);
    for (Rename each : renames) {
      // A play with another connection may be on another machine.
      each.isReached |=
          each.replacement.isOf(task)
              && each.replacement.leftovers().stream()
                  .allMatch(one ->
                      one.owner().session().target().equals(removal.host().session().target()));
      started.stream().filter(each.replacement::hasSuccessor).forEach(each.units::add);
    }
    if (!mayRemove()) {
      return outcome;
    }
    if (hasFailed) {
      return isRepeatable(call, outcome) ? afterFailure(call, outcome, started, attempt) : outcome;
    }
    List<Rename> rejected =
        open().stream().filter(each -> each.isRejected && each.removal.isEmpty()).toList();
    if (remove(rejected, Set.of(), task.play())) {
      removal.notifyHandlers(rejected, task);
    }
    afterStart(task, started);
    return outcome;
  }

  /** A failed handler would run again in the next run too. Another command may not bear that. */
  private static boolean isRepeatable(ModuleCall<?, ?> call, Outcome outcome) {
    return call.instance().isHandler()
        || TaskKind.isTest(call)
        || (call.instance().task().has(ModuleTrait.TAKES_COMMAND_LINE)
            ? SuccessorWatch.commandLines(call, outcome)
                .flatMap(words -> SimpleCommand.in(words).stream())
                .allMatch(command ->
                    command
                        .program()
                        .orElse("")
                        .matches("|systemctl|service|nginx|apache2?ctl|sleep"))
            : !call.actsWithoutProbing());
  }

  /** Returns whether a failed call may have run a program that loads both files of a rename. */
  private static boolean mayLoadFiles(ModuleCall<?, ?> call, Outcome outcome) {
    Task task = call.instance().task();
    return call.delegate().isEmpty()
        && (call.instance().isHandler()
            || (task.has(ModuleTrait.TAKES_COMMAND_LINE)
                && task.inherited().ignoreErrors().isEmpty()
                && task.retry().isEmpty())
            || call.footprint().reach() == Footprint.Reach.INSTALLS_PACKAGES
            || call.footprint().resources().stream()
                .anyMatch(use -> use.resource().kind().equals(Housekeeping.LISTS_RESOURCE))
            || call.steps(outcome.changes()).stream()
                .anyMatch(
                    step -> step instanceof Step.Write write && write.validate().isPresent()));
  }

  private static boolean isStarted(Rename rename, Set<String> units) {
    return units.stream()
        .anyMatch(unit -> !rename.replacement.hasUnit() || rename.units.contains(unit));
  }

  private Outcome afterFailure(
      ModuleCall<?, ?> call, Outcome failure, Set<String> started, Supplier<Outcome> attempt) {
    Set<String> dead = deadSuccessors();
    List<Rename> suspects =
        open().stream()
            .filter(each ->
                isStarted(each, started)
                    || (each.replacement.hasUnit()
                        ? isStarted(each, dead)
                        : mayLoadFiles(call, failure)))
            .toList();
    Set<String> all = new TreeSet<>(dead);
    all.addAll(started);
    if (!remove(suspects, all, call.instance().play())) {
      return failure;
    }
    SuccessorWatch watch = suspects.getFirst().watch;
    watch.control("stop", dead);
    dead.removeAll(started);
    watch.control("reset-failed", started);
    watch.control("start", dead);
    boolean runs = keepRunning(watch, dead);
    Outcome second = runs ? attempt.get() : failure;
    end(suspects, !second.failed() && keepRunning(watch, started), call.instance());
    // The first attempt may have made some of the changes.
    return second.status() == Status.CHANGED && failure.changes().size() > second.changes().size()
        ? second.with(failure.changes())
        : second;
  }

  /** Most units count as started before they have opened their port. */
  private void afterStart(TaskInstance task, Set<String> started) {
    List<Rename> watched =
        open().stream()
            .filter(each -> isStarted(each, started))
            .sorted(Comparator.comparing(each -> !each.replacement.hasUnit()))
            .toList();
    if (!watched.isEmpty()) {
      List<String> former =
          watched.stream().flatMap(each -> each.replacement.formerUnits().stream()).toList();
      Set<String> dead = watched.getFirst().watch.rivals(started, former, settle);
      startAlone(watched.stream().filter(each -> isStarted(each, dead)).toList(), dead, task);
    }
  }

  /**
   * Looks once more at the end of a play, for successors that have died late or that no task names.
   */
  void afterPlay(TaskInstance last) {
    Set<String> dead = mayRemove() ? deadSuccessors() : Set.of();
    startAlone(
        open().stream()
            .filter(each -> each.replacement.hasUnit() && isStarted(each, dead))
            .toList(),
        dead,
        last);
  }

  /** Returns the successors that have failed, and have not been tried alone. */
  private Set<String> deadSuccessors() {
    return open().stream()
        .filter(each -> each.removal.isEmpty() && !each.units.isEmpty())
        .flatMap(each -> each.look().stream())
        .flatMap(sight -> sight.failed().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private void startAlone(List<Rename> suspects, Set<String> dead, TaskInstance task) {
    if (remove(suspects, dead, task.play())) {
      SuccessorWatch watch = suspects.getFirst().watch;
      watch.control("stop", dead);
      watch.control("start", dead);
      end(suspects, keepRunning(watch, dead), task);
    }
  }

  private boolean keepRunning(SuccessorWatch watch, Set<String> units) {
    return units.isEmpty()
        || watch.watch(units, settle).map(sight -> sight.failed().isEmpty()).orElse(true);
  }

  private boolean remove(List<Rename> suspects, Set<String> dead, Play play) {
    if (suspects.isEmpty() || !mayRemove()) {
      return false;
    }
    for (Rename each : suspects) {
      each.suspects.addAll(dead);
      each.spared.addAll(each.running());
      each.spared.removeAll(dead);
    }
    List<Rename> units = suspects.stream().filter(each -> each.replacement.hasUnit()).toList();
    // Such a release has failed by itself, and the former one has the traffic.
    if (!units.isEmpty()
        && units.stream()
            .allMatch(each ->
                each.watch.haveOwnPorts(dead.stream().filter(each.units::contains).toList()))) {
      return false;
    }
    return removal.remove(
        suspects,
        renames.stream().filter(each -> !each.isGone && !suspects.contains(each)).toList(),
        play);
  }

  private void end(List<Rename> suspects, boolean hasHelped, TaskInstance task) {
    if (hasHelped) {
      removal.notifyHandlers(suspects, task);
    } else {
      removal.putBack(suspects, task.play());
    }
  }
}
