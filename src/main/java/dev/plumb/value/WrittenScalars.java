package dev.plumb.value;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.LintRule;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives numbers and booleans that become text the form in which their author has typed them. It is
 * not part of the API of modules.
 */
public final class WrittenScalars {
  /** On the line of a host in an INI file, the place of a value begins with its name. */
  private static final Pattern UNUSUAL =
      Pattern.compile(
          "(?:\\w+=[\"']?)?((?i:yes|no|on|off)|0[0-7]+|0x\\p{XDigit}+|\\+\\d+|\\d+\\.\\d+0|0\\d+\\.\\d+|\\d+[eE]\\d{1,4})(?![\\w.-])");

  private WrittenScalars() {}

  /** Returns the text of a number such as 1.10 or 0123456, which its value does not keep. */
  public static Optional<String> typed(Value.Num number) {
    // A computed number can have the place of its operand.
    return unusual(number)
        .filter(text -> !Character.isLetter(text.charAt(0)))
        .filter(text ->
            text.matches("0[0-7]{1,20}|0x.{1,15}")
                ? number.equals(Value.number(Long.decode(text)))
                : text.matches("0\\w+") || number.number().compareTo(new BigDecimal(text)) == 0);
  }

  /** Returns a value with the typed text in place of each such number. */
  public static Value asTyped(Value value) {
    return switch (value) {
      case Value.Num number ->
          typed(number)
              .<Value>map(text -> new Value.Text(text, false, value.place()))
              .orElse(value);
      case Value.Items items ->
          new Value.Items(
              items.list().stream().map(WrittenScalars::asTyped).toList(), value.place());
      case Value.Entries entries -> {
        Map<String, Value> typed = new LinkedHashMap<>(entries.map());
        typed.replaceAll((_, entry) -> asTyped(entry));
        yield new Value.Entries(typed, entries.keyPlaces(), entries.open(), value.place());
      }
      default -> value;
    };
  }

  /** Returns the mistake of a yes, no, on or off that would become another word. */
  public static List<Diagnostic> otherWord(Value value) {
    if (!(value instanceof Value.Bool)) {
      return List.of();
    }
    return unusual(value)
        .filter(word -> Character.isLetter(word.charAt(0)))
        .map(word ->
            LintRule.MISREAD_VALUE.mistake(
                value.place(),
                "%1$s is read as a boolean, so it becomes the text %2$s. For that text, write %2$s. Otherwise write:\n    \"%1$s\""
                    .formatted(word, value)))
        .stream()
        .toList();
  }

  private static Optional<String> unusual(Value value) {
    Place place = value.place();
    String rest = place.restOfLine();
    // A source such as "the text" is data that a function has read.
    String source = place.source().name();
    if (rest.isEmpty() || (source.startsWith("the ") && !source.equals(ProblemKind.EXTRA_VARS))) {
      return Optional.empty();
    }
    // An anchor is a part of the place.
    Matcher unusual =
        UNUSUAL.matcher(rest.startsWith("&") ? rest.replaceFirst("\\S+\\s+", "") : rest);
    return unusual.lookingAt() ? Optional.of(unusual.group(1)) : Optional.empty();
  }
}
