package dev.plumb.process.warm;

import dev.plumb.process.ProcessEnvironment.Terminals;
import dev.plumb.remote.Target;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The value of {@code --warm}: a time, or {@code auto}, which is safe as a project's default.
 *
 * @param idle how long the process stays after its last command
 */
public record WarmSetting(String text, Duration idle) {

  static final WarmSetting AUTO = new WarmSetting("auto", Duration.ofMinutes(10));

  static final String NOT_AT_TERMINAL =
      "\"auto\" applies only if the output goes to a terminal and the variable CI is not set";

  /** As long as Ansible keeps a connection. */
  private static final Duration AUTO_LOGINS = Duration.ofSeconds(60);

  public static Optional<WarmSetting> parse(String text) {
    try {
      return Optional.of(
          text.equals(AUTO.text) ? AUTO : new WarmSetting(text, Duration.parse("PT" + text)));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }

  boolean isAuto() {
    return equals(AUTO);
  }

  /** Returns how long a login stays after its last use. */
  Duration logins() {
    return isAuto() ? AUTO_LOGINS : idle;
  }

  boolean appliesTo(Terminals terminals, Map<String, String> variables) {
    // Some CI systems give their jobs a terminal.
    return !isAuto()
        || ((terminals.out() || terminals.err())
            && Set.of("", "false").contains(variables.getOrDefault("CI", "")));
  }

  /** Returns whether a login may stay. It would keep the passwords of its target. */
  boolean keeps(Target target) {
    return !isAuto()
        || (target.login().password().isEmpty()
            && target.login().passphrase().isEmpty()
            && target.become().password().isEmpty());
  }

  String description() {
    return isAuto()
        ? "It ends %d minutes after its last command, and keeps logins for %d seconds."
            .formatted(idle.toMinutes(), AUTO_LOGINS.toSeconds())
        : "It keeps logins and their passwords, and ends %s after its last command."
            .formatted(text);
  }
}
