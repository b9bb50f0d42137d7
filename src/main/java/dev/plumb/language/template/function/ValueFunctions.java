package dev.plumb.language.template.function;

import dev.plumb.diagnostic.LintRule;
import dev.plumb.diagnostic.Place;
import dev.plumb.value.Value;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Functions for values of every type: conversions, truth, size. */
public final class ValueFunctions {

  public static final List<ExpressionFunction> ALL =
      List.of(
          new ExpressionFunction(
              "bool(value, [otherwise])",
              "Converts true, yes, on and 1 to true, and false, no, off, 0 and nothing to false, in any case. Another value is an error, unless there is a second argument.",
              "bool('yes')",
              "true",
              (args, caller) ->
                  converted(
                      truth(args.getFirst()).map(Value::bool), args, caller, Value.bool(false))),
          new ExpressionFunction(
              "truthy(value)",
              "Returns whether a value is true for Jinja2: neither false, 0 nor empty.",
              "truthy([])",
              "false",
              (args, _) -> Value.bool(isTruthy(args.getFirst()))),
          new ExpressionFunction(
              "int(value, [otherwise])",
              "Converts a value to an integer, without its fraction. What is no number is an error, unless there is a second argument.",
              "int('42')",
              "42",
              (args, caller) ->
                  converted(
                      number(args.getFirst()).map(n -> new Value.Num(truncated(n), Place.NONE)),
                      args,
                      caller,
                      Value.number(0))),
          new ExpressionFunction(
              "float(value, [otherwise])",
              "Converts a value to a number. What is no number is an error, unless there is a second argument.",
              "float('1.5')",
              "1.5",
              (args, caller) ->
                  converted(
                      number(args.getFirst()).map(n -> new Value.Num(n, Place.NONE)),
                      args,
                      caller,
                      Value.number(0))),
          new ExpressionFunction(
              "length(value)",
              "Returns the number of characters of a string, items of a list or keys of a mapping.",
              "length({'a': 1, 'b': 2})",
              "2",
              (args, _) -> Value.number(length(args.getFirst()))),
          new ExpressionFunction(
              "contains(container, value)",
              "Returns whether a string contains another string, a list an item, or a mapping a key.",
              "contains(['a', 'b'], 'b')",
              "true",
              (args, _) -> Value.bool(contains(args.get(0), args.get(1)))),
          new ExpressionFunction(
              "type_debug(value)",
              "Returns the type of a value, with the names of Python: str, int, float, bool, list,"
                  + " dict or NoneType.",
              "type_debug([1])",
              "\"list\"",
              (args, _) -> Value.text(type(args.getFirst()))),
          new ExpressionFunction(
              "ternary(condition, yes, no)",
              "Returns the second or the third argument, depending on the truth of the first.",
              "ternary('', 'full', 'empty')",
              "\"empty\"",
              (args, _) -> isTruthy(args.getFirst()) ? args.get(1) : args.get(2)));

  private ValueFunctions() {}

  private static String type(Value value) {
    return switch (value) {
      case Value.Num number -> number.exact() instanceof Long ? "int" : "float";
      case Value.Bool _ -> "bool";
      case Value.Items _ -> "list";
      case Value.Entries _ -> "dict";
      case Value.Null _ -> "NoneType";
      default -> "str";
    };
  }

  private static Value converted(
      Optional<Value> result, List<Value> args, ExpressionFunction.Caller caller, Value fallback) {
    if (result.isEmpty() && args.size() < 2) {
      caller.refuse(
          LintRule.UNREADABLE_VALUE,
          "%s is no %s. Correct the value, or add the result for such values as a second argument, such as %s."
              .formatted(
                  args.getFirst().describe(),
                  fallback instanceof Value.Num ? "number" : "boolean",
                  fallback));
    }
    return result.or(() -> Arguments.at(args, 1)).orElse(fallback);
  }

  private static Optional<Boolean> truth(Value value) {
    String word = value instanceof Value.Null ? "" : value.toString();
    return switch (word.strip().toLowerCase(Locale.ROOT)) {
      case "true", "yes", "on", "1", "1.0" -> Optional.of(true);
      case "false", "no", "off", "0", "0.0", "" -> Optional.of(false);
      default -> Optional.empty();
    };
  }

  static boolean isTruthy(Value value) {
    return switch (value) {
      case Value.Bool bool -> bool.truth();
      case Value.Num number -> !number.equals(Value.number(0));
      case Value.Null _ -> false;
      default -> length(value) > 0;
    };
  }

  /** Returns the number that a value is or, as a text, contains. */
  private static Optional<BigDecimal> number(Value value) {
    return switch (value) {
      case Value.Num number -> Optional.of(number.number());
      case Value.Bool bool -> Optional.of(bool.truth() ? BigDecimal.ONE : BigDecimal.ZERO);
      case Value.Text text
          when text.text().strip().matches("[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d{1,3})?") ->
          Optional.of(new BigDecimal(text.text().strip()))
              .filter(number -> Math.abs((long) number.scale()) <= 10_000);
      default -> Optional.empty();
    };
  }

  private static Number truncated(BigDecimal number) {
    BigInteger whole = number.setScale(0, RoundingMode.DOWN).toBigInteger();
    return whole.bitLength() < Long.SIZE ? whole.longValue() : new BigDecimal(whole);
  }

  private static int length(Value value) {
    return switch (value) {
      case Value.Text text -> text.text().codePointCount(0, text.text().length());
      case Value.Items items -> items.list().size();
      case Value.Entries entries -> entries.map().size();
      default ->
          throw new IllegalArgumentException(
              "The argument must be a string, a list or a mapping, but was " + value.kind() + ".");
    };
  }

  private static boolean contains(Value container, Value value) {
    return switch (container) {
      case Value.Items items -> items.list().contains(value);
      case Value.Entries entries -> entries.map().containsKey(value.toString());
      case Value.Text text when value instanceof Value.Text part ->
          text.text().contains(part.text());
      default ->
          throw new IllegalArgumentException(
              "%s cannot contain %s.".formatted(container.kind(), value.kind()));
    };
  }
}
