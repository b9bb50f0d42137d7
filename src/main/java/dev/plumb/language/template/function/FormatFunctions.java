package dev.plumb.language.template.function;

import dev.plumb.language.function.YamlDump;
import dev.plumb.language.function.python.BraceFormat;
import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.PyValues;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Functions that lay out texts and data as Ansible's filters do, byte for byte. */
public final class FormatFunctions {

  private static final Pattern CONVERSION =
      Pattern.compile("%(?:[-+ 0]*\\d*(?:\\.\\d+)?([sdifxX%]))?");

  public static final List<ExpressionFunction> ALL =
      List.of(
          new ExpressionFunction(
              "to_json(value)",
              "Converts a value to JSON on one line.",
              "to_json({'a': [1, true]})",
              "\"{\\\"a\\\": [1, true]}\"",
              (args, caller) -> json(args.getFirst(), 0, caller)),
          new ExpressionFunction(
              "to_nice_json(value, indent = 4)",
              "Converts a value to JSON on several lines, keys sorted.",
              "to_nice_json({'a': 1})",
              "\"{\\n    \\\"a\\\": 1\\n}\"",
              (args, caller) ->
                  json(args.getFirst(), Arguments.width(Arguments.whole(args, 1, 4)), caller)),
          new ExpressionFunction(
              "to_nice_yaml(value, indent = 4, width = 80)",
              "Converts a value to YAML in the layout of Python, keys sorted.",
              "to_nice_yaml({'b': {'c': [1]}, 'a': 'yes'})",
              "\"a: 'yes'\\nb:\\n    c:\\n    - 1\\n\"",
              (args, _) ->
                  Value.text(
                      YamlDump.nice(
                          data(args.getFirst(), true),
                          Arguments.width(Arguments.whole(args, 1, 4)),
                          Arguments.whole(args, 2, 80)))),
          new ExpressionFunction(
              "indent(text, width = 4, first = false)",
              "Indents every line except the first; with true as the last argument, the first one"
                  + " too. Empty lines stay empty.",
              "indent('a\\nb', 2)",
              "\"a\\n  b\"",
              (args, _) -> Value.text(indent(args))),
          new ExpressionFunction(
              "end_line(text)",
              "Adds a line break to a string that does not end with one. An empty string stays empty.",
              "end_line('include a.conf')",
              "\"include a.conf\\n\"",
              (args, _) ->
                  Value.text(args.getFirst().toString().replaceFirst("(?<=[^\\n])\\z", "\n"))),
          new ExpressionFunction(
              "comment(text, style = 'plain', [parts])",
              "Makes a string a comment: plain (#), c (//), cblock, erlang (%) or xml. The mapping"
                  + " replaces parts of the style: beginning, prefix, decoration (of each line),"
                  + " postfix, end, and prefix_count and postfix_count.",
              "comment('Managed', 'plain', {'prefix': '', 'postfix': ''})",
              "\"# Managed\\n\"",
              FormatFunctions::comment),
          new ExpressionFunction(
              "format(pattern, ...)",
              "Inserts values into a string for %s, %d, %f and %x, as in Python.",
              "format('%s-%03d', 'node', 7)",
              "\"node-007\"",
              FormatFunctions::format),
          new ExpressionFunction(
              "str_format(pattern, ...)",
              "Inserts values into a string for {}, {0} and {:<8}, as str.format in Python. For"
                  + " {name}, the last argument is a mapping.",
              "str_format('{:<6}|{:03d}', 'node', 7)",
              "\"node  |007\"",
              (args, _) -> braceFormat(args)),
          ExpressionFunction.ofStrings(
              "regex_escape(text)",
              "Escapes a string, so that a regular expression finds it as it is.",
              "regex_escape('a.b')",
              "\"a\\\\.b\""),
          ExpressionFunction.ofStrings(
              "to_uuid(text)",
              "Returns the UUID that Ansible derives from a string.",
              "to_uuid('plumb')?length",
              "36"),
          new ExpressionFunction(
              "human_readable(bytes)",
              "Returns a number of bytes with a unit.",
              "human_readable(10240)",
              "\"10.00 KB\"",
              (args, caller) -> caller.filter("human_readable", formattable(args.getFirst()))),
          new ExpressionFunction(
              "human_to_bytes(size)",
              "Returns the number of bytes of a size with a unit; a kilobyte has 1,024.",
              "human_to_bytes('10K')",
              "10240",
              FormatFunctions::bytes));

