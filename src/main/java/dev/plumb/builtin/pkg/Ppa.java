package dev.plumb.builtin.pkg;

import dev.plumb.host.net.HostDownload;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.value.RemotePath;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A personal package archive on Launchpad: {@code ppa:OWNER/NAME}. Its line and its file are those
 * of Ansible.
 */
record Ppa(String owner, String name) {
  static final RemotePath OS_RELEASE = RemotePath.of("/etc/os-release");

  private static final Pattern WRITTEN =
      Pattern.compile("ppa:(\\w[\\w.+-]*)(?:/(?:ubuntu/)?(\\w[\\w.+-]*))?");
  private static final ShellScript KEY = ShellScript.of(Ppa.class, "ppa-key.sh");

  static Optional<Ppa> parse(String repo) {
    Matcher found = WRITTEN.matcher(repo.strip());
    return found.matches()
        ? Optional.of(new Ppa(found.group(1), Objects.requireNonNullElse(found.group(2), "ppa")))
        : Optional.empty();
  }

  /** Returns the release of the host; for a derivative, the release of Ubuntu that it builds on. */
  static Optional<String> codename(String osRelease) {
    return Stream.of("UBUNTU", "VERSION")
        .flatMap(key ->
            Pattern.compile("(?m)^" + key + "_CODENAME=[\"']?([\\w.-]+)")
                .matcher(osRelease)
                .results())
        .map(found -> found.group(1))
        .findFirst();
  }

  String line(String codename) {
    return "deb https://ppa.launchpadcontent.net/%s/%s/ubuntu %s main"
        .formatted(owner, name, codename);
  }

  /** apt ignores a file with a plus sign in its name. */
  RemotePath keyFile() {
    return RemotePath.of(
        "/etc/apt/trusted.gpg.d/%s-ubuntu-%s.asc".formatted(owner, name).replace('+', '_'));
  }

  Step addKey() {
    String url =
        "https://api.launchpad.net/devel/~%s/+archive/ubuntu/%s?ws.op=getSigningKeyData"
            .formatted(owner, name);
    return new Step.Run(HostDownload.of(url, true).applyTo(KEY.command(keyFile().value())));
  }
}
