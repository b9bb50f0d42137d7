package dev.plumb.value;

import java.util.List;

/**
 * Names the first few of many things in a line for people. It is not part of the API of modules.
 */
public final class Samples {

  private static final int MAX_NAMED = 3;

  private Samples() {}

  /** Returns {@code a, b, c and 4 more}. */
  public static String of(List<String> names) {
    return String.join(", ", names.subList(0, Math.min(MAX_NAMED, names.size())))
        + (names.size() > MAX_NAMED ? " and " + (names.size() - MAX_NAMED) + " more" : "");
  }
}
