package dev.plumb.protect.undo;

import dev.plumb.module.Resource;
import dev.plumb.module.outage.ServiceStatus;
import dev.plumb.restore.FormerFile;
import dev.plumb.restore.Restoration;
import dev.plumb.restore.Thing;
import dev.plumb.restore.UndoScope;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What one attempt of an automatic undo takes back on a host.
 *
 * @param revived the names of the stopped services that it starts again
 */
record UndoSelection(Set<MadeChange> changes, Set<Extent> extent, Set<String> revived) {

  /** What an attempt does beyond its changes. */
  enum Extent {
    /** It also has what the host's own tasks have not changed, such as an interrupted run. */
    WHOLE,
    /** It restores the settings of the login, which may deny a user. */
    LOGIN,
    REVOCATIONS,
    STOPS,
    /** The changes are made again unless the attempt mends something. */
    ON_TRIAL
  }

  private static final Pattern LOGIN_SETTINGS =
      Pattern.compile("/etc/(ssh/(?!ssh_config).+|security/access\\..+|hosts\\.(allow|deny))");

  static UndoSelection of(Collection<MadeChange> changes, Extent... extent) {
    return new UndoSelection(Set.copyOf(changes), Set.of(extent), Set.of());
  }

  boolean is(Extent one) {
    return extent.contains(one);
  }

  UndoSelection with(boolean holds, Extent one) {
    Set<Extent> all = new HashSet<>(extent);
    boolean _ = holds ? all.add(one) : all.remove(one);
    return new UndoSelection(changes, all, revived);
  }

  /** Returns whether it has something to restore or to start. */
  boolean restores() {
    return is(Extent.WHOLE) || changes.stream().anyMatch(each -> each.isRestorable);
  }

  boolean revives(Set<String> names) {
    return is(Extent.STOPS) || !Collections.disjoint(names, revived);
  }

  /** Returns whether an item would give back access, or start what a task has stopped. */
  boolean protects(Restoration item) {
    return switch (item) {
      case FormerFile file ->
          !is(Extent.REVOCATIONS)
              && (Thing.grantsAccess(file.path())
                  ? file.before().isFile()
                  : !is(Extent.LOGIN) && LOGIN_SETTINGS.matcher(file.path()).matches());
      case Restoration.OfThing(Thing left, Thing desired) -> {
        boolean isStop =
            left.isAbsent()
                && List.of(Resource.RUNNING_SERVICE, Resource.ENABLED_SERVICE, UndoScope.CONTAINERS)
                    .contains(desired.kind());
        yield isStop
            ? !revives(Set.of(ServiceStatus.stem(desired.name())))
            : !is(Extent.REVOCATIONS) && desired.grantsAccess() && !desired.isAbsent();
      }
      case Restoration.Refusal _ -> false;
    };
  }
}
