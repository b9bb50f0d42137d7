package dev.plumb.value;

import java.util.Arrays;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Patterns for names: {@code *} stands for any text, {@code ?} for one character. */
public final class Wildcards {

  private static final Pattern PART = Pattern.compile("[*?]|\\[(!?)(]?[^]]*)]|[^*?\\[]+|\\[");

  private Wildcards() {}

  /** Returns whether the whole name matches. */
  public static boolean match(String pattern, String name) {
    if (pattern.indexOf('*') < 0 && pattern.indexOf('?') < 0) {
      return pattern.equals(name);
    }
    // A regular expression would backtrack over all stars, and a masked line of a crontab has many.
    int[] wanted = pattern.codePoints().toArray();
    int[] found = name.codePoints().toArray();
    int next = 0;
    int afterStar = -1;
    int skipped = 0;
    int at = 0;
    while (at < found.length) {
      if (next < wanted.length && wanted[next] == '*') {
        afterStar = ++next;
        skipped = at;
      } else if (next < wanted.length && (wanted[next] == '?' || wanted[next] == found[at])) {
        next++;
        at++;
      } else if (afterStar < 0) {
        return false;
      } else {
        next = afterStar;
        at = ++skipped;
      }
    }
    return Arrays.stream(wanted, next, wanted.length).allMatch(each -> each == '*');
  }

  /** Returns whether a text has wildcards or sets for {@link #compile}. */
  public static boolean areIn(String text) {
    return text.indexOf('*') >= 0 || text.indexOf('?') >= 0 || text.indexOf('[') >= 0;
  }

  /**
   * Compiles a pattern as Python's fnmatch reads it: {@code [a-c]} stands for one of the
   * characters, and {@code [!a-c]} for any other.
   */
  public static Pattern compile(String pattern) {
    return Pattern.compile(
        PART.matcher(pattern).replaceAll(part -> Matcher.quoteReplacement(regexOf(part))),
        Pattern.DOTALL);
  }

  private static String regexOf(MatchResult part) {
    if (part.group(2) != null && !part.group(2).isEmpty()) {
      return (part.group(1).isEmpty() ? "[" : "[^")
          + part.group(2).replaceAll("[\\\\&^\\[\\]]", "\\\\$0")
          + "]";
    }
    return switch (part.group()) {
      case "*" -> ".*";
      case "?" -> ".";
      default -> Pattern.quote(part.group());
    };
  }
}
