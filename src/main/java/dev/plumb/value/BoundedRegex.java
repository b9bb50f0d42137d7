package dev.plumb.value;

import dev.plumb.diagnostic.BadInputException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Matches the patterns of users with a limit on the work. A pattern that backtracks can otherwise
 * take years for a short text, and Java cannot interrupt it.
 */
public final class BoundedRegex {

  private static final long MAX_READS = 200_000_000;
  private static final long READS_PER_CHARACTER = 100;

  private BoundedRegex() {}

  /** Returns a matcher that throws {@link BadInputException} once it has worked too long. */
  public static Matcher matcher(Pattern pattern, String text) {
    return pattern.matcher(new CountedText(text));
  }

  private static final class CountedText implements CharSequence {
    private final String text;
    private long left;

    CountedText(String text) {
      this.text = text;
      this.left = MAX_READS + READS_PER_CHARACTER * text.length();
    }

    @Override
    public char charAt(int index) {
      if (--left < 0) {
        throw new BadInputException(
            "Pattern too slow",
            "A pattern needs more than 200 million steps for a string of %d characters. Avoid repetitions that can match the same text in several ways, such as (.*a)+, and a leading .* in a search."
                .formatted(text.length()));
      }
      return text.charAt(index);
    }

    @Override
    public int length() {
      return text.length();
    }

    @Override
    public CharSequence subSequence(int from, int to) {
      return text.substring(from, to);
    }

    @Override
    public String toString() {
      return text;
    }
  }
}
