package dev.plumb.prune;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.Leftover;
import dev.plumb.engine.event.Origin;
import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.event.ResultScope;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.task.EventPublisher;
import dev.plumb.engine.task.HostRun;
import dev.plumb.prune.leftover.Candidate;
import dev.plumb.restore.place.Places;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Reports the additions that a check has found as the results of a task, so that they count as any
 * drift does.
 */
record AdditionResults(AdditionSearch search, HostRun host, EventPublisher events) {

  private static final int MAX_EXCEPTIONS = 20;

  /**
   * @param doubts why more may be undeclared
   */
  void publish(List<Candidate> drift, List<String> doubts) {
    Map<Boolean, List<Candidate>> byRemoval =
        drift.stream().collect(Collectors.partitioningBy(Candidate::goes));
    publish(Leftover.REMOVABLE_TASK, byRemoval.getOrDefault(true, List.of()));
    publish(Leftover.KEPT_TASK, byRemoval.getOrDefault(false, List.of()));
    if (!doubts.isEmpty()) {
      events.publish(
          new Event.TaskEnded(
              result(
                  Leftover.KEPT_TASK,
                  Optional.empty(),
                  Status.UNKNOWN,
                  List.of(),
                  Optional.of(String.join("; ", doubts))),
              false));
      host.count(Status.UNKNOWN, Excuse.NONE);
    }
  }

  /** The list of leftovers names them. */
  void publishAccess(List<Candidate> leftovers) {
    Origin origin =
        leftovers.stream().anyMatch(each -> each.entry().isDropped())
            ? Origin.DRIFT
            : Origin.PENDING;
    TaskResult.PropertyChange difference =
        new TaskResult.PropertyChange(
            "access", "granted", "removed by a prune", List.of(), origin, Optional.empty());
    events.publish(
        new Event.TaskEnded(
            result(
                Leftover.ACCESS_TASK,
                Optional.empty(),
                Status.CHANGED,
                List.of(difference),
                Optional.empty()),
            false));
    host.count(Status.CHANGED, Excuse.NONE);
  }

  private void publish(String task, List<Candidate> all) {
    if (all.isEmpty()) {
      return;
    }
    List<TaskResult.PropertyChange> differences = new ArrayList<>();
    List<Candidate> ordered =
        all.stream()
            .sorted(
                Comparator.comparing((Candidate each) -> !each.now().grantsAccess())
                    .thenComparing(each -> each.now().describe()))
            .toList();
    for (Candidate each : ordered) {
      Leftover shown = each.on(host.name());
      // A leftover that no apply has lacked yet comes from an edit of the playbook.
      TaskResult.PropertyChange difference =
          new TaskResult.PropertyChange(
                  "state",
                  "present, " + events.withoutSecrets(each.addition().orElseThrow().describe()),
                  "absent",
                  List.of(),
                  each.entry().isDropped() ? Origin.DRIFT : Origin.PENDING,
                  Optional.empty())
              .withPrivacy(each.addition().orElseThrow().isPrivate());
      differences.add(difference);
      Optional<String> message = shown.stays().map("stays: "::concat);
      events.publish(
          new Event.TaskEnded(
              result(
                  task,
                  Optional.of(shown.kind() + " " + shown.name()),
                  Status.CHANGED,
                  List.of(difference),
                  message),
              true));
    }
    events.publish(
        new Event.TaskEnded(
            result(task, Optional.empty(), Status.CHANGED, differences, Optional.empty()), false));
    host.count(Status.CHANGED, Excuse.NONE);
  }

  /**
   * Returns the advice for the drift of all hosts, with the line that would keep it.
   *
   * @param arguments those of a command for the same playbooks and hosts
   */
  static Diagnostic advice(
      List<Candidate> drift, Supplier<String> arguments, UnaryOperator<String> masked) {
    List<String> names =
        drift.stream()
            .map(each -> each.addition().orElseThrow().exception())
            .map(masked)
            .distinct()
            .sorted()
            .limit(MAX_EXCEPTIONS)
            .toList();
    return Diagnostic.warning(
        "Undeclared things",
        Place.NONE,
        "A prune removes them. To keep one, declare it, or name it in "
            + Places.VARIABLE
            + ":\n    except: "
            + Places.asList(names)
            + Leavers.command(List.of(drift), arguments)
                .map(masked)
                .map(
                    "\nTo remove them with the accounts that the project has dropped:\n    "
                        ::concat)
                .orElse(""));
  }

  private TaskResult result(
      String task,
      Optional<String> item,
      Status status,
      List<TaskResult.PropertyChange> differences,
      Optional<String> message) {
    return new TaskResult(
        events.masked(search.lastPlay(host.name()).name()),
        task,
        Places.VARIABLE,
        host.name(),
        item.map(events::withoutSecrets),
        status,
        search.placeOf(host.name()),
        Duration.ZERO,
        differences,
        message.map(events::withoutSecrets),
        Optional.empty(),
        Excuse.NONE,
        false,
        Map.of(),
        Optional.empty(),
        false,
        Optional.empty(),
        ResultScope.NONE,
        // Only a prune removes them.
        Optional.of(List.of()),
        Optional.of(ResultCause.of(ResultCause.Kind.OTHER)).filter(_ -> status == Status.UNKNOWN));
  }
}
