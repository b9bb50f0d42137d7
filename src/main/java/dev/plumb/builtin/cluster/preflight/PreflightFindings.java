package dev.plumb.builtin.cluster.preflight;

import dev.plumb.value.HostName;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Texts in the order of their discovery, each with the hosts that it applies to. */
final class PreflightFindings {

  private final Map<String, Set<String>> hostsByText = new LinkedHashMap<>();

  /** Adds a text that names its hosts. */
  void add(String text) {
    hostsByText.put(text, Set.of());
  }

  /** Adds a text for a host; a blank one is ignored. */
  void add(HostName host, String text) {
    if (!text.isBlank()) {
      hostsByText.computeIfAbsent(text.strip(), _ -> new LinkedHashSet<>()).add(host.value());
    }
  }

  List<String> lines() {
    return hostsByText.entrySet().stream()
        .map(entry ->
            entry.getValue().isEmpty()
                ? entry.getKey()
                : String.join(", ", entry.getValue()) + ": " + entry.getKey())
        .toList();
  }
}
