package dev.plumb.value;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Immutable bytes, equal by content. */
public final class Bytes {

  public static final Bytes EMPTY = new Bytes(new byte[0]);

  /** The character that stands for the byte 0x80; those up to 0xff follow. */
  private static final int ESCAPED = 0xdc80;

  private final byte[] bytes;

  /** Each plan of a directory asks for those of all its files. Threads may compute it twice. */
  private @Nullable Sha256 digest;

  private Bytes(byte[] bytes) {
    this.bytes = bytes;
  }

  public static Bytes of(byte[] bytes) {
    return bytes.length == 0 ? EMPTY : new Bytes(bytes.clone());
  }

  /** Copies a range of an array. */
  public static Bytes of(byte[] bytes, int from, int to) {
    return new Bytes(Arrays.copyOfRange(bytes, from, to));
  }

  /** Encodes a text, and restores the bytes that {@link #text()} escaped. */
  public static Bytes utf8(String text) {
    ByteArrayOutputStream out = new ByteArrayOutputStream(0);
    int from = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if ((c & 0xff80) == ESCAPED && (i == 0 || !Character.isHighSurrogate(text.charAt(i - 1)))) {
        out.writeBytes(text.substring(from, i).getBytes(StandardCharsets.UTF_8));
        out.write(c);
        from = i + 1;
      }
    }
    byte[] rest = text.substring(from).getBytes(StandardCharsets.UTF_8);
    if (from == 0) {
      return new Bytes(rest);
    }
    out.writeBytes(rest);
    return new Bytes(out.toByteArray());
  }

  public int size() {
    return bytes.length;
  }

  public byte[] toArray() {
    return bytes.clone();
  }

  /** Appends these bytes to a stream without an intermediate copy. */
  public void writeTo(ByteArrayOutputStream out) {
    out.write(bytes, 0, bytes.length);
  }

  /** Decodes UTF-8; malformed input becomes U+FFFD. */
  public String utf8() {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /**
   * Decodes UTF-8 without loss: a malformed byte becomes a lone surrogate, as with Python's
   * "surrogateescape" (PEP 383). Printed, it is a question mark.
   */
  public String text() {
    String plain = utf8();
    if (plain.indexOf('\uFFFD') < 0) {
      return plain;
    }
    CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    ByteBuffer in = ByteBuffer.wrap(bytes);
    CharBuffer out = CharBuffer.allocate(bytes.length);
    while (decoder.decode(in, out, true).isError()) {
      out.put((char) (ESCAPED | (in.get() & 0x7f)));
    }
    return out.flip().toString();
  }

  /** Returns whether {@link #utf8()} loses nothing. */
  public boolean isUtf8() {
    return equals(utf8(utf8()));
  }

  /**
   * Returns the lines without their line feeds, and with one character for each byte, so that
   * {@link #ofLines} returns the same bytes.
   */
  public List<String> lines() {
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    return text.isEmpty() ? List.of() : List.of(text.replaceFirst("\n$", "").split("\n", -1));
  }

  /** Joins {@link #lines()}; each gets a line feed. */
  public static Bytes ofLines(List<String> lines) {
    return new Bytes(
        lines.stream()
            .map(line -> line + "\n")
            .collect(Collectors.joining())
            .getBytes(StandardCharsets.ISO_8859_1));
  }

  /** Returns a text as it appears in {@link #lines()}. */
  public static String line(String text) {
    return new String(utf8(text).bytes, StandardCharsets.ISO_8859_1);
  }

  public Sha256 sha256() {
    Sha256 known = digest;
    if (known == null) {
      known = Sha256.of(bytes);
      digest = known;
    }
    return known;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Bytes that && Arrays.equals(bytes, that.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  @Override
  public String toString() {
    return utf8();
  }
}
