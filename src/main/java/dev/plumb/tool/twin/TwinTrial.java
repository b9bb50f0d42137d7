package dev.plumb.tool.twin;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.Stage;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.Outage;
import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.hook.Confinement;
import dev.plumb.module.internal.Housekeeping;
import dev.plumb.project.inventory.Inventory;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.Target;
import dev.plumb.tool.savedplan.UnsavedPlan;
import dev.plumb.value.HostName;
import dev.plumb.value.Wildcards;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The stages of a test on twins. The base revision passes through them too, and continues after
 * each failure: these faults then do not count for the change.
 */
public final class TwinTrial {
  private static final int MAX_NAMED = 20;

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

  private final Runner runner;
  private final Twins twins;
  private final Base base;
  private final List<String> ignored;
  private final TwinReport report;

  /** The hosts and places of the failures that only this test has let a run pass over. */
  private final Set<List<Object>> passedOver = ConcurrentHashMap.newKeySet();

  /**
   * @param ignored patterns of the names of tasks whose faults do not count
   */
  public TwinTrial(Runner runner, Twins twins, Base base, List<String> ignored, TwinReport report) {
    this.runner = runner;
    this.twins = twins;
    this.base = base;
    this.ignored = ignored;
    this.report = report;
  }

  /** Only applies the playbooks. */
  public void prepare(List<Playbook> playbooks) {
    judge(stage("apply", playbooks, RunKind.APPLY, RunHooks.NONE));
  }

  /**
   * Runs the stages until one fails. Returns whether the apply has changed anything.
   *
   * @param verification the playbook that checks the result, if there is one
   */
  public boolean run(List<Playbook> playbooks, List<Playbook> verification) {
    UnsavedPlan plan = new UnsavedPlan();
    Stage planned = stage("plan", playbooks, RunKind.PLAN, plan.recording());
    report.addPlan(planned);
    judge(planned);
    if (report.isOver()) {
      report.untested("The plan has failed, so nothing was applied.");
      return false;
    }
    // An undo for a service that is down on the base too would take the change back untested.
    RunKind kind =
        base.isTested() || base.faults().hasOutage() ? RunKind.APPLY : RunKind.SAFE_APPLY;
    Stage applied = stage("apply", playbooks, kind, plan.permitting());
    // After the failure of a host, its changes are those of the undo.
    Set<HostName> failed = new HashSet<>();
    for (TaskResult row : applied.results()) {
      if (row.problem().isPresent() && !row.ignored()) {
        failed.add(row.host());
      } else if (row.status() == Status.UNKNOWN) {
        leftOut(row, "needs the result of a task that was not run.");
      } else if (row.problem().isEmpty() && !failed.contains(row.host())) {
        report.add(row);
      }
    }
    nameOtherPlays(playbooks);
    boolean hasChanged = applied.results().stream().anyMatch(row -> row.status() == Status.CHANGED);
    if (judge(applied)
        && staysInSync(playbooks)
        && verifies(verification)
        && (hasChanged || base.isTested())) {
      // A service can depend on what a boot loses, or on a file that it has not read since its
      // start.
      judge(
          stage(
              "reboot",
              List.of(runner.read(new SourceText("reboot", REBOOT))),
              RunKind.APPLY,
              RunHooks.NONE));
    }
    return hasChanged;
  }

  private boolean staysInSync(List<Playbook> playbooks) {
    Stage again = stage("second apply", playbooks, RunKind.APPLY, RunHooks.NONE);
    again.results().stream()
        .filter(TwinTrial::changesHost)
        .map(TwinTrial::repeated)
        .forEach(row -> judge(row, List.of()));
    return judge(again);
  }

  private boolean verifies(List<Playbook> verification) {
    if (verification.isEmpty()) {
      return true;
    }
    Stage verified = stage("verify", verification, RunKind.APPLY, RunHooks.NONE);
    if (verified.results().isEmpty()) {
      report.untested("No task of %s runs on a twin.".formatted(verification.getFirst().file()));
    }
    return judge(verified);
  }

  private Stage stage(String name, List<Playbook> playbooks, RunKind kind, RunHooks hooks) {
    return Stage.of(sink -> runner.run(name, playbooks, kind, hooks.confinedBy(new Rules()), sink));
  }

  /** Reports the faults of a run, and returns whether the test continues. */
  private boolean judge(Stage log) {
    log.results().forEach(row -> judge(row, log.outages()));
    log.outages().forEach(this::judge);
    if (log.ended().interrupted()) {
      report.interrupt();
    }
    boolean isCutShort = !log.ended().undone().isEmpty() || !log.ended().notAttempted().isEmpty();
    if (isCutShort && !report.isOver()) {
      report.untested("A fault that is not the change's has ended the test early.");
    }
    return !isCutShort && !report.isOver();
  }

