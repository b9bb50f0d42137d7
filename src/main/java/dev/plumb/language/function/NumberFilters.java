package dev.plumb.language.function;

import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyNumbers;
import dev.plumb.language.function.python.PyOperators;
import dev.plumb.language.function.python.PyTuple;
import dev.plumb.language.function.python.Signatures;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Filters for numbers and sizes. */
final class NumberFilters {

  static final FunctionFamily FAMILY =
      new FunctionFamily(
          NumberFilters::apply,
          """
          int(value default base) float(value default) abs(value) round(value precision method)
          log(value base) pow(value y) root(value base) filesizeformat(value binary)
          human_readable(value isbits unit) human_to_bytes(value default_unit isbits)
          """);

  private static final String UNITS = "BKMGTPEZY";

  private static final List<String> UNIT_NAMES =
      List.of("", "kilo", "mega", "giga", "tera", "peta", "exa", "zeta", "yotta");

  private static final Pattern SIZE = Pattern.compile("([0-9]*\\.?[0-9]+)\\s*([A-Za-z]*)\\s*");

  private NumberFilters() {}

  private static Object apply(String name, CallArgs args, Surroundings around) {
    Object value = args.get("value");
    return switch (name) {
      case "int" -> toInteger(value, (int) args.integer("base", 10), args.get("default", 0L));
      case "float" ->
          PyNumbers.toFloat(value).map(Object.class::cast).orElse(args.get("default", 0.0));
      case "abs" ->
          value instanceof Double real
              ? (Object) Math.abs(real)
              : PyNumbers.of(PyNumbers.big(value).abs());
      case "round" -> round(value, args.integer("precision", 0), args.string("method", "common"));
      case "log" -> {
        double base = PyNumbers.real(args.get("base", Math.E));
        double number = PyNumbers.real(value);
        yield PyNumbers.finite(base == 10 ? Math.log10(number) : Math.log(number) / Math.log(base));
      }
      case "pow" ->
          PyNumbers.finite(Math.pow(PyNumbers.real(value), PyNumbers.real(args.get("y"))));
      case "root" ->
          PyNumbers.finite(
              Math.pow(PyNumbers.real(value), 1 / PyNumbers.real(args.get("base", 2L))));
      case "filesizeformat" ->
          fileSize(
              PyNumbers.toFloat(value).orElseThrow(() -> PyError.expected("a number", value)),
              args.flag("binary"));
      case "human_readable" -> readable(PyNumbers.real(value), args);
      case "human_to_bytes" -> bytes(Py.str(value), args);
      default -> throw Signatures.unimplemented(name);
    };
  }

  static Object toInteger(Object value, int base, Object otherwise) {
    if (PyNumbers.isInteger(value)) {
      return PyNumbers.of(PyNumbers.big(value));
    }
    return (value instanceof String text
            ? PyNumbers.parseInteger(text, base)
            : Optional.<Object>empty())
        .or(() ->
            PyNumbers.toFloat(value)
                .filter(Double::isFinite)
                .map(real -> PyNumbers.of(PyNumbers.exact(real).toBigInteger())))
        .orElse(otherwise);
  }

  private static Object round(Object value, long digits, String method) {
    if (method.equals("common")) {
      return PyNumbers.round(value, digits);
    }
    if (!method.matches("ceil|floor")) {
      throw PyError.failure("The method must be common, ceil or floor.");
    }
    double factor = Math.pow(10, (double) digits);
    double scaled = PyNumbers.real(value) * factor;
    // Adding 0 turns -0.0 into 0.0.
    return (method.equals("ceil") ? Math.ceil(scaled) : Math.floor(scaled)) / factor + 0.0;
  }

  private static Object format(String pattern, Object... values) {
    return PyOperators.binary("%", pattern, PyTuple.of(values));
  }

  private static Object fileSize(double size, boolean binary) {
    int base = binary ? 1024 : 1000;
    if (size < base) {
      return size == 1 ? "1 Byte" : (long) size + " Bytes";
    }
    int unit = unit(size, base);
    String prefix =
        binary ? UNITS.charAt(unit) + "i" : unit == 1 ? "k" : UNITS.substring(unit, unit + 1);
    return format("%.1f %sB", size / Math.pow(base, unit), prefix);
  }

  private static int unit(double size, int base) {
    int unit = UNITS.length() - 1;
    while (unit > 0 && size < Math.pow(base, unit)) {
      unit--;
    }
    return unit;
  }

  private static Object readable(double size, CallArgs args) {
    String wanted = args.string("unit", "").toUpperCase(Locale.ROOT);
    int unit =
        !args.has("unit")
            ? unit(size, 1024)
            : wanted.length() == 1 ? Math.max(0, UNITS.indexOf(wanted)) : 0;
    String word = args.flag("isbits") ? "bits" : "Bytes";
    return format(
        "%.2f %s",
        size / Math.pow(1024, unit), unit == 0 ? word : UNITS.charAt(unit) + word.substring(0, 1));
  }

  private static Object bytes(String size, CallArgs args) {
    Matcher parts = SIZE.matcher(size);
    if (!parts.matches()) {
      throw PyError.failure("\"" + size + "\" is not a size such as \"10M\".");
    }
    String written = parts.group(2).isEmpty() ? args.string("default_unit", "B") : parts.group(2);
    int unit = written.isEmpty() ? -1 : UNITS.indexOf(Character.toUpperCase(written.charAt(0)));
    boolean bits = args.flag("isbits");
    if (unit < 0
        || !(written.length() == 1
            || (unit > 0 && written.equals(UNITS.charAt(unit) + (bits ? "b" : "B")))
            || written.equalsIgnoreCase(UNIT_NAMES.get(unit) + (bits ? "bit" : "byte")))) {
      throw PyError.failure(
          "\"%s\" is not a unit such as K or %s.".formatted(written, bits ? "Kb" : "KB"));
    }
    return toInteger(
        Math.rint(Double.parseDouble(parts.group(1)) * Math.pow(1024, unit)), 10, size);
  }
}
