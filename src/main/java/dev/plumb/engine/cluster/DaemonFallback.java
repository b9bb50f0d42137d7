package dev.plumb.engine.cluster;

import dev.plumb.change.Change;
import dev.plumb.change.HostChange;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.LogHeading;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.engine.event.RoundTrip.Cause;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.session.Batch;
import dev.plumb.engine.session.CallSteps;
import dev.plumb.engine.session.HostLockedException;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.session.StepFailure;
import dev.plumb.engine.task.ObservedChanges;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.task.UnknownCause;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.internal.Housekeeping;
import dev.plumb.module.internal.Observes;
import dev.plumb.module.internal.RunsDaemon;
import dev.plumb.module.internal.RunsDaemon.Daemon;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.StateFolder;
import dev.plumb.remote.Step;
import dev.plumb.remote.UnreachableException;
import dev.plumb.shell.ShellQuote;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes back files with which a daemon does not start. Each host keeps a copy of the files with
 * which its daemon last served, so that holds for files of earlier tasks and of killed runs too.
 * See docs/adr/0171-daemons-take-back-bad-files.md.
 */
final class DaemonFallback<S extends Record, T> {

  private static final ShellScript KEEP = script("daemon-keep.sh");
  private static final ShellScript FORGET = script("daemon-forget.sh");
  private static final ShellScript CONFIRM = script("daemon-confirm.sh");
  private static final ShellScript TAKE_BACK = script("daemon-take-back.sh");
  private static final ShellScript WITHDRAW = script("daemon-withdraw.sh");

  private static final Probe<String> COPIES =
      Probe.output(
          Command.shell(
              "# list the daemons with former files\n"
                  + StateFolder.find("/daemons")
                  + "[ ! -d \"$d\" ] || ls -- \"$d\""));

  // The exit statuses of TAKE_BACK and WITHDRAW. With 0, the daemon runs with its former files.
  private static final int NO_COPY = 10;
  private static final int SAME_FILES = 11;
  private static final int STILL_DOWN = 13;
  private static final int STARTED_AGAIN = 14;

  private final RunsDaemon<S, T> module;
  private final Map<HostName, S> specs;
  private final ClusterProgress<S, T> progress;

  /** The daemons that were changed or waited for, and have not served since. */
  private final SortedMap<HostName, Daemon> unconfirmed = new TreeMap<>();

  /** The change that ends each host's part of the round. */
  private final Map<HostName, HostChange> lastChanges = new TreeMap<>();

  DaemonFallback(RunsDaemon<S, T> module, Map<HostName, S> specs, ClusterProgress<S, T> progress) {
    this.module = module;
    this.specs = specs;
    this.progress = progress;
  }

  private static ShellScript script(String name) {
    return ShellScript.of(DaemonFallback.class, name);
  }

  private Daemon daemon(HostName host) {
    return module.daemon(host, specs, progress.states());
  }

  /** Returns the changes of a round with the steps that keep and verify each daemon's files. */
  List<HostChange> guard(List<HostChange> round) {
    List<HostName> order =
        round.stream().filter(DaemonFallback::hasSteps).map(HostChange::host).toList();
    List<HostChange> guarded = new ArrayList<>();
    int position = 0;
    for (HostChange planned : round) {
      Change change = planned.change();
      if (hasSteps(planned)) {
        List<Step> steps = guard(change.steps(), order, position++);
        guarded.add(new HostChange(planned.host(), change.as(change.property(), steps)));
        lastChanges.put(planned.host(), guarded.getLast());
      } else {
        guarded.add(planned);
      }
    }
    return guarded;
  }

  private static boolean hasSteps(HostChange planned) {
    return !planned.change().steps().isEmpty();
  }

  private List<Step> guard(List<Step> planned, List<HostName> order, int position) {
    HostName host = order.get(position);
    Daemon daemon = daemon(host);
    List<Step> steps = new ArrayList<>();
    if (order.indexOf(host) == position) {
      steps.add(new Step.Run(command(daemon.reversible() ? KEEP : FORGET, daemon, files(daemon))));
    }
    if (!daemon.reversible()) {
      steps.addAll(planned);
      return steps;
    }
    for (Step step : planned) {
      // Unlike the module's wait, this one ends as soon as the daemon proves to crash.
      if (step.equals(daemon.serving())) {
        steps.add(confirmation(daemon));
      }
      steps.add(step);
    }
    if (order.lastIndexOf(host) == position) {
      steps.add(confirmation(daemon));
    } else if (!order.get(position + 1).equals(host)) {
      // It may need the others to serve, but must not crash before they get the same files.
      steps.add(new Step.Run(command(CONFIRM, daemon, List.of())));
    }
    return steps;
  }

  private static Step confirmation(Daemon daemon) {
    Command condition = daemon.serving().condition();
    String serves =
        ShellQuote.allQuoted(
            Stream.of(
                    Stream.of("env"),
                    condition.environment().entrySet().stream().map(Object::toString),
                    condition.words().stream())
                .flatMap(words -> words));
    return new Step.Run(
        command(CONFIRM, daemon, files(daemon)).withEnvironment(Map.of("SERVES", serves)));
  }

