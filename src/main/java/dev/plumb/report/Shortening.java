package dev.plumb.report;

import dev.plumb.engine.event.DiffNote;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Cuts the parts of a page to one length, so that the longest lose their lines first. It cuts
 * between lines: a part of a secret would not be masked.
 *
 * @param most the characters that each part may have
 * @param keepsNames whether the lines that name changes and files stay even beyond that
 */
record Shortening(int most, boolean keepsNames) {

  static final Shortening NONE = new Shortening(Integer.MAX_VALUE);

  Shortening(int most) {
    this(most, false);
  }

  Shortening keepingNames(boolean keeps) {
    return new Shortening(most, keeps);
  }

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
   *
   * @param changes those of the lines that state a change
   */
  List<String> details(List<String> lines, Set<String> changes) {
    if (fitting(lines) == lines.size()) {
      return lines;
    }
    if (most == 0 && !keepsNames) {
      return List.of();
    }
    List<List<String>> blocks = new ArrayList<>();
    for (String line : lines) {
      if (blocks.isEmpty() || isHeading(line)) {
        blocks.add(new ArrayList<>());
      }
      blocks.getLast().add(line);
    }
    List<String> cut = mildest(most, each -> length(each.blocks(blocks)) <= most).blocks(blocks);
    return length(cut) <= most ? cut : names(lines, changes);
  }

  /** Returns the lines that name something and, as far as they fit, the others that are no diff. */
  private List<String> names(List<String> lines, Set<String> changes) {
    Predicate<String> isName =
        line ->
            changes.contains(line)
                || DiffNote.namesFile(line)
                || (line.startsWith("+++ ") && line.endsWith(" (after)"));
    List<String> names = lines.stream().filter(isName).toList();
    long room = most - length(names);
    if (room < 0 && !keepsNames) {
      return counted(names.subList(0, fitting(names)), lines);
    }
    List<String> kept = new ArrayList<>();
    for (String line : lines) {
      if (isName.test(line)) {
        kept.add(line);
      } else if (isHeading(line) && !line.startsWith("--- ")) {
        room -= line.length() + 1;
        if (room >= 0) {
          kept.add(line);
        }
      }
    }
    return counted(kept, lines);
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
    return counted(all.subList(0, fitting(all)), all);
  }

  private static List<String> counted(List<String> some, List<String> all) {
    List<String> kept = new ArrayList<>(some);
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
