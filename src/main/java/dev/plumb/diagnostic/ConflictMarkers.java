package dev.plumb.diagnostic;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the lines that git leaves in a file that it could not merge. */
public final class ConflictMarkers {

  public static final String SUMMARY = "Unresolved merge conflict";

  private static final String OURS = "<<<<<<< ";
  private static final List<Predicate<String>> IN_ORDER =
      List.of(
          line -> line.startsWith(OURS), "======="::equals, line -> line.startsWith(">>>>>>> "));

  private ConflictMarkers() {}

  /** Returns a warning of the first conflict. It shows no line, because the file may be secret. */
  public static Optional<Diagnostic> in(String file, String text) {
    if (!text.contains(OURS)) {
      return Optional.empty();
    }
    int seen = 0;
    int first = 0;
    Iterator<String> lines = text.lines().iterator();
    for (int number = 1; lines.hasNext(); number++) {
      if (!IN_ORDER.get(seen).test(lines.next())) {
        continue;
      }
      first = seen == 0 ? number : first;
      if (++seen == IN_ORDER.size()) {
        return Optional.of(
            Diagnostic.warning(
                SUMMARY,
                Place.of(SourceText.hidden(file, ""), first, 1),
                "Lines %d to %d have git's markers and both sides of a conflict. Resolve it. If the text is intended, see conflict-markers in docs/reference/lint.md."
                    .formatted(first, number)));
      }
    }
    return Optional.empty();
  }
}
