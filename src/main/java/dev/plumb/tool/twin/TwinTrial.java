package dev.plumb.tool.twin;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Language;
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
import dev.plumb.engine.vars.InputUses;
import dev.plumb.module.internal.Housekeeping;
import dev.plumb.module.outage.ServiceStatus;
import dev.plumb.project.inventory.Inventory;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.Command;
import dev.plumb.remote.Target;
import dev.plumb.value.HostName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The stages of a test on twins. The base revision passes through them too, and continues after
 * each failure: {@link Blame} then keeps these faults from the change.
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
  private final Twins twins;
  private final Base base;
  private final TwinReport report;
  private final Blame blame;
  private final Set<String> blockedBefore;

  /** Of all runs but the plan, in which a task has not done its work. */
  private final Traces applied = new Traces();

  /** The errors of each host. */
  private final Map<HostName, Set<String>> errors = new HashMap<>();

  /**
   * @param ignored patterns of the names of tasks whose faults do not count
   */
  public TwinTrial(Runner runner, Twins twins, Base base, List<String> ignored, TwinReport report) {
    this.runner = runner;
    this.twins = twins;
    this.base = base;
    this.report = report;
    this.blame = new Blame(base, ignored, report);
    this.blockedBefore = runner.blocked();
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
    nameOtherPlays(playbooks.main());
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
        .anyMatch(row -> !base.faults().repeats(row));
  }

  private boolean staysInSync(List<Playbook> playbooks) {
    Stage again = stage("second apply", playbooks, RunKind.APPLY);
    again.results().stream()
        .filter(TwinTrial::changesHost)
        .map(TwinTrial::repeated)
        .forEach(blame::judgeRepetition);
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
    Run run = new Run(kind == RunKind.PLAN ? new Traces() : applied, isShown);
    Stage log =
        Stage.followed(
            run::follow,
            sink ->
                runner.run(
                    name,
                    playbooks,
                    kind,
                    RunHooks.NONE.confinedBy(run).observing(run.traces),
                    sink));
    run.end(log);
    return log;
  }

  /** Notes which services of the base are down, and what it lacks. */
  public void examineBase() {
    for (HostName twin : twins.names()) {
      state(twin)
          .ifPresent(
              state -> {
                List<ServiceStatus> down = state.down().orElse(List.of());
                down.stream()
                    .filter(service -> service.state() != ServiceStatus.State.STOPPED)
                    .forEach(
                        service ->
                            base.faults()
                                .add(BaseFaults.Kind.SERVICE, twin, List.of(service.title())));
                String logs = state.logs(down);
                base.faults().addLogs(twin, logs);
                state
                    .lacks(logs + "\n" + String.join("\n", errors.getOrDefault(twin, Set.of())))
                    .forEach(
                        thing -> base.faults().add(BaseFaults.Kind.LACK, twin, List.of(thing)));
              });
    }
  }

  private Optional<TwinState> state(HostName twin) {
    return applied.login(twin).map(login -> new TwinState(question -> runner.ask(login, question)));
  }

  /**
   * Reports the edits of the change, and which of them are not tested.
   *
   * @param inventory the real paths of its sources
   */
  public void examineChange(
      List<EditedFile> files, List<Path> inventory, List<Playbook> playbooks) {
    Map<HostName, List<ServiceStatus>> down = new HashMap<>();
    for (HostName twin : report.isOver() || files.isEmpty() ? List.<HostName>of() : twins.names()) {
      state(twin)
          .ifPresent(
              state ->
                  state
                      .down()
                      .ifPresentOrElse(
                          services -> down.put(twin, services),
                          () ->
                              report.untestedChange(
                                  "The services of %s could not be listed, so some may be down."
                                      .formatted(twin))));
    }
    Coverage coverage =
        new Coverage(
            applied,
            gaps(applied),
            down,
            runner.inventory().hosts().stream().map(HostName::value).collect(Collectors.toSet()));
    Set<String> texts =
        playbooks.stream()
            .flatMap(playbook -> playbook.plays().stream())
            .flatMap(
                play ->
                    Stream.concat(
                        Stream.of(play.place()),
                        play.tasks().stream().map(task -> task.location().place())))
            .map(place -> place.source().text())
            .collect(Collectors.toSet());
    Edits edits =
        new Edits(
            inventory,
            coverage::isCopied,
            file ->
                coverage.isRead(file.path())
                    || texts.stream().anyMatch(text -> text.contains(file.baseName())));
    files.stream()
        .flatMap(file -> edits.of(file).stream())
        .filter(edit -> !coverage.isIdle(edit))
        .forEach(
            edit -> report.add(edit, report.isOver() ? Optional.empty() : coverage.doubt(edit)));
    nameLacks();
  }

  private Gaps gaps(Traces traces) {
    return new Gaps(traces, runner::blocked, blockedBefore);
  }

  private void nameLacks() {
    for (HostName twin : twins.names()) {
      for (List<String> thing : base.faults().of(BaseFaults.Kind.LACK, twin)) {
        report.lack(
            "%s has no %s. Provide it in tests/prepare.yml.".formatted(twin, thing.getFirst()));
      }
    }
    List<String> blocked = runner.blocked().stream().sorted().toList();
    if (!blocked.isEmpty()) {
      report.lack(
          "These sources were asked for and blocked: %s. To allow one that is not among your hosts, add it to tests/sources.txt."
              .formatted(String.join(", ", blocked)));
    }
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

  /**
   * Names the hosts that had no twin.
   *
   * @param peers those among them that a twin needs
   */
  public void nameHostsWithoutTwin(List<String> peers) {
    List<HostName> others =
        runner.inventory().hosts().stream().filter(host -> !runsPlays(host)).toList();
    if (!others.isEmpty()) {
      report.untested("These hosts had no twin: %s.".formatted(listed(others)));
    }
    Twins.represented(runner.inventory(), twins.names()).entrySet().stream()
        .collect(
            Collectors.groupingBy(
                Map.Entry::getValue,
                TreeMap::new,
                Collectors.mapping(Map.Entry::getKey, Collectors.toList())))
        .forEach(
            (twin, hosts) ->
                report.untested(
                    "These hosts have the address and the facts of %s: %s."
                        .formatted(twin, listed(hosts))));
    if (!peers.isEmpty()) {
      report.lack(
          "The twins need these members of their groups, which have no twin: %s. A test has at most %d twins, within --limit. Name a smaller inventory with -i."
              .formatted(listed(peers), TwinChoice.MAX_TWINS));
    }
  }

  private static String listed(List<?> names) {
    return names.stream().limit(MAX_NAMED).map(Object::toString).collect(Collectors.joining(", "))
        + (names.size() > MAX_NAMED ? " and " + (names.size() - MAX_NAMED) + " more" : "");
  }

  /** Follows one run. A host continues after each failure that is not the change's. */
  private final class Run implements Confinement {
    private final Traces traces;
    private final boolean isShown;
    private final List<HostName> represented =
        List.copyOf(Twins.represented(runner.inventory(), twins.names()).keySet());

    /** The hosts and places of the failures that only this test has let the run pass over. */
    private final Set<List<Object>> passedOver = ConcurrentHashMap.newKeySet();

    private final Set<HostName> stopped = ConcurrentHashMap.newKeySet();

    /** The failures that have ended the run on their hosts. Some stand for an outage. */
    private final List<TaskResult> last = new ArrayList<>();

    Run(Traces traces, boolean isShown) {
      this.traces = traces;
      this.isShown = isShown;
    }

    void follow(Stage.Row row) {
      // After the failure of a host, its changes are those of the undo.
      if (stopped.contains(row.task().host())) {
        return;
      }
      synchronized (traces) {
        row.results().forEach(this::follow);
      }
    }

    private void follow(TaskResult result) {
      Trace trace = traces.add(result);
      if (result.hasCause(ResultCause.Kind.LEFT_OUT)) {
        leaveOut(result, trace, "was " + result.message().orElseThrow() + ".");
      } else if (result.status() == Status.UNKNOWN && traces.equals(applied)) {
        leaveOut(result, trace, "needs the result of a task that was not run.");
      } else if (result.isFailure()) {
        last.add(result);
        stopped.add(result.host());
      } else if (result.problem().isEmpty()) {
        if (isShown) {
          report.add(result);
        }
      } else if (passedOver.contains(List.of(result.host(), result.place()))) {
        judge(result);
      }
    }

    private void leaveOut(TaskResult result, Trace trace, String predicate) {
      report.untested(result, predicate);
      Blame.obstruct(trace, predicate + " Review it by hand.");
    }

    private void judge(TaskResult failure) {
      Diagnostic problem = failure.problem().orElseThrow();
      if (errors.computeIfAbsent(failure.host(), _ -> new HashSet<>()).add(problem.detail())
          && base.isTested()) {
        runner.say(
            "\"%s\" fails on %s. %s: %s"
                .formatted(
                    failure.label(),
                    failure.host(),
                    problem.summary(),
                    problem.detail().lines().findFirst().orElse("")));
      }
      if (blame.judge(failure, traces.of(failure.host(), failure.place()), gaps(traces))) {
        stopped.add(failure.host());
      }
    }

    void end(Stage log) {
      for (TaskResult failure : last) {
        if (log.outages().stream()
            .noneMatch(each -> each.isReportedBy(failure.problem().orElseThrow()))) {
          judge(failure);
        }
      }
      for (Outage outage : log.outages()) {
        Diagnostic problem = outage.problem();
        errors.computeIfAbsent(outage.host(), _ -> new HashSet<>()).add(problem.detail());
        if (blame.judge(outage, gaps(traces))) {
          report.add(outage);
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
      if (log.ended().interrupted()) {
        report.interrupt();
      }
    }

    @Override
    public Optional<String> obstacle(Target target) {
      if (twins.login(target).isPresent() && !represented.contains(target.host())) {
        return Optional.of("follows a failure").filter(_ -> stopped.contains(target.host()));
      }
      return Optional.of(
          target.kind() == Target.Kind.LOCAL
              ? "would run on the control machine"
              : "would reach " + target.host() + " outside the lab");
    }

    @Override
    public boolean continuesAfter(HostName host, Task task) {
      passedOver.add(List.of(host, task.location().place()));
      return true;
    }

    @Override
    public List<HostName> represented() {
      return represented;
    }

    @Override
    public Optional<InputUses> uses() {
      return Optional.of(traces);
    }
  }
}
