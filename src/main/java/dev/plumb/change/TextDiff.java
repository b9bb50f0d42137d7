package dev.plumb.change;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.algorithm.DiffAlgorithmListener;
import java.util.List;

/** Unified diffs of texts. */
public final class TextDiff {

  private static final int CONTEXT_LINES = 3;

  /** Time and memory grow with the square of the number of differences. */
  private static final int MAX_LINES = 5000;

  private static final long MAX_COMPARISONS = 2L * MAX_LINES * MAX_LINES;

  private TextDiff() {}

  /**
   * Returns the lines of a unified diff with both names in its header; empty if the lines are
   * equal. Of texts with too many different lines only their number, and nothing of binary files,
   * which contain a character 0.
   */
  public static List<String> unified(String name, String before, String after) {
    return unified(name, before, after, CONTEXT_LINES);
  }

  /** As {@link #unified(String, String, String)}, without the unchanged lines around a change. */
  public static List<String> withoutContext(String name, String before, String after) {
    return unified(name, before, after, 0);
  }

  private static List<String> unified(String name, String before, String after, int context) {
    if (before.indexOf('\0') >= 0 || after.indexOf('\0') >= 0) {
      return before.equals(after) ? List.of() : List.of("Binary file %s differs".formatted(name));
    }
    List<String> old = before.lines().toList();
    List<String> changed = after.lines().toList();
    int shorter = Math.min(old.size(), changed.size());
    int start = 0;
    while (start < shorter && old.get(start).equals(changed.get(start))) {
      start++;
    }
    int end = 0;
    while (end < shorter - start
        && old.get(old.size() - 1 - end).equals(changed.get(changed.size() - 1 - end))) {
      end++;
    }
    int removed = old.size() - start - end;
    int added = changed.size() - start - end;
    String oldName = name + " (before)";
    String newName = name + " (after)";
    try {
      return UnifiedDiffUtils.generateUnifiedDiff(
          oldName, newName, old, DiffUtils.diff(old, changed, new Limit(removed + added)), context);
    } catch (TooDifferentException _) {
      return List.of(
          "--- " + oldName,
          "+++ " + newName,
          "from line %d on, %d lines are replaced by %d".formatted(start + 1, removed, added));
    }
  }

  private static final class TooDifferentException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /**
   * Ends the search, each step of which allows one more difference and may compare all lines.
   *
   * @param lines of both texts, from the first difference to the last
   */
  private record Limit(long lines) implements DiffAlgorithmListener {
    @Override
    public void diffStart() {}

    @Override
    public void diffStep(int differences, int most) {
      if (differences > MAX_LINES || differences * lines > MAX_COMPARISONS) {
        throw new TooDifferentException();
      }
    }

    @Override
    public void diffEnd() {}
  }
}
