package dev.plumb.report.terminal;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.value.Redaction;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The warnings of host patterns that match nothing, which are usual with a small inventory. */
final class UnmatchedPatterns {

  private final Map<String, String> names = new LinkedHashMap<>();

  /** Returns whether a warning is one of them. */
  boolean add(Diagnostic warning) {
    String name = warning.context();
    if (!ProblemKind.isUnmatchedPattern(warning) || name.isEmpty()) {
      return false;
    }
    // A further line suggests a similar name.
    String hint = warning.detail().lines().skip(1).findFirst().map(line -> "; " + line).orElse("");
    names.putIfAbsent(name, name + " (" + warning.place() + hint + ")");
    return true;
  }

  /** Returns one line for all, and forgets them. */
  Optional<String> take() {
    String all = Redaction.withoutControls(String.join(", ", names.values()));
    names.clear();
    return Optional.of("No host matches " + all).filter(_ -> !all.isEmpty());
  }
}
