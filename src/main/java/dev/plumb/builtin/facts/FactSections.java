package dev.plumb.builtin.facts;

import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The output of the probe, in named sections of lines.
 *
 * @param lines by the name of the section; empty without output
 * @param files the first line of each small file, by path
 * @param links the targets of symbolic links, by path
 */
record FactSections(
    Map<String, List<String>> lines,
    SortedMap<String, String> files,
    SortedMap<String, String> links) {

  private static final ShellScript SCRIPT = ShellScript.of(FactSections.class, "fact-sections.sh");

  private static final ShellScript LOCAL = ShellScript.of(FactSections.class, "local-facts.sh");

  /** Local facts can be programs of the user, so they run in their turn. */
  static Probe<FactSections> probe(String localFacts, Duration timeout) {
    Command system = SCRIPT.command(String.valueOf(Math.max(1, timeout.toSeconds())));
    return output(system.concurrent())
        .and(output(LOCAL.command(localFacts)), (own, local) -> parse(own + local));
  }

  private static Probe<String> output(Command script) {
    return Probe.of(
        script.withEnvironment(Command.LOCALE_OF_THE_LOGIN),
        ended ->
            ended.succeeded()
                ? Reading.of(ended.out())
                : Reading.unreadable("The facts could not be gathered:\n    " + ended.err()));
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
    SortedMap<String, String> files = new TreeMap<>();
    for (String line : sections.getOrDefault("files", List.of())) {
      String[] parts = line.split(":", 2);
      if (parts.length == 2) {
        files.putIfAbsent(parts[0], parts[1].strip());
      }
    }
    SortedMap<String, String> links = new TreeMap<>();
    for (String line : sections.getOrDefault("links", List.of())) {
      String[] parts = line.substring(line.indexOf(" /") + 1).split(" -> ", 2);
      if (parts.length == 2) {
        links.put(parts[0], parts[1]);
      }
    }
    return new FactSections(sections, files, links);
  }

  List<String> of(String section) {
    return lines.getOrDefault(section, List.of());
  }

  /** The first line of the section, or the empty string. */
  String first(String section) {
    List<String> all = of(section);
    return all.isEmpty() ? "" : all.getFirst().strip();
  }

  /** Returns whether the script found a feature. */
  boolean has(String mark) {
    return of("marks").contains(mark);
  }

  Optional<String> file(String path) {
    return Optional.ofNullable(files.get(path)).filter(text -> !text.isEmpty());
  }

  Optional<String> link(String path) {
    return Optional.ofNullable(links.get(path));
  }

  /** Returns the last component of the target of a link. */
  Optional<String> linkName(String path) {
    return link(path).map(target -> target.substring(target.lastIndexOf('/') + 1));
  }

  /** Returns the names in a directory that lead to one of the files or links. */
  List<String> children(String directory) {
    // "0" follows "/".
    return Stream.of(files, links)
        .flatMap(paths -> paths.subMap(directory + "/", directory + "0").keySet().stream())
        .map(path -> path.substring(directory.length() + 1).split("/", 2)[0])
        .distinct()
        .sorted()
        .toList();
  }

  static List<String> words(String line) {
    return line.isBlank() ? List.of() : List.of(line.strip().split("\\s+"));
  }

  static long number(String text, long otherwise) {
    return text.matches("\\d{1,18}") ? Long.parseLong(text) : otherwise;
  }

  /** Returns some sections, for a state that must not hold on to the others. */
  FactSections only(String... sections) {
    Map<String, List<String>> kept = new HashMap<>(lines);
    kept.keySet().retainAll(List.of(sections));
    return new FactSections(kept, new TreeMap<>(), new TreeMap<>());
  }
}
