package dev.plumb.restore;

import dev.plumb.module.Footprint;
import dev.plumb.module.PathUse;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.stream.Stream;

/**
 * What an undo of a call restores.
 *
 * @param paths the host saves them before the steps
 * @param complete false if the call changes more than this
 */
public record UndoScope(List<PathUse> paths, List<Transition> things, boolean complete) {
  public static final UndoScope NOTHING = new UndoScope(List.of(), List.of(), true);
  public static final UndoScope IMPOSSIBLE = NOTHING.completeIf(false);

  /** Of a tree that a call adds, removes or adjusts. What it replaces has no limit. */
  public static final int MAX_ENTRIES = 1000;

  /** The kind of things that an undo does last, because they read the restored files. */
  public static final String REPEATED = "restart of";

  /** The detail of such a thing that no two hosts may do at the same time. */
  public static final String ALONE = "alone";

  /**
   * The kind of things that an undo makes after the files, which they mount. It does not run a
   * handler again that has changed one, because that would repeat the change.
   */
  public static final String CONTAINERS = "state of";

  /** The kind of a checkout's commit. Its handler does not run again either. */
  public static final String CHECKOUT = "commit of";

  /** The change of a thing. */
  public record Transition(Thing before, Thing after) {}

  public static UndoScope of(Thing before, Thing after) {
    return NOTHING.and(before, after);
  }

  public static UndoScope of(Footprint footprint) {
    return new UndoScope(
        footprint.paths().stream().filter(PathUse::changes).toList(), List.of(), true);
  }

  public static UndoScope ofFiles(Stream<RemotePath> files) {
    return of(Footprint.NONE.with(PathUse.Access.WRITES, files));
  }

  public UndoScope and(PathUse.Access access, Stream<RemotePath> more) {
    return new UndoScope(
        Stream.concat(paths.stream(), more.map(path -> PathUse.of(access, path))).toList(),
        things,
        complete);
  }

  /** Adds a thing if it changes. */
  public UndoScope and(Thing before, Thing after) {
    return before.value().equals(after.value())
        ? this
        : new UndoScope(
            paths,
            Stream.concat(things.stream(), Stream.of(new Transition(before, after))).toList(),
            complete);
  }

  public boolean hasContainers() {
    return things.stream().anyMatch(each -> each.before().kind().equals(CONTAINERS));
  }

  public boolean hasCheckout() {
    return things.stream().anyMatch(each -> each.before().kind().equals(CHECKOUT));
  }

  public UndoScope completeIf(boolean condition) {
    return new UndoScope(paths, things, complete && condition);
  }

  public boolean isEmpty() {
    return paths.isEmpty() && things.isEmpty();
  }
}
