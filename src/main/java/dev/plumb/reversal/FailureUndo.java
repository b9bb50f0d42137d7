package dev.plumb.reversal;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.OutageCheck;
import dev.plumb.engine.PlayRun;
import dev.plumb.engine.RecordOptions;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.undo.SavedRun;
import dev.plumb.engine.undo.UndoRecorder;
import dev.plumb.project.playbook.Play;
import dev.plumb.value.HostName;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ends the logs of an apply. With {@code --undo-on-failure} it first takes a failed host's changes
 * back.
 */
final class FailureUndo {
  private final Restorations restorations;
  private final TaskContext context;
  private final RecordOptions options;
  private final OutageCheck outages;
  private final BiConsumer<HostName, List<String>> undone;
  private final Set<HostName> attempted = new HashSet<>();
  private final Set<HostName> restored = new HashSet<>();
  private @Nullable List<HostRun> failedAtEnd;

  /**
   * @param undone gets each host with the changes that remain
   */
  FailureUndo(
      Restorations restorations,
      RecordOptions options,
      OutageCheck outages,
      BiConsumer<HostName, List<String>> undone) {
    this.outages = outages;
    this.undone = undone;
    this.restorations = restorations;
    this.context = restorations.shared().tasks();
    this.options = options;
  }

  /** Undoes those that have failed, and returns whether no further batch may start. */
  boolean undoFailed(Stream<HostRun> hosts, List<PlayRun> plays) {
    if (!options.undoOnFailure()
        || context.mode().check()
        || context.interruption().isRequested()) {
      return false;
    }
    List<HostRun> failed =
        hosts.filter(host -> host.isFailed() && attempted.add(host.name())).toList();
    List<HostRun> changed =
        failed.stream().filter(host -> !context.undo().references(host.name()).isEmpty()).toList();
    Map<HostName, List<String>> remaining = new HashMap<>();
    if (!changed.isEmpty()) {
      // Reports print the failure now, and so before the warnings of its undo.
      context.events().publish(new Event.TaskStarted("undo", "undo", Place.NONE));
      context.gate().lifted(() -> undo(changed, plays, remaining::put));
    }
    outages.afterUndo(failed, plays.getLast().target().play());
    remaining.forEach(
        (host, rest) ->
            undone.accept(
                host, Stream.concat(rest.stream(), outages.remaining(host).stream()).toList()));
    return !changed.isEmpty() || !failed.stream().allMatch(HostRun::isUnreachable);
  }

  private static Play lastPlay(HostRun host, List<PlayRun> plays) {
    return plays.reversed().stream()
        .filter(each -> each.hosts().contains(host))
        .findFirst()
        .orElse(plays.getLast())
        .target()
        .play();
  }

  private void undo(
      List<HostRun> hosts, List<PlayRun> plays, BiConsumer<HostName, List<String>> remaining) {
    SavedRun run = context.undo().run();
    List<HostName> names =
        EngineRun.names(hosts.stream().filter(host -> !host.isUnreachable()).toList());
    context
        .undo()
        .end(of -> Optional.of(UndoRecorder.End.OPEN).filter(_ -> !Collections.disjoint(of, names)))
        .forEach(context.applied()::save);
    List<Runnable> resume = hosts.stream().map(HostRun::suspendFailure).toList();
    context
        .undo()
        .without(
            () -> {
              UndoPlan plan =
                  new UndoPlan(
                      restorations,
                      run,
                      hosts.stream()
                          .map(host -> new Restorations.Work(host, lastPlay(host, plays)))
                          .toList(),
                      true);
              plan.dropUnreachedHandlers();
              plan.run(plays, "");
              hosts.forEach(host -> remaining.accept(host.name(), plan.remaining(host)));
              plan.reportRefusals();
            });
    for (HostRun host : hosts) {
      if (host.isFailed()) {
        context
            .events()
            .warn(
                Diagnostic.warning(
                    "Undo unfinished",
                    Place.NONE,
                    "%s is not as before the run. To try again:\n    plumb undo %s --limit %s"
                        .formatted(host.name(), run.id(), host.name())));
      } else {
        restored.add(host.name());
      }
    }
    resume.forEach(Runnable::run);
  }

  /** Returns how to leave a log. One that only this run needed is removed. */
  Optional<UndoRecorder.End> end(Set<HostName> hosts) {
    boolean isNeeded =
        options.keepUndo() > 0
            || !options.undoOnFailure()
            || context.interruption().isRequested()
            || hosts.stream()
                .anyMatch(host -> attempted.contains(host) && !restored.contains(host));
    if (!isNeeded) {
      return Optional.of(UndoRecorder.End.DISCARDED);
    }
    if (failedAtEnd == null) {
      failedAtEnd = restorations.shared().hosts().all().stream().filter(HostRun::isFailed).toList();
    }
    // A host that is down for weeks must not make each run a failed one.
    boolean hasFailed =
        context.interruption().isRequested()
            || failedAtEnd.stream()
                .anyMatch(host -> !host.isUnreachable() || hosts.contains(host.name()));
    return Optional.of(
        hasFailed && !restored.containsAll(hosts)
            ? UndoRecorder.End.FAILED
            : UndoRecorder.End.FINISHED);
  }
}
