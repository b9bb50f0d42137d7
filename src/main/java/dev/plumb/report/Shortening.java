package dev.plumb.report;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Cuts the parts of a page to one length, so that the longest lose their lines first. It cuts
 * between lines: a part of a secret would not be masked.
 *
 * @param most the characters that each part may have
 */
record Shortening(int most) {

  static final Shortening NONE = new Shortening(Integer.MAX_VALUE);

  /**
   * Returns the mildest one that lets something fit; if there is none, the one that leaves nothing.
   */
  static Shortening mildest(int limit, Predicate<Shortening> fits) {
    int low = 0;
    int high = limit;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (fits.test(new Shortening(middle))) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return new Shortening(low);
  }

  /**
   * Returns the details of a result. Those of its files and arguments that are short stay whole.
   */
  List<String> details(List<String> lines) {
    if (fitting(lines) == lines.size()) {
      return lines;
    }
    if (most == 0) {
      return List.of();
    }
    List<List<String>> blocks = new ArrayList<>();
    for (String line : lines) {
      if (blocks.isEmpty() || isHeading(line)) {
        blocks.add(new ArrayList<>());
      }
      blocks.getLast().add(line);
    }
    return lines(mildest(most, each -> length(each.blocks(blocks)) <= most).blocks(blocks));
  }

  private static boolean isHeading(String line) {
    return line.startsWith("--- ")
        || line.startsWith("+++ ")
        || (!line.isEmpty() && "+-@ \\".indexOf(line.charAt(0)) < 0);
  }

  private List<String> blocks(List<List<String>> blocks) {
    List<String> all = new ArrayList<>();
    for (List<String> block : blocks) {
      all.add(block.getFirst());
      all.addAll(lines(block.subList(1, block.size())));
    }
    return all;
  }

  /** Returns the first lines, and one that counts the others. */
  List<String> lines(List<String> all) {
    List<String> kept = new ArrayList<>(all.subList(0, fitting(all)));
    int missing = all.size() - kept.size();
    if (missing > 0) {
      kept.add("(" + missing + (missing == 1 ? " more line)" : " more lines)"));
    }
    return kept;
  }

  private int fitting(List<String> lines) {
    long length = 0;
    for (int i = 0; i < lines.size(); i++) {
      length += lines.get(i).length() + 1;
      if (length > most) {
        return i;
      }
    }
    return lines.size();
  }

  private static long length(List<String> lines) {
    return lines.stream().mapToLong(line -> line.length() + 1L).sum();
  }
}
