package dev.plumb.tool.twin;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.Stage;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.module.internal.Housekeeping;
import dev.plumb.project.inventory.Inventory;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.remote.Command;
import dev.plumb.remote.Target;
import dev.plumb.value.HostName;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The stages of a test on twins. The base revision passes through them too, and continues after
 * each failure: {@link Blame} then keeps these faults from the change.
 */
public final class TwinTrial {
  private static final String REBOOT =
      """
      - name: Reboot
        hosts: all
        become: true
        gather_facts: false
        tasks:
          - {name: Reboot the twin, reboot: {reboot_timeout: 300}}
      """;

  /** The kinds of run. */
  public enum RunKind {
    /** A check with validators and diffs. */
    PLAN,
    /** An apply that takes back a host on which a task or a service fails. */
    SAFE_APPLY,
    APPLY
  }

  /** Runs playbooks on the twins. */
  public interface Runner {
    void run(String stage, List<Playbook> playbooks, RunKind kind, RunHooks hooks, EventSink sink);

    /** Returns a playbook that is given as text. */
    Playbook read(SourceText text);

    /** Returns the output of a command that only reads, as root if possible, unless it fails. */
    Optional<String> ask(Target twin, Command question);

    /** Returns the names that twins have asked for so far, and could not reach. */
    Set<String> blocked();

    /** Prints a line of progress. */
    void say(String line);

    /** Returns the inventory, with what the last run has added to it. */
    Inventory inventory();

    /** Returns the hosts of that inventory that a play names, as far as that is known. */
    List<HostName> hostsOf(Play play);
  }

  /**
   * What the test is compared with.
   *
   * @param name the revision, for people
   * @param isTested whether the test is that of the base itself, which adds to the faults
   */
  public record Base(String name, BaseFaults faults, boolean isTested) {}

  /** The playbooks of a test. The last two check the result, and may be empty. */
  public record Playbooks(
      List<Playbook> main, List<Playbook> health, List<Playbook> verification) {}

  private final Runner runner;
  private final Base base;
  private final TwinReport report;
  private final TrialState trial;

  /**
   * @param ignored patterns of the names of tasks whose faults do not count
   */
  public TwinTrial(Runner runner, Twins twins, Base base, List<String> ignored, TwinReport report) {
    this.runner = runner;
    this.base = base;
    this.report = report;
    this.trial =
        new TrialState(
            runner,
            twins,
            base,
            report,
            new Blame(base, ignored, report),
            new Traces(),
            new HashMap<>(),
            runner.blocked());
  }

  /** Returns what draws the conclusions from the stages so far. */
  public TwinFindings findings() {
    return new TwinFindings(trial);
  }

  /** Only applies playbooks. */
  public void apply(String stage, List<Playbook> playbooks) {
    Stage _ = stage(stage, playbooks, RunKind.APPLY);
  }

  /**
   * Runs the stages until one fails. Returns whether the apply has changed anything that not every
   * run changes.
   */
  public boolean run(Playbooks playbooks) {
    report.addPlan(stage("plan", playbooks.main(), RunKind.PLAN));
    if (report.isOver()) {
      report.untested("The plan has failed, so nothing was applied.");
      return false;
    }
    // An undo for a service that is down on the base too would take the change back untested.
    RunKind kind =
        base.isTested() || base.faults().has(BaseFaults.Kind.SERVICE)
            ? RunKind.APPLY
            : RunKind.SAFE_APPLY;
    Stage done = stage("apply", playbooks.main(), kind, true);
    findings().nameOtherPlays(playbooks.main());
    boolean hasChanged = done.results().stream().anyMatch(row -> row.status() == Status.CHANGED);
    if (continuesAfter(done)
        && staysInSync(playbooks.main())
        && verifies("health", playbooks.health())
        && verifies("verify", playbooks.verification())
        && (hasChanged || base.isTested())) {
      // A service can depend on what a boot loses, or on a file that it has not read since its
      // start.
      Language language =
          playbooks.main().stream()
              .flatMap(each -> each.plays().stream())
              .findFirst()
              .map(play -> play.place().language())
              .orElse(Language.FREEMARKER);
      apply("reboot", List.of(runner.read(new SourceText("reboot", REBOOT).in(language))));
    }
    return done.results().stream()
        .filter(TwinTrial::changesHost)
        .anyMatch(row -> !base.faults().repeats(row, trial.applied().of(row.host(), row.place())));
  }

  private boolean staysInSync(List<Playbook> playbooks) {
    Stage again = stage("second apply", playbooks, RunKind.APPLY);
    again.results().stream()
        .filter(TwinTrial::changesHost)
        .map(TwinTrial::repeated)
        .forEach(
            row -> trial.blame().judgeRepetition(row, trial.applied().of(row.host(), row.place())));
    return continuesAfter(again);
  }

  private boolean verifies(String name, List<Playbook> checks) {
    if (checks.isEmpty()) {
      return true;
    }
    Stage verified = stage(name, checks, RunKind.APPLY);
    if (verified.results().isEmpty()) {
      report.untested("No task of %s runs on a twin.".formatted(checks.getFirst().file()));
    }
    return continuesAfter(verified);
  }

  private boolean continuesAfter(Stage log) {
    boolean isCutShort = !log.ended().undone().isEmpty() || !log.ended().notAttempted().isEmpty();
    if (isCutShort && !report.isOver()) {
      report.untestedChange("A fault that is not the change's has ended the test early.");
    }
    return !isCutShort && !report.isOver();
  }

  private Stage stage(String name, List<Playbook> playbooks, RunKind kind) {
    return stage(name, playbooks, kind, false);
  }

  /**
   * Makes a run, and reports its faults.
   *
   * @param isShown whether the report has its other results too
   */
  private Stage stage(String name, List<Playbook> playbooks, RunKind kind, boolean isShown) {
    Traces traces = kind == RunKind.PLAN ? new Traces() : trial.applied();
    TwinRun run = new TwinRun(trial, traces, isShown);
    Stage log =
        Stage.followed(
            run::follow,
            sink ->
                runner.run(
                    name, playbooks, kind, RunHooks.NONE.confinedBy(run).observing(traces), sink));
    run.end(log);
    return log;
  }

  /** A handler only follows a task, and the age of package lists is no fault of a playbook. */
  private static boolean changesHost(TaskResult row) {
    return row.status() == Status.CHANGED
        && !row.isHandler()
        && row.differences().stream()
            .anyMatch(change -> !change.property().equals(Housekeeping.PACKAGE_LISTS.property()));
  }

  private static TaskResult repeated(TaskResult row) {
    String changes =
        row.differences().stream()
            .map(change -> change.property() + ": " + change.before() + " -> " + change.after())
            .collect(Collectors.joining(", "));
    return TwinRun.failure(
        row.play(),
        row.task(),
        row.host(),
        row.item(),
        row.place(),
        Diagnostic.error(
            "Task changes on every run",
            row.place(),
            "The second apply changed the host again: %s. A command needs a guard, such as \"creates\". Two tasks must not undo each other."
                .formatted(changes)));
  }
}
