package dev.plumb.fleet.relay;

import dev.plumb.remote.LoginOptions;
import dev.plumb.remote.Target;
import dev.plumb.remote.ssh.SshDirective;
import dev.plumb.value.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The files that a login names by absolute paths: keys, host keys and configuration. */
public final class TargetFiles {
  private static final Pattern PATH = Pattern.compile("/[^\\s'\"]+");

  private TargetFiles() {}

  /** Returns a target with other paths for its files. */
  public static Target moved(Target target, UnaryOperator<String> move) {
    UnaryOperator<String> within =
        text ->
            text.startsWith("/") && !move.apply(text).equals(text)
                ? move.apply(text)
                : PATH.matcher(text)
                    .replaceAll(path -> Matcher.quoteReplacement(move.apply(path.group())));
    LoginOptions login = target.login();
    return new Target(
        target.host(),
        target.kind(),
        target.address(),
        new LoginOptions(
            login.port(),
            login.user(),
            login.keys().stream().map(within).toList(),
            login.passphrase(),
            login.password(),
            login.knownHosts().map(within),
            login.hostKeys(),
            login.connectTimeout(),
            login.options().stream()
                .map(each ->
                    new SshDirective(
                        each.keyword(),
                        each.arguments().stream().map(within).toList(),
                        each.place()))
                .toList()),
        target.become());
  }

  /** Sends a worker those of some of a target's files that it lacks. */
  static void send(Target target, Predicate<Path> isSent, RelayChannel worker) throws IOException {
    Set<String> named = new LinkedHashSet<>();
    Target _ =
        moved(
            target,
            path -> {
              named.add(path);
              return path;
            });
    for (String name : named) {
      if (isSent.test(Path.of(name))) {
        send(name, worker);
      }
    }
  }

  private static void send(String path, RelayChannel worker) throws IOException {
    byte[] content = Files.readAllBytes(Path.of(path));
    RelayMessage file = RelayMessage.of("path", path, "sha256", Sha256.of(content).hex());
    if (worker.call(RelayOperation.OFFER_FILE, file).has("lacks")) {
      for (int from = 0; from < content.length; from += RelayMessage.MAX_DATA) {
        int to = Math.min(content.length, from + RelayMessage.MAX_DATA);
        worker.call(
            RelayOperation.WRITE_FILE,
            RelayMessage.of().withData(Arrays.copyOfRange(content, from, to)));
      }
      worker.call(RelayOperation.CLOSE_FILE, file);
    }
  }
}
