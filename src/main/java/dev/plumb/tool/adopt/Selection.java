package dev.plumb.tool.adopt;

import dev.plumb.value.Wildcards;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The things that the user has named: names, patterns, or directories around them. */
final class Selection {

  private final List<String> patterns;
  private final List<String> unused;

  Selection(List<String> patterns) {
    this.patterns = patterns;
    this.unused = new ArrayList<>(patterns);
  }

  boolean isEmpty() {
    return patterns.isEmpty();
  }

  /** Returns whether the user has given one of the names of a thing. */
  boolean names(String... names) {
    List<String> matching =
        patterns.stream()
            .filter(pattern -> Stream.of(names).anyMatch(name -> matches(pattern, name)))
            .toList();
    unused.removeAll(matching);
    return !matching.isEmpty();
  }

  /** Returns whether the user has given a name itself, not a pattern or a directory. */
  boolean has(String name) {
    return patterns.contains(name);
  }

  private static boolean matches(String pattern, String name) {
    return !name.isEmpty()
        && (name.equals(pattern)
            || Wildcards.match(pattern, name)
            || (pattern.startsWith("/") && name.startsWith(pattern.replaceFirst("/*$", "/"))));
  }

  /** Returns the patterns that nothing has matched so far. */
  List<String> unused() {
    return List.copyOf(unused);
  }
}
