package dev.plumb.language.function.python;

import dev.plumb.value.Bytes;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What Python can ask of any value. A value is a constant of this enum, a Boolean, a Long (a
 * BigInteger only beyond its range), a Double, a String, Bytes, a List, a Map, a {@link PyObject},
 * a {@link PyCallable} or a {@link PyError}. Every method throws the {@link PyError} that it uses.
 */
public enum Py {
  NONE,

  /** Ansible's {@code omit}. */
  OMIT,

  /** The result of {@code a if b} if {@code b} is false. */
  NO_ELSE;

  /** Returns the value, unless it is undefined or a failure. */
  public static Object used(Object value) {
    if (value instanceof PyError error) {
      throw error;
    }
    return value;
  }

  public static String typeName(Object value) {
    return switch (value) {
      case Py constant ->
          constant == NONE ? "NoneType" : constant == OMIT ? "_OmitType" : "Undefined";
      case Boolean _ -> "bool";
      case Long _, BigInteger _ -> "int";
      case Double _ -> "float";
      case String _ -> "str";
      case Bytes _ -> "bytes";
      case PyTuple _ -> "tuple";
      case PyRange _ -> "range";
      case List<?> _ -> "list";
      case Map<?, ?> _ -> "dict";
      case PyObject object -> object.typeName();
      case PyError error -> error.isUndefined() ? "UndefinedMarker" : "CapturedExceptionMarker";
      default -> "function";
    };
  }

  public static boolean truth(Object value) {
    return switch (used(value)) {
      case Boolean truth -> truth;
      case Py constant -> constant == OMIT;
      case Number number -> number.doubleValue() != 0;
      case String text -> !text.isEmpty();
      case Bytes bytes -> bytes.size() > 0;
      case List<?> list -> !list.isEmpty();
      case Map<?, ?> map -> !map.isEmpty();
      case PyTimeDelta delta -> !delta.duration().isZero();
      default -> true;
    };
  }

  /** Returns Python's {@code str(value)}. */
  public static String str(Object value) {
    return switch (value) {
      case String text -> text;
      case PyObject object -> object.toString();
      case BigDecimal decimal -> decimal.toPlainString();
      default -> value == NO_ELSE ? "" : repr(value);
    };
  }

  public static String repr(Object value) {
    return PyRepr.of(value);
  }

  /** Returns a value that must be a string. */
  public static String string(Object value) {
    if (value instanceof String text) {
      return text;
    }
    throw PyError.expected("a string", value);
  }

  /** Returns a value that must be an integer. */
  public static long integer(Object value) {
    return switch (value) {
      case Long number -> number;
      case Boolean truth -> truth ? 1 : 0;
      default -> throw PyError.expected("an integer", value);
    };
  }

  @SuppressWarnings("unchecked") // Mappings of templates hold any objects.
  public static Map<Object, Object> mapping(Object value) {
    if (value instanceof Map<?, ?> map) {
      return (Map<Object, Object>) map;
    }
    throw PyError.expected("a mapping", value);
  }

  public static boolean isIterable(Object value) {
    return value instanceof List<?>
        || value instanceof Map<?, ?>
        || value instanceof String
        || value instanceof Bytes
        || value == NO_ELSE;
  }

  /** Returns what a loop over the value visits. The list may be the value itself. */
  @SuppressWarnings("unchecked") // Lists of templates hold any objects.
  public static List<Object> items(Object value) {
    return switch (value) {
      case List<?> list -> {
        SizeLimit.items(list.size());
        yield (List<Object>) list;
      }
      case Map<?, ?> map -> new ArrayList<>(map.keySet());
      case String text -> {
        SizeLimit.items(text.length());
        yield text.codePoints().<Object>mapToObj(Character::toString).toList();
      }
      case Bytes bytes -> {
        byte[] all = bytes.toArray();
        yield new LazyList(all.length, i -> (long) (all[i] & 0xff));
      }
      default -> {
        if (value != NO_ELSE) {
          throw PyError.expected("a list, a mapping or a string", value);
        }
        yield List.of();
      }
    };
  }

