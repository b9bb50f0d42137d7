package dev.plumb.warm;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;

/** The messages between {@link WarmClient} and {@link WarmServer}: a byte, and what follows it. */
final class WarmChannel {

  /** From the client: a {@link WarmRequest}. */
  static final int COMMAND = 0;

  /** From the server: it runs the command. */
  static final int STARTED = 1;

  /** Bytes for standard output. */
  static final int OUT = 2;

  /** Bytes for standard error. */
  static final int ERR = 3;

  /** A question; its answer is visible. */
  static final int PROMPT = 4;

  /** A question for something secret. */
  static final int PROMPT_HIDDEN = 5;

  /** The exit status, a number. */
  static final int ENDED = 6;

  /** From the client: it got a signal. */
  static final int INTERRUPT = 7;

  /** The answer to a question. */
  static final int ANSWER = 8;

  /** There is no terminal to answer on. */
  static final int NO_ANSWER = 9;

  /** From another client: the server must end. */
  static final int STOP = 10;

  private final DataInputStream in;
  private final DataOutputStream out;

  WarmChannel(SocketChannel socket) {
    in = new DataInputStream(Channels.newInputStream(socket));
    out = new DataOutputStream(Channels.newOutputStream(socket));
  }

  synchronized void send(int message, byte[] bytes, int offset, int length) throws IOException {
    byte[] all = new byte[5 + length];
    all[0] = (byte) message;
    for (int i = 0; i < 4; i++) {
      all[1 + i] = (byte) (length >> (24 - 8 * i));
    }
    System.arraycopy(bytes, offset, all, 5, length);
    out.write(all);
  }

  void send(int message, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    send(message, bytes, 0, bytes.length);
  }

  /** Returns the next message, or -1 at the end. */
  int receive() throws IOException {
    return in.read();
  }

  /** Reads what follows a message. */
  byte[] bytes() throws IOException {
    return in.readNBytes(in.readInt());
  }

  String text() throws IOException {
    return new String(bytes(), StandardCharsets.UTF_8);
  }
}
