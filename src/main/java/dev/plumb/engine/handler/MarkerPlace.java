package dev.plumb.engine.handler;

import dev.plumb.project.playbook.Task;
import dev.plumb.value.Bytes;
import dev.plumb.value.Canonical;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Where a handler stands in its run, as short digests. Plays share handlers through roles, and a
 * playbook is often edited between a failed run and the next one, so no single trait identifies it.
 * The digests are too short to find a password by.
 *
 * @param play its file, name, variables and position in the file, the most lasting trait first
 * @param name of the handler, as rendered
 * @param action its module, delegate and arguments, as far as they can be rendered
 * @param use of its role; empty if the play can have only one
 */
record MarkerPlace(List<String> play, String name, String action, String use) {

  private static final int DIGITS = 4;
  private static final int TRAITS = 6;

  static String digest(Object trait) {
    return Bytes.utf8(Canonical.text(trait)).sha256().hex().substring(0, DIGITS);
  }

  /** Returns the place in a marker, or in the name of its file; empty for a mere name. */
  static Optional<MarkerPlace> of(String marker) {
    String[] parts = marker.split("@", 2)[0].split("_", -1);
    if (parts.length < 2 || parts[1].length() != DIGITS * TRAITS) {
      return Optional.empty();
    }
    List<String> traits =
        IntStream.range(0, TRAITS)
            .mapToObj(i -> parts[1].substring(i * DIGITS, (i + 1) * DIGITS))
            .toList();
    return Optional.of(
        new MarkerPlace(
            traits.subList(0, 4), traits.get(4), traits.get(5), parts.length > 2 ? parts[2] : ""));
  }

  String marker(Task handler) {
    return HandlerMarkers.name(handler)
        + "_"
        + String.join("", play)
        + name
        + action
        + (use.isEmpty() ? "" : "_" + use);
  }

  /** Returns how much a play is like its own. A trait outweighs all that follow it. */
  int likeness(List<String> other) {
    int sum = 0;
    for (int i = 0; i < play.size(); i++) {
      sum = 2 * sum + (play.get(i).equals(other.get(i)) ? 1 : 0);
    }
    return sum;
  }

  boolean hasFileOf(MarkerPlace other) {
    return play.getFirst().equals(other.play.getFirst());
  }

  boolean hasVariablesOf(MarkerPlace other) {
    return play.get(2).equals(other.play.get(2));
  }
}
