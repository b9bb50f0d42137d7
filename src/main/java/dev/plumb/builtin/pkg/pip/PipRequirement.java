package dev.plumb.builtin.pkg.pip;

import dev.plumb.module.internal.PythonPackages;
import dev.plumb.value.VersionOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A package as pip reads it: {@code docker[ssh]>=5,<7}, or a URL.
 *
 * @param name as pip compares it; empty for a URL without a name
 * @param limits such as {@code >=5}
 * @param isKnown whether all of it can be compared with what is installed
 */
record PipRequirement(String text, String name, List<String> limits, boolean isKnown) {

  private static final Pattern FORMAT =
      Pattern.compile("([A-Za-z0-9][\\w.-]*)\\s*(?:\\[[^]]*\\])?\\s*((?:[=<>!~].*)?)");
  private static final Pattern LIMIT = Pattern.compile("(===?|>=|<=|>|<|!=|~=)\\s*([\\w.*+!-]+)");
  private static final Pattern RELEASE = Pattern.compile("\\d+(\\.\\d+)*");
  private static final Pattern EGG = Pattern.compile("#egg=([\\w.-]+)");

  static PipRequirement of(String line) {
    String text = line.strip();
    Matcher found = FORMAT.matcher(text.replaceFirst("\\s*;.*", ""));
    if (found.matches()) {
      List<String> limits =
          Arrays.stream(found.group(2).split(","))
              .map(String::strip)
              .filter(l -> !l.isEmpty())
              .toList();
      boolean known = limits.stream().allMatch(limit -> LIMIT.matcher(limit).matches());
      return new PipRequirement(
          text, PythonPackages.normal(found.group(1)), known ? limits : List.of(), known);
    }
    Matcher egg = EGG.matcher(text);
    return new PipRequirement(
        text, egg.find() ? PythonPackages.normal(egg.group(1)) : "", List.of(), false);
  }

  /** Returns whether an environment marker decides if it applies. */
  boolean hasMarker() {
    return isKnown && text.contains(";");
  }

  /** Returns whether the list of versions cannot show that it is met: it has a marker or extras. */
  boolean isConditional() {
    return hasMarker() || (isKnown && text.contains("["));
  }

  /** Returns the text after its name, without spaces; all of the text for a URL. */
  String conditions() {
    return isKnown ? text.replaceFirst("[\\w.-]+", "").replace(" ", "") : text;
  }

  /** The version that an exact limit names; empty without one. */
  String exactVersion() {
    return limits.stream()
        .filter(limit -> limit.startsWith("=="))
        .map(limit -> limit.replaceFirst("===?\\s*", ""))
        .findFirst()
        .orElse("");
  }

  /** Whether an installed version, empty if any, meets all limits. */
  boolean accepts(String version) {
    return isKnown
        && (version.isEmpty() || limits.stream().allMatch(limit -> accepts(limit, version)));
  }

  /** Returns whether a version is certainly not newer than another. */
  static boolean isAtMost(String version, String other) {
    return version.equals(other)
        || (isRelease(version) && isRelease(other) && VersionOrder.compare(version, other) <= 0);
  }

  /**
   * Returns whether its limits certainly exclude a version that is newer than the installed one.
   * Epochs, and limits with a suffix such as {@code rc1}, are left to pip.
   */
  boolean excludesNewer(String version) {
    Matcher release = RELEASE.matcher(version);
    return release.lookingAt()
        && !version.contains("!")
        && limits.stream().allMatch(limit -> limit.matches("[=<>!~ ]+[\\d.*]+"))
        && limits.stream()
            .filter(
                limit -> !limit.startsWith(">") && (isRelease(version) || !limit.startsWith("!")))
            .anyMatch(limit -> !accepts(limit, release.group()));
  }

  private static boolean isRelease(String version) {
    return RELEASE.matcher(version).matches();
  }

  private static boolean accepts(String limit, String installed) {
    Matcher parts = LIMIT.matcher(limit);
    if (!parts.matches()) {
      return false;
    }
    String wanted = parts.group(2);
    // A local version such as 2.1+cpu counts as 2.1, unless the limit has one too.
    String version = wanted.contains("+") ? installed : installed.replaceFirst("\\+.*", "");
    if (wanted.endsWith(".*")) {
      boolean begins = (version + ".").startsWith(wanted.substring(0, wanted.length() - 1));
      return parts.group(1).equals("!=") != begins;
    }
    // A post-release follows its release, but does not count as above it.
    String release = wanted.contains("post") ? version : version.replaceFirst("\\.post\\d+$", "");
    int order =
        VersionOrder.compare(release.toLowerCase(Locale.ROOT), wanted.toLowerCase(Locale.ROOT));
    if (order == 0 && !release.equals(version)) {
      return List.of(">=", "~=", "!=").contains(parts.group(1));
    }
    return switch (parts.group(1)) {
      case "==", "===" -> order == 0;
      case "!=" -> order != 0;
      case ">=" -> order >= 0;
      case "<=" -> order <= 0;
      case ">" -> order > 0;
      // A pre-release of 2.0 is not below 2.0.
      case "<" ->
          order < 0
              && VersionOrder.compare(version.replaceFirst("\\.?(a|b|rc|dev)\\d.*", ""), wanted)
                  != 0;
      // ~=2.1.3 means at least 2.1.3, and 2.1.
      default -> order >= 0 && (version + ".").startsWith(wanted.replaceFirst("[^.]+$", ""));
    };
  }
}
