package dev.plumb.remote;

/**
 * Shell functions that change files in directories that belong to other users, who can exchange
 * everything in them at any time. They need a POSIX shell, coreutils or BusyBox, and {@code /proc}.
 *
 * <p>{@code enter.sh}, {@code place.sh} and {@code merge.sh} define and describe the functions;
 * scripts include these files.
 */
public final class PlacementFunctions {

  /** The size in bytes from which on reading a file again takes long. */
  public static final long LARGE = 64L << 20;

  /** What {@code stat -c} prints of a file, and which changes with its content. */
  public static final String STATE = "%d:%i:%s:%y";

  /**
   * An environment variable of questions that follow a step. It names a file with a line for each
   * large file that was written: its digest and its {@link #STATE}.
   */
  public static final String WRITTEN = "PLUMB_WRITTEN";

  private PlacementFunctions() {}
}
