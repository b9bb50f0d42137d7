package dev.plumb.value;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds a text in any of the spellings that JSON, YAML, XML, URLs, shells, programming languages
 * and Markdown give it, also mixed. One rule for all of them cannot miss a format that a list
 * would.
 */
final class EscapedText {

  private static final Map<String, Integer> ENTITIES =
      Map.of("amp", 38, "lt", 60, "gt", 62, "quot", 34, "apos", 39);

  /** What YAML and other wrapped text has in place of a space, also within a quoted string. */
  static final Pattern LINE_BREAK =
      Pattern.compile("(?:\\\\*+\\r?\\n|\\\\++n)[ \\t]*+(?:(?:#|\\\\++) )?");

  private EscapedText() {}

  /**
   * Returns where a spelling of {@code wanted} that begins at {@code from} ends, or -1. Upper and
   * lower case are equal. Quotes and backslashes only need to be at the same places, since each
   * format adds different ones.
   */
  static int end(String text, int from, String wanted) {
    return end(text, from, wanted, 0);
  }

  private static int end(String text, int from, String wanted, int first) {
    int at = from;
    int i = first;
    while (i < wanted.length()) {
      int c = wanted.codePointAt(i);
      int after = isQuote(c) ? afterQuotes(text, at) : afterPlain(text, at, c);
      if (after < 0 && c == ' ') {
        after = afterWrap(text, at);
      }
      int escaped = isQuote(c) || at == text.length() ? -1 : escaped(text, at, c);
      i += Character.charCount(c);
      while (isQuote(c) && i < wanted.length() && isQuote(wanted.charAt(i))) {
        i++;
      }
      if (after >= 0 && escaped >= 0) {
        // The wanted text itself looks escaped here.
        int end = end(text, escaped, wanted, i);
        if (end >= 0) {
          return end;
        }
      }
      at = after >= 0 ? after : escaped;
      if (at < 0) {
        return -1;
      }
    }
    return at;
  }

  /** Returns whether a character of a text can only mean itself. */
  static boolean isLiteral(int c) {
    return switch (c) {
      case '\\', '\'', '"', '+', '%', '&', '\r', '\n' -> false;
      default -> true;
    };
  }

  static int afterWrap(String text, int from) {
    Matcher wrap = LINE_BREAK.matcher(text).region(from, text.length());
    return wrap.lookingAt() ? wrap.end() : -1;
  }

  static boolean isQuote(int c) {
    return c == '\\' || c == '\'' || c == '"';
  }

  static int afterQuotes(String text, int from) {
    int at = from;
    while (at < text.length()) {
      int next = isQuote(text.charAt(at)) ? at + 1 : -1;
      for (int quote : new int[] {'\'', '"', '\\'}) {
        next = Math.max(next, escaped(text, at, quote));
      }
      if (next < 0) {
        break;
      }
      at = next;
    }
    return at == from ? -1 : at;
  }

  static int afterBackslashes(String text, int from) {
    int at = from;
    while (at < text.length() && text.charAt(at) == '\\') {
      at++;
    }
    return at;
  }

  private static int afterPlain(String text, int from, int c) {
    int at = afterBackslashes(text, from);
    if (at == text.length()) {
      return -1;
    }
    int found = c == '\t' && at > from && text.charAt(at) == 't' ? c : text.codePointAt(at);
    return Character.toLowerCase(found) == Character.toLowerCase(c)
        ? at + Character.charCount(found)
        : -1;
  }

  /** Returns the end of an escape sequence for the character, or -1. */
  static int escaped(String text, int at, int c) {
    return switch (text.charAt(at)) {
      case '+' -> c == ' ' ? at + 1 : -1;
      case '%' -> ifNext(text, at, percent(c));
      case '\\' -> ifNext(text, at, unicode(c));
      case '&' -> unescaped(text, at) == c ? text.indexOf(';', at) + 1 : -1;
      default -> -1;
    };
  }

  /** Returns the only character for which {@link #escaped} can succeed, or a negative number. */
  static int unescaped(String text, int at) {
    return switch (text.charAt(at)) {
      case '+' -> ' ';
      case '%' -> {
        byte[] bytes = new byte[4];
        for (int i = 0; i < bytes.length; i++) {
          bytes[i] = (byte) hex(text, at + 3 * i + 1, 2);
        }
        yield bytes[0] == -1 ? -1 : new String(bytes, StandardCharsets.UTF_8).codePointAt(0);
      }
      case '\\' -> {
        int first = hex(text, at + 2, 4);
        char second = (char) hex(text, at + 8, 4);
        yield Character.isSurrogatePair((char) first, second)
            ? Character.toCodePoint((char) first, second)
            : first;
      }
      case '&' -> {
        int end = text.indexOf(';', at, Math.min(text.length(), at + 10));
        yield end < 0 ? -1 : entity(text.substring(at + 1, end));
      }
      default -> -1;
    };
  }

  private static int hex(String text, int from, int digits) {
    for (int i = from; i < from + digits; i++) {
      if (i >= text.length() || !HexFormat.isHexDigit(text.charAt(i))) {
        return -1;
      }
    }
    return HexFormat.fromHexDigits(text, from, from + digits);
  }

  private static int ifNext(String text, int at, String spelling) {
    return text.regionMatches(true, at, spelling, 0, spelling.length())
        ? at + spelling.length()
        : -1;
  }

  private static String percent(int c) {
    StringBuilder bytes = new StringBuilder();
    for (byte b : Character.toString(c).getBytes(StandardCharsets.UTF_8)) {
      bytes.append('%').append(Integer.toHexString(0x100 | (b & 0xff)).substring(1));
    }
    return bytes.toString();
  }

  private static String unicode(int c) {
    StringBuilder units = new StringBuilder();
    for (char unit : Character.toChars(c)) {
      units.append("\\u").append(Integer.toHexString(0x10000 | unit).substring(1));
    }
    return units.toString();
  }

  private static int entity(String name) {
    try {
      return name.startsWith("#x")
          ? Integer.parseInt(name.substring(2), 16)
          : name.startsWith("#")
              ? Integer.parseInt(name.substring(1))
              : ENTITIES.getOrDefault(name, -1);
    } catch (NumberFormatException _) {
      return -1;
    }
  }
}
