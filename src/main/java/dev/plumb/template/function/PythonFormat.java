package dev.plumb.template.function;

import dev.plumb.value.Value;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Inserts values into a text as {@code str.format} of Python does. */
final class PythonFormat {

  private static final Pattern PART =
      Pattern.compile("\\{\\{|\\}\\}|\\{(\\w*)(?::([^{}]*))?\\}|[{}]");

  /** Fill and alignment, sign, zeros, width, thousands, precision, type. */
  private static final Pattern SPECIFICATION =
      Pattern.compile("(?:(.)?([<>^]))?([-+ ]?)(0?)(\\d*)(,?)(?:\\.(\\d+))?([sdfxXob%]?)");

  private PythonFormat() {}

  static String format(List<Value> args) {
    List<Value> values = args.subList(1, args.size());
    Matcher part = PART.matcher(args.getFirst().toString());
    StringBuilder text = new StringBuilder();
    int next = 0;
    while (part.find()) {
      String piece = part.group().substring(0, 1);
      if (part.group(1) != null) {
        Value value = value(part.group(1), values, next++);
        piece = formatted(value, Optional.ofNullable(part.group(2)).orElse(""));
      } else if (part.group().length() == 1) {
        throw new IllegalArgumentException(
            "The pattern has a single \"%s\": write it twice.".formatted(part.group()));
      }
      part.appendReplacement(text, Matcher.quoteReplacement(piece));
    }
    return part.appendTail(text).toString();
  }

  private static Value value(String name, List<Value> values, int next) {
    if (name.matches("\\d*")) {
      int index = name.isEmpty() ? next : Integer.parseInt(name);
      return Arguments.at(values, index)
          .orElseThrow(
              () -> new IllegalArgumentException("There are fewer values than places for them."));
    }
    Map<String, Value> named = values.isEmpty() ? Map.of() : Arguments.mapping(values.getLast());
    return Optional.ofNullable(named.get(name))
        .orElseThrow(
            () -> new IllegalArgumentException("There is no value named \"" + name + "\"."));
  }

  private static String formatted(Value value, String specification) {
    if (value instanceof Value.Items || value instanceof Value.Entries) {
      throw new IllegalArgumentException("Join a list or mapping to a string first.");
    }
    Matcher options = SPECIFICATION.matcher(specification);
    if (!options.matches()) {
      throw new IllegalArgumentException("\"" + specification + "\" is not a known format.");
    }
    if (value instanceof Value.Bool bool) {
      return specification.isEmpty()
          ? bool.truth() ? "True" : "False"
          : formatted(Value.number(bool.truth() ? 1 : 0), specification);
    }
    boolean isNumber = value instanceof Value.Num;
    String text =
        value instanceof Value.Num number ? digits(number.number(), options) : text(value, options);
    boolean zeros = !options.group(4).isEmpty() && options.group(2) == null;
    int width =
        options.group(5).isEmpty() ? 0 : Arguments.width(Integer.parseInt(options.group(5)));
    String fill = Optional.ofNullable(options.group(1)).orElse(zeros ? "0" : " ");
    String align = Optional.ofNullable(options.group(2)).orElse(isNumber ? ">" : "<");
    int missing = Math.max(0, width - text.codePointCount(0, text.length()));
    if (zeros && isNumber && text.matches("[-+ ].*")) {
      return text.charAt(0) + "0".repeat(missing) + text.substring(1);
    }
    int before =
        switch (align) {
          case "<" -> 0;
          case "^" -> missing / 2;
          default -> missing;
        };
    return fill.repeat(before) + text + fill.repeat(missing - before);
  }

  private static String text(Value value, Matcher options) {
    String text = value.toString();
    if (!options.group(8).matches("s?")) {
      throw new IllegalArgumentException("\"" + text + "\" is not a number.");
    }
    return options.group(7) == null
        ? text
        : text.substring(
            0,
            text.offsetByCodePoints(
                0,
                Math.min(
                    Integer.parseInt(options.group(7)), text.codePointCount(0, text.length()))));
  }

  private static String digits(BigDecimal number, Matcher options) {
    String type = options.group(8);
    boolean whole = number.stripTrailingZeros().scale() <= 0;
    if (type.equals("s") || (!whole && "dxXob".contains(type) && !type.isEmpty())) {
      throw new IllegalArgumentException(
          "The number %s has no format \"%s\".".formatted(number.toPlainString(), type));
    }
    String precision = options.group(7);
    if (precision != null && !type.matches("[f%]")) {
      throw new IllegalArgumentException("A precision requires the type f or %.");
    }
    int places = precision == null ? 6 : Arguments.width(Integer.parseInt(precision));
    String digits =
        switch (type) {
          case "x" -> number.toBigInteger().toString(16);
          case "X" -> number.toBigInteger().toString(16).toUpperCase(Locale.ROOT);
          case "o" -> number.toBigInteger().toString(8);
          case "b" -> number.toBigInteger().toString(2);
          case "f" -> number.setScale(places, RoundingMode.HALF_EVEN).toPlainString();
          case "%" ->
              number.movePointRight(2).setScale(places, RoundingMode.HALF_EVEN).toPlainString()
                  + "%";
          default -> number.toPlainString();
        };
    String grouped =
        options.group(6).isEmpty()
            ? digits
            : digits.replaceAll("(?<=\\d)(?=(\\d{3})+(?!\\d))(?<!\\.\\d{0,9})", ",");
    boolean signed = !options.group(3).matches("-?") && !grouped.startsWith("-");
    return (signed ? options.group(3) : "") + grouped;
  }
}
