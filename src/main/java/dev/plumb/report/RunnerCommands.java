package dev.plumb.report;

import java.util.regex.Pattern;

/**
 * Disarms text that the runner of a CI service would obey. One character of each marker gets JSON's
 * spelling, so JSON keeps its value.
 */
final class RunnerCommands {

  /**
   * Markers that count anywhere in a line: {@code ##[} of GitHub and Azure, {@code ##vso[} of
   * Azure, {@code ##teamcity[}, and the sections of GitLab.
   */
  private static final Pattern ANYWHERE =
      Pattern.compile("(?i)#(?=#(?:vso|teamcity)?\\[)|(?<=section)_(?=(?:start|end):[0-9])");

  /** GitHub's {@code ::name::} and {@code ::name key=value::}, after any white space. */
  private static final Pattern AT_LINE_START =
      Pattern.compile("(?<![^\\n\\r])([\\t\\x0b\\f\\x85\\p{Z}]*+):(?=:[A-Za-z_-]++(?: |::))");

  private RunnerCommands() {}

  /** Returns the text without any command. */
  static String disarm(String text) {
    String rest = disarmInsideLines(text);
    return rest.contains("::") ? AT_LINE_START.matcher(rest).replaceAll("$1\\\\u003a") : rest;
  }

  /** As {@link #disarm}, for lines that plumb itself begins with a command of GitHub. */
  static String disarmInsideLines(String text) {
    return text.contains("##") || text.contains("section_")
        ? ANYWHERE
            .matcher(text)
            .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)))
        : text;
  }
}
