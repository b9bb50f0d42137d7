package dev.plumb.transport.ssh;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs the program of the option with this name, which prints lines of known_hosts. */
final class KnownHostsCommand {

  /** The tokens of the call before the host has presented a key. */
  static final Map<String, String> BEFORE_KEY =
      Map.of("I", "ORDER", "f", "NONE", "t", "NONE", "K", "NONE");

  private KnownHostsCommand() {}

  /**
   * Returns the entries for a name; none if there is no such option.
   *
   * @throws IOException if the program fails, which ends the connection of ssh too
   */
  static List<KnownHosts.Entry> entries(
      SshSettings settings, String name, Map<String, String> tokens) throws IOException {
    List<String> words = settings.knownHostsCommand(name, tokens);
    if (words.isEmpty()) {
      return List.of();
    }
    Process process =
        new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    process.getOutputStream().close();
    CompletableFuture.delayedExecutor(settings.connectTimeout().toMillis(), TimeUnit.MILLISECONDS)
        .execute(() -> {
          process.descendants().forEach(ProcessHandle::destroyForcibly);
          process.destroyForcibly();
        });
    byte[] output = process.getInputStream().readAllBytes();
    int status = process.onExit().join().exitValue();
    if (status != 0) {
      throw new IOException(words.getFirst() + " ended with status " + status);
    }
    return KnownHosts.parse(output, settings.path(words.getFirst()), name);
  }
}
