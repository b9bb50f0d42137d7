package dev.plumb.language.function;

import dev.plumb.json.JsonReader;
import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyValues;
import io.burt.jmespath.BaseRuntime;
import io.burt.jmespath.Expression;
import io.burt.jmespath.JmesPathException;
import io.burt.jmespath.JmesPathType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Runs JMESPath on Python's values. The library is loaded only with this class. */
final class JmesPathQuery extends BaseRuntime<Object> {

  private static final Pattern LITERAL = Pattern.compile("'[^']*'|`((?:[^`\\\\]++|\\\\.)*+)`");

  private JmesPathQuery() {}

  static Object search(String query, Object data) {
    try {
      return new JmesPathQuery().compile(query).search(data);
    } catch (JmesPathException e) {
      throw PyError.failure(e.getMessage() + ".");
    }
  }

  /** As in Python's library, a literal that is not JSON is a string. */
  @Override
  public Object parseString(String json) {
    return JsonReader.read(json).map(PyValues::of).orElse(json.strip());
  }

  @Override
  public Expression<Object> compile(String query) {
    return super.compile(
        LITERAL
            .matcher(query)
            .replaceAll(found ->
                found.group(1) == null
                        || JsonReader.read(found.group(1).replace("\\`", "`")).isPresent()
                    ? "$0"
                    : Matcher.quoteReplacement("`\"" + found.group(1).stripLeading() + "\"`")));
  }

  @Override
  public List<Object> toList(Object value) {
    return value instanceof Map<?, ?> map
        ? new ArrayList<>(map.values())
        : value instanceof List<?> ? Py.items(value) : List.of();
  }

  @Override
  public String toString(Object value) {
    return value instanceof String text ? text : JsonDump.compact(value);
  }

  @Override
  public @Nullable Number toNumber(Object value) {
    return value instanceof Number number ? number : null;
  }

  @Override
  public boolean isTruthy(Object value) {
    return value instanceof Number || Py.truth(value);
  }

  @Override
  public JmesPathType typeOf(Object value) {
    return switch (Py.used(value)) {
      case Py _ -> JmesPathType.NULL;
      case Boolean _ -> JmesPathType.BOOLEAN;
      case Number _ -> JmesPathType.NUMBER;
      case List<?> _ -> JmesPathType.ARRAY;
      case Map<?, ?> _ -> JmesPathType.OBJECT;
      default -> JmesPathType.STRING;
    };
  }

  @Override
  @SuppressWarnings("deprecation") // The interface still requires it.
  public Object getProperty(Object value, String name) {
    return getProperty(value, (Object) name);
  }

  @Override
  public Object getProperty(Object value, Object name) {
    return value instanceof Map<?, ?> ? Py.mapping(value).getOrDefault(name, Py.NONE) : Py.NONE;
  }

  @Override
  public Collection<Object> getPropertyNames(Object value) {
    return value instanceof Map<?, ?> ? Py.items(value) : List.of();
  }

  @Override
  public Object createNull() {
    return Py.NONE;
  }

  @Override
  public Object createArray(Collection<Object> items) {
    return new ArrayList<>(items);
  }

  @Override
  public Object createString(String text) {
    return text;
  }

  @Override
  public Object createBoolean(boolean truth) {
    return truth;
  }

  @Override
  public Object createObject(Map<Object, Object> entries) {
    return entries;
  }

  /** The library computes all sums as floats; Python keeps integers. */
  @Override
  public Object createNumber(double number) {
    return number == (long) number ? (Object) (long) number : (Object) number;
  }

  @Override
  public Object createNumber(long number) {
    return number;
  }
}
