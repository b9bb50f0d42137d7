package dev.plumb.module.internal;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The beginning of what plumb stores on a host: the name of a format, and its number. */
public final class StoredFormat {
  private StoredFormat() {}

  /**
   * Returns the advice for a text whose format is newer than the first. One without a number has
   * the first.
   */
  public static Optional<String> adviceIfNewer(String name, String text) {
    Matcher header = Pattern.compile(name + " (\\d{1,9})\\b").matcher(text);
    return header.lookingAt() && Integer.parseInt(header.group(1)) > 1
        ? Optional.of(
            "It has the format %s, but this plumb reads the format 1. Upgrade plumb."
                .formatted(header.group(1)))
        : Optional.empty();
  }
}
