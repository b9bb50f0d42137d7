package dev.plumb.remote;

import java.util.Map;
import java.util.regex.Pattern;

/**
 * Shell functions that change files in directories that belong to other users, who can exchange
 * everything in them at any time. They need a POSIX shell, coreutils or BusyBox, and {@code /proc}.
 *
 * <p>{@code enter.sh}, {@code place.sh} and {@code merge.sh} define and describe the functions;
 * plumb's own scripts include these files. The constants of this class are the same functions for
 * modules of other jars, with the variable names that were released.
 */
public final class PlacementFunctions {

  /** The size in bytes from which on reading a file again takes long. */
  public static final long LARGE = 64L << 20;

  /** What {@code stat -c} prints of a file, and which changes with its content. */
  public static final String STATE = "%d:%i:%s:%y";

  /**
   * An environment variable of questions that follow a step. It names a file with a line for each
   * large file that was written: its digest and its {@link #STATE}.
   */
  public static final String WRITTEN = "PLUMB_WRITTEN";

  /** The variables that callers and hooks can read or set, and their released names. */
  private static final Map<String, String> RELEASED_NAMES =
      Map.ofEntries(
          Map.entry("entry_name", "a"),
          Map.entry("work_dir", "h"),
          Map.entry("entry_path", "p"),
          Map.entry("expected_path", "e"),
          Map.entry("link_hops", "j"),
          Map.entry("link_target", "l"),
          Map.entry("place_mode", "m"),
          Map.entry("place_owner", "u"),
          Map.entry("place_group", "g"),
          Map.entry("place_backup", "b"),
          Map.entry("place_follow", "w"),
          Map.entry("place_id", "i"),
          Map.entry("staged_file", "t"),
          Map.entry("stage_dir", "s"),
          Map.entry("old_file", "o"),
          Map.entry("old_digest", "q"),
          Map.entry("into_mount_point", "n"),
          Map.entry("has_validation", "v"));

  /** The functions that reach a path safely. {@code enter PATH} sets {@code $a} to its name. */
  public static final String ENTER = released("enter.sh");

  /** The function {@code place}, which replaces a file, and its helpers; after {@link #ENTER}. */
  public static final String PLACE = released("place.sh");

  /** The function {@code merge}, which moves a tree into another; after {@link #ENTER}. */
  public static final String MERGE = released("merge.sh");

  private PlacementFunctions() {}

  private static String released(String script) {
    return Pattern.compile("\\w+")
        .matcher(ShellScript.of(PlacementFunctions.class, script).text())
        .replaceAll(word -> RELEASED_NAMES.getOrDefault(word.group(), word.group()));
  }
}
