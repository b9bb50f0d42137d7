package dev.plumb.jinja.library;

import dev.plumb.jinja.python.Py;
import dev.plumb.jinja.python.PyOperators;
import dev.plumb.jinja.python.PyTuple;
import dev.plumb.jinja.python.StringMethods;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Python's {@code pprint}: sorted keys, and one item a line where 80 columns are too few. */
final class PrettyPrinter {

  private static final int WIDTH = 80;

  private PrettyPrinter() {}

  static String print(Object value) {
    return print(sorted(value), 0, 0);
  }

  private static Object sorted(Object value) {
    return switch (value) {
      case Map<?, ?> map -> {
        Map<Object, Object> sorted = Py.dict();
        Py.items(map).stream()
            .sorted(Py::compare)
            .forEach(key -> sorted.put(key, sorted(PyOperators.item(map, key))));
        yield sorted;
      }
      case PyTuple _ -> value;
      case List<?> list -> list.stream().map(PrettyPrinter::sorted).toList();
      default -> value;
    };
  }

  /**
   * @param after the number of brackets and commas that follow in the last line
   */
  private static String print(Object value, int column, int after) {
    String line = Py.repr(value);
    if (column + line.length() + after <= WIDTH || Py.isHashable(value)) {
      return value instanceof String text && column + line.length() + after > WIDTH
          ? wrapped(text, column, after)
          : line;
    }
    List<Object> items = Py.items(value);
    List<String> lines = new ArrayList<>();
    for (Object item : items) {
      int following = lines.size() == items.size() - 1 ? after + 1 : 1;
      String key = value instanceof Map<?, ?> ? Py.repr(item) + ": " : "";
      lines.add(
          key
              + print(
                  key.isEmpty() ? item : PyOperators.item(value, item),
                  column + 1 + key.length(),
                  following));
    }
    return line.charAt(0)
        + StringMethods.join(",\n" + " ".repeat(column + 1), lines)
        + line.charAt(line.length() - 1);
  }

  /** Divides a string into adjacent constants, at line breaks and after spaces. */
  private static String wrapped(String text, int column, int after) {
    boolean outermost = column == 0;
    int indent = outermost ? 1 : column;
    List<String> pieces = new ArrayList<>();
    List<String> words = List.of(text.split("(?<=\n)|(?<=\\s)(?=\\S)"));
    String piece = "";
    for (int i = 0; i < words.size(); i++) {
      int room = WIDTH - indent - (i == words.size() - 1 ? after + (outermost ? 1 : 0) : 0);
      if (!piece.isEmpty()
          && (piece.endsWith("\n") || Py.repr(piece + words.get(i)).length() > room)) {
        pieces.add(Py.repr(piece));
        piece = "";
      }
      piece += words.get(i);
    }
    pieces.add(Py.repr(piece));
    String all = StringMethods.join("\n" + " ".repeat(indent), pieces);
    return outermost && pieces.size() > 1 ? "(" + all + ")" : all;
  }
}
