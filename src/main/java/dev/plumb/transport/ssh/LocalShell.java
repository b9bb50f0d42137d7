package dev.plumb.transport.ssh;

import dev.plumb.remote.ssh.LocalMachine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Answers the questions of OpenSSH's configuration with programs of the control machine. */
final class LocalShell implements LocalMachine {

  private final Map<String, String> variables;
  private final Map<String, Optional<String>> outputs = new ConcurrentHashMap<>();

  LocalShell(Map<String, String> variables) {
    this.variables = variables;
  }

  @Override
  public Map<String, String> variables() {
    return variables;
  }

  @Override
  public Optional<String> name() {
    return outputs.computeIfAbsent("uname -n", LocalShell::output);
  }

  @Override
  public Optional<String> userId() {
    return outputs.computeIfAbsent("id -u", LocalShell::output);
  }

  @Override
  public Optional<Boolean> succeeds(String line) {
    try {
      ProcessBuilder shell = new ProcessBuilder("/bin/sh", "-c", line);
      return Optional.of(
          start(shell.redirectOutput(ProcessBuilder.Redirect.DISCARD)).waitFor() == 0);
    } catch (IOException _) {
      return Optional.empty();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private static Optional<String> output(String line) {
    try {
      byte[] bytes =
          start(new ProcessBuilder("/bin/sh", "-c", line)).getInputStream().readAllBytes();
      return Optional.of(new String(bytes, StandardCharsets.UTF_8).strip())
          .filter(text -> !text.isEmpty());
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private static Process start(ProcessBuilder program) throws IOException {
    Process process = program.redirectError(ProcessBuilder.Redirect.DISCARD).start();
    process.getOutputStream().close();
    return process;
  }
}
