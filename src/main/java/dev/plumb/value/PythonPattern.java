package dev.plumb.value;

import dev.plumb.diagnostic.BadInputException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Compiles regular expressions as Python reads them, which is how playbooks write them. Java
 * rejects or reads otherwise: a brace that repeats nothing, {@code [} and {@code &&} in a class,
 * {@code \Z}, named groups with underscores, flags after the beginning, and letters beyond ASCII.
 */
public final class PythonPattern {

  private static final Pattern REPETITION = Pattern.compile("\\{(\\d*)(,?)(\\d*)\\}");
  private static final Pattern FLAGS = Pattern.compile("\\(\\?([aiLmsux]+)\\)");
  private static final Pattern MULTILINE = Pattern.compile("\\(\\?[aiLsux]*m[aiLmsux]*\\)");
  private static final Pattern GROUP = Pattern.compile("\\(\\?P([<=])(\\w+)([>)])");
  private static final Pattern COMMENT = Pattern.compile("\\(\\?#[^)]*\\)");

  private static final Pattern BACKREFERENCE =
      Pattern.compile("\\\\(?:([0-9]{1,2})|g<([A-Za-z_]\\w*|[0-9]{1,2})>|(.))");

  private static final Pattern OCTAL = Pattern.compile("\\\\[1-3][0-7]{2}");

  /** The detail of the warning for {@link #keepsReference}. */
  public static final String NO_GROUPS =
      "The regular expression has no group of that number, so the reference to one is written as it is. A group is (...), without backslashes. For a backslash in the result, write \\\\.";

  /** Reserved, but only used as far as a search needs it. */
  private static final long DEEP_STACK = 512L << 20;

  private final String text;
  private final StringBuilder java = new StringBuilder();
  private final StringBuilder flags = new StringBuilder();
  private boolean isAscii;
  private int at;

  private PythonPattern(String text) {
    this.text = text;
  }

  /**
   * @throws PatternSyntaxException if the text is not a regular expression
   */
  public static Pattern compile(String text) {
    return Pattern.compile(new PythonPattern(text).translate(), Pattern.UNIX_LINES);
  }

  /** Returns the name that a named group has in the compiled pattern. */
  public static String groupName(String name) {
    return name.replace("_", "U95");
  }

  /**
   * Returns the result of a search that may be repeated. Java needs the stack for each repetition
   * of a group such as {@code (.|\n)*}, Python does not.
   *
   * @throws StackOverflowError if even a large stack is too small
   */
  public static <T> T search(Supplier<T> search) {
    try {
      return search.get();
    } catch (StackOverflowError e) {
      try {
        return CompletableFuture.supplyAsync(
                search, work -> new Thread(null, work, "plumb-regex", DEEP_STACK).start())
            .join();
      } catch (CompletionException again) {
        if (again.getCause() instanceof RuntimeException cause) {
          throw cause;
        }
        e.addSuppressed(again);
        throw e;
      }
    }
  }

  /**
   * Returns the template with {@code \1} and {@code \g<name>} replaced by the groups of a match.
   */
  public static String expand(String template, MatchResult found) {
    return BACKREFERENCE
        .matcher(template)
        .replaceAll(reference -> Matcher.quoteReplacement(group(reference, found)));
  }

  /**
   * As {@link #expand}, for a text that reaches a host.
   *
   * @param isLenient whether a number stays as it is if it may be meant as text
   * @throws BadInputException if it refers to a group that does not exist
   */
  public static String substitute(String template, MatchResult found, boolean isLenient) {
    Matcher reference = BACKREFERENCE.matcher(template);
    while (reference.find()) {
      boolean mayBeText = isLenient && mayBeText(template, reference, found.groupCount());
      if (isReference(reference) && !mayBeText && !exists(reference, found)) {
        boolean takesDigit = reference.group(1) != null && reference.group(1).length() > 1;
        throw new BadInputException(
            "Unknown group",
            "The replacement refers to a group that the regular expression does not have. "
                + (takesDigit
                    ? "If digits follow the number of the group, write:\n    \\g<%s>"
                        .formatted(reference.group(1).charAt(0))
                    : "It has %d. For a backslash in the result, write \\\\."
                        .formatted(found.groupCount())));
      }
    }
    return expand(template, found);
  }

  /** A replacement can have an octal escape, or groups of its own, for sed or a proxy. */
  private static boolean mayBeText(String template, MatchResult reference, int groups) {
    return reference.group(1) != null
        && reference.group(1).charAt(0) - '0' > groups
        && (groups == 0
            || OCTAL.matcher(template).region(reference.start(), template.length()).lookingAt()
            || template.lastIndexOf('(', reference.start()) >= 0);
  }

  /** Returns whether a replacement has a number that {@link #substitute} leaves as it is. */
  public static boolean keepsReference(String template, int groups) {
    return BACKREFERENCE
        .matcher(template)
        .results()
        .anyMatch(each -> isReference(each) && mayBeText(template, each, groups));
  }

  /** Returns whether a replacement refers to a group. */
  public static boolean hasReference(String template) {
    return BACKREFERENCE.matcher(template).results().anyMatch(PythonPattern::isReference);
  }

  /** With a leading zero, as in the colour code {@code \033}, it is none. */
  private static boolean isReference(MatchResult escape) {
    return escape.group(2) != null || (escape.group(1) != null && !escape.group(1).startsWith("0"));
  }

  private static boolean exists(MatchResult reference, MatchResult found) {
    String name = reference.group(1) == null ? reference.group(2) : reference.group(1);
    return Character.isDigit(name.charAt(0))
        ? Integer.parseInt(name) <= found.groupCount()
        : found.namedGroups().containsKey(groupName(name));
  }

  private static String group(MatchResult reference, MatchResult found) {
    String number = reference.group(1) == null ? reference.group(2) : reference.group(1);
    if (number == null) {
      return escaped(reference.group(3));
    }
    try {
      String group =
          Character.isDigit(number.charAt(0))
              ? found.group(Integer.parseInt(number))
              : found.group(groupName(number));
      return group == null ? "" : group;
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      // No such group: what was written stays.
      return reference.group();
    }
  }

  private static String escaped(String letter) {
    return switch (letter) {
      case "n" -> "\n";
      case "r" -> "\r";
      case "t" -> "\t";
      case "\\" -> "\\";
      default -> "\\" + letter;
    };
  }

  private String translate() {
    while (at < text.length()) {
      switch (text.charAt(at)) {
        case '\\' -> escape();
        case '[' -> characterClass();
        case '{' -> brace();
        case '(' -> group();
        case '^' -> lineStart();
        default -> java.append(text.charAt(at++));
      }
    }
    String all = flags + (isAscii ? "" : "U");
    return all.isEmpty() ? java.toString() : "(?" + all + ")" + java;
  }

  private void escape() {
    if (text.regionMatches(true, at, "\\p{", 0, 3)) {
      throw new PatternSyntaxException(
          "Python has no named classes; write a range such as [A-Z]", text, at);
    }
    java.append(
        text.startsWith("\\Z", at) ? "\\z" : text.substring(at, Math.min(at + 2, text.length())));
    at += 2;
  }

  /** In Java, {@code (?m)^} does not match after a line break at the end. */
  private void lineStart() {
    java.append(MULTILINE.matcher(text).find() ? "(?<![^\\n])" : "^");
    at++;
  }

  private void characterClass() {
    java.append(text.charAt(at++));
    if (text.startsWith("^", at)) {
      java.append(text.charAt(at++));
    }
    for (int first = at; at < text.length(); ) {
      char c = text.charAt(at);
      if (c == ']' && at > first) {
        break;
      }
      if (c == '\\') {
        escape();
      } else {
        java.append("[]& #".indexOf(c) >= 0 ? "\\" : "").append(c);
        at++;
      }
    }
    if (at < text.length()) {
      java.append(text.charAt(at++));
    }
  }

  private void brace() {
    Matcher repetition = REPETITION.matcher(text).region(at, text.length());
    if (repetition.lookingAt() && repetition.end() > at + 2) {
      String least = repetition.group(1).isEmpty() ? "0" : repetition.group(1);
      java.append('{').append(least).append(repetition.group(2)).append(repetition.group(3));
      java.append('}');
      at = repetition.end();
    } else {
      java.append("\\{");
      at++;
    }
  }

  private void group() {
    Matcher flag = FLAGS.matcher(text).region(at, text.length());
    Matcher named = GROUP.matcher(text).region(at, text.length());
    Matcher comment = COMMENT.matcher(text).region(at, text.length());
    if (flag.lookingAt()) {
      // They apply to the whole expression.
      isAscii |= flag.group(1).contains("a");
      flags.append(flag.group(1).replaceAll("[aLu]", ""));
      at = flag.end();
    } else if (named.lookingAt()) {
      String name = groupName(named.group(2));
      java.append(named.group(1).equals("<") ? "(?<" + name + ">" : "\\k<" + name + ">");
      at = named.end();
    } else if (comment.lookingAt()) {
      at = comment.end();
    } else {
      java.append(text.charAt(at++));
    }
  }
}
