package dev.plumb.module;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.TypeWords;
import dev.plumb.json.JsonWriter;
import dev.plumb.value.Content;
import dev.plumb.value.FileMode;
import dev.plumb.value.ModeChange;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts values of a playbook into the types of arguments; see {@link Argument}. Throws
 * IllegalArgumentException with a sentence that starts with "must" for a value of the wrong type.
 */
final class ArgConversion {

  private static final Pattern DURATION = Pattern.compile("[0-9]+(\\.[0-9]+)?[smh]?");

  private static final Pattern WORDS =
      Pattern.compile("[^\\s,\"'{}()\\[\\]]+(,\\s*[^\\s,\"'{}()\\[\\]]+)+");

  /** What needs no BigDecimal, whose initialization is slow. */
  private static final Pattern DIGITS = Pattern.compile("\\d{1,18}");

  private static final ClassValue<Method> FACTORIES =
      new ClassValue<>() {
        @Override
        protected Method computeValue(Class<?> type) {
          try {
            return factory(type);
          } catch (NoSuchMethodException e) {
            throw unusable(type, e);
          }
        }
      };

  private ArgConversion() {}

  static Object convert(Type type, Value value) {
    if (type instanceof ParameterizedType generic) {
      Type inner = generic.getActualTypeArguments()[generic.getActualTypeArguments().length - 1];
      if (generic.getRawType() == Optional.class) {
        return Optional.of(convert(inner, value));
      }
      if (generic.getRawType() == List.class) {
        return each(items(inner, value), item -> convert(inner, item));
      }
      if (generic.getRawType() == Map.class && value instanceof Value.Entries entries) {
        Map<String, Object> converted = new LinkedHashMap<>();
        entries.map().forEach((key, item) -> converted.put(key, convert(inner, item)));
        return converted;
      }
      throw mustBe(type, value);
    }
    return switch (type) {
      case Class<?> c when c == Value.class -> value;
      case Class<?> c when c == Value.Entries.class && value instanceof Value.Entries -> value;
      case Class<?> c when c == Value.Entries.class -> throw mustBe(type, value);
      case Class<?> c when c == String.class -> text(value);
      case Class<?> c when c == Secret.class -> Secret.of(text(value));
      case Class<?> c when c == Content.class ->
          Content.utf8(
              value instanceof Value.Entries || value instanceof Value.Items
                  ? JsonWriter.likePython(value)
                  : text(value));
      case Class<?> c when c == boolean.class || c == Boolean.class -> bool(value);
      case Class<?> c when c == int.class || c == Integer.class ->
          Math.toIntExact(wholeNumber(value));
      case Class<?> c when c == long.class || c == Long.class -> wholeNumber(value);
      case Class<?> c when c == BigDecimal.class -> number(value);
      case Class<?> c when c == Duration.class -> duration(value);
      case Class<?> c when c == FileMode.class -> FileMode.of(value);
      case Class<?> c when c == ModeChange.class -> ModeChange.of(scalar(value));
      case Class<?> c when c == ModeChange.Copied.class -> ModeChange.Copied.of(scalar(value));
      case Class<?> c when c.isEnum() -> enumConstant(c, text(value));
      case Class<?> c when ArgReader.isGroup(c) -> ArgReader.group(c, value, new LiteralContext());
      case Class<?> c -> byFactory(c, value);
      default -> throw mustBe(type, value);
    };
  }

  /** Returns the items of a list, which may be one text with commas, as in Ansible. */
  private static List<Value> items(Type type, Value value) {
    if (value instanceof Value.Items list) {
      return list.list();
    }
    // A text with spaces is a command or a sentence, where commas mean something else.
    return value instanceof Value.Text(String text, boolean template, Place place)
            && (type != String.class || WORDS.matcher(text).matches())
        ? Stream.of(text.split(","))
            .map(String::strip)
            .filter(piece -> !piece.isEmpty())
            .<Value>map(piece -> new Value.Text(piece, template, place))
            .toList()
        : List.of(value);
  }

  /** Reads each item; throws the problems of all of them together. */
  static List<Object> each(List<Value> items, Function<Value, Object> read) {
    Diagnostics problems = new Diagnostics();
    List<Object> converted = new ArrayList<>();
    for (Value item : items) {
      try {
        converted.add(read.apply(item));
      } catch (BadInputException e) {
        problems.addAll(e.diagnostics());
      }
    }
    problems.throwIfErrors();
    return List.copyOf(converted);
  }

  private static Value scalar(Value value) {
    return value instanceof Value.Num ? value : Value.text(text(value));
  }

  static String text(Value value) {
    return switch (value) {
      case Value.Text text -> text.text();
      case Value.Num number -> number.toString();
      case Value.Bool bool -> bool.toString();
      case Value.Null _, Value.Items _, Value.Entries _, Value.Unknown _ ->
          throw mustBe(String.class, value);
    };
  }

  private static boolean bool(Value value) {
    // The words are YAML 1.1's, as people coming from Ansible write them, quoted or not.
    return switch (text(value).toLowerCase(Locale.ROOT)) {
      case "true", "yes", "on", "1" -> true;
      case "false", "no", "off", "0" -> false;
      default -> throw mustBe(boolean.class, value);
    };
  }

