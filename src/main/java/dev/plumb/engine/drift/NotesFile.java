package dev.plumb.engine.drift;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The file of format 1. Notes without a line that names it have the format 1. */
final class NotesFile {

  /** Precedes the lines of each run, because the oldest lines are dropped. */
  static final String HEADER = "plumb_applied 1\n";

  /** Matches the header of a newer format. */
  static final String OTHER_HEADER = "^plumb_applied ([3-9]|[0-9][0-9]+)$";

  /** Begins with a literal, which is found many times as fast as the beginning of a line. */
  private static final Pattern OTHER =
      Pattern.compile(
          OTHER_HEADER.replace("^plumb_applied ", "plumb_applied (?<=^plumb_applied )"),
          Pattern.MULTILINE);

  private NotesFile() {}

  /** Returns why the notes are not read, if they have another format. */
  static Optional<Diagnostic> refusal(String text) {
    Matcher other = OTHER.matcher(text);
    return other.find()
        ? Optional.of(
            Diagnostic.warning(
                "Notes of another version",
                Place.NONE,
                "The notes of applied tasks on a host have the format %s, but this plumb reads the formats 1 and 2. It leaves them as they are, and cannot distinguish drift from pending changes there. Upgrade plumb."
                    .formatted(other.group(1))))
        : Optional.empty();
  }

  /**
   * Returns whether the file is empty or its end is missing: a later note of any task may be lost.
   *
   * @param text the content and a dot; empty if there is no file
   */
  static boolean isCut(String text) {
    return !text.isEmpty() && !text.endsWith("\n.");
  }
}
