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
  private final MarkerOwners owners;
  private final boolean check;

  /**
   * @param handlers those of the play; includes may add more
   */
  HandlerRecovery(
      List<TaskInstance> instances,
      List<TaskInstance> handlers,
      MarkerOwners owners,
      boolean check) {
    this.owners = owners;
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
        notes.stream().map(Object::toString).sorted().forEach(note -> restore(note, as, host));
      }
    }
  }

  private void restore(String note, RunAs as, HandlerHost host) {
    String file = note.split(" ", 2)[0];
    if (!host.handlers().isPending(file)) {
      return;
    }
    String content = note.substring(file.length()).strip();
    List<TaskInstance> found = find(file, host, false);
    if (found.isEmpty()) {
      host.handlers().unclaimed().put(file, content);
    } else {
      host.handlers().unclaimed().remove(file);
    }
    for (TaskInstance handler : found) {
      if (!host.handlers().isHandled(handler)
          && owners.isOwn(file, content, handler, host.vars())) {
        host.handlers().restore(handler, as, List.of(file, HandlerMarkers.name(file)));
      }
    }
  }

  void warnOfLostMarkers(HandlerHost host) {
    Map<String, String> unclaimed = host.handlers().unclaimed();
    unclaimed.forEach(
        (file, content) -> {
          if (lacksName(file)) {
            owners.warnIfLost(file, content, instances.getFirst().play(), host.vars());
          }
        });
    unclaimed.clear();
  }

  /**
   * Returns the handlers of this play that a marker stands for.
   *
   * @param allUses whether it stands for each handler that a template names, unless it shows which
   */
  List<TaskInstance> find(String marker, HandlerHost host, boolean allUses) {
    if (lacksName(marker)) {
      return handlers.stream()
          .filter(
              handler ->
                  owners.hasActionOf(marker, handler, host.vars())
                      && owners.isOfPlay(marker, handler))
          .limit(1)
          .toList();
    }
    String name = HandlerMarkers.name(marker);
    List<TaskInstance> alike =
        handlers.stream()
            .filter(
                handler ->
                    HandlerMarkers.name(handler.task()).equals(name)
                        && owners.isOfPlay(marker, handler))
            .toList();
    List<TaskInstance> named =
        alike.stream().filter(handler -> owners.hasNameOf(marker, handler, host.vars())).toList();
    List<TaskInstance> possible = named.isEmpty() ? alike : named;
    return possible.stream()
        .filter(
            handler ->
                (allUses
                        && named.isEmpty()
                        && handler.task().name() instanceof Value.Text text
                        && text.template())
                    || !isShadowed(handler, possible, host))
        .toList();
  }

  /** Returns whether the handler of a marker, or its role, may have been renamed. */
  private boolean lacksName(String marker) {
    String name = HandlerMarkers.name(marker);
    return handlers.stream().noneMatch(handler -> HandlerMarkers.name(handler.task()).equals(name))
        && !owners.hasHandler(name);
  }

  /** Handlers with equal names share a marker, but that name notifies only one of them. */
  private static boolean isShadowed(
      TaskInstance handler, List<TaskInstance> alike, HandlerHost host) {
    String marker = HandlerMarkers.name(handler.task());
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
              file -> done.computeIfAbsent(file.as(), _ -> new ArrayList<>()).add(file.name()));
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
}
