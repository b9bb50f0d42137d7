package dev.plumb.diagnostic;

import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which findings a project means, in a run as in lint: all of some rules, and those that a comment
 * such as {@code # noqa: missing-mode} excepts. It is not part of the API of modules.
 *
 * @param everywhere the names of rules that are switched off
 */
public record SkippedRules(Set<String> everywhere) {
  public static final SkippedRules NONE = new SkippedRules(Set.of());

  /** Each comment that skips a rule has it. */
  public static final String MARK = "noqa:";

  private static final String COMMENT =
      "#(?:--)?\\s*" + MARK + "\\s*((?:[a-z][\\w\\[\\]-]*[\\s,]*)+)";

  /**
   * Returns whether a problem is not reported.
   *
   * @param task the place of the task that has led to it, or {@link Place#NONE}
   */
  public boolean contain(Diagnostic problem, Place task) {
    return LintRule.of(problem)
        .map(LintRule::id)
        .filter(id -> everywhere.contains(id) || excepts(problem.place(), id) || excepts(task, id))
        .isPresent();
  }

  /** Returns the problems that are reported. */
  public List<Diagnostic> remaining(List<Diagnostic> found, Place task) {
    return found.isEmpty() ? found : found.stream().filter(each -> !contain(each, task)).toList();
  }

  /**
   * Refuses mistakes unless they are meant.
   *
   * @throws BadInputException with the others
   */
  public void refuse(List<Diagnostic> mistakes, Place task) {
    List<Diagnostic> remaining = remaining(mistakes, task);
    if (!remaining.isEmpty()) {
      throw new BadInputException(remaining);
    }
  }

  /** A comment holds for its line, and for what is indented below it. */
  private static boolean excepts(Place place, String rule) {
    if (!place.known() || !place.source().text().contains(MARK)) {
      return false;
    }
    List<String> lines = place.source().lines();
    int inner = Integer.MAX_VALUE;
    for (String line : lines.subList(0, Math.min(place.line(), lines.size())).reversed()) {
      String code = line.stripLeading();
      int depth = line.length() - code.length();
      boolean isFirst = inner == Integer.MAX_VALUE;
      if (isFirst || (depth < inner && !code.isEmpty() && !code.startsWith("#"))) {
        if (namedIn(line).contains(rule)) {
          return true;
        }
        inner = depth;
      }
    }
    return false;
  }

  /** Returns the rules that the comment on a line names. */
  public static List<String> namedIn(String line) {
    if (!line.contains(MARK)) {
      return List.of();
    }
    Matcher comment = Pattern.compile(COMMENT).matcher(line);
    return comment.find() ? List.of(comment.group(1).strip().split("[\\s,]+")) : List.of();
  }
}
