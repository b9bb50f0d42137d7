package dev.plumb.language.function.python;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Optional;

/**
 * Python's integers, which have no bounds, and its floats. A boolean is an integer. The formats
 * also take FreeMarker's decimals, as Python's do.
 */
public final class PyNumbers {

  private static final int MAX_DIGITS = 4300;

  private PyNumbers() {}

  public static boolean isNumber(Object value) {
    return value instanceof Number || value instanceof Boolean;
  }

  public static boolean isInteger(Object value) {
    return isNumber(value) && !(value instanceof Double || value instanceof BigDecimal);
  }

  public static boolean isNan(Object value) {
    return value instanceof Double number && number.isNaN();
  }

  /** Returns the form in which templates hold an integer. */
  public static Object of(BigInteger number) {
    SizeLimit.bits(number.bitLength());
    return number.bitLength() < Long.SIZE ? (Object) number.longValue() : number;
  }

  public static BigInteger big(Object integer) {
    return integer instanceof BigInteger big ? big : BigInteger.valueOf(Py.integer(integer));
  }

  public static double real(Object number) {
    return switch (number) {
      case Number some -> some.doubleValue();
      case Boolean truth -> truth ? 1 : 0;
      default -> throw PyError.expected("a number", number);
    };
  }

  /** Returns the exact value of a finite number. */
  public static BigDecimal exact(Object number) {
    if (number instanceof BigDecimal decimal) {
      return decimal;
    }
    if (isInteger(number)) {
      return new BigDecimal(big(number));
    }
    if (!Double.isFinite(real(number))) {
      throw PyError.failure(repr(real(number)) + " is not a finite number.");
    }
    return new BigDecimal(real(number));
  }

  static int compare(Object left, Object right) {
    if (left instanceof Long a && right instanceof Long b) {
      return a.compareTo(b);
    }
    if (isInteger(left) && isInteger(right)) {
      return big(left).compareTo(big(right));
    }
    return Double.isFinite(real(left)) && Double.isFinite(real(right))
        ? exact(left).compareTo(exact(right))
        : Double.compare(real(left), real(right));
  }

  static Object compute(String operator, Object left, Object right) {
    if (real(right) == 0 && (operator.startsWith("/") || operator.equals("%"))) {
      throw PyError.failure("A number is divided by zero.");
    }
    if (left instanceof Double
        || right instanceof Double
        || (operator.equals("**") && real(right) < 0)) {
      return compute(operator, real(left), real(right));
    }
    BigInteger a = big(left);
    BigInteger b = big(right);
    return switch (operator) {
      case "+" -> of(a.add(b));
      case "-" -> of(a.subtract(b));
      case "*" -> of(a.multiply(b));
      case "/" -> new BigDecimal(a).divide(new BigDecimal(b), MathContext.DECIMAL128).doubleValue();
      case "//" -> of(a.subtract(remainder(a, b)).divide(b));
      case "%" -> of(remainder(a, b));
      default -> {
        SizeLimit.bits((a.abs().bitLength() - 1) * b.doubleValue());
        yield of(a.pow(b.intValueExact()));
      }
    };
  }

  /** The remainder has the sign of the divisor. */
  private static BigInteger remainder(BigInteger a, BigInteger b) {
    BigInteger rest = a.remainder(b);
    return rest.signum() * b.signum() < 0 ? rest.add(b) : rest;
  }

  private static double compute(String operator, double a, double b) {
    double rest = a % b != 0 && (a % b < 0) != (b < 0) ? a % b + b : Math.copySign(a % b, b);
    return switch (operator) {
      case "+" -> a + b;
      case "-" -> a - b;
      case "*" -> a * b;
      case "/" -> a / b;
      case "//" -> Math.rint((a - rest) / b);
      case "%" -> rest;
      default -> finite(Math.pow(a, b));
    };
  }

  /** Returns the result of a mathematical function, which Python refuses if it is not finite. */
  public static double finite(double result) {
    if (!Double.isFinite(result)) {
      throw PyError.failure("The result is not a finite real number.");
    }
    return result;
  }

  /** Returns Python's {@code round(number, digits)}. */
  public static Object round(Object number, long digits) {
    BigDecimal rounded =
        exact(number).setScale(Math.clamp(digits, -400, 400), RoundingMode.HALF_EVEN);
    return isInteger(number)
        ? of(rounded.toBigInteger())
        : (Object) Math.copySign(rounded.doubleValue(), real(number));
  }

  /** Returns Python's {@code int(text, base)}; base 0 reads the base from a prefix. */
  public static Optional<Object> parseInteger(String text, int base) {
    String word = StringMethods.strip(text).toLowerCase(Locale.ROOT);
    if (word.length() > MAX_DIGITS || !word.matches("[-+]?[\\p{Nd}a-z]++(?:_[\\p{Nd}a-z]++)*+")) {
      return Optional.empty();
    }
    String digits = word.replaceAll("[-+_]", "");
    int marked =
        digits.startsWith("0x")
            ? 16
            : digits.startsWith("0o") ? 8 : digits.startsWith("0b") ? 2 : 10;
    int radix = base == 0 ? marked : base;
    try {
      BigInteger number =
          new BigInteger(digits.substring(marked == radix && marked != 10 ? 2 : 0), radix);
      return Optional.of(of(word.startsWith("-") ? number.negate() : number));
    } catch (NumberFormatException _) {
      return Optional.empty();
    }
  }

  /** Returns Python's {@code float(value)}. */
  public static Optional<Double> toFloat(Object value) {
    if (!(Py.used(value) instanceof String text)) {
      return isNumber(value) ? Optional.of(real(value)) : Optional.empty();
    }
    String word =
        StringMethods.strip(text).toLowerCase(Locale.ROOT).replaceAll("(?<=\\d)_(?=\\d)", "");
    if (word.matches("[-+]?(inf|infinity|nan)")) {
      return Optional.of(
          Double.valueOf(word.replace("nan", "NaN").replaceFirst("inf.*", "Infinity")));
    }
    return word.matches("[-+]?(\\d++\\.?\\d*+|\\.\\d++)(e[-+]?\\d++)?")
        ? Optional.of(Double.valueOf(word))
        : Optional.empty();
  }

  /** Returns the shortest digits that identify a float, in Python's layout. */
  public static String repr(double number) {
    if (!Double.isFinite(number)) {
      return Double.isNaN(number) ? "nan" : number > 0 ? "inf" : "-inf";
    }
    if (number == 0) {
      return Double.toString(number);
    }
    BigDecimal shortest = new BigDecimal(Double.toString(number)).stripTrailingZeros();
    int exponent = shortest.precision() - shortest.scale() - 1;
    if (exponent < -4 || exponent >= 16) {
      return shortest.movePointLeft(exponent).stripTrailingZeros().toPlainString()
          + exponent(exponent);
    }
    return shortest.toPlainString() + (shortest.scale() > 0 ? "" : ".0");
  }

  static String exponent(int exponent) {
    return (exponent < 0 ? "e-" : "e+") + (Math.abs(exponent) < 10 ? "0" : "") + Math.abs(exponent);
  }
}