  private static long wholeNumber(Value value) {
    if (value instanceof Value.Num(Long number, _)) {
      return number;
    }
    try {
      String text = text(value).strip();
      return DIGITS.matcher(text).matches()
          ? Long.parseLong(text)
          : new BigDecimal(text).longValueExact();
    } catch (ArithmeticException | NumberFormatException e) {
      throw mustBe(long.class, value, e);
    }
  }

  private static BigDecimal number(Value value) {
    String text = text(value).strip();
    if (!text.matches("[-+]?\\d{1,18}(\\.\\d*)?([eE][-+]?\\d{1,2})?")) {
      throw mustBe(BigDecimal.class, value);
    }
    // Equal numbers must have equal digests, however they are written.
    return new BigDecimal(new BigDecimal(text).stripTrailingZeros().toPlainString());
  }

  private static Duration duration(Value value) {
    String text = text(value).strip();
    if (text.matches("(\\d+(h|m|s|ms)){2,4}|\\d+ms")) {
      // As docker writes them: 1m30s.
      return Stream.of(text.split("(?<=\\D)(?=\\d)"))
          .map(part ->
              part.endsWith("ms")
                  ? Duration.ofMillis(Long.parseLong(part.replace("ms", "")))
                  : duration(Value.text(part)))
          .reduce(Duration.ZERO, Duration::plus);
    }
    if (!DURATION.matcher(text).matches()) {
      throw mustBe(Duration.class, value);
    }
    long unit = text.endsWith("h") ? 3_600_000 : text.endsWith("m") ? 60_000 : 1000;
    String digits = text.replaceAll("[smh]", "");
    if (digits.length() < 10 && !digits.contains(".")) {
      return Duration.ofMillis(Long.parseLong(digits) * unit);
    }
    BigDecimal number = new BigDecimal(digits);
    return Duration.ofMillis(number.multiply(BigDecimal.valueOf(unit)).longValue());
  }

  private static Object enumConstant(Class<?> type, String text) {
    String wanted = text.replace('-', '_').toUpperCase(Locale.ROOT);
    for (Object constant : type.getEnumConstants()) {
      if (((Enum<?>) constant).name().equals(wanted)) {
        return constant;
      }
    }
    throw new IllegalArgumentException(
        TypeWords.MUST_BE + describe(type) + ", but was \"" + text + "\"");
  }

  private static Method factory(Class<?> type) throws NoSuchMethodException {
    Method factory;
    try {
      factory = type.getMethod("of", String.class);
    } catch (NoSuchMethodException _) {
      factory = type.getMethod("of", Value.class);
    }
    if (!Modifier.isStatic(factory.getModifiers())) {
      throw new NoSuchMethodException("static of(String)");
    }
    factory.setAccessible(true);
    return factory;
  }

  private static IllegalStateException unusable(Class<?> type, Exception cause) {
    return new IllegalStateException(
        type + " cannot be an argument. This is a bug in plumb.", cause);
  }

  private static Object byFactory(Class<?> type, Value value) {
    Method factory = FACTORIES.get(type);
    try {
      return factory.getParameterTypes()[0] == String.class
          ? factory.invoke(null, text(value))
          : factory.invoke(null, value instanceof Value.Items ? value : scalar(value));
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof IllegalArgumentException why) {
        throw why;
      }
      throw new IllegalStateException(e);
    } catch (ReflectiveOperationException e) {
      throw unusable(type, e);
    }
  }

  private static IllegalArgumentException mustBe(Type type, Value value) {
    return mustBe(type, value, null);
  }

  private static IllegalArgumentException mustBe(
      Type type, Value value, @Nullable Throwable cause) {
    return new IllegalArgumentException(
        TypeWords.MUST_BE + describe(type) + ", but was " + value.describe(), cause);
  }

  static String describe(Type type) {
    if (type instanceof ParameterizedType generic) {
      Type inner = generic.getActualTypeArguments()[generic.getActualTypeArguments().length - 1];
      if (generic.getRawType() == Optional.class) {
        return describe(inner);
      }
      return (generic.getRawType() == List.class ? "a list of " : "a mapping to ")
          + describe(inner).replaceFirst("^an? (\\w+)$", "$1s").replaceFirst("^an? ", "");
    }
    return switch (type) {
      case Class<?> c when c == boolean.class || c == Boolean.class -> TypeWords.BOOLEAN;
      case Class<?> c when c == int.class || c == long.class -> "an integer";
      case Class<?> c when c == Integer.class || c == Long.class -> "an integer";
      case Class<?> c when c == BigDecimal.class -> "a number";
      case Class<?> c when c == Duration.class -> "a time in seconds";
      case Class<?> c when c == Value.Entries.class || c == ArgContext.ByVariable.class ->
          "a mapping";
      case Class<?> c when c == Value.class || c == ArgContext.WithFiles.class -> "any value";
      case Class<?> c when c == Condition.class || c == Expression.class -> "an expression";
      case Class<?> c when c.isEnum() ->
          Stream.of(c.getEnumConstants())
              .map(constant -> ((Enum<?>) constant).name().toLowerCase(Locale.ROOT))
              .collect(Collectors.joining(", ", TypeWords.ONE_OF, ""));
      case Class<?> c when ArgReader.isGroup(c) -> "a mapping";
      default -> "a string";
    };
  }
}
