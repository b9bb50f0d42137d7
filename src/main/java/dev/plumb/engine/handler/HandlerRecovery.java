package dev.plumb.engine.handler;

import dev.plumb.engine.event.RoundTrip.Cause;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.Preparer;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.UnreachableException;
import dev.plumb.state.Reading;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Restores and removes the handler markers of a play on its hosts. */
final class HandlerRecovery {

  private final List<TaskInstance> instances;
  private final List<TaskInstance> handlers;
  private final Preparer preparer;
  private final MarkerOwners owners;
  private final boolean check;

  /**
   * @param handlers those of the play; includes may add more
   */
  HandlerRecovery(
      List<TaskInstance> instances,
      List<TaskInstance> handlers,
      Preparer preparer,
      MarkerOwners owners,
      boolean check) {
    this.preparer = preparer;
    this.owners = owners;
    this.instances = instances;
    this.handlers = handlers;
    this.check = check;
  }

  /** Adds the probe of the markers to the first request of each user. */
  void probeMarkers(HandlerHost host) {
    MarkerUsers users = MarkerUsers.of(instances, handlers, host, preparer);
    Stream.concat(users.active().stream(), users.possible().stream())
        .forEach(as -> host.session().piggyback(as, HandlerMarkers.probe()));
  }

  /**
   * Notifies the handlers that an earlier run left pending.
   *
   * @param isComplete whether includes have added all their handlers
   */
  void restoreNotifications(HandlerHost host, boolean isComplete) {
    MarkerUsers users = MarkerUsers.of(instances, handlers, host, preparer);
    for (RunAs as : users.active()) {
      try {
        restoreAll(as, host, isComplete);
      } catch (UnreachableException e) {
        // An earlier task may still create the user. Otherwise the user's own task reports this.
        if (!e.isOnlyForUser()) {
          throw e;
        }
      }
    }
    for (RunAs as : users.possible()) {
      // A play without facts may be for a host that is not there yet.
      if (host.session().isReached() || instances.getFirst().play().gatherFacts()) {
        try {
          restoreAll(as, host, isComplete);
        } catch (UnreachableException _) {
          // No task needs this user now. Any markers stay for a run that can read them.
        }
      }
    }
  }

  private void restoreAll(RunAs as, HandlerHost host, boolean isComplete) {
    // The markers of this run are known anyway.
    if (host.session().piggybacked(Cause.HANDLER_MARKERS, as, HandlerMarkers.probe())
        instanceof Reading.Observed<?>(Set<?> notes)) {
      notes.stream()
          .map(Object::toString)
          .sorted()
          .forEach(note -> restore(note, as, host, isComplete));
    }
  }

  private void restore(String note, RunAs as, HandlerHost host, boolean isComplete) {
    String file = note.split(" ", 2)[0];
    if (!host.handlers().isPending(file)) {
      return;
    }
    String content = note.substring(file.length()).strip();
    List<TaskInstance> found = find(file, host, false, isComplete);
    if (found.isEmpty()) {
      host.handlers().unclaimed().put(file, content);
    } else {
      host.handlers().unclaimed().remove(file);
    }
    for (TaskInstance handler : found) {
      if (!host.handlers().isHandled(handler)
          && owners.isOwn(file, content, handler, host.vars())) {
        host.handlers().restore(handler, as, List.of(file, HandlerMarkers.name(file)));
        if (isInSkippedRole(handler, host)) {
          owners.warnOfSkipped(handler, host.vars());
        }
      }
    }
  }

  private static boolean isInSkippedRole(TaskInstance handler, HandlerHost host) {
    return !handler.isIncludedOn(host.vars()).orElse(true)
        || (handler.roleUses().stream().anyMatch(use -> !use.when().isEmpty())
            && host.prepared().ahead(handler, Set.of()).items().stream()
                .allMatch(PreparedTask.Item.Skipped.class::isInstance));
  }

  void warnOfLostMarkers(HandlerHost host) {
    Map<String, String> unclaimed = host.handlers().unclaimed();
    unclaimed.forEach((file, content) -> {
      if (lacksName(file) || HandlerMarkers.hasUse(file)) {
        owners.warnIfLost(file, content, instances.getFirst().play(), host.vars());
      }
    });
    unclaimed.clear();
  }

  /**
   * Returns the handlers of this play that a marker stands for.
   *
   * @param allUses whether it stands for each handler that a template names, unless it shows which
   * @param isComplete whether includes have added all their handlers
   */
  List<TaskInstance> find(String marker, HandlerHost host, boolean allUses, boolean isComplete) {
    boolean hasUse = HandlerMarkers.hasUse(marker);
    if (lacksName(marker)) {
      List<TaskInstance> renamed =
          handlers.stream()
              .filter(handler ->
                  owners.hasActionOf(marker, handler, host.vars())
                      && owners.isOfPlay(marker, handler))
              // A later include may still bring the name.
              .filter(_ -> isComplete || !hasUse)
              .toList();
      return ofUse(marker, renamed, host, isComplete).stream().limit(1).toList();
    }
    String name = HandlerMarkers.name(marker);
    List<TaskInstance> alike =
        handlers.stream()
            .filter(handler ->
                HandlerMarkers.name(handler.task()).equals(name)
                    && owners.isOfPlay(marker, handler))
            .toList();
    List<TaskInstance> named =
        alike.stream().filter(handler -> owners.hasNameOf(marker, handler, host.vars())).toList();
    List<TaskInstance> possible = ofUse(marker, named.isEmpty() ? alike : named, host, isComplete);
    return possible.stream()
        .filter(handler ->
            (allUses
                    && named.isEmpty()
                    && handler.task().name() instanceof Value.Text text
                    && text.template())
                || !isShadowed(
                    handler,
                    possible.stream()
                        .filter(each -> !hasUse || each.use().equals(handler.use()))
                        .toList(),
                    host))
        .toList();
  }

  /**
   * Keeps the handlers of the use of a role that has written a marker. After an edit, either the
   * variables of the use or the action of its handler identify it.
   */
  private List<TaskInstance> ofUse(
      String marker, List<TaskInstance> alike, HandlerHost host, boolean isComplete) {
    List<TaskInstance> sameUse =
        alike.stream().filter(handler -> owners.hasUseOf(marker, handler)).toList();
    List<TaskInstance> sameAction =
        (sameUse.isEmpty() ? alike : sameUse)
            .stream().filter(handler -> owners.hasActionOf(marker, handler, host.vars())).toList();
    if (!sameAction.isEmpty() || !sameUse.isEmpty()) {
      return sameAction.isEmpty() ? sameUse : sameAction;
    }
    // Not the item or entry that is left of several, which serves another application.
    boolean isOnlyUse =
        isComplete
            && alike.stream().map(TaskInstance::use).distinct().count() == 1
            && alike.getFirst().outerVars().isEmpty()
            && MarkerOwners.mayHaveOtherUses(alike.getFirst());
    return isOnlyUse || !HandlerMarkers.hasUse(marker) ? alike : List.of();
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
        && !NotifiedHandlers.find(marker, Optional.empty(), alike, host.vars(), _ -> marker)
            .contains(handler);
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
      done.forEach((as, notes) -> {
        host.session()
            .executeBookkeeping(Cause.HANDLER_MARKERS, as, List.of(HandlerMarkers.remove(notes)));
        host.session().discardPiggybacked(as);
      });
    } else {
      // They stay on the host, and must not notify the handlers again at the next flush.
      done.values().forEach(host.handlers()::addOwnMarkers);
    }
  }
}
