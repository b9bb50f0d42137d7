package dev.plumb.language.function;

import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyDateTime;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyNumbers;
import dev.plumb.language.function.python.PyOperators;
import dev.plumb.language.function.python.PyValues;
import dev.plumb.language.function.python.Signatures;
import dev.plumb.language.function.python.TimeFormat;
import dev.plumb.value.Value;
import java.math.BigInteger;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Filters for any value: defaults, choices, types. */
final class ValueFilters {

  static final FunctionFamily FAMILY =
      new FunctionFamily(
          ValueFilters::apply,
          """
          default|d(value default_value boolean) mandatory(value msg) type_debug(value)
          ternary(value true_val false_val none_val) bool(value) string(value) list(value)
          length|count(value) attr(value name) pprint(value) to_datetime(value format)
          strftime(value second utc) random(value start step seed) shuffle(value seed)
          random_mac(value seed) version_sort(value reverse)
          """);

  private static final Set<String> TRUE = Set.of("yes", "on", "true", "1");

  private static final int COLUMNS = 80;

  private ValueFilters() {}

  static boolean acceptsUndefined(String name) {
    return switch (name) {
      case "default", "d", "mandatory", "type_debug", "ternary" -> true;
      default -> false;
    };
  }

  private static Object apply(String name, CallArgs args, Surroundings around) {
    Object value = args.get("value");
    boolean undefined = value instanceof PyError error && error.isUndefined();
    return switch (name) {
      case "default" ->
          undefined || (args.flag("boolean") && !Py.truth(value))
              ? args.get("default_value", "")
              : value;
      case "mandatory" -> {
        if (value instanceof PyError error && undefined) {
          throw PyError.failure(
              args.has("msg")
                  ? Py.str(args.get("msg"))
                  : error.diagnostic().detail().lines().findFirst().orElse(""));
        }
        yield value;
      }
      case "type_debug" -> Py.typeName(value);
      case "ternary" ->
          args.get(
              value == Py.NONE && args.has("none_val")
                  ? "none_val"
                  : Py.truth(value) ? "true_val" : "false_val");
      case "bool" ->
          value instanceof String text
              ? TRUE.contains(text.toLowerCase(Locale.ROOT))
              : Py.equal(value, 1L);
      case "string" -> Py.str(value);
      case "list" -> Py.list(value);
      case "length" -> Py.length(value);
      case "attr" ->
          Objects.requireNonNullElseGet(
              PyOperators.ownAttribute(value, args.string("name")),
              () -> PyOperators.missing(value, args.get("name")));
      case "pprint" -> value instanceof String text ? inLines(text) : Py.repr(value);
      case "to_datetime" ->
          TimeFormat.parse(Py.string(value), args.string("format", "%Y-%m-%d %H:%M:%S"));
      case "strftime" -> strftime(args, around);
      case "random" -> random(value, args, around);
      case "shuffle" -> {
        if (!Py.isIterable(value)) {
          yield value;
        }
        List<Object> items = Py.list(value);
        PythonRandom random = generator(args.flag("seed") ? args.get("seed") : Py.NONE, around);
        for (int i = items.size() - 1; i > 0; i--) {
          Collections.swap(items, i, random.below(i + 1));
        }
        yield items;
      }
      case "random_mac" ->
          macAddress(
              Py.string(value).toLowerCase(Locale.ROOT),
              generator(args.get("seed", Py.NONE), around));
      case "version_sort" -> {
        List<Object> items = Py.list(value);
        Comparator<Object> order = (a, b) -> VersionSchemes.compare("loose", Py.str(a), Py.str(b));
        items.sort(args.flag("reverse") ? order.reversed() : order);
        yield items;
      }
      default -> throw Signatures.unimplemented(name);
    };
  }

  /** Returns what Ansible's options read as a boolean, if the value is one. */
  static Optional<Boolean> asBoolean(Object value) {
    String word = PyNumbers.isNumber(value) ? String.valueOf(PyNumbers.real(value)) : Py.str(value);
    return switch (word.strip().toLowerCase(Locale.ROOT)) {
      case "y", "yes", "on", "1", "1.0", "true", "t" -> Optional.of(true);
      case "n", "no", "off", "0", "0.0", "false", "f" -> Optional.of(false);
      default -> Optional.empty();
    };
  }

  /** Divides a string into adjacent constants of 80 columns, at line breaks and after spaces. */
  private static String inLines(String text) {
    if (Py.repr(text).length() <= COLUMNS) {
      return Py.repr(text);
    }
    List<String> pieces = new ArrayList<>();
    String[] words = text.split("(?<=\n)|(?<=\\s)(?=\\S)");
    String piece = "";
    for (int i = 0; i < words.length; i++) {
      int room = COLUMNS - (i == words.length - 1 ? 2 : 1);
      if (!piece.isEmpty() && (piece.endsWith("\n") || Py.repr(piece + words[i]).length() > room)) {
        pieces.add(Py.repr(piece));
        piece = "";
      }
      piece += words[i];
    }
    pieces.add(Py.repr(piece));
    return pieces.size() == 1 ? Py.repr(text) : "(" + String.join("\n ", pieces) + ")";
  }

  private static String strftime(CallArgs args, Surroundings around) {
    Instant time =
        args.has("second")
            ? PyDateTime.instant(
                PyNumbers.toFloat(args.get("second"))
                    .orElseThrow(() -> PyError.expected("a number of seconds", args.get("second"))))
            : around.now();
    return TimeFormat.format(
        args.string("value"),
        time.atZone(args.flag("utc") ? ZoneId.of("UTC") : ZoneId.systemDefault()),
        true);
  }

  /** Returns Python's generator for a seed; without one, its numbers are unpredictable. */
  static PythonRandom generator(Object seed, Surroundings around) {
    if (seed != Py.NONE) {
      return new PythonRandom(PyValues.toValue(seed));
    }
    byte[] random = new byte[32];
    around.varying().random().nextBytes(random);
    return new PythonRandom(Value.text(HexFormat.of().formatHex(random)));
  }

  private static Object random(Object value, CallArgs args, Surroundings around) {
    PythonRandom random = generator(args.get("seed", Py.NONE), around);
    BigInteger step = args.flag("step") ? PyNumbers.big(args.get("step")) : BigInteger.ONE;
    BigInteger start = args.flag("start") ? PyNumbers.big(args.get("start")) : BigInteger.ZERO;
    if (value instanceof Long || value instanceof BigInteger) {
      BigInteger count =
          PyNumbers.big(value)
              .subtract(start)
              .add(step)
              .subtract(BigInteger.valueOf(step.signum()))
              .divide(step);
      if (count.signum() <= 0) {
        throw PyError.failure("The range is empty.");
      }
      return PyNumbers.of(start.add(step.multiply(random.below(count))));
    }
    if (start.signum() != 0 || args.flag("step")) {
      throw PyError.failure("A start and a step require an integer.");
    }
    List<Object> items = Py.items(value);
    if (items.isEmpty()) {
      throw PyError.failure("The list is empty.");
    }
    return items.get(random.below(items.size()));
  }

  private static String macAddress(String prefix, PythonRandom random) {
    if (!prefix.matches("\\p{XDigit}{2}(:\\p{XDigit}{2}){0,4}:?")) {
      throw PyError.failure("The prefix must be 1 to 5 bytes such as \"52:54:00\".");
    }
    // Any number with ten hexadecimal digits.
    long lowest = 1L << 36;
    String digits = Long.toHexString(lowest + random.below((1L << 40) - lowest));
    return prefix + digits.substring(0, 2 * (6 - prefix.split(":").length)).replaceAll("..", ":$0");
  }
}
