package dev.plumb.diagnostic;

import java.util.regex.Pattern;

/**
 * Characters that look like a space or like nothing, but separate no words in YAML, INI or a shell.
 * They come with text that is pasted from web pages and documents.
 */
public final class PastedSpaces {

  /** Matches one of them. */
  public static final String PATTERN = "[\\u00A0\\u2000-\\u200B\\u202F\\u205F\\u2060\\uFEFF]";

  private static final Pattern BEFORE_PAIR =
      Pattern.compile("(?:\\s|" + PATTERN + ")++(?:[A-Za-z_]\\w*+=|# |$)");

  private PastedSpaces() {}

  public static boolean is(char c) {
    return c == 0xa0
        || (c >= 0x2000 && c <= 0x200b)
        || c == 0x202f
        || c == 0x205f
        || c == 0x2060
        || c == 0xfeff;
  }

  /** Returns a text without these characters and whitespace at both ends. */
  public static String strip(String text) {
    int from = 0;
    int to = text.length();
    while (from < to && isBlank(text.charAt(from))) {
      from++;
    }
    while (to > from && isBlank(text.charAt(to - 1))) {
      to--;
    }
    return text.substring(from, to);
  }

  private static boolean isBlank(char c) {
    return is(c) || Character.isWhitespace(c);
  }

  /** Returns whether one of them is at an index, before {@code name=}, a comment or the end. */
  public static boolean separatesPairs(String text, int at) {
    return is(text.charAt(at))
        && (at == 0 || !is(text.charAt(at - 1)))
        && BEFORE_PAIR.matcher(text).region(at, text.length()).lookingAt();
  }

  /** Returns the error for one of them in a place where a space is meant. */
  public static Diagnostic problem(char c, Place place) {
    String name =
        switch (c) {
          case 0xa0, 0x2007, 0x202f -> "a no-break space";
          case 0xfeff -> "a byte order mark";
          case 0x200b, 0x2060 -> "a zero-width space";
          default -> "a typographic space";
        };
    return Diagnostic.error(
        "Invisible character",
        place,
        "This is %s (U+%04X), which does not indent or separate. Remove it, or type a normal space. If it belongs to a string, quote the text."
            .formatted(name, (int) c));
  }
}
