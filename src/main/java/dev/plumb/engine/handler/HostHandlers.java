package dev.plumb.engine.handler;

import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.remote.RunAs;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The notified handlers of a host, and the markers that name them there. */
public final class HostHandlers {

  /** Handlers to run at the end of the play, each with the users whose markers name it. */
  private final Map<TaskInstance, Set<RunAs>> notified = new HashMap<>();

  /** Handlers that ran and whose markers are still on the host. */
  private final Map<TaskInstance, Set<RunAs>> handled = new HashMap<>();

  /** For each handler that a handler notified, all that led to it. */
  private final Map<TaskInstance, Set<TaskInstance>> causes = new HashMap<>();

  /** The handlers among the notified and handled ones that an apply is certain to run. */
  private final Set<TaskInstance> certain = new HashSet<>();

  private final Set<TaskInstance> started = new HashSet<>();
  private final Set<String> ownMarkers = new HashSet<>();
  private final Map<TaskInstance, Boolean> onlyDrift = new HashMap<>();

  /**
   * Notifies a handler.
   *
   * @param cause the task that does so. Handlers that notify each other in a cycle run once.
   */
  void notify(TaskInstance handler, Optional<RunAs> markerOwner, TaskInstance cause) {
    Set<TaskInstance> earlier = new HashSet<>(causes.getOrDefault(cause, Set.of()));
    earlier.add(cause);
    if (!earlier.contains(handler)) {
      causes.computeIfAbsent(handler, _ -> new HashSet<>()).addAll(earlier);
      add(handler, markerOwner);
    }
  }

  /** Notifies a handler that an earlier run left pending. */
  void restore(TaskInstance handler, RunAs as) {
    add(handler, Optional.of(as));
  }

  private void add(TaskInstance handler, Optional<RunAs> markerOwner) {
    certain.add(handler);
    Set<RunAs> owners = notified.computeIfAbsent(handler, _ -> new LinkedHashSet<>());
    markerOwner.ifPresent(owners::add);
  }

  /** Notifies a handler in a check, for a task of which only an apply shows whether it does. */
  void notifyPossibly(TaskInstance handler) {
    if (!handled.containsKey(handler)) {
      notified.computeIfAbsent(handler, _ -> new LinkedHashSet<>());
    }
  }

  /** Returns whether a handler is waiting to run. */
  public boolean isNotified(TaskInstance handler) {
    return notified.containsKey(handler);
  }

  /** Returns whether a handler is notified, and records that it runs; it may be notified again. */
  public boolean start(TaskInstance handler) {
    Set<RunAs> owners = notified.remove(handler);
    if (owners != null) {
      started.add(handler);
      handled.computeIfAbsent(handler, _ -> new LinkedHashSet<>()).addAll(owners);
    }
    return owners != null;
  }

  /** Returns whether a handler runs in a check although an apply may not notify it. */
  public boolean isPossible(TaskInstance handler) {
    return handled.containsKey(handler) && !certain.contains(handler);
  }

  /** Returns whether a handler ran, even if it failed, and its markers are still on the host. */
  boolean isHandled(TaskInstance handler) {
    return handled.containsKey(handler);
  }

  /** Forgets that a handler ran; returns the users whose markers to remove. */
  Set<RunAs> clearHandled(TaskInstance handler) {
    causes.remove(handler);
    onlyDrift.remove(handler);
    certain.remove(handler);
    Set<RunAs> users = handled.remove(handler);
    return users == null ? Set.of() : users;
  }

  public void addOwnMarkers(Collection<String> names) {
    ownMarkers.addAll(names);
  }

  /** Returns whether this run, not an earlier one, left a marker. */
  public boolean isOwnMarker(String name) {
    return ownMarkers.contains(name);
  }

  void noteOrigin(TaskInstance handler, boolean isDrift) {
    onlyDrift.merge(handler, isDrift, Boolean::logicalAnd);
  }

  /** Returns whether a task is a handler that only drift has notified in a check. */
  public boolean followsOnlyDrift(TaskInstance task) {
    return onlyDrift.getOrDefault(task, false);
  }

  /** Returns whether the handler of a marker has run in this run. */
  public boolean hasStarted(String marker) {
    return started.stream().anyMatch(handler -> HandlerMarkers.name(handler.task()).equals(marker));
  }
}
