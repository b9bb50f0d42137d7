package dev.plumb.engine.cluster;

import dev.plumb.change.Change;
import dev.plumb.change.HostChange;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.handler.Notification;
import dev.plumb.engine.lookahead.Lookahead;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.Turn;
import dev.plumb.engine.task.Withholding;
import dev.plumb.module.ClusterModule;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** What a run of a cluster module has found and changed so far, and the outcomes that follow. */
final class ClusterProgress<S extends Record, T> {

  private final ClusterModule<S, T> module;
  private final SortedMap<HostName, Participant<S, T>> members = new TreeMap<>();
  private final SortedMap<HostName, T> states = new TreeMap<>();
  private final Map<HostName, List<Change>> changes = new TreeMap<>();
  private final Map<HostName, Diagnostic> unreachable = new TreeMap<>();

  /** The failures of hosts without which the task continues. */
  private final SortedMap<HostName, Outcome> isolated = new TreeMap<>();

  ClusterProgress(ClusterModule<S, T> module, Collection<Participant<S, T>> members) {
    this.module = module;
    members.forEach(member -> this.members.put(member.name(), member));
  }

  SortedMap<HostName, T> states() {
    return states;
  }

  List<Participant<S, T>> participants() {
    return List.copyOf(members.values());
  }

  Participant<S, T> participant(HostName host) {
    Participant<S, T> member = members.get(host);
    if (member == null) {
      throw new IllegalArgumentException("must be a host that was probed: " + host);
    }
    return member;
  }

  boolean changedNothing() {
    return changes.isEmpty();
  }

  boolean isLost(HostName host) {
    return unreachable.containsKey(host) || isolated.containsKey(host);
  }

  /** Fails the task on one host, whose state is unknown from now on. */
  void isolate(HostName host, Outcome failure) {
    isolated.put(host, failure);
    states.remove(host);
  }

  /** Fails the task on the remaining hosts too. */
  Map<HostName, Outcome> failedWithIsolated() {
    return outcomes(
        _ -> reportedElsewhere(Status.FAILED, "it failed on " + HostName.join(isolated.keySet())));
  }

  /** Ends a check whose plan is blocked by hosts that earlier tasks may repair. */
  Map<HostName, Outcome> unknownBecauseOf(Map<HostName, Diagnostic> obstacles) {
    String others = "it depends on " + HostName.join(obstacles.keySet());
    Map<HostName, Outcome> outcomes =
        checkOutcomes(
            Optional.of(Outcome.unknownUntilApply(others).because(ResultCause.Kind.OTHER_HOST)));
    obstacles.forEach((host, why) -> {
      if (!changes.containsKey(host)) {
        outcomes.put(
            host, Outcome.unknownUntilApply(why.summary()).because(ResultCause.Kind.BLOCKED));
      }
    });
    return outcomes;
  }

  void lost(HostName host, Diagnostic reason) {
    unreachable.put(host, reason);
  }

  /** Ends the task if the module waits on a host that was not probed. */
  Next waitBug(HostName host) {
    return states.containsKey(host)
        ? new Next.Continue()
        : new Next.Done(
            failed(
                Diagnostic.error(
                    "Wait on an unprobed host",
                    "The plan waits on %s, which could not be probed or does not have the task. This is a bug in module %s."
                        .formatted(host, module.name()))));
  }

  /** A host that is probed and may be changed. */
  record Participant<S extends Record, T>(
      Turn turn, ModuleCall<S, T> call, Lookahead lookahead, Notification notification) {
    HostRun host() {
      return turn.host();
    }

    HostSession session() {
      return turn.session();
    }

    HostName name() {
      return turn.target();
    }
  }

  /**
   * Ends a check.
   *
   * @param unknown the outcome of hosts without changes, if their state is unknown
   */
  Map<HostName, Outcome> checkOutcomes(Optional<Outcome> unknown) {
    return outcomes(member -> {
      List<Change> own = changes.getOrDefault(member.name(), List.of());
      return !own.isEmpty()
          ? Outcome.of(Status.CHANGED, true).with(own)
          : unknown.orElseGet(
              () -> changes.isEmpty() ? Outcome.ok(result(member)) : Outcome.of(Status.OK, true));
    });
  }

  /** Ends the task with everything in sync. */
  Map<HostName, Outcome> inSync() {
    return outcomes(this::inSync);
  }

  private Outcome inSync(Participant<S, T> member) {
    List<Change> own = changes.getOrDefault(member.name(), List.of());
    return Outcome.ok(result(member)).with(own.isEmpty() ? Status.OK : Status.CHANGED).with(own);
  }

