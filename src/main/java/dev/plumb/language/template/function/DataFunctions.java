package dev.plumb.language.template.function;

import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.json.JsonReader;
import dev.plumb.value.SharedValues;
import dev.plumb.value.Value;
import dev.plumb.yaml.YamlReader;
import dev.plumb.yaml.YamlWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Functions for data: JSON and YAML, mappings and lists, defaults. */
public final class DataFunctions {

  public static final List<ExpressionFunction> ALL =
      List.of(
          new ExpressionFunction(
              "from_json(text)",
              "Parses JSON.",
              "from_json('{\"a\": 1}').a",
              "1",
              (args, _) ->
                  JsonReader.read(args.get(0).toString())
                      .orElseThrow(
                          () -> new IllegalArgumentException("The text is not one JSON value."))),
          new ExpressionFunction(
              "to_yaml(value)",
              "Converts a value to YAML, with a final newline.",
              "to_yaml({'a': {'b': [1, 'x: y']}})",
              "\"a:\\n  b:\\n    - 1\\n    - \\\"x: y\\\"\\n\"",
              (args, _) -> Value.text(YamlWriter.write(args.get(0)))),
          new ExpressionFunction(
              "from_yaml(text)",
              "Parses YAML.",
              "from_yaml('a: [1, 2]').a",
              "[1,2]",
              (args, _) -> fromYaml(args.get(0).toString())),
          new ExpressionFunction(
              "combine(mapping, other, ...)",
              "Merges mappings; later values of a key override earlier ones. With true as the last"
                  + " argument, nested mappings are merged too.",
              "combine({'a': 1, 'b': {'x': 1}}, {'b': {'y': 2}}, true)",
              "{\"a\":1,\"b\":{\"x\":1,\"y\":2}}",
              (args, _) -> combine(args)),
          new ExpressionFunction(
              "dict2items(mapping, key_name = 'key', value_name = 'value')",
              "Converts a mapping to a list of mappings with key and value.",
              "dict2items({'a': 1})",
              "[{\"key\":\"a\",\"value\":1}]",
              (args, _) ->
                  Value.list(
                      Arguments.mapping(args.get(0)).entrySet().stream()
                          .map(e -> {
                            Map<String, Value> item = new LinkedHashMap<>();
                            item.put(Arguments.text(args, 1, "key"), Value.text(e.getKey()));
                            item.put(Arguments.text(args, 2, "value"), e.getValue());
                            return Value.map(item);
                          })
                          .toList())),
          new ExpressionFunction(
              "items2dict(list, key_name = 'key', value_name = 'value')",
              "Converts a list of mappings with key and value to one mapping.",
              "items2dict([{'key': 'a', 'value': 1}])",
              "{\"a\":1}",
              (args, _) -> fromItems(args)),
          new ExpressionFunction(
              "default(value, otherwise)",
              "Returns the value, or the default if it is missing or empty. FreeMarker's own syntax"
                  + " for missing values is value!otherwise.",
              "default('', 'none')",
              "\"none\"",
              (args, _) -> isEmpty(args.get(0)) ? args.get(1) : args.get(0)),
          new ExpressionFunction(
              "mandatory(value, [message])",
              "Returns the value, or fails with the message if it is missing or empty.",
              "mandatory('value', 'Set the path.')",
              "\"value\"",
              (args, _) -> {
                if (isEmpty(args.get(0))) {
                  throw new IllegalArgumentException(
                      args.size() > 1
                          ? args.get(1).toString()
                          : "The value is mandatory, but is missing or empty.");
                }
                return args.get(0);
              }));

  private DataFunctions() {}

  private static boolean isEmpty(Value value) {
    return value instanceof Value.Null || value.equals(Value.text(""));
  }

  private static Value fromYaml(String text) {
    Diagnostics problems = new Diagnostics();
    Value value =
        YamlReader.readData(new SourceText("the text", text), problems).orElse(Value.nothing());
    if (problems.hasErrors()) {
      throw new IllegalArgumentException(
          "The text is not YAML: " + problems.all().getFirst().detail());
    }
    // Parsed text is data and contains no templates.
    return value.mapTexts(UnaryOperator.identity());
  }

  private static Value combine(List<Value> args) {
    List<Value> mappings = new ArrayList<>(args);
    boolean deep = mappings.getLast() instanceof Value.Bool;
    boolean recursive = deep && mappings.removeLast().equals(Value.bool(true));
    Map<String, Value> all = new LinkedHashMap<>();
    if (!mappings.isEmpty()
        && mappings.getFirst() instanceof Value.Entries first
        && SharedValues.isShared(first)
        && first.keyPlaces().isEmpty()) {
      for (Value each : mappings.subList(1, mappings.size())) {
        Arguments.mapping(each).keySet().forEach(key -> all.computeIfAbsent(key, first.map()::get));
        putAll(all, Arguments.mapping(each), recursive);
      }
      return SharedValues.plus(first, Value.map(all));
    }
    mappings.forEach(each -> putAll(all, Arguments.mapping(each), recursive));
    return SharedValues.share(Value.map(all));
  }

  private static void putAll(Map<String, Value> all, Map<String, Value> more, boolean recursive) {
    more.forEach((key, value) -> {
      if (recursive
          && value instanceof Value.Entries inner
          && all.get(key) instanceof Value.Entries before) {
        Map<String, Value> merged = new LinkedHashMap<>(before.map());
        putAll(merged, inner.map(), true);
        all.put(key, Value.map(merged));
      } else {
        all.put(key, value);
      }
    });
  }

  private static Value fromItems(List<Value> args) {
    Map<String, Value> map = new LinkedHashMap<>();
    for (Value item : Arguments.list(args.getFirst())) {
      map.put(
          Arguments.attribute(item, Arguments.text(args, 1, "key")).toString(),
          Arguments.attribute(item, Arguments.text(args, 2, "value")));
    }
    return Value.map(map);
  }
}
