package dev.plumb.diagnostic;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Suggests the name that the user most likely meant. */
public final class DidYouMean {

  /** The letters that make a name recognizable as the beginning of another. */
  private static final int MIN_PREFIX = 3;

  private DidYouMean() {}

  /**
   * Returns the nearest known name, if at most a third of the letters (at least one) differ.
   * Swapped neighbours count as one difference. Otherwise returns the only name that is a short or
   * long form of the given one: {@code dest} for {@code destination}.
   */
  public static Optional<String> nearest(String given, Collection<String> known) {
    return similar(given, known).or(() -> otherForm(given, known));
  }

  private static Optional<String> otherForm(String given, Collection<String> known) {
    String wanted = given.toLowerCase(Locale.ROOT);
    List<String> forms =
        known.stream()
            .filter(name -> Math.min(name.length(), wanted.length()) >= MIN_PREFIX)
            .filter(
                name -> {
                  String other = name.toLowerCase(Locale.ROOT);
                  return wanted.startsWith(other) || other.startsWith(wanted);
                })
            .distinct()
            .toList();
    return forms.size() == 1 ? Optional.of(forms.getFirst()) : Optional.empty();
  }

  private static Optional<String> similar(String given, Collection<String> known) {
    String wanted = given.toLowerCase(Locale.ROOT);
    int limit = Math.max(1, given.length() / 3);
    return known.stream()
        .filter(name -> Math.abs(name.length() - wanted.length()) <= limit && name.length() <= 1000)
        .filter(name -> distance(wanted, name.toLowerCase(Locale.ROOT)) <= limit)
        .min(
            Comparator.comparingInt(
                    (String name) -> distance(wanted, name.toLowerCase(Locale.ROOT)))
                .thenComparing(Comparator.naturalOrder()));
  }

  /** Returns {@code Did you mean "x"?} on a new line, or an empty text. */
  public static String suggestion(String given, Collection<String> known) {
    return nearest(given, known).map(DidYouMean::suggestion).orElse("");
  }

  /** Returns {@code Did you mean "x"?} on a new line. */
  public static String suggestion(String name) {
    return "\nDid you mean \"" + name + "\"?";
  }

  /** The optimal string alignment distance. */
  private static int distance(String a, String b) {
    int[][] d = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) {
      d[i][0] = i;
    }
    for (int j = 0; j <= b.length(); j++) {
      d[0][j] = j;
    }
    for (int i = 1; i <= a.length(); i++) {
      for (int j = 1; j <= b.length(); j++) {
        int cost = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
        d[i][j] = Math.min(Math.min(d[i - 1][j] + 1, d[i][j - 1] + 1), d[i - 1][j - 1] + cost);
        if (i > 1
            && j > 1
            && a.charAt(i - 1) == b.charAt(j - 2)
            && a.charAt(i - 2) == b.charAt(j - 1)) {
          d[i][j] = Math.min(d[i][j], d[i - 2][j - 2] + 1);
        }
      }
    }
    return d[a.length()][b.length()];
  }
}
