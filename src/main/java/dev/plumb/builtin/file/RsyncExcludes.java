package dev.plumb.builtin.file;

import dev.plumb.host.text.QuotedWords;
import dev.plumb.value.BoundedRegex;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** The {@code --exclude} options of rsync, with the pattern rules of its manual. */
final class RsyncExcludes {

  private static final String EXCLUDE = "--exclude";
  private static final String WITHOUT_EFFECT =
      "-[ahPqvz]+|--(no-motd|progress|quiet|stats|verbose|compress)";

  private static final Pattern PART =
      Pattern.compile("\\*+|\\[([!^]?)(]?(?:\\[:\\w+:]|\\\\.|[^]])*+)]|\\\\?.", Pattern.DOTALL);
  private static final Pattern SET_MEMBER = Pattern.compile("\\[:(\\w+):]|\\\\?(.)");

  private final List<Pattern> patterns = new ArrayList<>();

  /** Reads the options. As in Ansible, they are split into words and lose their quotes. */
  RsyncExcludes(List<String> options) {
    Iterator<String> words =
        options.stream().flatMap(option -> QuotedWords.split(option).stream()).iterator();
    while (words.hasNext()) {
      String word = words.next();
      if (word.equals(EXCLUDE) && words.hasNext()) {
        patterns.add(compile(words.next()));
      } else if (word.startsWith(EXCLUDE + "=")) {
        patterns.add(compile(word.substring(EXCLUDE.length() + 1)));
      } else if (!word.matches(WITHOUT_EFFECT)) {
        throw unsupported("option", word);
      }
    }
  }

  /**
   * Returns whether a path or a directory above it is excluded.
   *
   * @param path relative to the root of the transfer; that of a directory ends with a slash
   */
  boolean matches(String path) {
    return patterns.stream().anyMatch(pattern -> BoundedRegex.matcher(pattern, path).lookingAt());
  }

  private static Pattern compile(String written) {
    // rsync reads these as other rules than an exclusion.
    if (written.matches("[+-] .*|!")) {
      throw unsupported("pattern", written);
    }
    String pattern = written.replaceFirst("/\\*{3}$", "/");
    String end = pattern.endsWith("/") ? "/" : "(?:/|\\z)";
    String start = pattern.startsWith("/") ? "" : "(?:.*/)?";
    String names = pattern.replaceFirst("^(/|\\*\\*/)", "").replaceFirst("/$", "");
    // A backslash is an escape only in a pattern with wildcards.
    String regex =
        written.matches("[^*?\\[]*")
            ? Pattern.quote(names)
            : PART.matcher(names).replaceAll(part -> Matcher.quoteReplacement(regexOf(part)));
    try {
      // The lookbehind keeps "a/*" from matching the directory "a/" itself.
      return Pattern.compile(start + regex + "(?<=[^/])" + end, Pattern.DOTALL);
    } catch (PatternSyntaxException _) {
      throw unsupported("pattern", written);
    }
  }

  private static String regexOf(MatchResult part) {
    String text = part.group();
    if (part.group(2) != null) {
      return (part.group(1).isEmpty() ? "(?!/)[" : "(?!/)[^")
          + SET_MEMBER
              .matcher(part.group(2))
              .replaceAll(member -> Matcher.quoteReplacement(regexOfMember(member)))
          + "]";
    }
    return switch (text) {
      case "*" -> "[^/]*";
      case "?" -> "[^/]";
      default -> text.startsWith("**") ? ".*" : Pattern.quote(text.replaceFirst("^\\\\(?=.)", ""));
    };
  }

  private static String regexOfMember(MatchResult member) {
    String name = member.group(1);
    if (name != null) {
      int capitals = name.equals("xdigit") ? 2 : 1;
      return "\\p{%s%s}"
          .formatted(
              name.substring(0, capitals).toUpperCase(Locale.ROOT), name.substring(capitals));
    }
    return member.group().equals("-") ? "-" : "\\x{%x}".formatted(member.group(2).codePointAt(0));
  }

  private static IllegalArgumentException unsupported(String kind, String text) {
    return new IllegalArgumentException(
        "does not support the %s \"%s\" in \"rsync_opts\"".formatted(kind, text));
  }
}
