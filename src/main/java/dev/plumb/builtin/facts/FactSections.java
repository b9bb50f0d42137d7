package dev.plumb.builtin.facts;

import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The output of the probe, in named sections of lines.
 *
 * @param lines by the name of the section; empty without output
 */
record FactSections(Map<String, List<String>> lines) {

  private static final ShellScript SCRIPT = ShellScript.of(FactSections.class, "fact-sections.sh");

  static Command command() {
    return SCRIPT.command();
  }

  static FactSections parse(String printed) {
    Map<String, List<String>> sections = new HashMap<>();
    for (String section : printed.split("\036")) {
      List<String> lines = section.lines().toList();
      if (!lines.isEmpty()) {
        sections
            .computeIfAbsent(lines.getFirst(), _ -> new ArrayList<>())
            .addAll(lines.subList(1, lines.size()));
      }
    }
    return new FactSections(sections);
  }

  List<String> of(String section) {
    return lines.getOrDefault(section, List.of());
  }

  /** The first line of the section, or the empty string. */
  String first(String section) {
    List<String> all = of(section);
    return all.isEmpty() ? "" : all.getFirst().strip();
  }
}
