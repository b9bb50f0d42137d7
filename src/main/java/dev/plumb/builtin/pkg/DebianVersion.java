package dev.plumb.builtin.pkg;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Orders versions of Debian packages, as deb-version(7) defines it. */
final class DebianVersion {

  private static final Pattern VERSION = Pattern.compile("(?:(\\d+):)?(.*?)(?:-([^-]*))?$");
  private static final Pattern RUN = Pattern.compile("(\\D*)0*(\\d*)");

  private DebianVersion() {}

  static int compare(String one, String other) {
    return Arrays.compare(parts(one), parts(other), DebianVersion::comparePart);
  }

  /** Returns the epoch, the upstream version and the revision. */
  private static String[] parts(String version) {
    MatchResult found = VERSION.matcher(version).results().findFirst().orElseThrow();
    return IntStream.rangeClosed(1, 3)
        .mapToObj(group -> Objects.requireNonNullElse(found.group(group), ""))
        .toArray(String[]::new);
  }

  /** Compares runs of other characters and of digits in turn. */
  private static int comparePart(String one, String other) {
    List<MatchResult> left = RUN.matcher(one).results().toList();
    List<MatchResult> right = RUN.matcher(other).results().toList();
    int order = 0;
    // The last run of each is empty.
    for (int i = 0; order == 0 && i < Math.max(left.size(), right.size()); i++) {
      MatchResult a = left.get(Math.min(i, left.size() - 1));
      MatchResult b = right.get(Math.min(i, right.size() - 1));
      order = Arrays.compare(weights(a.group(1)), weights(b.group(1)));
      if (order == 0) {
        order =
            Comparator.comparingInt(String::length)
                .thenComparing(Comparator.<String>naturalOrder())
                .compare(a.group(2), b.group(2));
      }
    }
    return order;
  }

  /** A tilde sorts before the end, and letters before all other characters. */
  private static int[] weights(String text) {
    return IntStream.concat(
            text.chars().map(c -> c == '~' ? -1 : Character.isLetter(c) ? c : c + 256),
            IntStream.of(0))
        .toArray();
  }
}
