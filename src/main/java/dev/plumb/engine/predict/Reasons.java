package dev.plumb.engine.predict;

import dev.plumb.diagnostic.Diagnostic;

/** Words the reason why the result of a task is unknown. */
public final class Reasons {

  private Reasons() {}

  /**
   * Returns the summary and the cause of a problem in one line of whole sentences. A remedy that
   * continues on the next line is omitted: an earlier task may already be the remedy.
   */
  public static String of(Diagnostic problem) {
    String detail = problem.detail().strip();
    String cause = detail.lines().findFirst().orElse("");
    if (!cause.endsWith(".")) {
      int end = cause.lastIndexOf(". ");
      cause = end >= 0 ? cause.substring(0, end + 1) : detail.replaceAll("\\s*\\n\\s*", " ");
    }
    return cause.isEmpty() ? problem.summary() : problem.summary() + ": " + cause;
  }

  /** Returns a reason that another sentence can follow. */
  public static String ended(String reason) {
    String stripped = reason.strip();
    return stripped.matches("(?s).*[.?!]") ? stripped : stripped + ".";
  }
}
