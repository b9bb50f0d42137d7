package dev.plumb.protect.undo;

import dev.plumb.module.Resource;
import dev.plumb.remote.RunAs;
import dev.plumb.restore.Restoration;
import dev.plumb.restore.Thing;
import dev.plumb.restore.UndoScope;
import java.util.Optional;

/** An item of an undo or a prune, with the user who runs it. */
public record RestoreCall(RunAs as, Restoration item, boolean secret, boolean needsCopy) {

  public RestoreCall(RunAs as, Restoration item, boolean secret) {
    this(as, item, secret, false);
  }

  /** Returns the service that it stops, which no handler may start again. */
  public Optional<Resource> stopped() {
    return item instanceof Restoration.OfThing(_, Thing desired)
            && desired.isAbsent()
            && desired.kind().equals(Resource.RUNNING_SERVICE)
        ? Optional.of(Resource.of(desired.kind(), desired.name()))
        : Optional.empty();
  }

  /** Returns the service that it restarts or reloads. */
  public Optional<Resource> repeated() {
    return item instanceof Restoration.OfThing(_, Thing desired)
            && desired.kind().equals(UndoScope.REPEATED)
        ? Optional.of(Resource.of(Resource.RUNNING_SERVICE, desired.name()))
        : Optional.empty();
  }

  boolean makesContainers() {
    return item instanceof Restoration.OfThing(_, Thing desired)
        && desired.kind().equals(UndoScope.CONTAINERS)
        && !desired.isAbsent();
  }

  /** Returns whether its report could show the secret. That of a whole file has no content. */
  public boolean isHidden() {
    return secret && item instanceof Restoration.OfThing(Thing thing, _) && !thing.isPath();
  }
}
