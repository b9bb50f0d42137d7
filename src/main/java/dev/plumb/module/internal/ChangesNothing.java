package dev.plumb.module.internal;

/**
 * A module that only reads or waits, but is no {@link dev.plumb.module.ReadOnlyModule}: it is not
 * always in sync.
 */
public interface ChangesNothing {

  /** The spec of a module of which that is true only with some arguments. */
  interface ByArguments {
    boolean changesNothing();
  }
}
