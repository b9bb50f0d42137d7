package dev.plumb.template.function;

import dev.plumb.json.PythonJson;
import dev.plumb.playbook.yaml.PythonYaml;
import dev.plumb.value.Value;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Functions that lay out texts and data as Ansible's filters do, byte for byte. */
public final class FormatFunctions {

  private static final String UNITS = "BKMGTPEZY";
  private static final Pattern SIZE = Pattern.compile("\\s*([\\d.]+)\\s*([A-Za-z]?)[A-Za-z]*\\s*");
  private static final Pattern CONVERSION =
      Pattern.compile("%([-+ 0]*\\d*(?:\\.\\d+)?)([sdifxX%])");

  /** Ansible's namespace of generated UUIDs. */
  public static final String NAMESPACE = "361e6d51faec444a9079341386da8e2e";

  public static final List<ExpressionFunction> ALL =
      List.of(
          new ExpressionFunction(
              "to_json(value)",
              "Converts a value to JSON on one line.",
              "to_json({'a': [1, true]})",
              "\"{\\\"a\\\": [1, true]}\"",
              (args, _) -> Value.text(PythonJson.line(args.getFirst()))),
          new ExpressionFunction(
              "to_nice_json(value, indent = 4)",
              "Converts a value to JSON on several lines, keys sorted.",
              "to_nice_json({'a': 1})",
              "\"{\\n    \\\"a\\\": 1\\n}\"",
              (args, _) ->
                  Value.text(
                      PythonJson.indented(
                          args.getFirst(), Arguments.width(Arguments.whole(args, 1, 4))))),
          new ExpressionFunction(
              "to_nice_yaml(value, indent = 4, width = 80)",
              "Converts a value to YAML in the layout of Python, keys sorted.",
              "to_nice_yaml({'b': {'c': [1]}, 'a': 'yes'})",
              "\"a: 'yes'\\nb:\\n    c:\\n    - 1\\n\"",
              (args, _) ->
                  Value.text(
                      PythonYaml.write(
                          args.getFirst(),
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
              (args, _) -> Value.text(CommentLayout.of(args).apply(args.getFirst().toString()))),
          new ExpressionFunction(
              "format(pattern, ...)",
              "Inserts values into a string for %s, %d, %f and %x, as in Python.",
              "format('%s-%03d', 'node', 7)",
              "\"node-007\"",
              (args, _) -> Value.text(format(args))),
          new ExpressionFunction(
              "str_format(pattern, ...)",
              "Inserts values into a string for {}, {0} and {:<8}, as str.format in Python. For"
                  + " {name}, the last argument is a mapping.",
              "str_format('{:<6}|{:03d}', 'node', 7)",
              "\"node  |007\"",
              (args, _) -> Value.text(PythonFormat.format(args))),
          new ExpressionFunction(
              "regex_escape(text)",
              "Escapes a string, so that a regular expression finds it as it is.",
              "regex_escape('a.b')",
              "\"a\\\\.b\"",
              (args, _) ->
                  Value.text(
                      args.getFirst()
                          .toString()
                          .replaceAll("[\\s#$&()*+.?\\[\\\\\\]^{|}~-]", "\\\\$0"))),
          new ExpressionFunction(
              "to_uuid(text)",
              "Returns the UUID that Ansible derives from a string.",
              "to_uuid('plumb')?length",
              "36",
              (args, _) ->
                  Value.text(
                      uuid(
                          NAMESPACE, args.getFirst().toString().getBytes(StandardCharsets.UTF_8)))),
          new ExpressionFunction(
              "human_readable(bytes)",
              "Returns a number of bytes with a unit.",
              "human_readable(10240)",
              "\"10.00 KB\"",
              (args, _) -> Value.text(readable(Arguments.whole(args.getFirst())))),
          new ExpressionFunction(
              "human_to_bytes(size)",
              "Returns the number of bytes of a size with a unit; a kilobyte has 1,024.",
              "human_to_bytes('10K')",
              "10240",
              (args, _) -> bytes(args.getFirst())));

  private FormatFunctions() {}

  private static String indent(List<Value> args) {
    String space = " ".repeat(Arguments.width(Arguments.whole(args, 1, 4)));
    String text = args.getFirst().toString().replaceAll("\n(?=[^\n])", "\n" + space);
    return Arguments.isTrue(args, 2) ? space + text : text;
  }

  private static String format(List<Value> args) {
    Matcher matcher = CONVERSION.matcher(args.getFirst().toString());
    StringBuilder text = new StringBuilder();
    int next = 1;
    while (matcher.find()) {
      String piece = "%";
      if (!matcher.group(2).equals("%")) {
        if (next == args.size()) {
          throw new IllegalArgumentException("There are fewer values than places for them.");
        }
        piece = format(matcher.group(1), matcher.group(2), args.get(next++));
      }
      matcher.appendReplacement(text, Matcher.quoteReplacement(piece));
    }
    if (next < args.size()) {
      throw new IllegalArgumentException("There are more values than places for them.");
    }
    return matcher.appendTail(text).toString();
  }

  private static String format(String flags, String conversion, Value value) {
    for (String number : flags.split("\\D+")) {
      Arguments.width(number.isEmpty() ? 0 : Integer.parseInt(number));
    }
    if (conversion.equals("s")) {
      return ("%" + flags.replaceFirst("^([-+ ]*)0+", "$1").replaceAll("[+ ]", "") + "s")
          .formatted(value);
    }
    if (!(value instanceof Value.Num number)) {
      throw new IllegalArgumentException("\"" + value + "\" is not a number.");
    }
    int digits = flags.contains(".") ? Integer.parseInt(flags.replaceAll(".*\\.", "")) : 6;
    return conversion.equals("f")
        ? String.format(
            Locale.ROOT,
            "%" + flags + "f",
            number.number().setScale(digits, RoundingMode.HALF_EVEN))
        : String.format(
            Locale.ROOT,
            "%" + flags + conversion.replace('i', 'd'),
            number.number().toBigInteger());
  }

  /** Version 5 of RFC 9562: a SHA-1 digest of the namespace and the name. */
  public static String uuid(String namespace, byte[] name) {
    try {
      MessageDigest sha1 = MessageDigest.getInstance("SHA-1");
      sha1.update(HexFormat.of().parseHex(namespace));
      byte[] digest = sha1.digest(name);
      digest[6] = (byte) ((digest[6] & 0x0f) | 0x50);
      digest[8] = (byte) ((digest[8] & 0x3f) | 0x80);
      return HexFormat.of()
          .formatHex(digest, 0, 16)
          .replaceFirst("(.{8})(.{4})(.{4})(.{4})", "$1-$2-$3-$4-");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every JDK has it. This is a bug in plumb.", e);
    }
  }

  private static String readable(long bytes) {
    int unit = 0;
    BigDecimal size = BigDecimal.valueOf(bytes);
    BigDecimal step = BigDecimal.valueOf(1024);
    while (size.compareTo(step) >= 0 && unit < UNITS.length() - 1) {
      size = size.divide(step);
      unit++;
    }
    String rounded = size.setScale(2, RoundingMode.HALF_EVEN).toPlainString();
    return rounded + " " + (unit == 0 ? "Bytes" : UNITS.charAt(unit) + "B");
  }

  private static Value bytes(Value size) {
    Matcher matcher = SIZE.matcher(size.toString());
    int unit =
        matcher.matches()
            ? UNITS.indexOf((matcher.group(2) + "B").substring(0, 1).toUpperCase(Locale.ROOT))
            : -1;
    if (unit < 0) {
      throw new IllegalArgumentException("\"" + size + "\" is not a size such as \"10M\".");
    }
    return new Value.Num(
        new BigDecimal(matcher.group(1))
            .multiply(BigDecimal.valueOf(1024).pow(unit))
            .setScale(0, RoundingMode.HALF_EVEN),
        size.place());
  }
}
