package dev.plumb.language.function;

import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyNumbers;
import dev.plumb.language.function.python.PyOperators;
import dev.plumb.language.function.python.PyTuple;
import dev.plumb.language.function.python.Signatures;
import dev.plumb.language.function.python.SizeLimit;
import dev.plumb.language.function.python.StringMethods;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Filters that select, order and divide the items of a list. */
final class SequenceFilters {

  static final FunctionFamily FAMILY =
      new FunctionFamily(
          SequenceFilters::apply,
          """
          first(value) last(value) reverse(value) join(value d attribute) sum(value attribute start)
          min(value case_sensitive attribute) max(value case_sensitive attribute)
          sort(value reverse case_sensitive attribute) unique(value case_sensitive attribute)
          groupby(value attribute default case_sensitive) batch(value linecount fill_with)
          slice(value slices fill_with) flatten(value levels skip_nulls) map(value * **)
          select(value * **) reject(value * **) selectattr(value * **) rejectattr(value * **)
          """);

  private SequenceFilters() {}

  private static Object apply(String name, CallArgs args, Surroundings around) {
    Object value = args.get("value");
    if (name.equals("map") || name.matches("(select|reject).*")) {
      Map<String, Object> named = new LinkedHashMap<>(args.named());
      named.remove("value");
      CallArgs rest = new CallArgs(args.list(), named);
      List<Object> items = Py.truth(value) ? Py.items(value) : List.of();
      return name.equals("map") ? map(items, rest, around) : select(name, items, rest, around);
    }
    List<Object> items = Py.items(value);
    Object attribute = args.get("attribute", Py.NONE);
    UnaryOperator<Object> key = item -> folded(attribute(item, attribute), args);
    return switch (name) {
      case "first" -> items.isEmpty() ? empty() : items.getFirst();
      case "last" -> items.isEmpty() ? empty() : items.getLast();
      case "reverse" ->
          value instanceof String
              ? StringMethods.join("", items.reversed())
              : Py.list(items.reversed());
      case "join" ->
          StringMethods.join(
              Py.str(args.get("d", "")),
              items.stream().map(item -> attribute(item, attribute)).toList());
      case "sum" ->
          items.stream()
              .map(item -> attribute(item, attribute))
              .reduce(args.get("start", 0L), (a, b) -> PyOperators.binary("+", a, b));
      case "min", "max" -> {
        int sign = name.equals("min") ? -1 : 1;
        yield items.stream()
            .reduce((best, next) ->
                sign * Py.compare(key.apply(next), key.apply(best)) > 0 ? next : best)
            .orElseGet(SequenceFilters::empty);
      }
      case "sort" -> {
        List<?> paths =
            attribute instanceof String text ? List.of(text.split(",")) : List.of(attribute);
        yield sorted(
            items,
            item -> paths.stream().map(path -> folded(attribute(item, path), args)).toList(),
            args.flag("reverse"));
      }
      case "unique" -> SetFilters.distinct(items, key);
      case "groupby" -> groups(items, args);
      case "batch" -> batches(items, SizeLimit.width(args.integer("linecount")), args);
      case "slice" -> columns(items, SizeLimit.width(args.integer("slices")), args);
      case "flatten" ->
          flatten(
              items,
              args.has("levels") ? (long) PyNumbers.real(args.get("levels")) : Long.MAX_VALUE,
              args.flag("skip_nulls", true));
      default -> throw Signatures.unimplemented(name);
    };
  }

  private static PyError empty() {
    return PyError.undefined(() -> "The list is empty, so it has no such item.");
  }

  /** Returns the value at a path such as {@code a.0.b}; the item itself for none. */
  static Object attribute(Object item, Object path) {
    if (!(path instanceof String text)) {
      return path == Py.NONE ? item : PyOperators.item(item, path);
    }
    Object value = item;
    for (String step : text.split("\\.", -1)) {
      boolean index =
          !step.isEmpty() && step.length() < 18 && step.chars().allMatch(Character::isDigit);
      value = PyOperators.item(value, index ? (Object) Long.valueOf(step) : step);
    }
    return value;
  }

  private static Object attributeOrDefault(Object item, CallArgs args) {
    Object found = attribute(item, args.get("attribute"));
    return found instanceof PyError error && error.isUndefined() && args.has("default")
        ? args.get("default")
        : found;
  }

