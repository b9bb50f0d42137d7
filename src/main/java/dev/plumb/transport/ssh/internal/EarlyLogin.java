package dev.plumb.transport.ssh.internal;

import dev.plumb.transport.RemoteProcess;
import dev.plumb.value.Bytes;
import java.io.IOException;
import net.schmizz.concurrent.Event;
import net.schmizz.sshj.Service;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.connection.Connection;
import net.schmizz.sshj.connection.ConnectionException;
import net.schmizz.sshj.connection.channel.direct.SessionChannel;
import net.schmizz.sshj.transport.Transport;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.userauth.AuthParams;
import net.schmizz.sshj.userauth.UserAuthException;
import net.schmizz.sshj.userauth.UserAuthImpl;
import net.schmizz.sshj.userauth.method.AuthMethod;
import org.jspecify.annotations.Nullable;

/**
 * A login with a key that sends each request before the previous one is answered, and the start of
 * the first process behind them. OpenSSH's server handles them in their order; other servers may
 * refuse them ({@code docs/adr/0097-far-hosts.md}).
 */
public final class EarlyLogin extends UserAuthImpl {

  private final SmallClient client;
  private final @Nullable FirstProcess process;
  private @Nullable FirstChannel channel;

  /**
   * The first process on a connection.
   *
   * @param input the beginning of its input
   */
  public record FirstProcess(String command, Bytes input) {}

  /**
   * @param process started with the login, if any
   */
  public EarlyLogin(SmallClient client, @Nullable FirstProcess process) {
    super(client.getTransport());
    this.client = client;
    this.process = process;
  }

  /** A method of authentication whose first request can be sent without waiting for the host. */
  public interface EarlyMethod extends AuthMethod {
    /** Builds the first request, so that sending it cannot wait for a key or an agent. */
    void prepare() throws UserAuthException;
  }

  @Override
  public boolean authenticate(String user, Service next, AuthMethod method, int timeout)
      throws UserAuthException, TransportException {
    boolean accepted = false;
    try {
      if (method instanceof EarlyMethod key && !equals(trans.getService())) {
        key.init(new Params(user, next.getName(), trans));
        key.prepare();
        client.behindNextPacket(key::request);
      }
      accepted = super.authenticate(user, next, method, timeout);
      return accepted;
    } finally {
      FirstChannel refused = channel;
      if (!accepted && refused != null) {
        client.getConnection().forget(refused);
        channel = null;
      }
    }
  }

  private record Params(String getUsername, String getNextServiceName, Transport getTransport)
      implements AuthParams {}

  /** Requests the first process, before the host has answered the login. */
  public void requestProcess() throws TransportException {
    if (process != null) {
      FirstChannel first = new FirstChannel(client.getConnection());
      channel = first;
      first.request(process);
    }
  }

  /** The host rejected the login, and so what followed it. */
  @Override
  public void notifyUnimplemented(long sequenceNumber) {
    // The answer to the login reports it.
  }

  /**
   * Returns the first process once it has started.
   *
   * @return null if it was not requested with the login
   */
  public @Nullable RemoteProcess process() throws IOException {
    FirstChannel first = channel;
    if (first == null) {
      return null;
    }
    first.awaitStart();
    return new ChannelProcess(first, first);
  }

  private static final class FirstChannel extends SessionChannel {

    /** The size of a packet that OpenSSH accepts. */
    private static final int MAX_PIECE = 32 * 1024;

    private static final int INITIAL_BUFFER_SIZE = 256;

    private final boolean constructed;
    private int inputSize;
    private @Nullable Event<ConnectionException> started;

    FirstChannel(Connection connection) {
      super(connection);
      constructed = true;
    }

    /** sshj's constructors allocate two buffers of this size, which grow when they are full. */
    @Override
    public int getLocalMaxPacketSize() {
      return constructed ? super.getLocalMaxPacketSize() : INITIAL_BUFFER_SIZE;
    }

    /**
     * Requests the process before the host has announced the number of its channel, which is 0 for
     * the first one, and how much input it accepts, which is 2 MB for a process.
     */
    void request(FirstProcess process) throws TransportException {
      trans.write(buildOpenReq());
      started =
          sendChannelRequest("exec", true, new Buffer.PlainBuffer().putString(process.command()));
      byte[] input = process.input().toArray();
      inputSize = input.length;
      for (int i = 0; i < input.length; i += MAX_PIECE) {
        trans.write(
            newBuffer(Message.CHANNEL_DATA)
                .putBytes(input, i, Math.min(MAX_PIECE, input.length - i)));
      }
    }

    void awaitStart() throws ConnectionException {
      openEvent.await();
      Event<ConnectionException> start = started;
      if (start != null) {
        start.await();
      }
      rwin.consume(inputSize);
    }
  }
}