  private static List<String> files(Daemon daemon) {
    return Stream.concat(daemon.written().stream().map(RemotePath::value), settings(daemon))
        .toList();
  }

  /** The other watched files are programs and lists of the package manager, which must stay. */
  private static Stream<String> settings(Daemon daemon) {
    return daemon.watched().stream()
        .map(RemotePath::value)
        .filter(path -> path.startsWith("/etc/"));
  }

  private static Command command(ShellScript script, Daemon daemon, Collection<String> files) {
    List<String> words = new ArrayList<>();
    words.add(daemon.unit());
    words.add(Long.toString(daemon.serving().timeout().toSeconds()));
    words.addAll(files);
    return script
        .command(words.toArray(String[]::new))
        .withTitle(script.command(daemon.unit()).toString())
        .withTimeout(daemon.serving().timeout().plusMinutes(5));
  }

  /** Notes that steps are sent to a host, or that a wait for it has timed out. */
  void begins(HostName host) {
    unconfirmed.put(host, daemon(host));
  }

  void succeeded(HostChange change) {
    if (change.equals(lastChanges.get(change.host()))) {
      unconfirmed.remove(change.host());
    }
  }

  boolean hasUnconfirmed() {
    return !unconfirmed.isEmpty();
  }

  /**
   * Copies the files of a daemon in sync that something else has started, such as an earlier
   * release. At its first change, an earlier task may already have replaced them.
   */
  void copyIfMissing(HostName host) {
    ClusterProgress.Participant<S, T> member = progress.participant(host);
    HostSession session = member.session();
    RunAs user = member.call().runAs();
    Daemon daemon = daemon(host);
    try {
      if (daemon.reversible()
          && session.query(Cause.LAST_APPLIED, user, COPIES)
              instanceof Reading.Observed<String>(String units)
          && units.lines().noneMatch(daemon.unit()::equals)) {
        var _ = session.executeBookkeeping(Cause.LAST_APPLIED, user, List.of(confirmation(daemon)));
      }
    } catch (UnreachableException | HostLockedException _) {
      // The next apply makes the copy.
    }
  }

  /** Restores the files where the task has failed, and adds what happened to the outcomes. */
  Map<HostName, Outcome> takeBack(Map<HostName, Outcome> ended) {
    Map<HostName, Outcome> outcomes = new LinkedHashMap<>(ended);
    unconfirmed
        .entrySet()
        .removeIf(each ->
            !hasFailed(ended.get(each.getKey()))
                || hasFailedToKeep(each.getValue(), ended.get(each.getKey())));
    if (unconfirmed.isEmpty()) {
      return outcomes;
    }
    Set<String> rejected = new TreeSet<>();
    unconfirmed.forEach((host, daemon) -> {
      if (!daemon.reversible()) {
        // After a wait alone, no step has discarded the copy yet.
        var _ = run(host, command(FORGET, daemon, List.of()));
      }
      Optional<Exec.Exited> result = run(host, command(TAKE_BACK, daemon, List.of()));
      result.ifPresent(exited -> rejected.addAll(exited.out().lines().toList()));
      outcomes.computeIfPresent(host, (_, outcome) -> explained(outcome, daemon, result));
    });
    for (HostName host : progress.states().keySet()) {
      if (!unconfirmed.containsKey(host) && hasFailed(ended.get(host))) {
        outcomes.computeIfPresent(host, (_, outcome) -> withdraw(host, outcome, rejected));
      }
    }
    return outcomes;
  }

  /** That step is the first, so the daemon is as it was, and its copy may be outdated. */
  private static boolean hasFailedToKeep(Daemon daemon, @Nullable Outcome outcome) {
    String step = KEEP.command(daemon.unit()).toString();
    return Optional.ofNullable(outcome)
        .flatMap(Outcome::problem)
        .filter(problem -> StepFailure.withoutCompletedSteps(problem.detail()).contains(step))
        .isPresent();
  }

  private static boolean hasFailed(@Nullable Outcome outcome) {
    return outcome != null
        && (outcome.status() == Status.FAILED || outcome.status() == Status.REFUSED);
  }

  /** Earlier tasks have given this host the same files, and its next start would read them. */
  private Outcome withdraw(HostName host, Outcome outcome, Set<String> rejected) {
    Daemon daemon = daemon(host);
    Set<String> files = new TreeSet<>(rejected);
    settings(daemon).forEach(files::add);
    daemon.written().forEach(path -> files.remove(path.value()));
    if (files.isEmpty() || !daemon.reversible()) {
      return outcome;
    }
    Optional<Exec.Exited> result = run(host, command(WITHDRAW, daemon, files));
    String restored =
        String.join(", ", result.stream().flatMap(exited -> exited.out().lines()).toList());
    return switch (result.map(Exec.Exited::status).orElse(-1)) {
      case 0 ->
          restored.isEmpty()
              ? outcome
              : withNote(outcome, "restored without a restart: " + restored);
      case STARTED_AGAIN ->
          withNote(
              outcome, daemon.unit() + " was down, and runs again with the restored " + restored);
      case STILL_DOWN ->
          withNote(outcome, daemon.unit() + " is down, also with the restored " + restored);
      default -> withNote(outcome, "could not restore the files of " + daemon.unit());
    };
  }

