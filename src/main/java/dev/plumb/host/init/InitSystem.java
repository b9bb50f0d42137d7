package dev.plumb.host.init;

import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import java.util.List;
import java.util.Locale;

/** What runs the scripts in {@code /etc/init.d} on a host without systemd. */
public enum InitSystem {
  OPENRC("rc-service"),
  SYSVINIT("service");

  /**
   * Shell text that sets {@code $init} to {@code openrc}, {@code sysvinit}, or nothing. A root that
   * systemd would boot has neither, so that plumb starts no daemon in its chroot.
   */
  public static final String DETECT = ShellScript.of(InitSystem.class, "detect.sh").text();

  /**
   * Shell functions for the script NAME, after {@link #DETECT}.
   *
   * <p>{@code state NAME} prints running, stopped or crashed; otherwise what the script printed.
   * The statuses are those of the LSB (22.2, Init Script Actions), and OpenRC's 32. A script
   * without the action "status" prints its usage and may exit with any of them.
   *
   * <p>{@code boot NAME RUNLEVEL} prints enabled or disabled.
   */
  public static final String FUNCTIONS =
      ShellScript.of(InitSystem.class, "init-system-functions.sh").text();

  private final String program;

  InitSystem(String program) {
    this.program = program;
  }

  /** Reads {@code $init}; throws IllegalArgumentException for another word. */
  public static InitSystem of(String word) {
    return valueOf(word.toUpperCase(Locale.ROOT));
  }

  /** Returns the step that runs an action of a script, such as start, with further words. */
  public Step run(String script, String action, List<String> arguments) {
    return new CommandBuilder(program, script, action).add(arguments.toArray(String[]::new)).step();
  }

  /**
   * Returns the steps that add a script to the boot or remove it.
   *
   * @param runlevel OpenRC's; a script of System V names its own
   */
  public List<Step> setEnabled(String script, String runlevel, boolean enabled) {
    return switch (this) {
      case OPENRC -> List.of(Step.run("rc-update", enabled ? "add" : "del", script, runlevel));
      // "enable" only renames links that exist, and "defaults" only creates missing ones.
      case SYSVINIT ->
          List.of(
              Step.run("update-rc.d", script, "defaults"),
              Step.run("update-rc.d", script, enabled ? "enable" : "disable"));
    };
  }
}
