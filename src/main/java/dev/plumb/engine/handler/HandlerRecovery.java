package dev.plumb.engine.handler;

import dev.plumb.engine.event.RoundTrip.Cause;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.remote.RunAs;
import dev.plumb.state.Reading;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Restores and removes the handler markers of a play on its hosts. */
final class HandlerRecovery {

  private final List<TaskInstance> instances;
  private final List<TaskInstance> handlers;
  private final boolean check;

  /**
   * @param handlers those of the play; includes may add more
   */
  HandlerRecovery(List<TaskInstance> instances, List<TaskInstance> handlers, boolean check) {
    this.instances = instances;
    this.handlers = handlers;
    this.check = check;
  }

  /** Returns the users whose markers may name a handler of this play. */
  private List<RunAs> markerOwners(HandlerHost host) {
    // A handler that notifies another writes markers, whichever task has led to it.
    boolean chained = handlers.stream().anyMatch(handler -> !handler.task().notifies().isEmpty());
    return instances.stream()
        .flatMap(TaskInstance::withIncluded)
        .filter(instance -> !instance.task().notifies().isEmpty())
        .flatMap(instance -> host.prepared().ahead(instance, Set.of()).items().stream())
        .flatMap(
            item ->
                item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)
                        && (chained || HandlerMarkers.owner(call).isPresent())
                    ? Stream.of(call.runAs())
                    : Stream.empty())
        .distinct()
        .toList();
  }

  /** Adds the probe of the markers to the first request. */
  void probeMarkers(HandlerHost host) {
    markerOwners(host).forEach(as -> host.session().piggyback(as, HandlerMarkers.probe()));
  }

  /** Notifies the handlers that an earlier run left pending. */
  void restoreNotifications(HandlerHost host) {
    for (RunAs as : markerOwners(host)) {
      // The markers of this run are known anyway.
      if (host.session().piggybacked(Cause.HANDLER_MARKERS, as, HandlerMarkers.probe())
          instanceof Reading.Observed<?>(Set<?> notes)) {
        handlers.stream()
            .filter(handler -> !host.handlers().isHandled(handler))
            .filter(
                handler -> {
                  String marker = HandlerMarkers.name(handler.task());
                  return notes.contains(marker) && !host.handlers().isOwnMarker(marker);
                })
            .filter(handler -> !isShadowed(handler, host))
            .forEach(handler -> host.handlers().restore(handler, as));
      }
    }
  }

  /** Handlers with equal names share a marker, but that name notifies only one of them. */
  private boolean isShadowed(TaskInstance handler, HandlerHost host) {
    String marker = HandlerMarkers.name(handler.task());
    List<TaskInstance> alike =
        handlers.stream()
            .filter(other -> HandlerMarkers.name(other.task()).equals(marker))
            .toList();
    return alike.size() > 1
        && handler.task().listen().isEmpty()
        && !NotifiedHandlers.find(marker, alike, host.vars(), _ -> marker).contains(handler);
  }

  void removeMarkers(HandlerHost host) {
    Map<RunAs, List<String>> done = new LinkedHashMap<>();
    for (TaskInstance handler : handlers) {
      host.handlers()
          .clearHandled(handler)
          .forEach(
              as ->
                  done.computeIfAbsent(as, _ -> new ArrayList<>())
                      .add(HandlerMarkers.name(handler.task())));
    }
    if (!check) {
      done.forEach(
          (as, notes) -> {
            host.session()
                .executeBookkeeping(
                    Cause.HANDLER_MARKERS, as, List.of(HandlerMarkers.remove(notes)));
            host.session().discardPiggybacked(as);
          });
    } else {
      // They stay on the host, and must not notify the handlers again at the next flush.
      done.values().forEach(host.handlers()::addOwnMarkers);
    }
  }

  /** Notifies the handlers of these markers, and removes those that it finds from the map. */
  void notifyMarked(HandlerHost host, Map<String, RunAs> markers) {
    Map<String, RunAs> due = Map.copyOf(markers);
    for (TaskInstance handler : handlers) {
      String marker = HandlerMarkers.name(handler.task());
      RunAs owner = due.get(marker);
      // A template gives each use of a role a handler of another name.
      if (owner != null
          && ((handler.task().name() instanceof Value.Text name && name.template())
              || !isShadowed(handler, host))) {
        host.handlers().restore(handler, owner);
        markers.remove(marker);
      }
    }
  }
}
