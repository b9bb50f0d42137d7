package dev.plumb.engine.handler;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.RoundTrip.Cause;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The handlers that a change of one call notifies, and their markers on its host. Whether a change
 * counts is decided only after it was made, so an unneeded marker is removed again. Used by one
 * thread at a time.
 */
public final class Notification {

  private final List<TaskInstance> handlers;
  private final Optional<Diagnostic> unknownHandler;
  private final List<Diagnostic> doubts;
  private final TaskInstance cause;
  private final HandlerHost host;
  private final MarkerOwners owners;
  private final RunAs as;
  private final Optional<RunAs> markerOwner;

  private boolean written;

  /** Whether the host could not store the markers. */
  private boolean isOwed;

  private boolean kept = true;
  private final Set<String> newMarkers = new LinkedHashSet<>();

  /**
   * @param doubts the warnings to give if the handlers are notified
   * @param call notifies them; its task may be a handler itself
   */
  Notification(
      List<TaskInstance> handlers,
      Optional<Diagnostic> unknownHandler,
      List<Diagnostic> doubts,
      ModuleCall<?, ?> call,
      HandlerHost host,
      MarkerOwners owners) {
    this.owners = owners;
    this.unknownHandler = unknownHandler;
    this.doubts = doubts;
    this.handlers = handlers;
    this.cause = call.instance();
    this.host = host;
    this.as = call.runAs();
    this.markerOwner = HandlerMarkers.owner(call);
  }

  /**
   * Returns the steps before a change that write the markers, if any are missing.
   *
   * @param elsewhere whether the change is made on another host, so that they are written now
   */
  public List<Step> markerSteps(boolean elsewhere) {
    if (elsewhere) {
      writeNow(markerSteps(false));
      return List.of();
    }
    return written ? List.of() : steps();
  }

  private List<Step> steps() {
    return handlers.isEmpty() || markerOwner.isEmpty()
        ? List.of()
        : List.of(owners.write(host.vars().host(), handlers.stream().map(this::marker).toList()));
  }

  private void writeNow(List<Step> steps) {
    if (!steps.isEmpty()) {
      markersWritten(host.session().executeBookkeeping(Cause.HANDLER_MARKERS, as, steps));
    }
  }

  /** Records how {@link #markerSteps} ended; existing markers belong to an earlier change. */
  public void markersWritten(List<Exec> endings) {
    if (!endings.isEmpty()) {
      written = true;
      if (endings.getFirst() instanceof Exec.Exited exited) {
        exited.out().lines().forEach(newMarkers::add);
        isOwed = newMarkers.remove(HandlerMarkers.UNWRITTEN);
      }
      host.handlers().addOwnMarkers(newMarkers);
    }
  }

  /** Replaces the markers of a change that was made before its turn, and expected others. */
  public void replaceMarkers() {
    removeNewMarkers();
    writeNow(steps());
  }

  private void removeNewMarkers() {
    if (!newMarkers.isEmpty()) {
      host.session()
          .executeBookkeeping(
              Cause.HANDLER_MARKERS, as, List.of(HandlerMarkers.remove(newMarkers)));
      newMarkers.clear();
    }
  }

  /**
   * Records that the steps failed.
   *
   * @param changed whether they changed something that the next run will not change again: then its
   *     handlers remain for that run
   */
  public void stepsFailed(boolean changed) {
    kept = changed;
  }

  /**
   * Returns a handler that does not exist. As in Ansible, it fails the task only after a change.
   */
  public Optional<Diagnostic> unknownHandler() {
    return unknownHandler;
  }

  /** Notifies the handlers or removes their markers. */
  public void notifyHandlers(Status judged) {
    if (judged == Status.CHANGED) {
      handlers.forEach(handler -> host.handlers().notify(handler, files(handler), cause));
      doubts.forEach(owners::warnOnce);
      if (isOwed) {
        // The change may have freed the disk.
        writeNow(steps());
      }
      if (isOwed) {
        owners.warnOfUnwritten(host.vars().host());
      }
    } else if (judged == Status.OK || !kept) {
      removeNewMarkers();
    }
  }

  /** Records whether the change that notifies the handlers is drift. */
  public void noteOrigin(boolean isDrift) {
    handlers.forEach(handler -> host.handlers().noteOrigin(handler, isDrift));
  }

  public List<TaskInstance> handlers() {
    return handlers;
  }

  private String marker(TaskInstance handler) {
    return owners.marker(handler, host.vars());
  }

  private List<HostHandlers.MarkerFile> files(TaskInstance handler) {
    return markerOwner.stream()
        .flatMap(user ->
            owners.files(host.vars().host(), List.of(marker(handler))).stream()
                .map(file -> new HostHandlers.MarkerFile(user, file)))
        .toList();
  }

  /**
   * Returns the markers for the record and for an undo: with a place only where a name is not
   * enough.
   */
  public List<String> markers() {
    return Stream.concat(
            handlers.stream().map(TaskInstance::task).map(HandlerMarkers::name),
            handlers.stream().filter(owners::isAmbiguous).map(this::marker))
        .distinct()
        .toList();
  }
}
