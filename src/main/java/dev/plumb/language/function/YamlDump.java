package dev.plumb.language.function;

import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyNumbers;
import dev.plumb.language.function.python.PyOperators;
import dev.plumb.language.function.python.SizeLimit;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Writes YAML in the layout of Ansible's filters, which use libyaml. SnakeYAML quotes and folds
 * strings differently, and a file with other bytes would change on every host.
 */
public final class YamlDump {

  private final StringBuilder out = new StringBuilder();
  private final CallArgs options;
  private final int step;
  private final double width;
  private final Object flow;
  private final String style;
  private final boolean quotesNumbers;
  private int lineStart;
  private boolean afterSpace = true;

  /** Whether the line has only indentation and the marks of items so far. */
  private boolean inIndentation = true;

  private YamlDump(CallArgs options, boolean nice, boolean quotesNumbers) {
    long indent = options.integer("indent", nice ? 4 : 2);
    double wanted = options.has("width") ? PyNumbers.real(options.get("width")) : 0;
    this.options = options;
    this.step = indent < 2 || indent > 9 ? 2 : (int) indent;
    this.width = wanted < 0 ? Double.MAX_VALUE : wanted <= 2 * step ? 80 : wanted;
    this.flow = options.get("default_flow_style", nice ? (Object) false : Py.NONE);
    this.style = options.string("default_style", "");
    this.quotesNumbers = quotesNumbers;
  }

  /** Unlike Ansible, this quotes a string that a reader of YAML 1.2 would take for a number. */
  public static String nice(Object value, long indent, long width) {
    CallArgs options = new CallArgs(List.of(), Map.of("indent", indent, "width", width));
    return new YamlDump(options, true, true).document(value);
  }

  static String write(Object value, CallArgs options, boolean nice) {
    return new YamlDump(options, nice, false).document(value);
  }

  private String document(Object value) {
    if (options.flag("canonical") || !style.matches("['\"|]?")) {
      throw PyError.failure(
          "The canonical form and the style " + Py.repr(style) + " are not supported.");
    }
    if (options.flag("explicit_start")) {
      mark("---", true);
    }
    node(value, -1, false, false);
    indent(0);
    return (out + (options.flag("explicit_end") ? "...\n" : ""))
        .replace("\n", options.string("line_break", "\n"));
  }

  private int column() {
    return out.length() - lineStart;
  }

  private void newline() {
    lineStart = out.append('\n').length();
    inIndentation = true;
  }

  /** Continues at a column: in this line if only indentation precedes it, else in the next. */
  private void indent(int column) {
    if (!inIndentation || column() > column || (column() == column && !afterSpace)) {
      newline();
    }
    out.repeat(' ', column - column());
    afterSpace = true;
  }

  private void mark(String text, boolean needsSpace) {
    SizeLimit.characters(out.append(needsSpace && !afterSpace ? " " : "").append(text).length());
    afterSpace = text.equals("[") || text.equals("{");
    inIndentation = false;
  }

  /** Begins a line with a mark, after which a nested collection may begin in the same line. */
  private void itemMark(String text, int column) {
    indent(column);
    mark(text, true);
    inIndentation = true;
  }

  /**
   * @param outer the indentation of the collection around the value; -1 if there is no such one
   */
  private void node(Object value, int outer, boolean inBrackets, boolean inMapping) {
    int inner = Math.max(outer, 0) + step;
    if (!isCollection(value)) {
      scalar(YamlScalar.of(value), inner, inBrackets, false);
      return;
    }
    Collection<?> parts = value instanceof Map<?, ?> map ? map.values() : Py.items(value);
    boolean brackets =
        flow == Py.NONE
            ? (style.isEmpty() && parts.stream().noneMatch(YamlDump::isCollection))
            : Py.truth(flow);
    if (inBrackets || brackets || parts.isEmpty()) {
      inBrackets(value, inner);
    } else if (value instanceof Map<?, ?> map) {
      keys(map).forEach(key -> entry(map, key, outer < 0 ? 0 : inner, false));
    } else {
      int column = outer < 0 ? 0 : (inMapping && !inIndentation) ? outer : inner;
      for (Object item : parts) {
        itemMark("-", column);
        node(item, column, false, false);
      }
    }
  }

