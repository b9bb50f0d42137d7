package dev.plumb.language.function;

import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyDateTime;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyOperators;
import dev.plumb.language.function.python.SizeLimit;
import dev.plumb.value.Bytes;
import java.math.BigDecimal;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Python's {@code json.dumps}, with its options.
 *
 * @param indent what each level adds to a line; empty for a single line
 */
record JsonDump(
    Optional<String> indent, String comma, String colon, boolean sorted, boolean ascii) {

  static String compact(Object value) {
    return new JsonDump(Optional.empty(), ",", ":", false, true).write(value);
  }

  /**
   * @param indent the default of the option
   */
  static JsonDump of(CallArgs options, Object indent, boolean sorted) {
    Object given = options.get("indent", indent);
    Optional<String> step =
        given == Py.NONE
            ? Optional.empty()
            : Optional.of(
                given instanceof String text
                    ? text
                    : " ".repeat(SizeLimit.width(Py.integer(given))));
    List<Object> separators =
        options.has("separators")
            ? Py.items(options.get("separators"))
            : List.of(step.isPresent() ? "," : ", ", ": ");
    if (separators.size() != 2) {
      throw PyError.failure("There must be two separators.");
    }
    return new JsonDump(
        step,
        Py.string(separators.getFirst()),
        Py.string(separators.getLast()),
        options.flag("sort_keys", sorted),
        options.flag("ensure_ascii", true));
  }

  String write(Object value) {
    StringBuilder out = new StringBuilder();
    write(value, indent.isPresent() ? "\n" : "", out);
    return out.toString();
  }

  /**
   * @param newline what begins a line at the level of the value
   */
  private void write(Object value, String newline, StringBuilder out) {
    SizeLimit.characters(out.length());
    if (!(value instanceof List<?> || value instanceof Map<?, ?>)) {
      out.append(scalar(value));
      return;
    }
    boolean mapping = value instanceof Map<?, ?>;
    List<Object> items =
        mapping && sorted
            ? SequenceFilters.sorted(Py.items(value), key -> key, false)
            : Py.items(value);
    String inner = newline + indent.orElse("");
    out.append(mapping ? '{' : '[');
    for (int i = 0; i < items.size(); i++) {
      Object item = items.get(i);
      out.append(i == 0 ? "" : comma).append(inner);
      if (mapping) {
        out.append(quoted(item instanceof String key ? key : scalar(item))).append(colon);
      }
      write(mapping ? PyOperators.item(value, item) : item, inner, out);
    }
    out.append(items.isEmpty() ? "" : newline).append(mapping ? '}' : ']');
  }

  private String scalar(Object value) {
    return switch (Py.used(value)) {
      case String text -> quoted(text);
      case Bytes bytes -> quoted(bytes.text());
      case PyDateTime time -> quoted(time.iso("T"));
      case Boolean truth -> truth.toString();
      case Double number when !Double.isFinite(number) -> number.toString();
      case BigDecimal number -> number.toPlainString();
      case Number _ -> Py.repr(value);
      default -> {
        if (value != Py.NONE) {
          throw PyError.failure("A value of type %s has no JSON.".formatted(Py.typeName(value)));
        }
        yield "null";
      }
    };
  }

  private String quoted(String text) {
    StringBuilder out = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      int named = "\"\\\n\r\t\b\f".indexOf(c);
      if (named >= 0) {
        out.append('\\').append("\"\\nrtbf".charAt(named));
      } else if (c < ' ' || (ascii && c > '~')) {
        out.append("\\u").append(HexFormat.of().toHexDigits(c));
      } else {
        out.append(c);
      }
    }
    return out.append('"').toString();
  }
}
