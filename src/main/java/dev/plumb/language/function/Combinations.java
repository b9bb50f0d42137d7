package dev.plumb.language.function;

import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Combines lists without looking at their items, for filters, functions and loops. */
public final class Combinations {

  private static final int MAX = 1_000_000;

  private Combinations() {}

  /** Returns the number of rows of {@link #product}, which can exceed a long. */
  public static double count(List<? extends List<?>> lists) {
    return lists.stream().mapToDouble(List::size).reduce(1, (a, b) -> a * b);
  }

  /** Returns all combinations of one item from each list; the last list varies fastest. */
  public static <T> List<List<T>> product(List<List<T>> lists) {
    double count = count(lists);
    requireFew(count);
    List<List<T>> rows = new ArrayList<>();
    for (int number = 0; number < count; number++) {
      List<T> row = new ArrayList<>(lists.size());
      int rest = number;
      for (List<T> list : lists.reversed()) {
        row.add(list.get(rest % list.size()));
        rest /= list.size();
      }
      rows.add(List.copyOf(row.reversed()));
    }
    return rows;
  }

  static void requireFew(double combinations) {
    if (combinations > MAX) {
      throw new IllegalArgumentException("There are more than 1,000,000 combinations.");
    }
  }

  /**
   * Returns the first items, the second items and so on.
   *
   * @param fill continues the shorter lists; without it, the shortest one ends the result
   */
  public static <T> List<List<T>> zip(List<List<T>> lists, Optional<T> fill) {
    IntSummaryStatistics sizes = lists.stream().mapToInt(List::size).summaryStatistics();
    return IntStream.range(0, fill.isPresent() ? sizes.getMax() : sizes.getMin())
        .mapToObj(i ->
            lists.stream().map(list -> i < list.size() ? list.get(i) : fill.orElseThrow()).toList())
        .toList();
  }
}
