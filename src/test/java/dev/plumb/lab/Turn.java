package dev.plumb.lab;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** {@code PLUMB_TURN=0|1|2} selects a third of a list of like inputs. */
final class Turn {

  private Turn() {}

  /** Returns all inputs if the variable is not set, or if a third could be empty. */
  static <T> List<T> select(Stream<T> inputs) {
    List<T> all = inputs.toList();
    String turn = System.getenv().getOrDefault("PLUMB_TURN", "");
    if (turn.isEmpty() || all.size() < 3) {
      return all;
    }
    if (!turn.matches("[012]")) {
      throw new IllegalArgumentException("PLUMB_TURN must be 0, 1 or 2; it is " + turn);
    }
    return IntStream.iterate(Integer.parseInt(turn), i -> i < all.size(), i -> i + 3)
        .mapToObj(all::get)
        .toList();
  }
}
