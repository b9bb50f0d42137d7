package dev.plumb.builtin.pkg;

import dev.plumb.change.Plan;
import java.util.List;
import java.util.Optional;

/** The mistakes in one source for which apt reads none at all: see sources.list(5). */
final class AptEntries {

  private AptEntries() {}

  /** Examines a line of sources.list without its comment. */
  static Optional<String> mistakeIn(String line) {
    List<String> words = List.of(line.replaceAll("\\[[^]]*]|\"", "").split("\\s+", -1));
    return words.size() < 3
        ? Optional.empty()
        : mistakeIn(words.subList(2, 3), words.subList(3, words.size()));
  }

  static Optional<String> mistakeIn(List<String> suites, List<String> components) {
    boolean hasComponents = !String.join("", components).isBlank();
    return suites.stream()
        .flatMap(suite -> List.of(suite.strip().split("\\s+", -1)).stream())
        .filter(suite -> suite.endsWith("/") == hasComponents)
        .findFirst()
        .map(suite ->
            hasComponents
                ? "The suite \"%s\" ends with a slash, so it must have no component."
                    .formatted(suite)
                : "The suite \"%s\" needs a component, such as main, or a slash at its end."
                    .formatted(suite));
  }

  static <T> Plan<T> refuse(String mistake) {
    return Plan.failed(
        "Invalid repository", mistake + " With this entry, apt would read none of its sources.");
  }
}
