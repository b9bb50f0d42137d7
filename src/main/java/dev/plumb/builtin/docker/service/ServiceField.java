package dev.plumb.builtin.docker.service;

import dev.plumb.change.Change;
import dev.plumb.json.JsonWriter;
import dev.plumb.value.Value;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A declared field of docker's ServiceSpec.
 *
 * @param name the argument
 * @param path the keys that lead to it
 */
record ServiceField(String name, List<String> path, Kind kind, Value wanted) {

  /** How a field is compared. */
  enum Kind {
    /** Docker leaves out zero, false and what is empty. */
    PLAIN,
    /** Zero and false differ from a missing value, which stands for a default. */
    EXPLICIT,
    /** A list whose order has no meaning. */
    SET,
    /** A set of NAME=VALUE, of which only the names are shown. */
    VARIABLES,
    /** Docker's command line adds a digest to the name. */
    IMAGE
  }

  /** Returns the difference from a ServiceSpec as a change without steps. */
  Optional<Change> difference(Value.Entries spec) {
    Value found = spec;
    for (String key : path) {
      found =
          found instanceof Value.Entries map
              ? map.get(key).orElse(Value.nothing())
              : Value.nothing();
    }
    Value before = comparable(found);
    Value after = comparable(wanted);
    if (before.equals(after)) {
      return Optional.empty();
    }
    return Optional.of(
        kind == Kind.VARIABLES
            ? Change.of(name, names(before, before), names(after, before))
            : Change.of(name, show(before), show(after)));
  }

  /** Returns a ServiceSpec with this field. */
  Value.Entries setIn(Value.Entries spec) {
    return set(spec, path);
  }

  private Value.Entries set(Value.Entries parent, List<String> keys) {
    String key = keys.getFirst();
    // For a new section, the API would take a missing parallelism for "all tasks at once".
    Value.Entries fresh =
        key.equals("UpdateConfig") || key.equals("RollbackConfig")
            ? Value.object("Parallelism", 1)
            : Value.Entries.EMPTY;
    Map<String, Value> all = new LinkedHashMap<>(parent.map());
    all.put(
        key,
        keys.size() == 1
            ? wanted
            : set(
                all.get(key) instanceof Value.Entries child ? child : fresh,
                keys.subList(1, keys.size())));
    return Value.map(all);
  }

  private Value comparable(Value value) {
    return switch (kind) {
      case EXPLICIT -> value;
      case PLAIN -> withoutEmpty(value);
      case SET, VARIABLES ->
          withoutEmpty(value) instanceof Value.Items items
              ? Value.list(
                  items.list().stream().sorted(Comparator.comparing(JsonWriter::write)).toList())
              : Value.nothing();
      case IMAGE ->
          wanted.toString().contains("@")
              ? value
              : Value.text(value.toString().replaceFirst("@.*", ""));
    };
  }

  /** Empty texts within a list or a mapping of labels count; docker keeps them. */
  private static Value withoutEmpty(Value value) {
    if (value instanceof Value.Items items && !items.list().isEmpty()) {
      return Value.list(items.list().stream().map(ServiceField::withoutEmptyFields).toList());
    }
    if (value instanceof Value.Entries entries && !entries.map().isEmpty()) {
      return Value.map(new TreeMap<>(entries.map()));
    }
    return Set.of("null", "\"\"", "0", "0.0", "false", "[]", "{}").contains(JsonWriter.write(value))
        ? Value.nothing()
        : value;
  }

  /**
   * Also within the sections of options, which docker refuses for another type of mount even if
   * they are empty.
   */
  static Value withoutEmptyFields(Value item) {
    if (!(item instanceof Value.Entries entries)) {
      return item;
    }
    Map<String, Value> fields = new TreeMap<>(entries.map());
    fields.replaceAll((key, field) ->
        withoutEmpty(key.matches("\\w+Options|DriverConfig") ? withoutEmptyFields(field) : field));
    fields.values().removeIf(Value.Null.class::isInstance);
    return Value.map(fields);
  }

  private static String show(Value value) {
    return switch (value) {
      case Value.Null _ -> "none";
      case Value.Items _, Value.Entries _ -> JsonWriter.write(value);
      case Value.Text _, Value.Num _, Value.Bool _, Value.Unknown _ -> value.toString();
    };
  }

  /** Returns the names of variables, and marks those that are not among the old ones. */
  private static String names(Value variables, Value old) {
    List<Value> known = old instanceof Value.Items items ? items.list() : List.of();
    return variables instanceof Value.Items items
        ? items.list().stream()
            .map(one ->
                one.toString().split("=", 2)[0] + (known.contains(one) ? "" : " (new value)"))
            .collect(Collectors.joining(", "))
        : "none";
  }
}
