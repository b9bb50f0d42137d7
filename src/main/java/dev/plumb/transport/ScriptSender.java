package dev.plumb.transport;

import dev.plumb.remote.FileFingerprint;
import dev.plumb.transport.shell.Script;
import dev.plumb.value.Content;
import dev.plumb.value.Sha256;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;

/** Sends a script and its payloads. Files are sent in pieces. */
final class ScriptSender {

  /** Certainly fits into the buffers on the way, so that sending does not block. */
  private static final int MAX_DIRECT_SIZE = 32 * 1024;

  private static final int BUFFER_SIZE = 64 * 1024;

  /** Each connection keeps a buffer for its largest packet, with a power of two as its size. */
  private static final int SMALL_PIECE = 4000;

  private ScriptSender() {}

  /**
   * Sends everything: small scripts at once, others in a separate thread, because the host may
   * block until its output is read. A lost connection shows where it is read, so it is not reported
   * here.
   */
  static void send(Script script, OutputStream out) {
    if (isSmall(script)) {
      sendNow(script, out);
    } else {
      // Not a virtual thread: one that waits for a socket starts a poller, and a JVM with a poller
      // takes 0.3 s longer to exit.
      Thread.ofPlatform().daemon().name("plumb-transfer").start(() -> sendNow(script, out));
    }
  }

  /** Returns whether sending a script does not block. */
  static boolean isSmall(Script script) {
    long size = script.header().length;
    for (Content content : script.payloads()) {
      size += content.size();
    }
    return size <= MAX_DIRECT_SIZE;
  }

  /** Returns a script with its payloads, as it is sent. */
  static byte[] bytes(Script script) {
    ByteArrayOutputStream all = new ByteArrayOutputStream(MAX_DIRECT_SIZE);
    sendNow(script, all);
    return all.toByteArray();
  }

  private static void sendNow(Script script, OutputStream out) {
    try {
      ByteArrayOutputStream small = new ByteArrayOutputStream(MAX_DIRECT_SIZE);
      small.writeBytes(script.header());
      for (Content content : script.payloads()) {
        switch (content) {
          case Content.Inline(var bytes) -> {
            bytes.writeTo(small);
            small.writeBytes(line("ok"));
          }
          case Content.LocalFile file -> {
            small.writeTo(out);
            small.reset();
            out.write(line(sendFile(file, out)));
          }
        }
      }
      byte[] rest = small.toByteArray();
      int piece = rest.length > 2 * BUFFER_SIZE ? rest.length : SMALL_PIECE;
      for (int i = 0; i < rest.length; i += piece) {
        out.write(rest, i, Math.min(piece, rest.length - i));
        out.flush();
      }
      out.flush();
    } catch (IOException _) {
      // The reader of the other direction reports the end.
    }
  }

  /**
   * Sends exactly as many bytes as promised, even if the file has changed.
   *
   * @return {@code ok}, or why the bytes are not the promised ones
   */
  private static String sendFile(Content.LocalFile file, OutputStream out) throws IOException {
    long left = file.size();
    String verdict = "ok";
    MessageDigest digest = FileFingerprint.digestFor(file);
    byte[] buffer = new byte[Math.clamp(left, 1, BUFFER_SIZE)];
    InputStream in = null;
    try {
      in = Files.newInputStream(Path.of(file.path()));
    } catch (IOException e) {
      verdict = file.path() + " could not be read: " + e;
    }
    try (InputStream source = in) {
      while (left > 0) {
        int wanted = (int) Math.min(left, BUFFER_SIZE);
        int n = -1;
        try {
          n = source == null ? -1 : source.read(buffer, 0, wanted);
        } catch (IOException e) {
          verdict = file.path() + " could not be read: " + e;
        }
        if (n < 0) {
          // The host expects the promised size and discards these bytes.
          n = wanted;
        }
        digest.update(buffer, 0, n);
        out.write(buffer, 0, n);
        left -= n;
      }
      if (verdict.equals("ok") && !Sha256.of(digest).equals(file.fingerprint())) {
        verdict = file.path() + " changed while it was sent";
      }
    }
    return verdict.replace('\n', ' ');
  }

  private static byte[] line(String words) {
    return (words + "\n").getBytes(StandardCharsets.UTF_8);
  }
}
