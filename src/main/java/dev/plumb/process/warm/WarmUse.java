package dev.plumb.process.warm;

import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.warm.WarmAddress.RunningServer;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.Optional;

/**
 * One command's use of the warm process of its directory: whether it runs there, why not, and
 * whether it leaves one.
 *
 * @param wanted the command's {@code --warm}
 */
public record WarmUse(
    String command, boolean isWarm, Optional<WarmSetting> wanted, ProcessEnvironment environment) {

  /** The property in which the launcher states why an existing process has not run the command. */
  private static final String REASON = "plumb.cold";

  /** Returns the use by a command; empty if it has nothing to do with a warm process. */
  public static Optional<WarmUse> of(
      String command,
      boolean isWarm,
      Optional<WarmSetting> wanted,
      ProcessEnvironment environment) {
    return isWarm || wanted.isPresent() || System.getProperty(REASON) != null
        ? Optional.of(new WarmUse(command, isWarm, wanted, environment))
        : Optional.empty();
  }

  /** Returns the text of {@code plumb warm status}. */
  public static String status(ProcessEnvironment environment) {
    WarmAddress address = WarmAddress.of(environment);
    return address
            .server()
            .map(server ->
                "The warm process of this directory is %d. %s\n"
                    .formatted(server.processId(), server.setting().description()))
            .orElse(
                "This directory has no warm process. With \"warm: auto\" in plumb.yml, a command at a terminal leaves one.\n")
        + address.lastCommand().map(line -> "Last command: " + line + "\n").orElse("");
  }

  /** Says whether the command is warm, and why not: on request now, and in the status. */
  public void announce(boolean isVerbose) {
    String line = isWarm ? "warm." : "cold, because " + reason() + ".";
    if (isVerbose) {
      environment.err().println("plumb: this run is " + line);
    }
    note(line);
  }

  private String reason() {
    if (isDisabled()) {
      return "PLUMB_WARM is no";
    }
    return System.getProperty(
        REASON,
        wanted.isPresent() && !applies(wanted.get())
            ? WarmSetting.NOT_AT_TERMINAL
            : "no warm process was running");
  }

  private boolean isDisabled() {
    return "no".equals(environment.variables().get("PLUMB_WARM"));
  }

  private boolean applies(WarmSetting setting) {
    return setting.appliesTo(environment.terminals(), environment.variables());
  }

  /** A project's default creates nothing where it does not apply, as in CI. */
  private void note(String line) {
    WarmAddress address = WarmAddress.of(environment);
    if (environment.home().isPresent()
        && (address.wasUsed() || wanted.filter(this::applies).isPresent())) {
      address.noteCommand(command + " was " + line);
    }
  }

  /** Leaves the wanted process after the command, unless it exists. */
  public void leaveProcess() {
    if (wanted.isEmpty() || environment.home().isEmpty()) {
      return;
    }
    WarmSetting setting = wanted.get();
    WarmAddress address = WarmAddress.of(environment);
    if (setting.isAuto()) {
      if (isWarm || isDisabled() || !applies(setting) || !address.isUsable()) {
        return;
      }
      // The next command would ask, too, and so end the process.
      if (!address.exists() && !environment.prompter().answers().isEmpty()) {
        note("cold. It left no process, because \"auto\" keeps no typed answer.");
        return;
      }
    }
    try {
      // A time asks for more than a process of "auto" does.
      if (!setting.isAuto()
          && address.server().map(RunningServer::setting).equals(Optional.of(WarmSetting.AUTO))) {
        WarmServer.stop(address.file());
      }
      if (!address.exists()) {
        Path launcher = environment.home().get().resolve("plumb");
        new ProcessBuilder(launcher.toString(), "warm", "serve", setting.text())
            .redirectInput(Path.of("/dev/null").toFile())
            .redirectOutput(Redirect.DISCARD)
            .redirectError(Redirect.DISCARD)
            .start();
      }
    } catch (IOException e) {
      environment.err().println("plumb: no warm process was started: " + e.getMessage());
    }
  }
}
