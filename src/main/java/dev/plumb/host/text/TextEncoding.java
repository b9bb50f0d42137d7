package dev.plumb.host.text;

import dev.plumb.value.Bytes;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.HexFormat;
import java.util.Locale;

/**
 * The encoding of a text file on a host.
 *
 * @param name as Java knows it
 */
public record TextEncoding(String name) {

  public static final TextEncoding UTF_8 = new TextEncoding("UTF-8");

  /**
   * Reads a name as Python or Java spell it: {@code latin-1}, {@code utf_16_le}, {@code cp1252}.
   */
  public static TextEncoding of(String text) {
    String name =
        text.toLowerCase(Locale.ROOT)
            .replace('_', '-')
            .replaceFirst("^latin-", "latin")
            .replaceFirst("-([lb]e)$", "$1")
            .replaceFirst("-sig$", "");
    try {
      return new TextEncoding(Charset.forName(name).name());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "must be an encoding such as utf-8 or iso-8859-1, but was \"" + text + "\"", e);
    }
  }

  /** Returns the encoding of a file: a byte order mark of UTF-16 decides over UTF-8 and UTF-16. */
  public TextEncoding ofContent(Bytes content) {
    if (!equals(UTF_8) && !name.equals("UTF-16")) {
      return this;
    }
    byte[] bytes = content.toArray();
    return switch (HexFormat.of().formatHex(bytes, 0, Math.min(2, bytes.length))) {
      case "fffe" -> new TextEncoding("UTF-16LE");
      case "feff" -> new TextEncoding("UTF-16BE");
      default -> equals(UTF_8) || bytes.length == 0 ? this : new TextEncoding("UTF-16LE");
    };
  }

  /**
   * Decodes without loss. Bytes that are invalid in UTF-8 pass as {@link Bytes#text} escapes them.
   */
  public String decode(Bytes content) throws CharacterCodingException {
    return equals(UTF_8)
        ? content.text()
        : Charset.forName(name).newDecoder().decode(ByteBuffer.wrap(content.toArray())).toString();
  }

  public Bytes encode(String text) throws CharacterCodingException {
    if (equals(UTF_8)) {
      return Bytes.utf8(text);
    }
    ByteBuffer bytes = Charset.forName(name).newEncoder().encode(CharBuffer.wrap(text));
    byte[] array = new byte[bytes.remaining()];
    bytes.get(array);
    return Bytes.of(array);
  }
}
