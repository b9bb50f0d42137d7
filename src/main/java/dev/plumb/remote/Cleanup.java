package dev.plumb.remote;

/**
 * How scripts on a host leave nothing behind. A script removes its files when it ends, also by a
 * signal. If it is killed or the power fails, the next shell of that user removes them.
 */
public final class Cleanup {

  public static final String SWEEP = ShellScript.of(Cleanup.class, "sweep.sh").text();

  /**
   * Sets {@code _journal} to the user's list of temporary files in other places, which {@link
   * PlacementFunctions#PLACE} keeps. Several hosts may share a home directory.
   */
  public static final String JOURNAL =
      "_journal=/var/lib/plumb/temporary; [ -O / ] || { read -r _x </proc/sys/kernel/hostname;"
          + " _journal=${XDG_STATE_HOME:-$HOME/.local/state}/plumb/temporary.$_x; };";

  public static final String FUNCTIONS = ShellScript.of(Cleanup.class, "cleanup.sh").text();

  private Cleanup() {}
}
