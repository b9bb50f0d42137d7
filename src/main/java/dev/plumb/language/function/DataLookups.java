package dev.plumb.language.function;

import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyOperators;
import dev.plumb.language.function.python.PyRange;
import dev.plumb.language.function.python.PyTuple;
import dev.plumb.language.function.python.Signatures;
import dev.plumb.language.function.python.StringMethods;
import dev.plumb.value.BoundedRegex;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lookups of variables, hosts and combinations of their terms. Each returns a list. */
final class DataLookups {

  static final FunctionFamily FAMILY =
      new FunctionFamily(
          DataLookups::apply,
          """
          list(*) items(*) indexed_items(*) flattened(*) dict(*) nested|cartesian(*) together(*)
          subelements(*) sequence(* **) random_choice(*) vars(* default) varnames(*) env(* default)
          inventory_hostnames(*) merge_variables(* pattern_type initial_value override)
          """);

  private static final Pattern SHORT_SEQUENCE =
      Pattern.compile("(?:(\\d+)-)?(\\d+)(?:/(\\d+))?(?::(.+))?");

  private DataLookups() {}

  private static Object apply(String name, CallArgs args, Surroundings around) {
    List<Object> terms = args.list();
    return switch (name) {
      case "list" -> terms;
      case "items" -> flat(terms);
      case "flattened" -> SequenceFilters.flatten(terms, Long.MAX_VALUE, true);
      case "indexed_items" ->
          SetFilters.zip(
              List.of(new PyRange(0, Integer.MAX_VALUE, 1), flat(terms)), false, Py.NONE);
      case "dict" -> each(flat(terms), term -> MappingFilters.entries(term, "key", "value"));
      case "nested" -> rows(SetFilters.product(lists(terms)));
      case "together" -> rows(SetFilters.zip(lists(terms), true, Py.NONE));
      case "subelements" -> subelements(terms);
      case "sequence" ->
          each(
              terms.isEmpty() && !args.named().isEmpty() ? List.of("") : terms,
              term -> sequence(Py.str(term), args));
      case "random_choice" ->
          terms.isEmpty()
              ? terms
              : List.of(terms.get(ValueFilters.generator(Py.NONE, around).below(terms.size())));
      case "vars" -> each(terms, term -> List.of(variable(Py.string(term), args, around)));
      case "varnames" -> each(terms, term -> names(Py.string(term), around));
      case "env" ->
          each(
              terms,
              term -> List.of(environment(Py.string(term).strip().split("\\s")[0], args, around)));
      case "inventory_hostnames" -> around.hosts(StringMethods.join(",", flat(terms)));
      case "merge_variables" -> each(terms, term -> List.of(merged(Py.string(term), args, around)));
      default -> throw Signatures.unimplemented(name);
    };
  }

  /** Returns the results for all terms as one list. */
  static List<Object> each(List<Object> terms, Function<Object, List<?>> results) {
    List<Object> all = new ArrayList<>();
    terms.forEach(term -> all.addAll(results.apply(term)));
    return all;
  }

  private static List<Object> flat(List<?> terms) {
    return SequenceFilters.flatten(terms, 1, false);
  }

  private static List<List<Object>> lists(List<Object> terms) {
    if (terms.isEmpty()) {
      throw PyError.failure("It requires at least one list.");
    }
    return terms.stream().map(Py::items).toList();
  }

  private static List<Object> rows(List<Object> tuples) {
    return each(tuples, row -> List.of(flat(Py.items(row))));
  }

  private static Object variable(String name, CallArgs args, Surroundings around) {
    Object value = around.variable(name);
    return value != null
        ? value
        : args.has("default")
            ? args.get("default")
            : PyError.undefined(() -> "There is no variable \"" + name + "\".");
  }

  private static Object environment(String name, CallArgs args, Surroundings around) {
    return around.controller().env(name).map(Object.class::cast).orElse(args.get("default", ""));
  }

  private static List<String> names(String regex, Surroundings around) {
    // Roles ask for hundreds of former names, one by one, among thousands of variables.
    if (regex.matches("\\^\\w+\\$")
        && around.variable(regex.substring(1, regex.length() - 1)) == null) {
      return List.of();
    }
    Pattern pattern = RegexFilters.search(regex, "", CallArgs.of(), Matcher::pattern);
    return around.variables().stream()
        .filter(name -> BoundedRegex.matcher(pattern, name).find() && around.variable(name) != null)
        .toList();
  }

