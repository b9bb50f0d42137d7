package dev.plumb.report;

import dev.plumb.diagnostic.Place;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * What a reviewer reads first about a test on twins.
 *
 * @param newSources the names that the change lets twins reach
 * @param edits a line for each thing that the change edits
 * @param lacks sentences on what the twins need for a better test
 * @param routine the tasks that change a host with the base too
 */
public record TwinSummary(
    Verdict verdict,
    List<String> newSources,
    List<String> edits,
    List<String> lacks,
    Set<Place> routine) {
  public enum Verdict {
    PASSED,
    FAILED,
    NOT_TESTED;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  public String newSourcesSentence() {
    return "The change lets twins reach more hosts: %s.".formatted(String.join(", ", newSources));
  }
}