  private static boolean isCollection(Object value) {
    return value instanceof List<?> || value instanceof Map<?, ?>;
  }

  private List<Object> keys(Map<?, ?> map) {
    List<Object> keys = Py.items(map);
    // Keys of several types have no order.
    boolean ordered =
        keys.stream().allMatch(String.class::isInstance)
            || keys.stream().allMatch(PyNumbers::isNumber);
    return ordered && options.flag("sort_keys", true)
        ? SequenceFilters.sorted(keys, key -> key, false)
        : keys;
  }

  private void inBrackets(Object value, int column) {
    mark(value instanceof Map<?, ?> ? "{" : "[", true);
    List<Object> items = value instanceof Map<?, ?> map ? keys(map) : Py.items(value);
    for (int i = 0; i < items.size(); i++) {
      if (i > 0) {
        mark(",", false);
      }
      if (column() > width) {
        indent(column);
      }
      if (value instanceof Map<?, ?> map) {
        entry(map, items.get(i), column, true);
      } else {
        node(items.get(i), column, true, false);
      }
    }
    mark(value instanceof Map<?, ?> ? "}" : "]", false);
  }

  private void entry(Map<?, ?> map, Object key, int column, boolean inBrackets) {
    YamlScalar name = YamlScalar.of(key);
    if (name.isShortLine()) {
      if (!inBrackets) {
        indent(column);
      }
      scalar(name, column, inBrackets, true);
      mark(":", false);
    } else {
      itemMark("?", column);
      node(key, column, inBrackets, true);
      itemMark(":", column);
    }
    node(PyOperators.item(map, key), column, inBrackets, true);
  }

  private void scalar(YamlScalar scalar, int column, boolean inBrackets, boolean isKey) {
    String wanted = quotesNumbers && scalar.looksLikeNumber() ? "'" : style;
    String quote = scalar.style(wanted, inBrackets, isKey);
    if (!scalar.isString() && !quote.isEmpty()) {
      mark("!", true);
    }
    mark(quote, true);
    if (quote.equals("|")) {
      literal(scalar.text(), column);
      return;
    }
    int[] text = scalar.text().codePoints().toArray();
    boolean escapes = quote.equals("\"");
    for (int i = 0; i < text.length; i++) {
      int before = i == 0 ? ' ' : text[i - 1];
      boolean spaceFollows = i + 1 < text.length && text[i + 1] == ' ';
      if (text[i] == ' '
          && before != ' '
          && !isKey
          && column() > width
          && i + 1 < text.length
          && (escapes || !spaceFollows)) {
        indent(column);
        out.append(spaceFollows ? "\\" : "");
      } else if (text[i] == '\n' && !escapes) {
        // A single line break would be folded into a space.
        out.append(before == '\n' ? "" : "\n");
        newline();
        out.repeat(' ', i + 1 < text.length && text[i + 1] == '\n' ? 0 : column);
      } else {
        out.append(
            escapes
                ? escaped(text[i])
                : (text[i] == '\'' && !quote.isEmpty()) ? "''" : Character.toString(text[i]));
      }
      inIndentation = false;
    }
    mark(quote, false);
  }

  private static String escaped(int c) {
    int named = "\0\u0007\b\t\n\u000B\f\r\u001B\"\\\u0085\u2028\u2029".indexOf(c);
    if (named >= 0) {
      return "\\" + "0abtnvfre\"\\NLP".charAt(named);
    }
    return YamlScalar.isPrintable(c)
        ? Character.toString(c)
        : c < 0x100
            ? "\\x%02X".formatted(c)
            : c < 0x10000 ? "\\u%04X".formatted(c) : "\\U%08X".formatted(c);
  }

  private void literal(String text, int column) {
    out.append(text.startsWith(" ") || text.startsWith("\n") ? String.valueOf(step) : "");
    out.append(!text.endsWith("\n") ? "-" : ("\n" + text).endsWith("\n\n") ? "+" : "");
    for (String line : text.split("\n", -1)) {
      newline();
      out.append(line.isEmpty() ? "" : " ".repeat(column) + line);
      inIndentation = line.isEmpty();
    }
    afterSpace = true;
  }
}
