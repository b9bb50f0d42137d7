package dev.plumb.engine.event;

/**
 * The line that stands for a diff which is not shown. A shortened report keeps it if it names a
 * file.
 */
public final class DiffNote {

  private static final String START = "(no lines";
  private static final String BEFORE_FILE = START + " of ";

  private DiffNote() {}

  /**
   * @param file empty if the change names it already
   */
  public static String of(String file, String why) {
    return (file.isEmpty() ? START : BEFORE_FILE + file) + ": " + why + ")";
  }

  public static boolean namesFile(String line) {
    return line.startsWith(BEFORE_FILE);
  }
}
