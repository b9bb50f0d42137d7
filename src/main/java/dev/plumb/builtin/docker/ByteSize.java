package dev.plumb.builtin.docker;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A number of bytes, written with docker's units. */
public record ByteSize(long bytes) {

  private static final Pattern TEXT =
      Pattern.compile("(\\d+(?:\\.\\d+)?) ?([kmgt]?)(?:i?b)?", Pattern.CASE_INSENSITIVE);

  public static ByteSize of(String text) {
    Matcher found = TEXT.matcher(text);
    if (!found.matches()) {
      throw new IllegalArgumentException(
          "must be a size such as \"512M\", but was \"" + text + "\"");
    }
    int power = " kmgt".indexOf((found.group(2) + " ").toLowerCase(Locale.ROOT).charAt(0));
    return new ByteSize(
        new BigDecimal(found.group(1))
            .multiply(BigDecimal.valueOf(1L << (10 * power)))
            .longValue());
  }

  @Override
  public String toString() {
    return Long.toString(bytes);
  }
}
