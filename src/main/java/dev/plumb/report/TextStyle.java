package dev.plumb.report;

import dev.plumb.engine.event.Status;
import java.time.Duration;

/**
 * Styles text for a terminal.
 *
 * @param colors whether the terminal supports colours; otherwise text stays plain
 */
public record TextStyle(boolean colors) {

  public static final TextStyle PLAIN = new TextStyle(false);

  public String status(Status status, String text) {
    return styled(
        switch (status) {
          case OK -> "32";
          case CHANGED -> "33";
          case UNKNOWN -> "35";
          case SKIPPED -> "36";
          case FAILED, REFUSED, UNREACHABLE, LOCKED -> "31";
        },
        text);
  }

  /** Styles a line of a unified diff. */
  public String diffLine(String line) {
    return line.startsWith("+")
        ? styled("32", line)
        : line.startsWith("-") ? styled("31", line) : line.startsWith("@@") ? dim(line) : line;
  }

  public String bold(String text) {
    return styled("1", text);
  }

  public String dim(String text) {
    return styled("2", text);
  }

  String error(String text) {
    return styled("1;31", text);
  }

  public String warning(String text) {
    return styled("1;33", text);
  }

  /** Returns seconds with one decimal. */
  public static String seconds(Duration duration) {
    long tenths = (duration.toMillis() + 50) / 100;
    return tenths / 10 + "." + tenths % 10;
  }

  private String styled(String codes, String text) {
    return colors ? "\033[" + codes + "m" + text + "\033[0m" : text;
  }
}