  private void judge(TaskResult row, List<Outage> outages) {
    if (row.hasCause(ResultCause.Kind.LEFT_OUT)) {
      leftOut(row, "was " + row.message().orElseThrow() + ".");
    }
    if (row.problem().isEmpty()
        || (row.ignored() && !passedOver.contains(List.of(row.host(), row.place())))) {
      return;
    }
    Diagnostic problem = row.problem().get();
    String error = problem.summary() + ": " + problem.detail();
    if (base.isTested()) {
      base.faults().add(row);
    } else if (base.faults().has(row) && row.status() != Status.UNREACHABLE) {
      report.untested(row, "fails on %s too. %s".formatted(base.name(), error), false);
    } else if (isIgnored(row.task())) {
      report.untested(row, "fails, and --ignore names it. " + error, false);
    } else if (outages.stream().noneMatch(each -> each.wasBroken() && each.isReportedBy(problem))) {
      report.add(row.with(Excuse.NONE));
    }
  }

  private void judge(Outage outage) {
    if (base.isTested()) {
      base.faults().add(outage);
    } else if (base.faults().has(outage) || outage.wasBroken()) {
      report.untested(
          "%s on %s is down on %s too.".formatted(outage.service(), outage.host(), base.name()));
    } else {
      report.add(outage);
      if (!outage.problem().isError()) {
        Diagnostic problem = outage.problem();
        report.add(
            failure(
                "",
                "services",
                outage.host(),
                Optional.empty(),
                problem.place(),
                Diagnostic.error(problem.summary(), problem.place(), problem.detail())));
      }
    }
  }

  private void leftOut(TaskResult row, String predicate) {
    if (base.isTested()) {
      base.faults().addUntested(row);
    }
    report.untested(row, predicate, !base.faults().hasUntested(row));
  }

  private boolean isIgnored(String task) {
    return ignored.stream().anyMatch(pattern -> Wildcards.match(pattern, task));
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
    return failure(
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

  private static TaskResult failure(
      String play,
      String task,
      HostName host,
      Optional<String> item,
      Place place,
      Diagnostic problem) {
    return new TaskResult(
        play,
        task,
        "",
        host,
        item,
        Status.FAILED,
        place,
        Duration.ZERO,
        List.of(),
        Optional.empty(),
        Optional.of(problem),
        Excuse.NONE,
        false,
        Map.of());
  }

  /** Names the plays of hosts without a twin, also of those that tasks have added. */
  private void nameOtherPlays(List<Playbook> playbooks) {
    for (Playbook playbook : playbooks) {
      for (Play play : playbook.plays()) {
        List<HostName> hosts = runner.hostsOf(play);
        if (!hosts.isEmpty() && hosts.stream().noneMatch(this::runsPlays)) {
          report.untested(
              "The play \"%s\" was not run, because none of its hosts has a twin. Its tasks: %s."
                  .formatted(play.name(), listed(play.tasks().stream().map(Task::name).toList())));
        }
      }
    }
  }

  private boolean runsPlays(HostName host) {
    return twins.addresses().containsKey(host) || host.value().equals("localhost");
  }

  /** Names the hosts that had no twin. */
  public void nameHostsWithoutTwin() {
    List<HostName> others =
        runner.inventory().hosts().stream().filter(host -> !runsPlays(host)).toList();
    if (!others.isEmpty()) {
      report.untested("These hosts had no twin: %s.".formatted(listed(others)));
    }
  }

  private static String listed(List<?> names) {
    return names.stream().limit(MAX_NAMED).map(Object::toString).collect(Collectors.joining(", "))
        + (names.size() > MAX_NAMED ? " and " + (names.size() - MAX_NAMED) + " more" : "");
  }

  private final class Rules implements Confinement {
    private final List<HostName> represented =
        List.copyOf(Twins.represented(runner.inventory(), twins.names()).keySet());

    @Override
    public Optional<String> obstacle(Target target) {
      if (twins.login(target).isPresent() && !represented.contains(target.host())) {
        return Optional.empty();
      }
      return Optional.of(
          target.kind() == Target.Kind.LOCAL
              ? "would run on the control machine"
              : "would reach " + target.host() + " outside the lab");
    }

    @Override
    public boolean continuesAfter(HostName host, Task task) {
      Place place = task.location().place();
      boolean continues =
          base.isTested() || base.faults().has(host, place) || isIgnored(task.name().toString());
      if (continues) {
        passedOver.add(List.of(host, place));
      }
      return continues;
    }

    @Override
    public List<HostName> represented() {
      return represented;
    }
  }
}
