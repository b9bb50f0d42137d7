package dev.plumb.vault;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * The text format of encrypted data: the line {@code $ANSIBLE_VAULT;1.2;AES256;ID}, then the hex
 * dump of three lines: salt, HMAC and data, each as hex digits. The text is four times as large as
 * the data, so neither direction makes intermediate copies of it.
 *
 * @param id the ID of the password; absent in format 1.1
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared, and too large to copy.
record VaultEnvelope(Optional<String> id, byte[] salt, byte[] hmac, byte[] data) {

  private static final String MAGIC = "$ANSIBLE_VAULT";
  private static final String DAMAGED = "is truncated or damaged. Restore it from an intact copy";
  private static final int WIDTH = 80;
  private static final HexFormat HEX = HexFormat.of();

  /**
   * Parses a text.
   *
   * @throws IllegalArgumentException with a predicate and a remedy: "is truncated ..."
   */
  static VaultEnvelope parse(String text) {
    int start = text.indexOf(MAGIC + ";");
    if (start < 0 || !text.substring(0, start).matches("\\s*+(!vault \\|-?\\s++)?")) {
      throw new IllegalArgumentException(
          "does not start with \"" + MAGIC + ";\". Restore it from an intact copy");
    }
    int end = start;
    while (end < text.length() && text.charAt(end) != '\n' && text.charAt(end) != '\r') {
      end++;
    }
    List<String> header = List.of(text.substring(start, end).strip().split(";", 4));
    if (header.size() < 3) {
      throw new IllegalArgumentException(DAMAGED);
    }
    String version = header.get(1);
    if (!version.equals("1.1") && !version.equals("1.2")) {
      throw unsupported("format", version, "1.1 and 1.2");
    }
    if (!header.get(2).equals("AES256")) {
      throw header.get(2).matches("AES256\\s.*")
          ? new IllegalArgumentException("has lost its line breaks. In YAML, write \"!vault |\"")
          : unsupported("cipher", header.get(2), "AES256");
    }
    Optional<String> id =
        version.equals("1.2") && header.size() > 3 ? Optional.of(header.get(3)) : Optional.empty();
    Dump dump = new Dump(text, end);
    byte[] salt = dump.line();
    byte[] hmac = dump.line();
    byte[] data = dump.line();
    if (salt.length == 0 || data.length == 0 || dump.hasMore()) {
      throw new IllegalArgumentException(DAMAGED);
    }
    return new VaultEnvelope(id, salt, hmac, data);
  }

  private static IllegalArgumentException unsupported(String what, String found, String known) {
    return new IllegalArgumentException(
        "has the %s \"%s\", but plumb supports %s. Decrypt it with the program that wrote it"
            .formatted(what, found, known));
  }

  /** The hex dump behind the header. Editors add and change whitespace, which has no meaning. */
  private static final class Dump {
    private final String text;
    private int at;

    Dump(String text, int at) {
      this.text = text;
      this.at = at;
    }

    boolean hasMore() {
      for (; at < text.length(); at++) {
        char c = text.charAt(at);
        // Character's tables are too slow for the 400 million characters of a large file.
        if (c > ' ' && (c < 128 || !Character.isSpaceChar(c))) {
          return true;
        }
      }
      return false;
    }

    byte[] line() {
      byte[] bytes = new byte[64];
      int size = 0;
      while (hasMore()) {
        int first = character();
        if (first == '\n') {
          break;
        }
        if (size == bytes.length) {
          bytes = Arrays.copyOf(bytes, size + (text.length() - at) / 4 + 1);
        }
        bytes[size++] = (byte) (digit(first) << 4 | digit(character()));
      }
      return Arrays.copyOf(bytes, size);
    }

    private int character() {
      return next() << 4 | next();
    }

    private int next() {
      return digit(hasMore() ? text.charAt(at++) : -1);
    }

    private static int digit(int c) {
      if (!HexFormat.isHexDigit(c)) {
        throw new IllegalArgumentException(DAMAGED);
      }
      return HexFormat.fromHexDigit(c);
    }
  }

  /** Formats the text: in format 1.2 if there is an ID, else in format 1.1. */
  String format() {
    String line = id.map(name -> MAGIC + ";1.2;AES256;" + name).orElse(MAGIC + ";1.1;AES256");
    byte[] header = (line + "\n").getBytes(StandardCharsets.UTF_8);
    String before = HEX.formatHex(salt) + "\n" + HEX.formatHex(hmac) + "\n";
    int characters = before.length() + 2 * data.length;
    byte[] text = new byte[header.length + 2 * characters + Math.ceilDiv(2 * characters, WIDTH)];
    ByteBuffer out = ByteBuffer.wrap(text).put(header);
    for (int i = 0; i < characters; i++) {
      int digit = i - before.length();
      char c =
          digit < 0
              ? before.charAt(i)
              : digit % 2 == 0
                  ? HEX.toHighHexDigit(data[digit / 2])
                  : HEX.toLowHexDigit(data[digit / 2]);
      out.put((byte) HEX.toHighHexDigit(c)).put((byte) HEX.toLowHexDigit(c));
      if ((i + 1) % (WIDTH / 2) == 0 || i + 1 == characters) {
        out.put((byte) '\n');
      }
    }
    return new String(text, StandardCharsets.UTF_8);
  }
}
