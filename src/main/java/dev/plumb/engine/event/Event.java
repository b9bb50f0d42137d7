package dev.plumb.engine.event;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.value.HostName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Something that happened in a run. */
public sealed interface Event {

  /**
   * A run began.
   *
   * @param mode {@code check} or {@code apply}
   */
  record RunStarted(String id, String mode, Instant startedAt) implements Event {

    public boolean isCheck() {
      return mode.equals("check");
    }
  }

  /** A play began on these hosts. */
  record PlayStarted(String play, Place place, List<HostName> hosts) implements Event {}

  /** A task began on all hosts that are still in the play. */
  record TaskStarted(String task, String module, Place place) implements Event {}

  /** Work that may take time began on a host: the changes of a task, or a wait. */
  record HostBusy(HostName host, String doing) implements Event {

    /** Begins the text of a wait for another run; the description of that run follows. */
    public static final String WAITS_FOR_LOCK = "waiting for the lock of ";

    public static final String WAITS_FOR_ANSWER = "waiting for an answer";

    public boolean waitsForLock() {
      return doing.startsWith(WAITS_FOR_LOCK);
    }
  }

  /** A task, or an item of its loop, ended on a host. */
  record TaskEnded(TaskResult result, boolean isItem) implements Event {}

  /**
   * A run has found leftovers. They are no differences.
   *
   * @param isBrief whether people get only their number, as after an apply
   * @param suggestion the variable that would make the listed places exclusive
   * @param removal the command that removes the listed accounts; the empty string if it has a
   *     secret
   */
  record LeftoversFound(
      List<Leftover> leftovers,
      boolean isBrief,
      Optional<String> suggestion,
      Optional<String> removal)
      implements Event {

    public LeftoversFound(List<Leftover> leftovers, boolean isBrief) {
      this(leftovers, isBrief, Optional.empty(), Optional.empty());
    }

    public LeftoversFound(List<Leftover> leftovers) {
      this(leftovers, false);
    }
  }

  /** A check has run its validators, or has skipped them. */
  record Validated(List<ValidationResult> validations) implements Event {}

  /** A warning that does not stop the run. */
  record Warned(Diagnostic warning) implements Event {}

  /**
   * The run ended, also when it was cut short. The summary holds every host of the run.
   *
   * @param stopped hosts whose play was stopped by failures of failures of others
   * @param notAttempted hosts whose play did not start for the same reason
   * @param undone the failed hosts whose changes were taken back, each with those that remain
   * @param outages the services that an apply has left down, at least until its undo
   * @param health of those undone hosts that have health checks
   */
  record RunEnded(
      SortedMap<HostName, HostSummary> hosts,
      Duration duration,
      boolean interrupted,
      List<HostName> stopped,
      List<HostName> notAttempted,
      SortedMap<HostName, List<String>> undone,
      List<NotUndone> notUndone,
      List<Outage> outages,
      Map<HostName, HealthAfterUndo> health)
      implements Event {

    public RunEnded {
      stopped = List.copyOf(stopped);
      notAttempted = List.copyOf(notAttempted);
      outages = List.copyOf(outages);
    }

    public RunEnded(
        SortedMap<HostName, HostSummary> hosts,
        Duration took,
        boolean interrupted,
        List<HostName> stopped,
        List<HostName> notAttempted) {
      this(
          hosts,
          took,
          interrupted,
          stopped,
          notAttempted,
          new TreeMap<>(),
          List.of(),
          List.of(),
          Map.of());
    }

    public RunEnded with(List<Outage> others) {
      return new RunEnded(
          hosts, duration, interrupted, stopped, notAttempted, undone, notUndone, others, health);
    }

    public RunEnded withHosts(SortedMap<HostName, HostSummary> others) {
      return new RunEnded(
          others, duration, interrupted, stopped, notAttempted, undone, notUndone, outages, health);
    }

    /** A run that finished on every host that did not fail. */
    public RunEnded(SortedMap<HostName, HostSummary> hosts, Duration took, boolean interrupted) {
      this(hosts, took, interrupted, List.of(), List.of());
    }
  }
}
