package dev.plumb.yaml;

import dev.plumb.diagnostic.Ciphertext;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.PastedSpaces;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.events.ScalarEvent;

/** Finds what is valid YAML but cannot be what its author means. */
final class TypingMistakes {

  private static final String SPACE = "(" + PastedSpaces.PATTERN + ")";

  /** At the beginning of a text, and before a comment. */
  private static final Pattern IN_VALUE = Pattern.compile("^" + SPACE + "|" + SPACE + "# ");

  /** Where a key or a list may begin, also after a colon or a dash. */
  private static final Pattern IN_KEY = Pattern.compile("(?:^-?|:)" + SPACE + "|" + SPACE + "# ");

  /** In the indentation, after punctuation, at the end of a line. */
  private static final Pattern IN_LINE =
      Pattern.compile("^[ \t-]*+" + SPACE + "|[:,\"'\\[\\]{}|>] ?" + SPACE + "|" + SPACE + " ?$");

  private static final Pattern VAULT_TEXT =
      Pattern.compile("\\$ANSIBLE_VAULT;\\S++[\\s\\p{XDigit}]{160,}+");

  private TypingMistakes() {}

  /**
   * Reports pasted spaces that would be syntax if they were normal ones.
   *
   * @param afterKey whether the scalar is in the line of its key, and so cannot be meant as a key
   * @return the text without such spaces at its end, which no plain scalar has
   */
  static String checkSpaces(
      ScalarEvent scalar, boolean afterKey, Place place, Diagnostics problems) {
    String text = scalar.getValue();
    if (!scalar.isPlain() || !hasPastedSpace(text)) {
      return text;
    }
    Matcher found = (afterKey ? IN_VALUE : IN_KEY).matcher(text);
    if (!found.find()) {
      return PastedSpaces.strip(text);
    }
    int at = index(found);
    int column = place.column() + (at < place.length() ? at : 0);
    problems.add(
        PastedSpaces.problem(text.charAt(at), new Place(place.source(), place.line(), column, 1)));
    return text;
  }

  private static boolean hasPastedSpace(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (PastedSpaces.is(text.charAt(i))) {
        return true;
      }
    }
    return false;
  }

  private static int index(Matcher found) {
    int group = 1;
    while (found.start(group) < 0) {
      group++;
    }
    return found.start(group);
  }

  /** Returns the pasted space that explains a syntax error in a range of lines, if there is one. */
  static Optional<Diagnostic> pastedSpace(SourceText source, int firstLine, int lastLine) {
    List<String> lines = source.lines();
    for (int i = Math.max(1, firstLine); i <= Math.min(lastLine, lines.size()); i++) {
      String line = lines.get(i - 1);
      Matcher found = IN_LINE.matcher(line);
      if (found.find()) {
        int at = index(found);
        return Optional.of(PastedSpaces.problem(line.charAt(at), new Place(source, i, at + 1, 1)));
      }
    }
    return Optional.empty();
  }

  /** Reports an encrypted value without a tag, which would reach hosts as it is. */
  static void checkCiphertext(String text, Place place, Diagnostics problems) {
    if (text.startsWith("$ANSIBLE_VAULT;") && VAULT_TEXT.matcher(text).matches()) {
      problems.addError(
          "Encrypted value",
          place,
          "This value is encrypted, but lacks its tag. Write \"!vault |\" before it, or \"!unsafe"
              + " |\" if hosts must get it encrypted.");
    } else if (Ciphertext.isSopsValue(text)) {
      problems.addError(
          "Encrypted value",
          place,
          "This value is encrypted by sops, which plumb cannot decrypt. Encrypt it with \"plumb"
              + " vault encrypt-string\", or write \"!unsafe\" before it if hosts must get it"
              + " encrypted.");
    }
  }
}
