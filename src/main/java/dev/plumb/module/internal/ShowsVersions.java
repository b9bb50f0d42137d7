package dev.plumb.module.internal;

import dev.plumb.change.Change;
import dev.plumb.module.TaskModule;
import dev.plumb.value.RemotePath;
import java.util.List;

/** A module that can tell people which versions it installs, unless earlier tasks decide that. */
public interface ShowsVersions<S extends Record, T> {

  /** What earlier tasks of a check would do. In an apply, they have done it. */
  interface Earlier {

    /** Returns whether they may change the content of a path, or something below it. */
    boolean mayChangeContent(RemotePath path);

    /** Returns whether they may update the package lists: any command can. */
    boolean mayRefreshLists();
  }

  /** Returns the change, {@linkplain Change#describedAs described} with its versions. */
  Change withVersions(S spec, T found, Change change, Earlier earlier);

  /** Returns the changes of any module. */
  @SuppressWarnings("unchecked") // A module implements both interfaces for its own types.
  static <S extends Record, T> List<Change> of(
      TaskModule<S, T> module, S spec, T found, List<Change> changes, Earlier earlier) {
    return module instanceof ShowsVersions<?, ?> shows
        ? changes.stream()
            .map(change -> ((ShowsVersions<S, T>) shows).withVersions(spec, found, change, earlier))
            .toList()
        : changes;
  }
}
