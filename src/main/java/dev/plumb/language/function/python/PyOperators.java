package dev.plumb.language.function.python;

import dev.plumb.diagnostic.DidYouMean;
import dev.plumb.value.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Python's operators, and Jinja2's access to attributes and items. */
public final class PyOperators {

  private PyOperators() {}

  /** Applies one of {@code + - * / // % ** ~}. */
  public static Object binary(String operator, Object left, Object right) {
    Py.used(left);
    Py.used(right);
    if (operator.equals("~")) {
      return joined(Py.str(left), Py.str(right));
    }
    if (PyNumbers.isNumber(left) && PyNumbers.isNumber(right)) {
      return PyNumbers.compute(operator, left, right);
    }
    Object result =
        switch (operator) {
          case "+" -> sum(left, right);
          case "*" -> PyNumbers.isInteger(left) ? repeated(right, left) : repeated(left, right);
          case "%" -> left instanceof String pattern ? PercentFormat.apply(pattern, right) : null;
          default -> null;
        };
    result = result == null ? PyTimeDelta.compute(operator, left, right) : result;
    if (result == null) {
      throw PyError.failure(
          "\"%s\" is not defined for the types %s and %s."
              .formatted(operator, Py.typeName(left), Py.typeName(right)));
    }
    return result;
  }

  private static String joined(String left, String right) {
    SizeLimit.characters((long) left.length() + right.length());
    return left + right;
  }

  private static @Nullable Object sum(Object left, Object right) {
    if (left instanceof String a && right instanceof String b) {
      return joined(a, b);
    }
    if (left instanceof List<?> a
        && right instanceof List<?> b
        && (a instanceof PyTuple) == (b instanceof PyTuple)) {
      SizeLimit.items((double) a.size() + b.size());
      if (a instanceof LazyList lazy && lazy.shared() != null) {
        return lazy.plus(b);
      }
      List<Object> all = new ArrayList<>(a);
      all.addAll(b);
      return like(a, all);
    }
    return null;
  }

  private static @Nullable Object repeated(Object value, Object times) {
    if (!PyNumbers.isInteger(times) || !(value instanceof String || value instanceof List<?>)) {
      return null;
    }
    int count = Py.length(value) == 0 ? 0 : Math.clamp(Py.integer(times), 0, Integer.MAX_VALUE);
    if (value instanceof String text) {
      SizeLimit.characters((long) text.length() * count);
      return text.repeat(count);
    }
    SizeLimit.items((double) Py.length(value) * count);
    List<Object> all = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      all.addAll(Py.items(value));
    }
    return like(value, all);
  }

  /** Returns items as a value of the same type as another. */
  private static Object like(Object original, List<Object> items) {
    return switch (original) {
      case String _ -> items.stream().map(Py::str).collect(Collectors.joining());
      case PyTuple _ -> new PyTuple(items);
      default -> items;
    };
  }

  /** Applies one of {@code == != < <= > >= in} and {@code not in}. */
  public static boolean holds(String operator, Object left, Object right) {
    return switch (operator) {
      case "==" -> Py.equal(left, right);
      case "!=" -> !Py.equal(left, right);
      case "in" -> Py.contains(right, left);
      case "not in" -> !Py.contains(right, left);
      default -> {
        int order = Py.compare(left, right);
        yield !PyNumbers.isNan(left)
            && !PyNumbers.isNan(right)
            && operator.contains(order < 0 ? "<" : order > 0 ? ">" : "=");
      }
    };
  }

  /** Returns {@code of.name}: an attribute, else an item, else an undefined value. */
  public static Object attribute(Object of, String name) {
    Object found = ownAttribute(of, name);
    return found != null ? found : item(of, name);
  }

  /** Returns {@code of[key]}: an item, else an attribute, else an undefined value. */
  public static Object item(Object of, Object key) {
    if (of instanceof PyError || key instanceof PyError) {
      return of instanceof PyError ? of : key;
    }
    Object found = ownItem(of, key);
    if (found == null && key instanceof String name) {
      found = ownAttribute(of, name);
    }
    return found != null ? found : missing(of, key);
  }

  public static PyError missing(Object of, Object key) {
    return PyError.undefined(() ->
        of instanceof Map<?, ?> map
            ? "The mapping has no key %s.%s"
                .formatted(
                    Py.repr(key),
                    DidYouMean.suggestion(Py.str(key), map.keySet().stream().map(Py::str).toList()))
            : "A value of type %s has no item or attribute %s."
                .formatted(Py.typeName(of), Py.repr(key)));
  }

  private static @Nullable Object ownItem(Object of, Object key) {
    if (of instanceof Map<?, ?> map) {
      return Py.isHashable(key) ? map.get(key) : null;
    }
    if (!(key instanceof Long || key instanceof Boolean) || !Py.isIterable(of)) {
      return null;
    }
    long length = Py.length(of);
    long index = Py.integer(key) + (Py.integer(key) < 0 ? length : 0);
    if (index < 0 || index >= length) {
      return null;
    }
    return of instanceof String text
        ? Character.toString(text.codePointAt(text.offsetByCodePoints(0, (int) index)))
        : Py.items(of).get((int) index);
  }

  /** Returns null if the type of the value has no such attribute. */
  public static @Nullable Object ownAttribute(Object of, String name) {
    return switch (of) {
      case PyObject object -> object.attribute(name);
      case String text -> StringMethods.find(text, name);
      case PyTuple tuple when tuple.named(name) != null -> tuple.named(name);
      case List<?> _, Map<?, ?> _ -> CollectionMethods.find(of, name);
      case Number _, Boolean _, Bytes _ -> ScalarMethods.find(of, name);
      default -> null;
    };
  }

  /** Returns {@code of[from:to:step]}; each bound may be {@link Py#NONE}. */
  public static Object slice(Object of, Object from, Object to, Object step) {
    if (of instanceof Map<?, ?> || !Py.isIterable(of)) {
      return of instanceof PyError ? of : PyError.expected("a list or a string", of);
    }
    long by = step == Py.NONE ? 1 : Py.integer(step);
    long length = Py.length(of);
    long first = by < 0 ? length - 1 : 0;
    long last = by < 0 ? -1 : length;
    PyRange range = new PyRange(bound(from, first, length, by), bound(to, last, length, by), by);
    if (of instanceof String text) {
      int[] points = text.codePoints().toArray();
      StringBuilder part = new StringBuilder();
      range.forEach(index -> part.appendCodePoint(points[(int) Py.integer(index)]));
      return part.toString();
    }
    List<Object> items = Py.items(of);
    List<Object> part = new ArrayList<>();
    range.forEach(index -> part.add(items.get((int) Py.integer(index))));
    return like(of, part);
  }

  private static long bound(Object given, long otherwise, long length, long step) {
    if (given == Py.NONE) {
      return otherwise;
    }
    long index = Py.integer(given);
    long lowest = step < 0 ? -1 : 0;
    return Math.clamp(index < 0 ? index + length : index, lowest, length + lowest);
  }
}
