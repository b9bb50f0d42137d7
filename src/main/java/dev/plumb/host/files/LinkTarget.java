package dev.plumb.host.files;

import dev.plumb.value.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Reads the target of a symbolic link from stat's {@code %N}. GNU, and uutils since 0.10, quote
 * name and target as words of a shell. BusyBox and older uutils only put quotes around them.
 */
final class LinkTarget {

  private static final String ARROW = " -> ";

  private LinkTarget() {}

  /**
   * Returns the target.
   *
   * @param record {@code %N:%n}
   * @param size the size of the link, which is the length of its target in bytes
   */
  static String read(String path, String record, long size) {
    int end = record.length() - path.length() - (record.endsWith("\0") ? 2 : 1);
    String both = record.substring(0, Math.max(0, end));
    if (both.startsWith(path + ARROW)) {
      return both.substring(path.length() + ARROW.length());
    }
    String word = both.substring(targetStart(path, both));
    String plain = word.length() < 2 ? word : word.substring(1, word.length() - 1);
    // Escapes make a word longer, so one of the right length has none.
    return Bytes.utf8(plain).size() == size ? plain : unquote(word).orElse(plain);
  }

  private static int targetStart(String path, String both) {
    if (both.startsWith(path, 1) && both.startsWith(ARROW, path.length() + 2)) {
      return path.length() + 2 + ARROW.length();
    }
    // An arrow in the name is between quotes.
    int at = both.indexOf(ARROW);
    while (at >= 0 && unquote(both.substring(0, at)).isEmpty()) {
      at = both.indexOf(ARROW, at + 1);
    }
    return at < 0 ? both.length() : at + ARROW.length();
  }

  /** Reads a sequence of {@code '...'}, {@code "..."}, {@code $'...'} and {@code \'}. */
  private static Optional<String> unquote(String word) {
    String text = new String(Bytes.utf8(word).toArray(), StandardCharsets.ISO_8859_1);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    int at = 0;
    while (at < text.length()) {
      if (text.startsWith("\\'", at)) {
        out.write('\'');
        at += 2;
        continue;
      }
      boolean escapes = text.startsWith("$'", at);
      at += escapes ? 1 : 0;
      char quote = text.charAt(at++);
      if (quote != '\'' && quote != '"') {
        return Optional.empty();
      }
      while (at < text.length() && text.charAt(at) != quote) {
        if (escapes && text.charAt(at) == '\\' && at + 1 < text.length()) {
          at = unescape(text, at + 1, out);
        } else {
          out.write(text.charAt(at++));
        }
      }
      if (at++ == text.length()) {
        return Optional.empty();
      }
    }
    return Optional.of(Bytes.of(out.toByteArray()).text());
  }

  /** Writes the byte that follows a backslash, and returns the position after it. */
  private static int unescape(String text, int at, ByteArrayOutputStream out) {
    String digits = text.substring(at, Math.min(text.length(), at + 3));
    if (digits.matches("[0-7]{3}")) {
      out.write(Integer.parseInt(digits, 8));
      return at + 3;
    }
    int control = "abtnvfr".indexOf(text.charAt(at));
    out.write(control < 0 ? text.charAt(at) : 7 + control);
    return at + 1;
  }
}
