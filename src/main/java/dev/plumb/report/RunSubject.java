package dev.plumb.report;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** What a run was made from, for the heading of a report. Each part is empty if it is not known. */
public record RunSubject(
    String playbook, String inventory, String commit, Optional<TwinSummary> test) {
  public RunSubject(String playbook, String inventory, String commit) {
    this(playbook, inventory, commit, Optional.empty());
  }

  public static final RunSubject UNKNOWN = new RunSubject("", "", "");

  /** Returns the known parts, each after its name. */
  List<String> parts(UnaryOperator<String> format) {
    return Stream.of(
            Map.entry("playbook", playbook),
            Map.entry("inventory", inventory),
            Map.entry("commit", commit))
        .filter(part -> !part.getValue().isEmpty())
        .map(part -> part.getKey() + " " + format.apply(part.getValue()))
        .toList();
  }
}
