package dev.plumb.language.function;

import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.CollectionMethods;
import dev.plumb.language.function.python.LazyDict;
import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyOperators;
import dev.plumb.language.function.python.PyTuple;
import dev.plumb.language.function.python.Signatures;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Filters that make, merge and query mappings. */
final class MappingFilters {

  static final FunctionFamily FAMILY =
      new FunctionFamily(
          MappingFilters::apply,
          """
          items(value) dictsort(value case_sensitive by reverse) dict2items(value key_name value_name)
          items2dict(value key_name value_name) combine(* recursive list_merge)
          extract(value container morekeys) subelements(value subelements skip_missing)
          rekey_on_member(value key duplicates) json_query(value expr) dict(value) dict_kv(value key)
          groupby_as_dict(value attribute) lists_mergeby(* recursive list_merge) counter(value)
          """);

  private static final List<String> LIST_MERGES =
      List.of("replace", "keep", "append", "prepend", "append_rp", "prepend_rp");

  private MappingFilters() {}

  private static Object apply(String name, CallArgs args, Surroundings around) {
    Object value = args.get("value", Py.NONE);
    Object keyName = args.get("key_name", "key");
    Object valueName = args.get("value_name", "value");
    return switch (name) {
      case "items" -> Py.pairs(value);
      case "dictsort" -> {
        long by = List.of("key", "value").indexOf(args.string("by", "key"));
        if (by < 0) {
          throw PyError.failure("It sorts by \"key\" or \"value\".");
        }
        yield SequenceFilters.sorted(
            Py.pairs(value),
            pair -> SequenceFilters.folded(PyOperators.item(pair, by), args),
            args.flag("reverse"));
      }
      case "dict2items" -> entries(value, keyName, valueName);
      case "items2dict" -> {
        Map<Object, Object> map = Py.dict();
        for (Object item : Py.items(list(value))) {
          map.put(Py.key(required(item, keyName)), required(item, valueName));
        }
        yield map;
      }
      case "combine" ->
          SequenceFilters.flatten(SequenceFilters.flatten(args.list(), 1, true), 0, true)
              .reversed()
              .stream()
              .reduce((strong, weak) ->
                  merge(weak, strong, args.flag("recursive"), args.string("list_merge", "replace")))
              .orElseGet(Py::dict);
      case "extract" -> {
        Object more = args.has("morekeys") ? args.get("morekeys") : List.of();
        Object found = PyOperators.item(args.get("container"), value);
        for (Object key : more instanceof List<?> keys ? keys : List.of(more)) {
          found = PyOperators.item(found, key);
        }
        yield found;
      }
      case "subelements" -> subelements(value, args.get("subelements"), args.flag("skip_missing"));
      case "rekey_on_member" ->
          byMember(elements(value), args.get("key"), args.string("duplicates", "error"));
      case "groupby_as_dict" -> byMember(Py.items(list(value)), args.get("attribute"), "error");
      case "json_query" -> JmesPathQuery.search(args.string("expr"), value);
      case "dict" -> CollectionMethods.dict(CallArgs.of(value));
      case "dict_kv" -> Py.dict(args.get("key"), value);
      case "lists_mergeby" -> mergeBy(args);
      case "counter" -> {
        Map<Object, Object> counts = Py.dict();
        Py.items(value)
            .forEach(item -> counts.merge(Py.key(item), 1L, (a, _) -> Py.integer(a) + 1));
        yield counts;
      }
      default -> throw Signatures.unimplemented(name);
    };
  }

  private static Object list(Object value) {
    if (!(value instanceof List<?>)) {
      throw PyError.expected("a list", value);
    }
    return value;
  }

  private static List<Object> elements(Object value) {
    return value instanceof Map<?, ?> map ? new ArrayList<>(map.values()) : Py.items(list(value));
  }

  private static Object required(Object item, Object key) {
    Object found =
        item instanceof List<?> ? PyOperators.item(item, key) : Py.mapping(item).get(key);
    if (found == null) {
      throw PyError.failure("An item has no key " + Py.repr(key) + ".");
    }
    return Py.used(found);
  }

  static List<Object> entries(Object mapping, Object keyName, Object valueName) {
    List<Object> entries = new ArrayList<>();
    Py.mapping(mapping).forEach((key, item) -> entries.add(Py.dict(keyName, key, valueName, item)));
    return entries;
  }

  /** Returns a new mapping in which the values of {@code strong} override those of {@code weak}. */
  static Map<Object, Object> merge(Object weak, Object strong, boolean recursive, String lists) {
    if (!LIST_MERGES.contains(lists)) {
      throw PyError.failure(
          "\"list_merge\" must be one of " + String.join(", ", LIST_MERGES) + ".");
    }
    Map<Object, Object> all = LazyDict.copy(Py.mapping(weak));
    if (!lists.equals("replace") && Py.equal(weak, strong)) {
      return all;
    }
    Py.mapping(strong)
        .forEach((key, value) ->
            all.merge(
                key,
                value,
                (old, _) ->
                    switch (old) {
                      case Map<?, ?> _ when recursive && value instanceof Map<?, ?> ->
                          merge(old, value, true, lists);
                      case List<?> before when value instanceof List<?> added ->
                          mergeLists(before, added, lists);
                      default -> value;
                    }));
    return all;
  }

  private static Object mergeLists(List<?> before, List<?> added, String how) {
    if (how.equals("replace") || how.equals("keep")) {
      return how.equals("keep") ? before : added;
    }
    List<Object> all = Py.list(before);
    if (how.endsWith("_rp")) {
      all.removeIf(item -> Py.contains(added, item));
    }
    all.addAll(how.startsWith("append") ? all.size() : 0, added);
    return all;
  }

  /** Returns pairs of an element and each item of the list at a path in it. */
  static List<Object> subelements(Object elements, Object path, boolean skipsMissing) {
    List<?> steps = path instanceof String text ? List.of(text.split("\\.")) : Py.items(list(path));
    List<Object> pairs = new ArrayList<>();
    for (Object element : elements(elements)) {
      Object found = element;
      for (Object step : steps) {
        if (skipsMissing && !Py.mapping(found).containsKey(step)) {
          found = List.of();
          break;
        }
        found = required(found, step);
      }
      Py.items(list(found)).forEach(item -> pairs.add(PyTuple.of(element, item)));
    }
    return pairs;
  }

  private static Object byMember(List<Object> items, Object member, String duplicates) {
    if (!duplicates.matches("error|overwrite")) {
      throw PyError.failure("\"duplicates\" must be error or overwrite.");
    }
    Map<Object, Object> map = Py.dict();
    for (Object item : items) {
      Object key = Py.key(required(Py.mapping(item), member));
      if (map.put(key, item) != null && duplicates.equals("error")) {
        throw PyError.failure("Several items have the key " + Py.repr(key) + ".");
      }
    }
    return map;
  }

  private static Object mergeBy(CallArgs args) {
    Object member = Py.string(args.list().getLast());
    Map<Object, Object> merged = Py.dict();
    for (Object item :
        SequenceFilters.flatten(args.list().subList(0, args.list().size() - 1), 2, false)) {
      if (Py.mapping(item).containsKey(member)) {
        merged.merge(
            Py.key(required(item, member)),
            item,
            (weak, strong) ->
                merge(weak, strong, args.flag("recursive"), args.string("list_merge", "replace")));
      }
    }
    return SequenceFilters.sorted(elements(merged), item -> required(item, member), false);
  }
}