  private Map<String, Value> result(Participant<S, T> member) {
    T state = states.get(member.name());
    return state == null
        ? Map.of()
        : module.result(
            member.name(),
            member.call().spec(),
            state,
            changes.getOrDefault(member.name(), List.of()));
  }

  void addChange(HostName host, Change change) {
    changes.computeIfAbsent(host, _ -> new ArrayList<>()).add(change);
  }

  /** Ends the task if a round must not be carried out because of a bug in the module. */
  Next planBug(List<HostChange> needed, int roundsBefore, int hosts) {
    for (HostChange change : needed) {
      if (!states.containsKey(change.host())) {
        return new Next.Done(
            failed(
                Diagnostic.error(
                    "Change on an unprobed host",
                    "The plan changes %s, which could not be probed or does not have the task. This is a bug in module %s."
                        .formatted(change.host(), module.name()))));
      }
    }
    if (roundsBefore < module.rounds(hosts)) {
      return new Next.Continue();
    }
    StringBuilder still = new StringBuilder();
    needed.forEach(change ->
        still
            .append("    ")
            .append(change.host())
            .append(": ")
            .append(change.change().describe())
            .append('\n'));
    return new Next.Done(
        failed(
            Diagnostic.error(
                "Changes did not last",
                ("All steps of %d rounds succeeded, but a re-check of all hosts still found these"
                        + " differences:\n"
                        + "%sSomething on the hosts may have reverted the changes. If nothing did,"
                        + " this is a bug in module %s.")
                    .formatted(roundsBefore, still, module.name()))));
  }

  Map<HostName, Outcome> unreadable(Map<HostName, String> why, boolean pendingChange) {
    String names = String.join(", ", why.keySet().stream().map(HostName::value).toList());
    if (pendingChange) {
      return outcomes(_ ->
          Outcome.unknownUntilApply("could not probe " + names).because(ResultCause.Kind.BLOCKED));
    }
    return outcomes(member -> {
      String own = why.get(member.name());
      return own != null
          ? Outcome.unreadable(own, !changes.isEmpty())
          : reportedElsewhere(
              Status.FAILED, "could not probe " + names + ", so nothing is planned");
    });
  }

  /** Fails the task on all hosts because of some: their shared state is incomplete. */
  Map<HostName, Outcome> failedElsewhere(Map<HostName, Outcome> failures) {
    Outcome ofOthers =
        reportedElsewhere(Status.FAILED, "it failed on " + HostName.join(failures.keySet()));
    return outcomes(member -> failures.getOrDefault(member.name(), ofOthers));
  }

  private Map<HostName, Outcome> failed(Diagnostic reason) {
    return reportedOnce(Status.FAILED, reason);
  }

  /** Ends the task on all hosts with one problem, which is shown for the first host only. */
  Map<HostName, Outcome> reportedOnce(Status status, Diagnostic reason) {
    return reportedOn(states.firstKey(), status, reason);
  }

  Map<HostName, Outcome> endedBy(Outcome refusal) {
    return refusal.problem().isPresent()
        ? reportedOnce(refusal.status(), refusal.problem().get())
        : outcomes(member -> changes.containsKey(member.name()) ? inSync(member) : refusal);
  }

  Map<HostName, Outcome> reportedOn(HostName first, Status status, Diagnostic reason) {
    return outcomes(member ->
        member.name().equals(first)
            ? Outcome.failed(reason).with(status)
            : reportedElsewhere(status, reason.summary() + ", see " + first));
  }

  private static Outcome reportedElsewhere(Status status, String message) {
    return Outcome.of(status, false).withMessage(message);
  }

  /** Ends a repair whose next round is not drift. */
  Map<HostName, Outcome> withoutRepair() {
    return changes.isEmpty() ? outcomes(_ -> Withholding.NO_DRIFT) : inSync();
  }

  Map<HostName, Outcome> interrupted() {
    return outcomes(member ->
        changes.containsKey(member.name())
            ? inSync(member).withMessage(Outcome.INTERRUPTED)
            : Outcome.skipped(Outcome.INTERRUPTED));
  }

  private Map<HostName, Outcome> outcomes(Function<Participant<S, T>, Outcome> each) {
    Map<HostName, Outcome> outcomes = new LinkedHashMap<>();
    members.forEach((name, member) -> {
      Diagnostic lost = unreachable.get(name);
      Outcome outcome =
          lost == null
              ? Objects.requireNonNullElseGet(isolated.get(name), () -> each.apply(member))
              : Outcome.failed(lost).with(Status.UNREACHABLE);
      outcomes.put(
          name, outcome.failed() ? outcome.with(changes.getOrDefault(name, List.of())) : outcome);
    });
    return outcomes;
  }
}
