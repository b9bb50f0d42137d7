package dev.plumb.project.inventory;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Tells a mistyped host, group or tag from one that only another inventory or playbook has. Its
 * answer stops a run, so siblings such as web1 and web2, or ssh and ssl, are not near each other.
 */
public final class Misspelling {

  private Misspelling() {}

  /**
   * Returns the known name that was meant, if there is little doubt.
   *
   * @param excludes whether the mistake widens the run, so that an abbreviation counts too
   */
  public static Optional<String> of(String given, Collection<String> known, boolean excludes) {
    return known.stream().filter(name -> isNear(plain(given), plain(name), excludes)).findFirst();
  }

  private static String plain(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("(?<!\\d)0+(?=\\d)", "");
  }

  private static boolean isNear(String given, String known, boolean excludes) {
    if (given.equals(withoutDomain(known)) || known.equals(withoutDomain(given))) {
      return true;
    }
    if (!parts(given, "\\D+").equals(parts(known, "\\D+"))) {
      return false;
    }
    List<String> ours = parts(given, "\\P{L}+");
    List<String> theirs = parts(known, "\\P{L}+");
    if (stem(String.join("", ours)).equals(stem(String.join("", theirs)))) {
      return true;
    }
    List<String> typed = ours.stream().filter(word -> !theirs.contains(word)).toList();
    List<String> meant = theirs.stream().filter(word -> !ours.contains(word)).toList();
    return typed.size() == 1
        && meant.size() == 1
        && (isSlip(typed.getFirst(), meant.getFirst())
            || (excludes && given.length() > 3 && known.startsWith(given)));
  }

  private static String withoutDomain(String name) {
    return name.replaceFirst("\\.\\p{L}.*", "");
  }

  private static List<String> parts(String name, String separator) {
    return Arrays.stream(name.split(separator)).filter(part -> !part.isEmpty()).toList();
  }

  private static String stem(String word) {
    return word.replaceFirst("(?<=..)(server|host|ation|ate|ion|ing|ment|ure|uration|e)?s?$", "");
  }

  /** Returns whether two letters are swapped, or one is missing, extra or wrong in a long word. */
  private static boolean isSlip(String one, String other) {
    int at = Arrays.mismatch(one.toCharArray(), other.toCharArray());
    String a = one.substring(at);
    String b = other.substring(at);
    if (a.length() != b.length()) {
      return Math.abs(a.length() - b.length()) == 1
          && (a.endsWith(b) || b.endsWith(a))
          && Math.max(one.length(), other.length()) > (at == 0 ? 4 : 3);
    }
    if (a.substring(1).equals(b.substring(1))) {
      // A last letter can number siblings: nodea, nodeb.
      return Math.max(stem(one).length(), stem(other).length()) > (at < 2 ? 5 : 4)
          && !(a + b).matches("[a-f]{2}");
    }
    return a.equals("" + b.charAt(1) + b.charAt(0) + b.substring(2));
  }
}