  private static List<Object> subelements(List<Object> terms) {
    if (terms.size() < 2 || terms.size() > 3) {
      throw PyError.failure(
          "It requires a list, a key and optionally a mapping with skip_missing.");
    }
    boolean skipsMissing =
        terms.size() == 3
            && ValueFilters.asBoolean(Py.mapping(terms.get(2)).getOrDefault("skip_missing", false))
                .orElse(false);
    Object given = terms.getFirst();
    if (isSkipped(given)) {
      return List.of();
    }
    List<Object> elements =
        Py.list(given instanceof Map<?, ?> map ? List.copyOf(map.values()) : given);
    elements.removeIf(DataLookups::isSkipped);
    List<String> path = List.of(Py.string(terms.get(1)).split("\\."));
    return each(
        MappingFilters.subelements(elements, path, skipsMissing),
        pair ->
            List.of(
                PyTuple.of(without(Py.items(pair).getFirst(), path), Py.items(pair).getLast())));
  }

  private static boolean isSkipped(Object result) {
    return result instanceof Map<?, ?>
        && !Py.mapping(result).getOrDefault("skipped", false).equals(false);
  }

  /** Unlike the filter, the lookup removes the list from its element. */
  private static Object without(Object element, List<String> path) {
    Map<Object, Object> copy = new LinkedHashMap<>(Py.mapping(element));
    copy.computeIfPresent(
        path.getFirst(),
        (_, inner) -> path.size() == 1 ? null : without(inner, path.subList(1, path.size())));
    return copy;
  }

  private static List<Object> sequence(String written, CallArgs args) {
    Matcher brief = SHORT_SEQUENCE.matcher(written);
    Map<String, Object> named = new LinkedHashMap<>(args.named());
    List<String> names = List.of("start", "end", "stride", "format", "count");
    for (int i = 1; i <= 4 && brief.matches(); i++) {
      if (brief.group(i) != null) {
        named.put(names.get(i - 1), brief.group(i));
      }
    }
    LookupTerm term =
        LookupTerm.of(
            brief.matches() ? "" : written,
            new CallArgs(List.of(), named),
            names.toArray(String[]::new));
    if (!term.key().isEmpty() || term.options().has("count") == term.options().has("end")) {
      throw PyError.failure("It requires either \"end\" or \"count\", as in \"start=1 end=5\".");
    }
    long start = term.integer("start", 1);
    long stride = term.integer("stride", 1);
    long end = term.integer("end", start + term.integer("count", 0) * stride - 1);
    if (stride == 0 || term.integer("count", 1) == 0) {
      return List.of();
    }
    if (Long.signum(end - start) == -Long.signum(stride)) {
      throw PyError.failure("The stride must lead from the start to the end.");
    }
    String format = term.options().string("format", "%d");
    return each(
        Py.items(new PyRange(start, end + Long.signum(stride), stride)),
        number -> List.of(PyOperators.binary("%", format, number)));
  }

  private static Object merged(String pattern, CallArgs args, Surroundings around) {
    String regex =
        switch (args.string("pattern_type", "regex")) {
          case "prefix" -> "^" + RegexFilters.escape(pattern);
          case "suffix" -> RegexFilters.escape(pattern) + "$";
          default -> pattern;
        };
    Stream<Object> values =
        names(regex, around).stream().sorted().map(name -> variable(name, args, around));
    return Stream.concat(
            Stream.of(args.get("initial_value", Py.NONE)).filter(value -> value != Py.NONE), values)
        .reduce((a, b) -> merge(a, b, args.string("override", "error").equals("error")))
        .orElse(Py.NONE);
  }

  private static Object merge(Object old, Object added, boolean refusesOverride) {
    if (old instanceof List<?> || added instanceof List<?>) {
      return PyOperators.binary("+", old, added);
    }
    Map<Object, Object> all = new LinkedHashMap<>(Py.mapping(old));
    Py.mapping(added)
        .forEach((key, value) ->
            all.merge(
                key,
                value,
                (before, _) -> {
                  if (!Py.isHashable(value) && Py.typeName(before).equals(Py.typeName(value))) {
                    return merge(before, value, refusesOverride);
                  }
                  if (refusesOverride && !Py.equal(before, value)) {
                    throw PyError.failure("Several variables set the key " + Py.repr(key) + ".");
                  }
                  return value;
                }));
    return all;
  }
}
