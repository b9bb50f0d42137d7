package dev.plumb.transport.ssh.internal;

import dev.plumb.transport.RemoteProcess;
import dev.plumb.transport.WaitingThread;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import net.schmizz.sshj.connection.channel.WindowedOutput;
import net.schmizz.sshj.connection.channel.direct.Session;

/** A process on a host: the command of a channel. */
public record ChannelProcess(Session session, Session.Command command) implements RemoteProcess {

  @Override
  public OutputStream input() {
    return new WindowedOutput(command);
  }

  @Override
  public InputStream output() {
    return command.getInputStream();
  }

  @Override
  public String errors() throws IOException {
    byte[] bytes = new byte[4096];
    InputStream errors = command.getErrorStream();
    int n = errors.available() == 0 ? 0 : errors.read(bytes, 0, bytes.length);
    return new String(bytes, 0, Math.max(0, n), StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    // Closing waits for the host's answer.
    WaitingThread.start(
        "plumb-close",
        () -> {
          try {
            session.close();
          } catch (IOException _) {
            // Gone already.
          }
        });
  }
}
