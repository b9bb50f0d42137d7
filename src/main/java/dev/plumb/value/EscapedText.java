package dev.plumb.value;

import java.nio.charset.StandardCharsets;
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
        Matcher wrap = LINE_BREAK.matcher(text).region(at, text.length());
        after = wrap.lookingAt() ? wrap.end() : -1;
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

  private static boolean isQuote(int c) {
    return c == '\\' || c == '\'' || c == '"';
  }

  private static int afterQuotes(String text, int from) {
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

  private static int afterPlain(String text, int from, int c) {
    int at = from;
    while (at < text.length() && text.charAt(at) == '\\') {
      at++;
    }
    if (at == text.length()) {
      return -1;
    }
    int found = c == '\t' && at > from && text.charAt(at) == 't' ? c : text.codePointAt(at);
    return Character.toLowerCase(found) == Character.toLowerCase(c)
        ? at + Character.charCount(found)
        : -1;
  }

  /** Returns the end of an escape sequence for the character, or -1. */
  private static int escaped(String text, int at, int c) {
    return switch (text.charAt(at)) {
      case '+' -> c == ' ' ? at + 1 : -1;
      case '%' -> ifNext(text, at, percent(c));
      case '\\' -> ifNext(text, at, unicode(c));
      case '&' -> {
        int end = text.indexOf(';', at);
        yield end > 0 && end - at < 10 && entity(text.substring(at + 1, end)) == c ? end + 1 : -1;
      }
      default -> -1;
    };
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
