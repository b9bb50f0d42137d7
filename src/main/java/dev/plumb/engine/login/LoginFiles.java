package dev.plumb.engine.login;

import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/**
 * What a login depends on: the settings of sshd, sudo and PAM, and the keys and shell of the user.
 */
public final class LoginFiles {

  /** How long a host waits for a new login. */
  static final Duration TIMER = Duration.ofSeconds(30);

  private static final List<String> NAMES =
      List.of(
          "/etc/ssh/sshd_config",
          "/etc/sudoers",
          "/etc/pam.d",
          "authorized_keys",
          "usermod",
          "chsh");

  /** Prints a line with the shell, and a tar file. Only root can restore them. */
  private static final String SAVE =
      """
      # login files
      [ "$(id -u)" = 0 ] || exit 0
      cd / && e=$(getent passwd "$1") || exit
      printf '%s\\n' "${e##*:}"
      e=${e%:*} e=${e##*:/}
      set --
      for f in etc/ssh/sshd_config etc/ssh/sshd_config.d etc/sudoers etc/sudoers.d etc/pam.d "$e/.ssh/authorized_keys"; do
        [ ! -e "$f" ] || set -- "$@" "$f"
      done
      exec tar -cf - -- "$@"
      """;

  private static final ShellScript RESTORE_LATER =
      ShellScript.of(LoginFiles.class, "login-files-restore-later.sh");

  private static final String START_TIMER =
      """
      # restore login files unless confirmed
      umask 077
      mkdir "$1" && read -r s && cat >"$1/files" || exit
      setsid /bin/sh -c '%s' sh "$@" "$s" </dev/null >/dev/null 2>&1 &
      """
          .formatted(RESTORE_LATER.text());

  private LoginFiles() {}

  /** Returns whether a step may change them, as far as its words show. */
  public static boolean mayChange(Step step) {
    List<String> words =
        switch (step) {
          case Step.Write write -> List.of(write.path().value());
          case Step.Run(Command command) -> command.words();
          case Step.Pipe(Command command, _) -> command.words();
          default -> List.of();
        };
    return words.stream().anyMatch(word -> NAMES.stream().anyMatch(word::contains));
  }

  /** Returns a probe of the login user, who is empty if the connection is not SSH. */
  static Probe<String> user() {
    return Probe.output(Command.shell("[ -z \"$SSH_CONNECTION\" ] || id -un"));
  }

  /** Returns a probe of a copy, which is empty unless root asks. */
  static Probe<Bytes> copy(String user) {
    Command save = Command.shell(SAVE, user);
    return Probe.of(
        save,
        exited ->
            exited.succeeded() ? Reading.of(exited.stdout()) : Probe.unreadable(save, exited));
  }

  /**
   * Returns two steps: the first starts the timer, and the second stops it over a new connection.
   */
  static List<Step> confirmOrRestore(String user, Bytes copy) {
    String folder = "/run/plumb-login-" + UUID.randomUUID();
    return List.of(
        new Step.Run(
            Command.shell(START_TIMER, folder, user, String.valueOf(TIMER.toSeconds()))
                .withInput(copy)),
        new Step.Reconnect(
            Command.of("mkdir", folder + "/decided"), Duration.ZERO, TIMER.multipliedBy(3)));
  }
}
