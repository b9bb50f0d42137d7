package dev.plumb.remote;

/**
 * How scripts on a host leave nothing behind. A script removes its files when it ends, also by a
 * signal. If it is killed or the power fails, the next shell of that user removes them.
 */
public final class Cleanup {

  /**
   * The function {@code sweep DIRECTORY}, which removes what ended processes left there.
   *
   * @deprecated plumb's shell does this itself when it starts.
   */
  @Deprecated public static final String SWEEP = ShellScript.of(Cleanup.class, "sweep.sh").text();

  /**
   * Sets {@code _journal} to the user's list of temporary files in other places, which {@link
   * PlacementFunctions#PLACE} keeps. Several hosts may share a home directory.
   *
   * @deprecated {@link PlacementFunctions#PLACE} sets the variable itself.
   */
  @Deprecated
  public static final String JOURNAL = ShellScript.of(Cleanup.class, "journal.sh").text().strip();

  /** The functions {@code at_exit TEXT} and {@code temporary [DIRECTORY]}; see cleanup.sh. */
  public static final String FUNCTIONS = ShellScript.of(Cleanup.class, "cleanup.sh").text();

  private Cleanup() {}
}
