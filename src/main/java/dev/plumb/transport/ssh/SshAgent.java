package dev.plumb.transport.ssh;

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
  private static final byte EXTENSION = 27;
  private static final int RSA_SHA2_256 = 2;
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
  List<Identity> keys(SessionProof session) throws IOException {
    Buffer.PlainBuffer answer =
        request(List.of(new byte[] {REQUEST_IDENTITIES}), IDENTITIES_ANSWER);
    List<Identity> keys = new ArrayList<>();
    for (long left = answer.readUInt32(); left > 0; left--) {
      keys.add(new AgentKey(answer.readBytes(), answer.readString(), session));
    }
    return keys;
  }

  private final class AgentKey implements Identity {

    private final byte[] publicKey;
    private final String comment;
    private final SessionProof session;

    AgentKey(byte[] publicKey, String comment, SessionProof session) {
      this.session = session;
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
              .putUInt32(
                  switch (algorithm) {
                    case "rsa-sha2-256" -> RSA_SHA2_256;
                    case "rsa-sha2-512" -> RSA_SHA2_512;
                    default -> 0;
                  });
      List<byte[]> messages = new ArrayList<>();
      session.fields().map(SshAgent::binding).ifPresent(messages::add);
      messages.add(request.getCompactData());
      return request(messages, SIGN_RESPONSE).readBytes();
    }
  }

  /** Names the host of a signature (OpenSSH's PROTOCOL.agent). Other agents refuse only this. */
  private static byte[] binding(byte[] session) {
    return new Buffer.PlainBuffer()
        .putByte(EXTENSION)
        .putString("session-bind@openssh.com")
        .putRawBytes(session)
        .putBoolean(false)
        .getCompactData();
  }

  private Buffer.PlainBuffer request(List<byte[]> messages, byte expected) throws IOException {
    Buffer.PlainBuffer answer = new Buffer.PlainBuffer(exchange(messages));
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
        ? exchange(List.of(message))
        : new byte[] {FAILURE};
  }

  /** Sends messages over one connection, and returns the answer to the last one. */
  private byte[] exchange(List<byte[]> messages) throws IOException {
    byte[] answer = {FAILURE};
    try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        Selector selector = Selector.open()) {
      long deadline = System.nanoTime() + timeout.toNanos();
      for (byte[] message : messages) {
        channel.configureBlocking(true);
        channel.write(ByteBuffer.wrap(new Buffer.PlainBuffer().putBytes(message).getCompactData()));
        channel.configureBlocking(false);
        SelectionKey reading = channel.register(selector, SelectionKey.OP_READ);
        int size = read(channel, selector, deadline, Integer.BYTES).getInt();
        if (size < 1 || size > MAX_MESSAGE) {
          throw new IOException("ssh-agent sent an invalid answer");
        }
        answer = read(channel, selector, deadline, size).array();
        // A registered channel cannot block.
        reading.cancel();
        selector.selectNow();
      }
    }
    return answer;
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