  /** Returns a new mutable list of what a loop over the value visits. */
  public static List<Object> list(Object value) {
    return new ArrayList<>(items(value));
  }

  /** Returns the entries of a mapping as tuples. */
  public static List<Object> pairs(Object mapping) {
    List<Object> pairs = new ArrayList<>();
    mapping(mapping).forEach((key, value) -> pairs.add(PyTuple.of(key, value)));
    return pairs;
  }

  /** Returns a new mapping in the order of its arguments: a key, its value, ... */
  public static Map<Object, Object> dict(Object... keysAndValues) {
    Map<Object, Object> map = new LinkedHashMap<>();
    for (int i = 0; i < keysAndValues.length; i += 2) {
      map.put(key(keysAndValues[i]), keysAndValues[i + 1]);
    }
    return map;
  }

  /** Returns a value that must be able to be a key. */
  public static Object key(Object value) {
    if (!isHashable(used(value))) {
      throw PyError.failure("A value of type %s cannot be a key.".formatted(typeName(value)));
    }
    return value;
  }

  public static boolean isHashable(Object value) {
    return value instanceof PyTuple tuple
        ? tuple.stream().allMatch(Py::isHashable)
        : !(value instanceof List<?> || value instanceof Map<?, ?>);
  }

  public static long length(Object value) {
    return switch (value) {
      case String text -> text.codePointCount(0, text.length());
      case Map<?, ?> map -> map.size();
      case PyRange range -> range.length();
      default -> items(value).size();
    };
  }

  public static boolean equal(Object left, Object right) {
    used(left);
    used(right);
    if (PyNumbers.isNumber(left) && PyNumbers.isNumber(right)) {
      return !PyNumbers.isNan(left) && PyNumbers.compare(left, right) == 0;
    }
    if (left instanceof List<?> a && right instanceof List<?> b) {
      return typeName(a).equals(typeName(b))
          && a.size() == b.size()
          && firstDifference(a, b) == a.size();
    }
    if (left instanceof Map<?, ?> a && right instanceof Map<?, ?> b) {
      return a.size() == b.size()
          && a.entrySet().stream()
              .allMatch(entry -> {
                Object other = b.get(entry.getKey());
                return other != null && equal(entry.getValue(), other);
              });
    }
    return left.equals(right);
  }

  private static int firstDifference(List<?> a, List<?> b) {
    int at = 0;
    while (at < a.size() && at < b.size() && equal(a.get(at), b.get(at))) {
      at++;
    }
    return at;
  }

  /** Orders two values as {@code <} does. */
  public static int compare(Object left, Object right) {
    used(left);
    used(right);
    if (PyNumbers.isNumber(left) && PyNumbers.isNumber(right)) {
      return PyNumbers.compare(left, right);
    }
    return switch (left) {
      case String a when right instanceof String b ->
          Arrays.compare(a.codePoints().toArray(), b.codePoints().toArray());
      case List<?> a
          when right instanceof List<?> b && (a instanceof PyTuple) == (b instanceof PyTuple) -> {
        int at = firstDifference(a, b);
        yield at < a.size() && at < b.size() ? compare(a.get(at), b.get(at)) : a.size() - b.size();
      }
      case PyDateTime a when right instanceof PyDateTime b -> a.since(b).compareTo(Duration.ZERO);
      case PyTimeDelta a when right instanceof PyTimeDelta b ->
          a.duration().compareTo(b.duration());
      default ->
          throw PyError.failure(
              "Values of the types %s and %s have no order. Convert one, for example with \"| int\"."
                  .formatted(typeName(left), typeName(right)));
    };
  }

  /** Returns {@code item in container}. */
  public static boolean contains(Object container, Object item) {
    return switch (container) {
      case String text -> text.contains(string(item));
      case Map<?, ?> map -> map.containsKey(key(item));
      default -> indexOf(items(container), item) >= 0;
    };
  }

  public static int indexOf(List<?> list, Object item) {
    for (int i = 0; i < list.size(); i++) {
      if (equal(list.get(i), item)) {
        return i;
      }
    }
    return -1;
  }
}
