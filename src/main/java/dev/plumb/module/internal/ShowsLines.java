package dev.plumb.module.internal;

import dev.plumb.change.Change;
import dev.plumb.module.DecoratedModule;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Step;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.FileMode;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Optional;

/**
 * A module that says where a diff finds the lines of its changes. Unlike {@link Change#file}, the
 * answer decides nothing: no prediction, record or plan depends on it. The module is asked only if
 * a diff is requested.
 */
public interface ShowsLines<S extends Record, T> {

  /** Where the lines of a change are. */
  sealed interface Lines {

    /**
     * Both texts of a table are known, and only the changed lines are shown. The name is a path, or
     * a few words for a text without one.
     */
    record Edited(String name, Bytes before, Bytes after) implements Lines {}

    /** The old text is on the host. A file that is removed gets the empty text. */
    record Written(RemotePath path, Content after) implements Lines {}

    /** Both texts are on the host. */
    record Copied(RemotePath source, RemotePath path) implements Lines {}

    /**
     * Only the host knows which files differ.
     *
     * @param replaces whether files that exist are replaced
     */
    record CopiedTree(RemotePath source, RemotePath root, boolean followsLinks, boolean replaces)
        implements Lines {}

    /** There are none, for a reason of a few words. */
    record None(String why) implements Lines {}
  }

  /**
   * What hints at secrets in a text that plumb has not rendered, and whose secrets it cannot know.
   *
   * @param source the name of the file that is copied, or the empty text
   * @param mode the mode that the task declares, or else that of its source
   * @param setsMode whether the file gets that mode
   * @param fragments the texts that it is joined from
   */
  record Hints(String source, Optional<FileMode> mode, boolean setsMode, List<Fragment> fragments) {
    public static final Hints NONE = new Hints("", Optional.empty());

    public Hints(String source, Optional<FileMode> mode) {
      this(source, mode, true, List.of());
    }

    /** Returns whether the task keeps other users from reading the file. */
    public boolean makesPrivate() {
      return setsMode && mode.filter(each -> (each.bits() & 04) == 0).isPresent();
    }
  }

  /**
   * @param path empty for one of the control machine
   */
  record Fragment(Optional<RemotePath> path, Bytes text) {}

  /** Returns the lines of a change without {@link Change#file}: those of the files it writes. */
  default List<Lines> lines(S spec, T found, Change change) {
    return written(change);
  }

  /** Returns the hints; empty if the whole text is the task's own. */
  default Optional<Hints> hints(S spec, T found) {
    return Optional.of(Hints.NONE);
  }

  /** Returns the files that the steps of a change write. */
  static List<Lines> written(Change change) {
    return change.steps().stream()
        .<Lines>mapMulti((step, all) -> {
          if (step instanceof Step.Write write) {
            all.accept(new Lines.Written(write.path(), write.content()));
          }
        })
        .toList();
  }

  /** Returns the lines of a file that a change writes or, if it writes none, removes. */
  static List<Lines> writtenOrRemoved(Change change, RemotePath path) {
    List<Lines> written = written(change);
    return written.isEmpty() ? List.of(new Lines.Written(path, Content.utf8(""))) : written;
  }

  /** Returns the lines of a change of any module. */
  @SuppressWarnings("unchecked") // A module implements both interfaces for its own types.
  static <S extends Record, T> List<Lines> of(
      TaskModule<S, T> module, S spec, T found, Change change) {
    if (module instanceof DecoratedModule<?, ?, ?> decorated) {
      DecoratedModule<S, T, Object> outer = (DecoratedModule<S, T, Object>) decorated;
      return of(outer.inner(), spec, outer.innerState(found), change);
    }
    return module instanceof ShowsLines<?, ?> shows
        ? ((ShowsLines<S, T>) shows).lines(spec, found, change)
        : List.of();
  }

  /** Returns the hints of any module. */
  @SuppressWarnings("unchecked") // A module implements both interfaces for its own types.
  static <S extends Record, T> Optional<Hints> hintsOf(TaskModule<S, T> module, S spec, T found) {
    if (module instanceof DecoratedModule<?, ?, ?> decorated) {
      DecoratedModule<S, T, Object> outer = (DecoratedModule<S, T, Object>) decorated;
      return hintsOf(outer.inner(), spec, outer.innerState(found));
    }
    return module instanceof ShowsLines<?, ?> shows
        ? ((ShowsLines<S, T>) shows).hints(spec, found)
        : Optional.empty();
  }
}
