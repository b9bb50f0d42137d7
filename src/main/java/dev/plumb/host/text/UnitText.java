package dev.plumb.host.text;

import java.util.List;

/** The text of a unit or drop-in of systemd, or of a list of commands that a unit reads. */
public final class UnitText {

  private UnitText() {}

  /**
   * Returns whether two texts differ at most in comments and descriptions, which are worth no
   * restart and no handler.
   */
  public static boolean meanTheSame(String one, String other) {
    return settings(one).equals(settings(other));
  }

  private static List<String> settings(String text) {
    return text.lines()
        .filter(line -> !line.startsWith("#") && !line.startsWith("Description="))
        .toList();
  }
}
