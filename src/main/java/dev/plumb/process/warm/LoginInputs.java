package dev.plumb.process.warm;

import dev.plumb.remote.Exec;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.ShellScript;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * What a host reads when a user logs in. A kept login is as good as a new one while that is
 * unchanged. The host states how long ago it changed, so a new login needs no probe to compare
 * with, and the two clocks can differ.
 */
final class LoginInputs {

  private static final ShellScript SCRIPT = ShellScript.of(LoginInputs.class, "login-inputs.sh");

  /** The index of the host's time among the lines; the times of the files follow. */
  private static final int NOW = 2;

  private LoginInputs() {}

  static Request probe() {
    return Request.ask(RunAs.LOGIN, List.of(SCRIPT.command()));
  }

  /** Returns whether the answer proves that nothing has changed since a login of this age. */
  static boolean areUnchanged(Exec answer, Duration age) {
    List<String> lines =
        answer instanceof Exec.Exited exited && exited.succeeded()
            ? exited.out().lines().toList()
            : List.of();
    if (lines.size() <= NOW + 1
        || !lines.stream().skip(NOW).allMatch(line -> line.matches("\\d{1,18}"))
        || !groups(lines.get(0)).equals(groups(lines.get(1)))) {
      return false;
    }
    // The host's times are whole seconds.
    long login = Long.parseLong(lines.get(NOW)) - age.toSeconds() - 1;
    return lines.stream().skip(NOW + 1).allMatch(changed -> Long.parseLong(changed) < login);
  }

  private static Set<String> groups(String line) {
    return Set.copyOf(List.of(line.split(" ")));
  }
}
