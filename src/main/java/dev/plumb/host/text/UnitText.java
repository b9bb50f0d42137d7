package dev.plumb.host.text;

import java.util.List;

/** The text of a unit or drop-in of systemd. */
public final class UnitText {

  private UnitText() {}

  /** Returns whether two texts differ at most in comments, which are not worth a restart. */
  public static boolean meanTheSame(String one, String other) {
    return settings(one).equals(settings(other));
  }

  private static List<String> settings(String text) {
    return text.lines().filter(line -> !line.startsWith("#")).toList();
  }
}
