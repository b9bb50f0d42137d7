package dev.plumb.diagnostic;

import java.util.Arrays;
import java.util.Collection;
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
            .filter(name -> {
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
    String best = null;
    for (String name : known) {
      if (Math.abs(name.length() - wanted.length()) <= limit && name.length() <= 1000) {
        int distance = distance(wanted, name.toLowerCase(Locale.ROOT), limit);
        if (distance < limit || (distance == limit && (best == null || name.compareTo(best) < 0))) {
          best = name;
          limit = distance;
        }
      }
    }
    return Optional.ofNullable(best);
  }

  /** Returns {@code Did you mean "x"?} on a new line, or an empty text. */
  public static String suggestion(String given, Collection<String> known) {
    return nearest(given, known).map(DidYouMean::suggestion).orElse("");
  }

  /** Returns {@code Did you mean "x"?} on a new line. */
  public static String suggestion(String name) {
    return "\nDid you mean \"" + name + "\"?";
  }

  /**
   * Returns the optimal string alignment distance, or any number above the limit if it exceeds
   * that. A run without errors gets here too, when it renders a task before its variables are
   * included.
   */
  private static int distance(String one, String other, int limit) {
    char[] a = one.toCharArray();
    char[] b = other.toCharArray();
    int[] older = new int[b.length + 1];
    int[] last = new int[b.length + 1];
    Arrays.setAll(last, j -> j);
    for (int i = 1; i <= a.length; i++) {
      int[] row = new int[b.length + 1];
      row[0] = i;
      int least = i;
      for (int j = 1; j <= b.length; j++) {
        int cost = a[i - 1] == b[j - 1] ? 0 : 1;
        row[j] = Math.min(Math.min(last[j], row[j - 1]) + 1, last[j - 1] + cost);
        if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1]) {
          row[j] = Math.min(row[j], older[j - 2] + 1);
        }
        least = Math.min(least, row[j]);
      }
      if (least > limit) {
        return least;
      }
      older = last;
      last = row;
    }
    return last[b.length];
  }
}
