package dev.plumb.report.terminal;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.Leftover;
import dev.plumb.engine.event.ValidationResult;

/**
 * Rewords reasons for the terminal. They are also values of released JSON reports and parts of
 * stored runs, where they must stay as they are.
 */
public final class PlainWords {

  private PlainWords() {}

  /** Returns why a prune keeps a resource. */
  public static String whyKept(String reason) {
    return reason
        .replace("it goes only by name", "a prune removes it only on request")
        .replace("it goes only together with", "it can be removed only together with")
        .replace("it is held by ", "it was declared by ");
  }

  static String of(Leftover leftover) {
    return leftover
        .stays()
        .map(why -> leftover.describe().replace(why, whyKept(why)))
        .orElseGet(leftover::describe);
  }

  static Diagnostic of(Diagnostic warning) {
    if (!warning.summary().equals(ValidationResult.OMISSION)) {
      return warning;
    }
    return new Diagnostic(
        warning.severity(),
        warning.summary(),
        warning.place(),
        warning.context(),
        warning
            .detail()
            .replaceFirst(
                "the view lacks the changes of the task (\".*\")", "the task $1 has to run first")
            .replaceFirst(
                // A colon at the end of the line leads to the validator's output.
                "(?m)the view lacks what the task (\".*\") does to (.*?)(?=:?$)",
                "it needs $2, which the task $1 has yet to install or change")
            .replace("the view lacks the file system at", "a check cannot show it the files in")
            .replace("than the view has", "than a check gives it")
            .replaceFirst(
                "no validator reads it, and .* restarts or reloads with it$",
                "$0. If a program can test the file, name it in the task's argument \"validate\"."));
  }
}
