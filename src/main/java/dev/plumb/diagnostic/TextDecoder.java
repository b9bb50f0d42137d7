package dev.plumb.diagnostic;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;

/**
 * Decodes the files of users as editors and shells save them: UTF-8, UTF-16 or UTF-32, with or
 * without a byte order mark. The text has no byte order mark; its line ends stay.
 */
public final class TextDecoder {

  /** Without a byte order mark, UTF-16 must begin with this many ASCII characters. */
  private static final int UNMARKED = 4;

  private TextDecoder() {}

  /** Bytes that are no text. The message continues "the file", up to the last period. */
  public static final class NotTextException extends CharacterCodingException {
    private static final long serialVersionUID = 1L;

    private final String message;

    private NotTextException(String message) {
      this.message = message;
    }

    @Override
    public String getMessage() {
      return message;
    }
  }

  /**
   * The encoding of some bytes.
   *
   * @param mark the length of the byte order mark
   */
  private record Encoding(Charset charset, int mark) {}

  /** Decodes a text without loss. */
  public static String decode(byte[] bytes) throws NotTextException {
    String text = decodeLeniently(bytes);
    if (text.indexOf('\uFFFD') >= 0) {
      verify(bytes);
    }
    return text;
  }

  /** Decodes a text; invalid bytes become U+FFFD. For recognizing a file by a part of it. */
  public static String decodeLeniently(byte[] bytes) {
    Encoding encoding = encoding(bytes);
    return new String(bytes, encoding.mark(), bytes.length - encoding.mark(), encoding.charset());
  }

  /** Returns whether bytes are to be read as UTF-8 and have no byte order mark. */
  public static boolean isPlain(byte[] bytes) {
    Encoding encoding = encoding(bytes);
    return encoding.mark() == 0 && encoding.charset().equals(StandardCharsets.UTF_8);
  }

  /**
   * Returns UTF-8 without a byte order mark, and keeps invalid bytes. For the files of OpenSSH,
   * which have no defined encoding.
   */
  public static byte[] toPlain(byte[] bytes) {
    return isPlain(bytes) ? bytes : decodeLeniently(bytes).getBytes(StandardCharsets.UTF_8);
  }

  private static Encoding encoding(byte[] bytes) {
    if (startsWith(bytes, 0xef, 0xbb, 0xbf)) {
      return new Encoding(StandardCharsets.UTF_8, 3);
    }
    if (startsWith(bytes, 0xff, 0xfe, 0, 0)) {
      return new Encoding(StandardCharsets.UTF_32LE, 4);
    }
    if (startsWith(bytes, 0, 0, 0xfe, 0xff)) {
      return new Encoding(StandardCharsets.UTF_32BE, 4);
    }
    if (startsWith(bytes, 0xff, 0xfe)) {
      return new Encoding(StandardCharsets.UTF_16LE, 2);
    }
    if (startsWith(bytes, 0xfe, 0xff)) {
      return new Encoding(StandardCharsets.UTF_16BE, 2);
    }
    if (isWideAscii(bytes, 0)) {
      return new Encoding(StandardCharsets.UTF_16LE, 0);
    }
    return new Encoding(
        isWideAscii(bytes, 1) ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8, 0);
  }

  private static boolean startsWith(byte[] bytes, int... mark) {
    for (int i = 0; i < mark.length; i++) {
      if (i == bytes.length || (bytes[i] & 0xff) != mark[i]) {
        return false;
      }
    }
    return true;
  }

  /**
   * @param low the index of the low byte in each pair
   */
  private static boolean isWideAscii(byte[] bytes, int low) {
    if (bytes.length < 2 * UNMARKED || bytes.length % 2 != 0) {
      return false;
    }
    for (int i = 0; i < 2 * UNMARKED; i += 2) {
      if (bytes[i + low] < '\t' || bytes[i + 1 - low] != 0) {
        return false;
      }
    }
    return true;
  }

  private static void verify(byte[] bytes) throws NotTextException {
    Charset charset = encoding(bytes).charset();
    CharsetDecoder decoder = charset.newDecoder();
    ByteBuffer in = ByteBuffer.wrap(bytes);
    CharBuffer out = CharBuffer.allocate(8192);
    long line = 1;
    CoderResult result;
    do {
      result = decoder.decode(in, out.clear(), true);
      line += out.flip().chars().filter(c -> c == '\n').count();
    } while (result.isOverflow());
    if (result.isError()) {
      String invalid =
          "is not %s text: line %d has the byte 0x%02X. Save it as UTF-8."
              .formatted(charset, line, in.get());
      throw new NotTextException(Ciphertext.ofOtherProgram(decodeLeniently(bytes)).orElse(invalid));
    }
  }
}
