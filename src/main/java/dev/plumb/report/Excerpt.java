package dev.plumb.report;

import dev.plumb.diagnostic.SourceText;
import dev.plumb.value.Credentials;
import dev.plumb.value.Redaction;
import dev.plumb.value.Secret;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lines of the user's files for messages, without secrets. Works on the text alone, because the
 * file may not be valid YAML: that is what most messages are about.
 */
final class Excerpt {

  /** The name of a secret, up to its value. Templates are no secrets. */
  private static final String SECRET_NAME =
      "(?i)(?:pass(?:word|wd|phrase)?|pw|pwd|secret|token|credential|authorization"
          + "|(?:api|private|access)[_-]?key)s?(?:[_-][\\w-]*)?[\"']?(?:\\s*[:=]\\s*|(?<=--[\\w-]{1,40})\\s+)";

  private static final Pattern SECRET =
      Pattern.compile(
          "("
              + SECRET_NAME
              + ")(?![\"']?\\$\\{)(?:\"(?:[^\"\\\\]|\\\\.)*+\"|'(?:[^']|'')*+'|\\S.*)");

  private static final Pattern NEXT_KEY = Pattern.compile(",\\s*[\"']?[\\w.-]+[\"']?:\\s");
  private static final Pattern NEXT_PAIR = Pattern.compile("\\s+\\w+=");

  private static final Pattern SECRET_LINES = Pattern.compile(SECRET_NAME + "(?:[|>].*)?$");
  private static final Pattern NO_LOG =
      Pattern.compile("\\bno_log[\"']?\\s*[:=]\\s*[\"']?(?!(?i)false|no\\b|off\\b)\\S");

  private final List<String> lines;

  Excerpt(SourceText source) {
    this.lines = source.isHidden() ? List.of() : source.lines();
  }

  /** Returns whether a line may be shown, with its secrets masked. */
  boolean shows(int number) {
    return number > 0 && number <= lines.size() && !belongsToSecret(number - 1);
  }

  /** Returns a line with its secrets masked. */
  String line(int number) {
    return before(number, Integer.MAX_VALUE);
  }

  /** Returns the line as far as a column, counted in the file. */
  String before(int number, int column) {
    String line = lines.get(number - 1);
    int end = Math.min(column - 1, line.length());
    StringBuilder masked = new StringBuilder();
    int copied = 0;
    Matcher secret = SECRET.matcher(line);
    while (copied < end && secret.find(copied) && secret.end(1) < end) {
      masked.append(line, copied, secret.end(1)).append(Secret.MASK);
      copied = endOfValue(line, secret);
    }
    return Redaction.withoutControls(
        Credentials.mask(masked.append(line, Math.min(copied, end), end).toString()));
  }

  /**
   * Returns where the value of a secret ends. Without quotes that is the end of the line, unless
   * another key follows on it: a message may be about that one.
   */
  private static int endOfValue(String line, Matcher secret) {
    int start = secret.end(1);
    String before = line.substring(0, secret.start());
    boolean quoted = "\"'".indexOf(line.charAt(start)) >= 0;
    Matcher next =
        (secret.group(1).contains("=") ? NEXT_PAIR : NEXT_KEY)
            .matcher(line)
            .region(start, secret.end());
    boolean hasMore = before.contains(secret.group(1).contains("=") ? " " : "{");
    return !quoted && hasMore && next.find() ? next.start() : secret.end();
  }

  /**
   * Returns whether the line is part of a secret of several lines, or of a task, block or play with
   * {@code no_log}.
   */
  private boolean belongsToSecret(int number) {
    // The columns of the keys of all mappings around the line, innermost first.
    List<Integer> levels = new ArrayList<>(List.of(column(number)));
    int level = column(number);
    for (int i = number; i >= 0; i--) {
      int column = column(i);
      if (column < level) {
        if (SECRET_LINES.matcher(lines.get(i)).find()) {
          return true;
        }
        level = column;
        levels.add(level);
      }
      if (column == level) {
        if (hasNoLog(lines.get(i))) {
          return true;
        }
        // The first key of an item: what is above belongs to another one.
        level = Math.min(level, indent(i) + 1);
      }
    }
    int enclosing = 0;
    for (int i = number + 1; i < lines.size(); i++) {
      while (enclosing < levels.size() && indent(i) < levels.get(enclosing)) {
        enclosing++;
      }
      if (enclosing == levels.size()) {
        break;
      }
      if (column(i) == levels.get(enclosing) && hasNoLog(lines.get(i))) {
        return true;
      }
    }
    return false;
  }

  /** Returns the number of blanks before the text; blank lines belong to what is around them. */
  private int indent(int i) {
    String line = lines.get(i);
    return line.isBlank() ? Integer.MAX_VALUE : line.length() - line.stripLeading().length();
  }

  /** Returns the column of the text after the dashes of list items. */
  private int column(int i) {
    String line = lines.get(i);
    int column = indent(i);
    while (column < line.length() - 1 && line.startsWith("- ", column)) {
      column++;
      while (column < line.length() && line.charAt(column) == ' ') {
        column++;
      }
    }
    return column;
  }

  private static boolean hasNoLog(String line) {
    return line.contains("no_log") && NO_LOG.matcher(line).find();
  }
}
