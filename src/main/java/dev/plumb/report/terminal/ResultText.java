package dev.plumb.report.terminal;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.Origin;
import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.report.AlreadyShown;
import dev.plumb.report.TextStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The parts of a result as text. */
final class ResultText {

  /** Narrower text is harder to read than broken words. */
  private static final int MIN_WIDTH = 20;

  private static final int MAX_CHANGES = 20;

  private ResultText() {}

  /**
   * Returns a problem whose sentences have line breaks between words. Indented lines, which users
   * copy, stay whole.
   *
   * @param columns the width of the terminal, or 0 to keep all lines
   * @param indentation of the lines
   */
  static Diagnostic wrapped(Diagnostic problem, int columns, int indentation) {
    int width = columns - indentation;
    return width < MIN_WIDTH
        ? problem
        : problem.withDetail(
            problem
                .detail()
                .lines()
                .map(line -> line.startsWith(" ") ? line : wrapped(line, width))
                .collect(Collectors.joining("\n")));
  }

  private static String wrapped(String line, int width) {
    return line.replaceAll("(.{1," + width + "})(?:\\s+|$)", "$1\n").stripTrailing();
  }

  /** Returns what is printed of a result without a problem. */
  static Object visible(TaskResult result, ChangeDetail detail) {
    return List.of(
        result.message(),
        result.lastApplied(),
        result.differences().stream()
            .map(change -> List.of(detail.title(change), detail.diff(change)))
            .toList());
  }

  /** Returns the status in the words of a check or an apply. */
  static String word(TaskResult result, boolean check) {
    return switch (result.status()) {
      case CHANGED -> check ? "would change" : "changed";
      case FAILED -> result.ignored() ? result.excuse().toString() : "failed";
      case OK, UNKNOWN, SKIPPED, REFUSED, UNREACHABLE, LOCKED -> result.status().toString();
    };
  }

  /** Returns whether nothing ever had a value, and no diff was requested. */
  static boolean isNew(TaskResult result) {
    return result.differences().stream()
        .allMatch(change ->
            change.before().equals("absent")
                && change.diff().isEmpty()
                && change.origin() == Origin.NONE);
  }

  /** Returns whether a check would only create something that was never applied. */
  static boolean wouldCreate(TaskResult result) {
    return result.status() == Status.CHANGED
        && result.message().orElse("").lines().count()
            <= (result.hasCause(ResultCause.Kind.PREREQUISITE) ? 1 : 0)
        && result.differences().stream().anyMatch(change -> change.before().equals("absent"))
        && result.differences().stream()
            .allMatch(change ->
                change.before().matches("absent|none")
                    && change.diff().isEmpty()
                    && (change.origin() == Origin.PENDING || change.origin() == Origin.NONE));
  }

  /**
   * Returns the changed properties, each with its diff.
   *
   * @param all whether to list all of them; otherwise many without a diff, such as those of a new
   *     directory with its files, are counted
   */
  static List<String> changes(
      TaskResult result, TextStyle style, boolean all, ChangeDetail detail, AlreadyShown shown) {
    List<TaskResult.PropertyChange> changes =
        result.differences().stream()
            .filter(change -> all || result.differences().size() > 1 || !detail.isImplied(change))
            .toList();
    boolean shortens =
        !all
            && changes.size() > MAX_CHANGES
            && changes.stream().allMatch(change -> detail.diff(change).isEmpty());
    List<String> lines = new ArrayList<>();
    for (TaskResult.PropertyChange change :
        shortens ? changes.subList(0, MAX_CHANGES / 2) : changes) {
      detail.title(change).ifPresent(lines::add);
      List<String> diff = detail.diff(change);
      (detail == ChangeDetail.EDITS && !all ? shown.edit(result, diff) : shown.diff(result, diff))
          .forEach(line -> lines.add("  " + style.diffLine(line)));
    }
    if (shortens) {
      lines.add("and %d more; -v shows all".formatted(changes.size() - MAX_CHANGES / 2));
    }
    lines.addAll(shown.lastApplied(result));
    return lines;
  }
}