  private FormatFunctions() {}

  private static Value json(Value value, int indent, ExpressionFunction.Caller caller) {
    Map<String, Object> options = indent > 0 ? Map.of("indent", (long) indent) : Map.of();
    return caller.filter("to_json", new CallArgs(List.of(data(value, indent > 0)), options));
  }

  /** Unlike in Jinja2, keys are strings, and numbers keep their digits. */
  private static Object data(Value value, boolean sorted) {
    return switch (value) {
      case Value.Num number when !(number.exact() instanceof Long) -> number.number();
      case Value.Items items -> items.list().stream().map(item -> data(item, sorted)).toList();
      case Value.Entries entries -> {
        Map<String, Object> map = sorted ? new TreeMap<>() : new LinkedHashMap<>();
        entries.map().forEach((key, item) -> map.put(key, data(item, sorted)));
        yield map;
      }
      default -> PyValues.of(value);
    };
  }

  private static String indent(List<Value> args) {
    String space = " ".repeat(Arguments.width(Arguments.whole(args, 1, 4)));
    String text = args.getFirst().toString().replaceAll("\n(?=[^\n])", "\n" + space);
    return Arguments.isTrue(args, 2) ? space + text : text;
  }

  private static Value comment(List<Value> args, ExpressionFunction.Caller caller) {
    Map<String, Object> parts = new LinkedHashMap<>();
    Arguments.at(args, 2)
        .map(Arguments::mapping)
        .orElse(Map.of())
        .forEach((name, part) -> parts.put(name, part.toString()));
    return caller.filter(
        "comment",
        new CallArgs(List.of(args.getFirst().toString(), Arguments.text(args, 1, "plain")), parts));
  }

  /** Unlike in Python, {@code %s} prints {@code true}, and a single percent sign can stay. */
  private static Value format(List<Value> args, ExpressionFunction.Caller caller) {
    Object[] values = args.stream().map(FormatFunctions::formattable).toArray();
    Matcher field = CONVERSION.matcher(args.getFirst().toString());
    StringBuilder pattern = new StringBuilder();
    int next = 1;
    while (field.find()) {
      String type = Objects.requireNonNullElse(field.group(1), "%");
      field.appendReplacement(pattern, type.equals("%") ? "%%" : "$0");
      if (!type.equals("%") && next < values.length) {
        values[next] =
            switch (args.get(next)) {
              case Value any when type.equals("s") -> any.toString();
              case Value.Num number when !type.equals("f") -> number.number().toBigInteger();
              default -> values[next];
            };
        next++;
      }
    }
    // Values that are left belong to other conversions, such as %o.
    values[0] =
        next < values.length ? args.getFirst().toString() : field.appendTail(pattern).toString();
    return caller.filter("format", values);
  }

  private static Value braceFormat(List<Value> args) {
    List<Object> values = args.stream().skip(1).map(FormatFunctions::formattable).toList();
    Map<?, ?> named =
        !values.isEmpty() && values.getLast() instanceof Map<?, ?> last ? last : Map.of();
    return Value.text(BraceFormat.applyByPosition(args.getFirst().toString(), values, named));
  }

  /** Numbers keep their decimal digits: a float would round 2.675 down. */
  private static Object formattable(Value value) {
    return switch (value) {
      case Value.Num number -> number.number();
      case Value.Null _ -> value.toString();
      case Value.Entries entries -> {
        Map<String, Object> named = new LinkedHashMap<>();
        entries.map().forEach((name, item) -> named.put(name, formattable(item)));
        yield named;
      }
      default -> PyValues.of(value);
    };
  }

  /** Unlike in Jinja2, only the first letter of the unit counts. */
  private static Value bytes(List<Value> args, ExpressionFunction.Caller caller) {
    String size =
        args.getFirst()
            .toString()
            .strip()
            .replaceFirst("(?<=\\d)\\.?\\s*([A-Za-z]?)[A-Za-z]*$", "$1");
    return caller.filter("human_to_bytes", size);
  }
}
