package dev.plumb.tool.lint;

import dev.plumb.diagnostic.DidYouMean;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the variable that a name probably misspells. It compares word by word, because the names of
 * a role share most of their letters: {@code db_main_host} is no slip for {@code db_main_port}.
 */
final class NearNames {

  /** Words of this length differ on purpose: min and max, tcp and udp. */
  private static final int SHORT = 3;

  private static final List<Set<String>> SIBLINGS =
      List.of(Set.of("http", "https"), Set.of("ssh", "sshd"), Set.of("ldap", "ldaps"));

  private final Map<String, List<String>> known = new LinkedHashMap<>();
  private final Map<String, Setting> settings;

  /**
   * @param settings those that are described; they are complete, so a looser match suffices
   */
  NearNames(Collection<String> names, Map<String, Setting> settings) {
    this.settings = settings;
    names.forEach(name -> known.put(name, words(name)));
  }

  private static List<String> words(String name) {
    return List.of(name.toLowerCase(Locale.ROOT).split("[_-]", -1));
  }

  Optional<String> meantBy(String name) {
    List<String> given = words(name);
    List<String> near = new ArrayList<>();
    List<String> loose = new ArrayList<>();
    known.forEach((other, words) -> {
      Setting setting = settings.get(other);
      if (isSlip(given, words) || (setting != null && isOneEditApart(name, other))) {
        near.add(other);
      } else if (setting != null && isOtherWording(given, words, setting)) {
        loose.add(other);
      }
    });
    List<String> best = near.isEmpty() ? loose : near;
    return DidYouMean.nearest(name, best).or(() -> best.stream().findFirst());
  }

  /** Returns whether a name begins with the same word as several settings. */
  boolean isAmongSettings(String name) {
    String prefix = words(name).getFirst() + "_";
    return name.startsWith(prefix)
        && settings.keySet().stream().filter(other -> other.startsWith(prefix)).count() > 1;
  }

  private static boolean isSlip(List<String> given, List<String> known) {
    if (given.size() != known.size()) {
      return String.join("", given).equals(String.join("", known));
    }
    int slips = 0;
    for (int i = 0; i < given.size(); i++) {
      if (!given.get(i).equals(known.get(i))) {
        if (!isSlip(given.get(i), known.get(i), given.size() == 1)) {
          return false;
        }
        slips++;
      }
    }
    return slips <= 2;
  }

  /**
   * @param isWholeName whether the word has no others around it, which would tell an abbreviation
   *     from another word
   */
  private static boolean isSlip(String a, String b, boolean isWholeName) {
    int longer = Math.max(a.length(), b.length());
    int shorter = Math.min(a.length(), b.length());
    if (shorter < 2 || (isWholeName && (longer <= SHORT || longer - shorter > 1))) {
      return false;
    }
    if (longer <= SHORT) {
      return a.length() == b.length() && hasSameLetters(a, b) && !differInDigits(a, b);
    }
    boolean beginsAlike =
        a.charAt(0) == b.charAt(0)
            || (a.charAt(0) == b.charAt(1) && a.charAt(1) == b.charAt(0))
            || (shorter > SHORT + 1 && (a.endsWith(b.substring(1)) || b.endsWith(a.substring(1))));
    return beginsAlike
        && DidYouMean.nearest(a, List.of(b)).isPresent()
        && !SIBLINGS.contains(Set.of(a, b))
        && !differInDigits(a, b);
  }

  /** Recognizes a missing, added or other character, and two that are swapped. */
  private static boolean isOneEditApart(String a, String b) {
    int at = Arrays.mismatch(a.toCharArray(), b.toCharArray());
    if (at < 0 || Math.abs(a.length() - b.length()) > 1) {
      return false;
    }
    if (a.length() != b.length()) {
      return a.length() > b.length()
          ? b.endsWith(a.substring(at + 1))
          : a.endsWith(b.substring(at + 1));
    }
    return a.endsWith(b.substring(at + 1))
        || (a.endsWith(b.substring(at + 2))
            && a.charAt(at) == b.charAt(at + 1)
            && a.charAt(at + 1) == b.charAt(at));
  }

  private static boolean hasSameLetters(String a, String b) {
    return Arrays.equals(a.chars().sorted().toArray(), b.chars().sorted().toArray());
  }

  private static boolean differInDigits(String a, String b) {
    return !a.replaceAll("\\D", "").equals(b.replaceAll("\\D", ""));
  }

  /** Recognizes another order, a word more or less, and another word for the same thing. */
  private static boolean isOtherWording(List<String> given, List<String> known, Setting setting) {
    if (Math.min(given.size(), known.size()) < 2) {
      return false;
    }
    if (given.size() != known.size()) {
      // The last word says what a value is: etcd_tls_ca is no way to write etcd_tls.
      return Math.abs(given.size() - known.size()) == 1
          && (given.size() < known.size()
              ? known.containsAll(given)
              : given.containsAll(known) && given.getLast().equals(known.getLast()));
    }
    if (given.containsAll(known)) {
      return true;
    }
    List<Integer> differing = new ArrayList<>();
    for (int i = 0; i < given.size(); i++) {
      if (!given.get(i).equals(known.get(i))) {
        differing.add(i);
      }
    }
    if (differing.size() != 1) {
      return false;
    }
    int at = differing.getFirst();
    String word = given.get(at);
    return Set.of(word, known.get(at)).equals(Set.of("ssl", "tls"))
        || (word.length() > SHORT
            && List.of(setting.description().toLowerCase(Locale.ROOT).split("\\W+"))
                .contains(word));
  }
}
