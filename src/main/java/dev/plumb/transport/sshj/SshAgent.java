package dev.plumb.transport.sshj;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import net.schmizz.sshj.common.Buffer;

/** An ssh-agent: holds private keys and signs with them (draft-ietf-sshm-ssh-agent). */
final class SshAgent {

  private static final byte FAILURE = 5;
  private static final byte REQUEST_IDENTITIES = 11;
  private static final byte IDENTITIES_ANSWER = 12;
  private static final byte SIGN_REQUEST = 13;
  private static final byte SIGN_RESPONSE = 14;
  private static final int RSA_SHA2_512 = 4;

  /** As in OpenSSH. */
  static final int MAX_MESSAGE = 256 * 1024;

  private final Path socket;
  private final Duration timeout;

  /**
   * @param timeout the limit for an answer: the user may have to confirm a signature
   */
  SshAgent(Path socket, Duration timeout) {
    this.socket = socket;
    this.timeout = timeout;
  }

  /** Returns the keys in the agent's order. */
  List<Identity> keys() throws IOException {
    Buffer.PlainBuffer answer =
        request(new Buffer.PlainBuffer().putByte(REQUEST_IDENTITIES), IDENTITIES_ANSWER);
    List<Identity> keys = new ArrayList<>();
    for (long left = answer.readUInt32(); left > 0; left--) {
      keys.add(new AgentKey(answer.readBytes(), answer.readString()));
    }
    return keys;
  }

  private final class AgentKey implements Identity {

    private final byte[] publicKey;
    private final String comment;

    AgentKey(byte[] publicKey, String comment) {
      this.publicKey = publicKey;
      this.comment = comment;
    }

    @Override
    public String description() {
      return "key of ssh-agent: " + comment;
    }

    @Override
    public byte[] publicKey() {
      return publicKey;
    }

    @Override
    public byte[] sign(String algorithm, byte[] data) throws IOException {
      Buffer.PlainBuffer request =
          new Buffer.PlainBuffer()
              .putByte(SIGN_REQUEST)
              .putBytes(publicKey)
              .putBytes(data)
              .putUInt32(algorithm.startsWith("rsa") ? RSA_SHA2_512 : 0);
      return request(request, SIGN_RESPONSE).readBytes();
    }
  }

  private Buffer.PlainBuffer request(Buffer.PlainBuffer message, byte expected) throws IOException {
    Buffer.PlainBuffer answer = new Buffer.PlainBuffer(exchange(message.getCompactData()));
    if (answer.readByte() != expected) {
      throw new IOException("ssh-agent refused the request");
    }
    return answer;
  }

  /**
   * Answers a message of a host, which may list keys and sign, but not change the agent or make it
   * load a library.
   */
  byte[] forward(byte[] message) throws IOException {
    return message[0] == REQUEST_IDENTITIES || message[0] == SIGN_REQUEST
        ? exchange(message)
        : new byte[] {FAILURE};
  }

  private byte[] exchange(byte[] message) throws IOException {
    byte[] framed = new Buffer.PlainBuffer().putBytes(message).getCompactData();
    try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        Selector selector = Selector.open()) {
      channel.write(ByteBuffer.wrap(framed));
      channel.configureBlocking(false);
      channel.register(selector, SelectionKey.OP_READ);
      long deadline = System.nanoTime() + timeout.toNanos();
      int size = read(channel, selector, deadline, Integer.BYTES).getInt();
      if (size < 1 || size > MAX_MESSAGE) {
        throw new IOException("ssh-agent sent an invalid answer");
      }
      return read(channel, selector, deadline, size).array();
    }
  }

  private static ByteBuffer read(SocketChannel channel, Selector selector, long deadline, int size)
      throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(size);
    while (bytes.hasRemaining()) {
      long left = Duration.ofNanos(deadline - System.nanoTime()).toMillis();
      if (left <= 0) {
        throw new SocketTimeoutException("ssh-agent did not answer in time");
      }
      selector.select(left);
      selector.selectedKeys().clear();
      if (channel.read(bytes) < 0) {
        throw new IOException("ssh-agent closed the connection");
      }
    }
    return bytes.flip();
  }
}
