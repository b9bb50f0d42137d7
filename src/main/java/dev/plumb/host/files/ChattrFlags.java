package dev.plumb.host.files;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Attributes of a file as {@code chattr} sets them: {@code +i} makes it immutable.
 *
 * @param operator {@code +}, {@code -} or {@code =}
 * @param letters the attributes, each a letter of {@code lsattr}
 */
public record ChattrFlags(char operator, String letters) {

  /** The letters that programs may set; the file system itself sets the others. */
  private static final String SETTABLE = "aAcCdDFijmPsStTux";

  /** With one of these, a file can neither be replaced nor changed as a whole. */
  private static final String LOCKING = "ai";

  /** Reads them as in a playbook: {@code +i}, {@code -a} or {@code iA}. */
  public static ChattrFlags of(String text) {
    if (text.matches("=?[e" + SETTABLE + "]+")) {
      // A full set may name ext4's "e", which lsattr prints and which stays in any case.
      return new ChattrFlags('=', text.replaceAll("[=e]", ""));
    }
    if (!text.matches("[+-][" + SETTABLE + "]+")) {
      throw new IllegalArgumentException(
          "must be letters of chattr (%s), after +, - or = if any, but was \"%s\""
              .formatted(SETTABLE, text));
    }
    return new ChattrFlags(text.charAt(0), text.substring(1));
  }

  /** Returns the settable letters of an output of {@code lsattr}, in a fixed order. */
  static String settable(String printed) {
    return sorted(printed.replaceAll("[^" + SETTABLE + "]", ""));
  }

  private static String sorted(String letters) {
    return letters
        .chars()
        .mapToObj(letter -> String.valueOf((char) letter))
        .collect(Collectors.toCollection(TreeSet::new))
        .stream()
        .collect(Collectors.joining());
  }

  /** Returns the letters that a file with others gets. */
  String appliedTo(String now) {
    return switch (operator) {
      case '+' -> sorted(now + letters);
      case '-' -> now.replaceAll("[" + letters + "]", "");
      default -> sorted(letters);
    };
  }

  /** Returns the options of chattr that change one set of letters into another. */
  static List<String> options(String from, String to) {
    List<String> options = new ArrayList<>();
    String added = without(to, from);
    String removed = without(from, to);
    if (!added.isEmpty()) {
      options.add("+" + added);
    }
    if (!removed.isEmpty()) {
      options.add("-" + removed);
    }
    return options;
  }

  /** Returns the letters that keep a file from being changed. */
  static String locking(String now) {
    return now.replaceAll("[^" + LOCKING + "]", "");
  }

  private static String without(String letters, String others) {
    return others.isEmpty() ? letters : letters.replaceAll("[" + others + "]", "");
  }

  @Override
  public String toString() {
    return operator + letters;
  }
}
