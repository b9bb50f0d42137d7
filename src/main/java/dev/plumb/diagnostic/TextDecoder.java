package dev.plumb.diagnostic;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.util.HexFormat;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * Decodes the files of users: as UTF-8, or as UTF-16 after its byte order mark. The text has no
 * mark; its line ends stay.
 */
public final class TextDecoder {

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

  /** Decodes a text without loss. */
  public static String decode(byte[] bytes) throws NotTextException {
    // One spare character, so that the reader reaches the end.
    char[] text = new char[bytes.length + 1];
    int length = 0;
    try (Reader in = new UnicodeReader(new ByteArrayInputStream(bytes))) {
      for (int count = 0; count >= 0; count = in.read(text, length, text.length - length)) {
        length += count;
      }
    } catch (IOException _) {
      throw notText(text);
    }
    String decoded = new String(text, 0, length);
    // UTF-32, and UTF-16 without its mark, would pass for valid text.
    if (decoded.indexOf(0) >= 0) {
      throw notText(text);
    }
    return decoded;
  }

  /** Returns whether bytes begin with a byte order mark. For what can also be binary. */
  public static boolean isMarked(byte[] bytes) {
    String first = HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, 3));
    return first.equals("efbbbf") || first.startsWith("fffe") || first.startsWith("feff");
  }

  /**
   * @param text has its first zero at the fault
   */
  private static NotTextException notText(char[] text) {
    String read = new String(text);
    long line = 1 + read.chars().takeWhile(c -> c != 0).filter(c -> c == '\n').count();
    return new NotTextException(
        Ciphertext.ofOtherProgram(read)
            .orElse("is not UTF-8 text, from line %d on. Save it as UTF-8.".formatted(line)));
  }
}
