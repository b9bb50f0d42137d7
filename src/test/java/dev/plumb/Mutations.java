package dev.plumb;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/**
 * Damaged forms of valid texts, for fuzzing parsers. The tests have fixed seeds. For a longer run:
 * {@code -Djqwik.tries.default=100000}.
 */
public final class Mutations {

  private static final List<String> PIECES =
      List.of(
          "",
          " ",
          "\n",
          "\r",
          "\t",
          "\0",
          "\\",
          "\"",
          "'",
          "[",
          "]",
          "(",
          ")",
          "{",
          "}",
          ":",
          ",",
          ";",
          "=",
          "#",
          "%",
          "-",
          "+",
          "*",
          "?",
          "!",
          "&",
          "~",
          "|",
          ".",
          "$",
          "@",
          "/",
          "_",
          "0",
          "-1",
          "99999999999999999999",
          "2147483647",
          "1e999999999",
          "0x",
          "\\x",
          "\\u12",
          "\\U",
          "é",
          "\u00A0",
          "\u2028",
          "\uD83D\uDE00",
          "\uD83D",
          "null",
          "[]",
          "{}");

  private Mutations() {}

  private record Edit(int at, int removed, String piece, int from) {
    String apply(String text) {
      int start = at % (text.length() + 1);
      int source = from % (text.length() + 1);
      String inserted =
          from % 4 == 0 ? text.substring(source, Math.min(text.length(), source + 12)) : piece;
      return text.substring(0, start)
          + inserted
          + text.substring(Math.min(text.length(), start + removed));
    }
  }

  /** Returns the samples with up to four insertions, deletions or repetitions, or cut off. */
  public static Arbitrary<String> of(String... samples) {
    // The positions of jqwik's own integers would mostly be at the beginning.
    Arbitrary<Integer> position = Arbitraries.randomValue(random -> random.nextInt(1 << 20));
    Arbitrary<Edit> edit =
        Combinators.combine(
                position,
                Arbitraries.of(0, 0, 0, 1, 1, 1, 2, 3, 8, 20, 9999),
                Arbitraries.of(PIECES),
                position)
            .as(Edit::new);
    return Combinators.combine(Arbitraries.of(samples), edit.list().ofMinSize(1).ofMaxSize(4))
        .as((sample, edits) -> {
          String text = sample;
          for (Edit each : edits) {
            text = each.apply(text);
          }
          return text;
        });
  }
}
