package dev.plumb.restore;

import dev.plumb.value.Bytes;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;

/** Any strings as one line of printable ASCII. Such a line can be a word of another. */
public final class Words {
  private Words() {}

  public static String join(String... words) {
    return join(List.of(words));
  }

  public static String join(Collection<String> words) {
    StringBuilder line = new StringBuilder();
    for (String word : words) {
      int start = line.length();
      for (byte each : Bytes.utf8(word).toArray()) {
        if (each > ' ' && each < 127 && each != '%') {
          line.append((char) each);
        } else {
          line.append('%').append(HexFormat.of().toHexDigits(each));
        }
      }
      line.insert(start, (line.length() - start) + ":");
    }
    return line.toString();
  }

  /**
   * @throws IllegalArgumentException if the line is damaged
   */
  public static List<String> split(String line) {
    List<String> words = new ArrayList<>();
    try {
      int at = 0;
      while (at < line.length()) {
        int colon = line.indexOf(':', at);
        at = colon + 1 + Integer.parseInt(line, at, colon, 10);
        words.add(decode(line.substring(colon + 1, at)));
      }
    } catch (IndexOutOfBoundsException e) {
      throw new IllegalArgumentException("must be words with their lengths", e);
    }
    return words;
  }

  private static String decode(String word) {
    if (word.indexOf('%') < 0) {
      return word;
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (int i = 0; i < word.length(); i += word.charAt(i) == '%' ? 3 : 1) {
      bytes.write(
          word.charAt(i) == '%' ? HexFormat.fromHexDigits(word, i + 1, i + 3) : word.charAt(i));
    }
    return Bytes.of(bytes.toByteArray()).text();
  }
}
