package dev.plumb.transport.ssh;

import dev.plumb.transport.WaitingThread;
import dev.plumb.transport.ssh.internal.ChannelStreams;
import dev.plumb.transport.ssh.internal.SmallClient;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.connection.Connection;
import net.schmizz.sshj.connection.ConnectionException;
import net.schmizz.sshj.connection.channel.OpenFailException;
import net.schmizz.sshj.connection.channel.direct.Session;
import net.schmizz.sshj.connection.channel.direct.SessionChannel;
import net.schmizz.sshj.connection.channel.forwarded.AbstractForwardedChannel;
import net.schmizz.sshj.connection.channel.forwarded.ForwardedChannelOpener;
import net.schmizz.sshj.transport.TransportException;

/** Lets programs on a host use the ssh-agent of the control machine: {@code ForwardAgent}. */
final class AgentForwarding implements ForwardedChannelOpener {

  private static final String TYPE = "auth-agent@openssh.com";

  /** Each channel takes a thread, and a hostile host may open any number. */
  private final Semaphore channels = new Semaphore(32);

  private final Connection connection;
  private final SshAgent agent;

  private AgentForwarding(Connection connection, SshAgent agent) {
    this.connection = connection;
    this.agent = agent;
  }

  /** Opens a session, with the agent if the settings forward one. */
  static Session startSession(SmallClient client, SshSettings host) throws IOException {
    Optional<Path> socket = host.forwardedAgent();
    if (socket.isEmpty()) {
      return client.startSession();
    }
    Connection connection = client.getConnection();
    if (connection.get(TYPE) == null) {
      connection.attach(
          new AgentForwarding(connection, new SshAgent(socket.get(), Duration.ofMinutes(1))));
    }
    SessionChannel session =
        new SessionChannel(connection) {
          @Override
          public void open() throws ConnectionException, TransportException {
            super.open();
            sendChannelRequest("auth-agent-req@openssh.com", false, new Buffer.PlainBuffer());
          }
        };
    session.open();
    return session;
  }

  @Override
  public String getChannelType() {
    return TYPE;
  }

  @Override
  public void handleOpen(SSHPacket packet) throws ConnectionException, TransportException {
    AbstractForwardedChannel channel;
    try {
      channel =
          new AbstractForwardedChannel(
              connection,
              TYPE,
              packet.readUInt32AsInt(),
              packet.readUInt32(),
              packet.readUInt32(),
              "",
              0) {};
    } catch (Buffer.BufferException e) {
      throw new ConnectionException(e);
    }
    if (channels.tryAcquire()) {
      WaitingThread.start("plumb-agent", () -> serve(channel));
    } else {
      channel.reject(OpenFailException.Reason.RESOURCE_SHORTAGE, "too many channels");
    }
  }

  private void serve(AbstractForwardedChannel channel) {
    try (channel) {
      channel.confirm();
      DataInputStream in = new DataInputStream(channel.getInputStream());
      for (int size = in.readInt(); size > 0 && size <= SshAgent.MAX_MESSAGE; size = in.readInt()) {
        byte[] request = new byte[size];
        in.readFully(request);
        ChannelStreams.output(channel)
            .write(new Buffer.PlainBuffer().putBytes(agent.forward(request)).getCompactData());
      }
    } catch (IOException _) {
      // The program on the host has ended, or reports that the agent does not answer.
    } finally {
      channels.release();
    }
  }
}
