package dev.plumb.report.terminal;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.Leftover;
import dev.plumb.engine.event.ReasonWording;
import dev.plumb.engine.event.ValidationResult;

/** Gives leftovers and warnings the plain form of their {@link ReasonWording}. */
public final class PlainWords {

  private PlainWords() {}

  /** Returns why a prune keeps a resource. */
  public static String whyKept(String reason) {
    return ReasonWording.plain(ReasonWording.Topic.PRUNE, reason);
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
    return warning.withDetail(
        ReasonWording.plain(ReasonWording.Topic.VALIDATION, warning.detail()));
  }
}