  /** Returns a string in lower case, unless the filter is asked to distinguish cases. */
  static Object folded(Object value, CallArgs args) {
    return value instanceof String text && !args.flag("case_sensitive")
        ? text.toLowerCase(Locale.ROOT)
        : value;
  }

  static List<Object> sorted(List<Object> items, UnaryOperator<Object> key, boolean reverse) {
    Comparator<Map.Entry<Object, Object>> order = Map.Entry.comparingByKey(Py::compare);
    return items.stream()
        .map(item -> Map.entry(key.apply(item), item))
        .sorted(reverse ? order.reversed() : order)
        .map(Map.Entry::getValue)
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private static List<Object> map(List<Object> items, CallArgs args, Surroundings around) {
    List<Object> mapped = new ArrayList<>();
    if (items.isEmpty()) {
      return mapped;
    }
    UnaryOperator<Object> function;
    if (args.list().isEmpty()) {
      CallArgs bound = args.bind("attribute", "default");
      function = item -> attributeOrDefault(item, bound);
    } else {
      function =
          FunctionLibrary.forItems(
              JinjaPlugins.Kind.FILTER, Py.string(args.list().getFirst()), args.from(1), around);
    }
    for (Object item : items) {
      around.countStep();
      mapped.add(function.apply(item));
    }
    return mapped;
  }

  private static List<Object> select(
      String name, List<Object> items, CallArgs args, Surroundings around) {
    int test = name.endsWith("attr") ? 1 : 0;
    if (args.list().size() < test) {
      throw PyError.failure("It requires the name of an attribute.");
    }
    CallArgs rest = args.from(Math.min(test + 1, args.list().size()));
    UnaryOperator<Object> answer =
        args.list().size() == test || items.isEmpty()
            ? UnaryOperator.identity()
            : FunctionLibrary.forItems(
                JinjaPlugins.Kind.TEST, Py.string(args.list().get(test)), rest, around);
    boolean selects = name.startsWith("select");
    List<Object> selected = new ArrayList<>();
    for (Object item : items) {
      around.countStep();
      Object value = test == 0 ? item : attribute(item, args.list().getFirst());
      if (Py.truth(answer.apply(value)) == selects) {
        selected.add(item);
      }
    }
    return selected;
  }

  private static List<Object> groups(List<Object> items, CallArgs args) {
    UnaryOperator<Object> key = item -> folded(attributeOrDefault(item, args), args);
    List<Object> groups = new ArrayList<>();
    List<Object> members = new ArrayList<>();
    for (Object item : sorted(items, key, false)) {
      if (members.isEmpty() || !Py.equal(key.apply(members.getFirst()), key.apply(item))) {
        members = new ArrayList<>();
        groups.add(
            new PyTuple(
                List.of(attributeOrDefault(item, args), members), List.of("grouper", "list")));
      }
      members.add(item);
    }
    return groups;
  }

  private static List<Object> batches(List<Object> items, int size, CallArgs args) {
    if (size == 0) {
      throw PyError.failure("The size must be positive.");
    }
    List<Object> batches = new ArrayList<>();
    for (int from = 0; from < items.size(); from += size) {
      List<Object> batch = Py.list(items.subList(from, Math.min(items.size(), from + size)));
      while (args.has("fill_with") && batch.size() < size) {
        batch.add(args.get("fill_with"));
      }
      batches.add(batch);
    }
    return batches;
  }

  private static List<Object> columns(List<Object> items, int count, CallArgs args) {
    int longer = items.size() % count;
    List<Object> columns = new ArrayList<>();
    int from = 0;
    for (int i = 0; i < count; i++) {
      int to = from + items.size() / count + (i < longer ? 1 : 0);
      List<Object> column = Py.list(items.subList(from, to));
      if (i >= longer && args.has("fill_with")) {
        column.add(args.get("fill_with"));
      }
      columns.add(column);
      from = to;
    }
    return columns;
  }

  static List<Object> flatten(List<?> items, long levels, boolean skipsNulls) {
    List<Object> flat = new ArrayList<>();
    for (Object item : items) {
      if (Py.used(item) instanceof List<?> inner && levels > 0) {
        flat.addAll(flatten(inner, levels - 1, skipsNulls));
      } else if (!skipsNulls || !(item == Py.NONE || "None".equals(item) || "null".equals(item))) {
        flat.add(item);
      }
      SizeLimit.items(flat.size());
    }
    return flat;
  }
}
