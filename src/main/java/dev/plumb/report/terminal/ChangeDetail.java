package dev.plumb.report.terminal;

import dev.plumb.engine.event.Origin;
import dev.plumb.engine.event.TaskResult.PropertyChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How much of a change the text report prints. */
public enum ChangeDetail {
  /** Everything, for the result of a single task. */
  FULL,
  /** No digest beside a diff, and one line above each hunk. */
  DIFFS,
  /** As {@link #DIFFS}, without the lines of a new or deleted file, or of a repeated edit. */
  EDITS;

  private static final String DIGEST = "sha256:";
  private static final String ABSENT = "absent";

  /** The two names of a file and the line of its first hunk. */
  private static final int HEAD_LINES = 3;

  private static final Pattern FIRST_NAME = Pattern.compile("--- (.*) \\(before\\)");
  private static final Pattern WHOLE_FILE =
      Pattern.compile("@@ -(?:0,0 \\+1,(?<added>\\d+)|1,(?<removed>\\d+) \\+0,0) @@");

  private static final Pattern IMPLIED =
      Pattern.compile(
          "command: not run -> run|content: (sha256:\\S+ -> sha256:\\S+|as the run left it -> as it was before)");
  private static final Pattern HUNK = Pattern.compile("@@ -\\d+,\\d+ \\+(\\d+),\\d+ @@");

  /** Returns whether the line of the task, which says "changed", tells as much. */
  boolean isImplied(PropertyChange change) {
    return this == EDITS
        && change.origin() == Origin.NONE
        && change.diff().isEmpty()
        && IMPLIED.matcher(change.describe()).matches();
  }

  /** Returns the line that stands above the diff, unless the diff tells the same. */
  Optional<String> title(PropertyChange change) {
    return Optional.of(describe(change)).filter(line -> !line.equals("content:"));
  }

  private String describe(PropertyChange change) {
    boolean wasDigest = change.before().startsWith(DIGEST);
    boolean isDigest = change.after().startsWith(DIGEST);
    if (this == FULL
        || (this == DIFFS && change.diff().size() < HEAD_LINES)
        || !(wasDigest || isDigest)) {
      return change.describe();
    }
    String origin = change.origin() == Origin.NONE ? "" : " (" + change.origin().text() + ")";
    return wasDigest && isDigest
        ? change.property() + (change.diff().isEmpty() ? ": changed" + origin : origin + ":")
        : "%s: %s -> %s%s"
            .formatted(
                change.property(),
                wasDigest ? "file" : change.before(),
                isDigest ? "file" : change.after(),
                origin);
  }

  /** Returns the lines of the diff to print. */
  List<String> diff(PropertyChange change) {
    return switch (this) {
      case FULL -> change.diff();
      case DIFFS -> withShortHeads(change.diff());
      case EDITS -> withShortHeads(withoutWholeFiles(change));
    };
  }

  /** Replaces the names of a file and the head of each hunk by one line. */
  private static List<String> withShortHeads(List<String> diff) {
    List<String> lines = new ArrayList<>();
    String file = "";
    for (String line : diff) {
      Matcher hunk = HUNK.matcher(line);
      if (!hunk.matches()) {
        lines.add(line);
        continue;
      }
      Matcher name = FIRST_NAME.matcher(lines.size() < 2 ? "" : lines.get(lines.size() - 2));
      if (name.matches() && lines.getLast().endsWith(" (after)")) {
        file = name.group(1);
        lines.subList(lines.size() - 2, lines.size()).clear();
      }
      lines.add(
          file.isEmpty()
              ? line
              : "@@ "
                  + file
                  + (hunk.group(1).matches("[01]") ? "" : ", from line " + hunk.group(1)));
    }
    return lines;
  }

  private static List<String> withoutWholeFiles(PropertyChange change) {
    List<String> diff = change.diff();
    if (wholeFileLength(diff, 0) == diff.size()) {
      // Without context, the first entry of a crontab or of a list of keys looks like a whole file.
      return change.before().equals(ABSENT) || change.after().equals(ABSENT) ? List.of() : diff;
    }
    List<String> lines = new ArrayList<>();
    int at = 0;
    while (at < diff.size()) {
      int length = wholeFileLength(diff, at);
      lines.add(length == 0 ? diff.get(at) : inOneLine(diff.subList(at, at + length)));
      at += Math.max(1, length);
    }
    return lines;
  }

  /** Returns the number of lines of a whole file's diff that begins at an index, or 0. */
  private static int wholeFileLength(List<String> diff, int start) {
    if (start + HEAD_LINES > diff.size() || !FIRST_NAME.matcher(diff.get(start)).matches()) {
      return 0;
    }
    Matcher hunk = WHOLE_FILE.matcher(diff.get(start + HEAD_LINES - 1));
    if (!hunk.matches()) {
      return 0;
    }
    String added = hunk.group("added");
    int length = HEAD_LINES + Integer.parseInt(added == null ? hunk.group("removed") : added);
    int end = start + length;
    return end == diff.size() || (end < diff.size() && !diff.get(end).startsWith("@@"))
        ? length
        : 0;
  }

  private static String inOneLine(List<String> wholeFile) {
    return FIRST_NAME.matcher(wholeFile.getFirst()).replaceFirst("$1")
        + (wholeFile.getLast().startsWith("+") ? ": new" : ": deleted");
  }
}
