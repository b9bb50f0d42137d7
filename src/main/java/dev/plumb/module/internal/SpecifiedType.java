package dev.plumb.module.internal;

import dev.plumb.value.Value;
import java.util.Locale;

/** The types of {@code argument_specs.yml}, with Ansible's leniency. */
public final class SpecifiedType {

  private SpecifiedType() {}

  /** Returns whether a value has a type. Every value has an unknown one. */
  public static boolean fits(String type, Value value) {
    String text = value.toString().strip();
    boolean scalar = value.isScalar();
    return switch (type) {
      case "int" -> scalar && text.matches("[+-]?[0-9]+");
      case "float" -> scalar && text.matches("[+-]?([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE][+-]?[0-9]+)?");
      case "bool" -> scalar && isBool(text);
      case "list" -> value instanceof Value.Items || scalar;
      case "dict" -> value instanceof Value.Entries;
      case "str", "path", "bytes", "bits" -> scalar;
      default -> true;
    };
  }

  private static boolean isBool(String text) {
    return text.toLowerCase(Locale.ROOT).matches("true|false|yes|no|on|off|1|0|y|n|t|f");
  }

  /** Returns what messages call a type: {@code "an integer"}. */
  public static String words(String type) {
    return switch (type) {
      case "int" -> "an integer";
      case "float" -> "a number";
      case "bool" -> "true or false";
      case "list" -> "a list";
      case "dict" -> "a mapping";
      case "path" -> "a path";
      case "raw" -> "any value";
      default -> "a string";
    };
  }
}
