package dev.plumb.transport.ssh;

import dev.plumb.transport.ssh.internal.SmallClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.stream.Stream;

/** A command that passes the data to a host and back, instead of a network connection. */
final class ProxyCommand {

  private static final int MAX_ERRORS = 2000;

  private final Process process;
  private final StringBuilder errors = new StringBuilder();
  private final Thread reader;

  /** Starts a line for the shell. */
  ProxyCommand(String line) throws IOException {
    this.process = new ProcessBuilder("/bin/sh", "-c", line).start();
    this.reader = Thread.ofVirtual().start(this::readErrors);
  }

  private void readErrors() {
    try (BufferedReader lines = process.errorReader()) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        synchronized (errors) {
          if (errors.length() < MAX_ERRORS) {
            errors.append("\n    ").append(line);
          }
        }
      }
    } catch (IOException _) {
      // The process has exited.
    }
  }

  /** Returns the streams of the command as the connection of a client. */
  Socket socket(int port, SmallClient client) {
    return new StreamSocket(
        client.counted(process.getInputStream()),
        client.output(process.getOutputStream()),
        port,
        this::end);
  }

  /** Process.destroy would also close the error output, which may not be read yet. */
  private void end() throws IOException {
    // The command may be a child of the shell. As long as it runs, reading and writing may block.
    Stream.concat(process.descendants(), Stream.of(process.toHandle()))
        .toList()
        .forEach(ProcessHandle::destroy);
    process.getOutputStream().close();
    process.getInputStream().close();
  }

  /** Returns the beginning of its error output, as indented lines. */
  String errors() {
    try {
      // Its output ends before its explanation was read.
      reader.join(Duration.ofSeconds(1));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    synchronized (errors) {
      return errors.toString();
    }
  }
}
