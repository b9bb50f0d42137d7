package dev.plumb.cli.doc;

import static dev.plumb.value.Value.object;

import dev.plumb.tool.lint.Setting;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The JSON Schema of YAML inventories. */
final class InventorySchema {

  private static final List<String> MAPPING = List.of("object", "null");

  private InventorySchema() {}

  /**
   * @param settings the variables that the roles of the project describe
   */
  static Value schema(Map<String, Setting> settings) {
    Value.Entries vars =
        object(
            "description",
            "Variables.",
            "type",
            MAPPING,
            "propertyNames",
            object("pattern", "^[A-Za-z_][A-Za-z0-9_]*$"));
    Value group =
        object(
            "hosts", map("Hosts, each with its variables.", ref("vars")),
            "children", map("Groups within this one.", ref("group")),
            "vars", ref("vars"));
    return object(
        "$schema", "http://json-schema.org/draft-07/schema#",
        "title", "plumb inventory",
        "type", "object",
        "additionalProperties", ref("group"),
        "definitions",
            object(
                "vars",
                settings.isEmpty()
                    ? vars
                    : vars.overriddenBy(object("properties", properties(settings))),
                "group",
                object("type", MAPPING, "properties", group, "additionalProperties", false)));
  }

  /** Returns the settings as properties. A value can always be a template, or nothing. */
  private static Value properties(Map<String, Setting> settings) {
    Map<String, Value> all = new LinkedHashMap<>();
    settings.forEach((name, setting) ->
        all.put(name, of(setting).overriddenBy(object("description", setting.description()))));
    return Value.map(all);
  }

  private static Value.Entries of(Setting setting) {
    List<Value> forms = new ArrayList<>();
    setting.types().forEach(type -> forms.addAll(forms(type, setting)));
    if (!setting.also().isEmpty()) {
      forms.add(object("enum", setting.also()));
    }
    forms.add(text("\\$\\{|<#|\\{[{%]"));
    forms.add(object("type", "null"));
    return object("anyOf", forms);
  }

  private static List<Value> forms(String type, Setting setting) {
    Value number = object("type", "number");
    return switch (type) {
      case "int" -> List.of(object("type", "integer"), text("^[+-]?[0-9]+$"));
      case "float" -> List.of(number, text("^[+-]?[0-9.]+$"));
      case "duration" -> List.of(number, text("^([0-9.]+(ms|[hms])?)$|^([0-9]+(ms|[hms]))+$"));
      case "bool" ->
          List.of(
              object("type", "boolean"),
              object("enum", List.of("true", "false", "yes", "no", "on", "off", 1, 0)));
      case "list" -> List.of(object("type", "array", "items", of(setting.element())));
      case "dict" ->
          List.of(
              setting.keys().isEmpty()
                  ? object("type", "object")
                  : object(
                      "type",
                      "object",
                      "properties",
                      properties(setting.keys()),
                      "additionalProperties",
                      false));
      case "str", "path" ->
          List.of(
              setting.choices().isEmpty()
                  ? object("type", List.of("string", "number", "boolean"))
                  : object("enum", setting.choices()));
      default -> List.of(object());
    };
  }

  private static Value text(String pattern) {
    return object("type", "string", "pattern", pattern);
  }

  private static Value map(String description, Value of) {
    return object("description", description, "type", MAPPING, "additionalProperties", of);
  }

  private static Value ref(String name) {
    return object("$ref", "#/definitions/" + name);
  }
}
