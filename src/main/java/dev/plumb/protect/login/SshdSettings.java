package dev.plumb.protect.login;

import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * How a host's settings let plumb log in once sshd has read them.
 *
 * @param port the port of the present connection
 * @param newPort empty while they have the port of the present connection
 * @param hasSocket whether systemd listens in its place, so that a restart of sshd changes no port
 * @param administrators those of some users whom sudo lets start a shell as root
 * @param withPassword those of these users who have a password that is not locked
 */
record SshdSettings(
    String port,
    Optional<Integer> newPort,
    boolean forbidsRoot,
    boolean hasSocket,
    List<String> administrators,
    List<String> withPassword) {

  static final SshdSettings UNKNOWN =
      new SshdSettings("unknown", Optional.empty(), false, false, List.of(), List.of());

  static Probe<SshdSettings> probe(Collection<String> users) {
    return Probe.output(
            ShellScript.of(SshdSettings.class, "sshd-settings.sh")
                .command(users.toArray(String[]::new)))
        .map(SshdSettings::parse);
  }

  private static SshdSettings parse(String text) {
    List<String> ports = values(text, "port ");
    return new SshdSettings(
        String.join("", values(text, "connected ")),
        ports.containsAll(values(text, "connected "))
            ? Optional.empty()
            : ports.stream().findFirst().map(Integer::valueOf),
        !values(text, "permitrootlogin ").isEmpty(),
        !values(text, "socket ").isEmpty(),
        values(text, "administrator "),
        values(text, "password "));
  }

  private static List<String> values(String text, String key) {
    return text.lines()
        .filter(line -> line.startsWith(key))
        .map(line -> line.substring(key.length()))
        .toList();
  }
}
