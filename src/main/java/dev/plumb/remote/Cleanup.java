package dev.plumb.remote;

/**
 * How scripts on a host leave nothing behind. A script removes its files when it ends, also by a
 * signal. If it is killed or the power fails, the next shell of that user removes them.
 */
public final class Cleanup {

  /** The functions {@code at_exit TEXT} and {@code temporary [DIRECTORY]}; see cleanup.sh. */
  public static final String FUNCTIONS = ShellScript.of(Cleanup.class, "cleanup.sh").text();

  private Cleanup() {}
}