  /**
   * Returns whether a host has lost its new files, so that another attempt would find it in sync.
   */
  static boolean hasRestored(Outcome outcome) {
    return outcome.message().filter(text -> text.contains("restored")).isPresent();
  }

  private static Outcome withNote(Outcome outcome, String note) {
    return outcome.withMessage(outcome.message().map(text -> text + "; ").orElse("") + note);
  }

  private Optional<Exec.Exited> run(HostName host, Command command) {
    ClusterProgress.Participant<S, T> member = progress.participant(host);
    CallSteps steps =
        CallSteps.withoutMarkers(member.call().withEnvironment(List.of(new Step.Run(command))));
    try {
      List<Exec> ended =
          member.session().send(new Batch(member.call(), steps, Batch.Group.NONE, List.of())).own();
      return !ended.isEmpty() && ended.getLast() instanceof Exec.Exited exited
          ? Optional.of(exited)
          : Optional.empty();
    } catch (UnreachableException | HostLockedException _) {
      return Optional.empty();
    }
  }

  private static Outcome explained(Outcome outcome, Daemon daemon, Optional<Exec.Exited> result) {
    String unit = daemon.unit();
    int status = result.map(Exec.Exited::status).orElse(-1);
    String log = result.map(exited -> exited.err().strip()).orElse("");
    String reason = log.isEmpty() ? "" : LogHeading.PART_OF_JOURNAL.text() + "\n" + log.indent(4);
    String detail = outcome.problem().map(problem -> problem.detail() + "\n").orElse("");
    Optional<Diagnostic> explained;
    if (status == NO_COPY || status == SAME_FILES) {
      String more =
          (LogHeading.quotesJournal(detail) ? "" : reason)
              + (status == NO_COPY
                  ? "The host has no former files of %s to return to.".formatted(unit)
                  : "");
      explained = outcome.problem().map(problem -> problem.withDetail((detail + more).strip()));
    } else {
      // The failure of a confirmation says nothing more.
      String step = StepFailure.withoutCompletedSteps(detail).strip();
      boolean explains = !step.isEmpty() && !step.contains(CONFIRM.command(unit).toString());
      explained =
          Optional.of(
              Diagnostic.error(
                  ProblemKind.DAEMON_RESTORED.summary(),
                  "%s does not work with its new files.\n%s%s%s"
                      .formatted(
                          unit,
                          reason,
                          explains ? "The last step failed. " + step + "\n" : "",
                          remedy(unit, status, result.map(Exec.Exited::out).orElse("")))));
    }
    return explained
        .map(problem -> Outcome.failed(problem).with(outcome.status()).with(outcome.changes()))
        .orElse(outcome);
  }

  private static String remedy(String unit, int status, String restored) {
    return switch (status) {
      case 0 ->
          "plumb has restored these files, and the daemon runs with them:\n%sCorrect the setting, and apply again."
              .formatted(restored.indent(4));
      case STILL_DOWN ->
          "plumb has restored these files, but the daemon does not serve with them either:\n%sTo see why, run on the host: journalctl -u %s -n 50"
              .formatted(restored.indent(4), unit);
      default -> "plumb could not restore its former files. Correct the setting, and apply again.";
    };
  }

  /**
   * Returns the outcome of a check on a host. The plan has seen the files as they are, not as
   * earlier tasks would leave them; and later tasks see the daemon as it is.
   */
  Outcome predicted(HostName host, Outcome outcome, TaskContext context, ObservedChanges observed) {
    if (!progress.states().containsKey(host)) {
      return outcome;
    }
    ClusterProgress.Participant<S, T> member = progress.participant(host);
    var pending = member.session().pendingChanges();
    Daemon daemon = daemon(host);
    Outcome predicted =
        outcome.status() != Status.OK
            ? outcome
            : pending
                .findForQuery(
                    Stream.concat(
                            daemon.watched().stream(),
                            Observes.of(module).inputs(member.call().spec()).stream())
                        .map(RemotePath::value)
                        .toList())
                .map(new UnknownCause(context, member.host())::ofInput)
                .orElse(outcome);
    pending.addHousekeeping(Housekeeping.in(predicted.changes()));
    if (predicted.status() == Status.CHANGED || predicted.status() == Status.UNKNOWN) {
      Resource service = Resource.of(Resource.RUNNING_SERVICE, daemon.unit());
      observed.add(service, member.call());
      pending.add(member.call().instance(), ResourceUse.of(service, true));
      pending.addUnplanned(
          member.call().instance(), List.of("/etc/systemd/system/" + daemon.unit()));
    }
    return predicted;
  }
}
