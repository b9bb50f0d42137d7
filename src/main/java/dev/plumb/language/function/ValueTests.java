package dev.plumb.language.function;

import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyCallable;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyNumbers;
import dev.plumb.language.function.python.PyOperators;
import dev.plumb.language.function.python.StringMethods;
import java.util.Map;
import java.util.Set;

/** The tests of Jinja2 itself. */
final class ValueTests {

  static final FunctionFamily FAMILY =
      new FunctionFamily(
          ValueTests::apply,
          """
          defined(value) undefined(value) none(value) boolean(value) true(value) false(value)
          integer(value) float(value) number(value) string(value) mapping(value) sequence(value)
          iterable(value) callable(value) escaped(value) lower(value) upper(value) odd(value) even(value)
          divisibleby(value num) sameas(value other) in(value seq) filter(value) test(value)
          ==|eq|equalto(value other) !=|ne(value other) >|gt|greaterthan(value other) >=|ge(value other)
          <|lt|lessthan(value other) <=|le(value other)
          """);

  /** Before 2.19, Ansible answered the questions for a type with false; roles rely on it. */
  private static final Set<String> FOR_UNDEFINED =
      Set.of(
          "defined",
          "undefined",
          "none",
          "boolean",
          "true",
          "false",
          "integer",
          "float",
          "number",
          "string",
          "mapping",
          "sequence",
          "sameas");

  private ValueTests() {}

  static boolean acceptsUndefined(String name) {
    return FOR_UNDEFINED.contains(name);
  }

  @SuppressWarnings("ReferenceEquality") // The test "sameas" asks for it.
  private static Object apply(String name, CallArgs args, Surroundings around) {
    Object value = args.get("value");
    return switch (name) {
      case "defined", "undefined" ->
          (value instanceof PyError || value == Py.NO_ELSE) == name.equals("undefined");
      case "none" -> value == Py.NONE;
      case "boolean" -> value instanceof Boolean;
      case "true", "false" -> value instanceof Boolean truth && truth == name.equals("true");
      case "integer" -> value instanceof Number && PyNumbers.isInteger(value);
      case "float" -> value instanceof Double;
      case "number" -> PyNumbers.isNumber(value);
      case "string" -> value instanceof String;
      case "mapping" -> value instanceof Map<?, ?>;
      case "sequence", "iterable" -> Py.isIterable(value);
      case "callable" -> value instanceof PyCallable;
      case "escaped" -> throw PyError.failure("Strings do not record whether they are escaped.");
      case "lower", "upper" -> StringMethods.call(Py.str(value), "is" + name);
      case "odd", "even" ->
          Py.equal(PyOperators.binary("%", value, 2L), name.equals("odd") ? 1L : 0L);
      case "divisibleby" -> Py.equal(PyOperators.binary("%", value, args.get("num")), 0L);
      case "sameas" ->
          Py.isHashable(value) ? value.equals(args.get("other")) : value == args.get("other");
      case "in" -> Py.contains(args.get("seq"), value);
      case "filter" -> FunctionLibrary.has(JinjaPlugins.Kind.FILTER, Py.str(value));
      case "test" -> FunctionLibrary.has(JinjaPlugins.Kind.TEST, Py.str(value));
      default -> PyOperators.holds(name, value, args.get("other"));
    };
  }
}
