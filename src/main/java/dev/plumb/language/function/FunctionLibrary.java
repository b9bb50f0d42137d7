package dev.plumb.language.function;

import dev.plumb.diagnostic.DidYouMean;
import dev.plumb.diagnostic.Unsupported;
import dev.plumb.language.function.JinjaPlugins.Kind;
import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyRange;
import dev.plumb.language.function.python.PyValues;
import dev.plumb.value.Bytes;
import dev.plumb.value.Redaction;
import dev.plumb.value.Value;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Calls filters, tests and lookups by name. A failure is returned as a {@link PyError}. */
public final class FunctionLibrary {

  private static final List<FunctionFamily> FILTERS =
      List.of(
          ValueFilters.FAMILY,
          StringFilters.FAMILY,
          SequenceFilters.FAMILY,
          SetFilters.FAMILY,
          MappingFilters.FAMILY,
          NumberFilters.FAMILY,
          RegexFilters.FAMILY,
          EncodingFilters.FAMILY,
          PathFilters.FAMILY,
          MarkupFilters.FAMILY,
          AddressFilters.FAMILY);

  private static final List<FunctionFamily> TESTS = List.of(ValueTests.FAMILY, AnsibleTests.FAMILY);

  private static final List<FunctionFamily> LOOKUPS =
      List.of(DataLookups.FAMILY, FileLookups.FAMILY);

  private static final List<String> COLLECTIONS =
      List.of(
          "ansible.builtin.",
          "ansible.legacy.",
          "ansible.utils.",
          "ansible.netcommon.",
          "community.general.");

  /** These filters pass on the undefined items of a list; all others fail on them. */
  private static final Set<String> SKIPS_ITEMS =
      Set.of(
          "map",
          "select",
          "reject",
          "selectattr",
          "rejectattr",
          "length",
          "count",
          "first",
          "last");

  private FunctionLibrary() {}

  private static List<FunctionFamily> families(Kind kind) {
    return switch (kind) {
      case FILTER -> FILTERS;
      case TEST -> TESTS;
      case LOOKUP -> LOOKUPS;
    };
  }

  public static Set<String> names(Kind kind) {
    Set<String> names = new TreeSet<>();
    families(kind).forEach(family -> names.addAll(family.signatures().names()));
    return names;
  }

  public static boolean has(Kind kind, String name) {
    return family(kind, shortName(name)).isPresent();
  }

  private static Optional<FunctionFamily> family(Kind kind, String name) {
    for (FunctionFamily family : families(kind)) {
      if (family.has(name)) {
        return Optional.of(family);
      }
    }
    return Optional.empty();
  }

  static String shortName(String name) {
    if (name.indexOf('.') < 0) {
      return name;
    }
    for (String collection : COLLECTIONS) {
      if (name.startsWith(collection)) {
        return name.substring(collection.length());
      }
    }
    return name;
  }

  public static Object filter(String name, Object value, CallArgs args, Surroundings around) {
    CallArgs all = withInput(value, args);
    if (ValueFilters.acceptsUndefined(shortName(name))) {
      return call(Kind.FILTER, name, all, around);
    }
    Optional<Object> error = all.error();
    if (error.isEmpty()
        && value instanceof List<?> list
        && !(value instanceof PyRange)
        && !SKIPS_ITEMS.contains(shortName(name))) {

      around.countItems(list);
      error = CallArgs.of(list.toArray()).error();
    }
    if (error.isEmpty() && shortName(name).equals("mask_secrets")) {
      // Its placeholder must not become a secret.
      return call(Kind.FILTER, name, all, around);
    }
    return error.orElseGet(() -> derived(all.all(), call(Kind.FILTER, name, all, around), around));
  }

  /**
   * Calls a built-in filter for another language, whose first argument is the input.
   *
   * @throws PyError if the filter fails
   */
  public static Object builtIn(String name, CallArgs args, Surroundings around) {
    return Py.used(guarded(() -> family(Kind.FILTER, name).orElseThrow().call(name, args, around)));
  }

  public static Object test(String name, Object value, CallArgs args, Surroundings around) {
    CallArgs all = withInput(value, args);
    boolean answers =
        value instanceof PyError error
            && error.isUndefined()
            && ValueTests.acceptsUndefined(shortName(name));
    Object result =
        all.error().filter(_ -> !answers).orElseGet(() -> call(Kind.TEST, name, all, around));
    return result instanceof PyError ? result : Py.truth(result);
  }

  /** Returns a filter or a test for the items of a list. A built-in one is found and bound once. */
  static UnaryOperator<Object> forItems(
      Kind kind, String name, CallArgs args, Surroundings around) {
    UnaryOperator<Object> usual =
        item ->
            kind == Kind.TEST ? test(name, item, args, around) : filter(name, item, args, around);
    Optional<UnaryOperator<Object>> bound =
        family(kind, shortName(name))
            .filter(_ -> args.error().isEmpty() && preceding(kind, name, around).isEmpty())
            .flatMap(family -> family.bind(shortName(name), withInput(Py.NONE, args), around));
    if (bound.isEmpty() || ValueFilters.acceptsUndefined(shortName(name))) {
      return usual;
    }
    List<Object> inputs = withInput(Py.NONE, args).all();
    return item -> {
      if (item instanceof PyError || item instanceof List<?>) {
        return usual.apply(item);
      }
      Object result;
      try {
        result = guarded(() -> bound.get().apply(item));
      } catch (PyError error) {
        return error.in(kind.word(), name);
      }
      inputs.set(0, item);
      return kind == Kind.TEST ? result : derived(inputs, result, around);
    };
  }

  private static CallArgs withInput(Object value, CallArgs args) {
    List<Object> list = new ArrayList<>(args.list().size() + 1);
    list.add(value);
    list.addAll(args.list());
    return new CallArgs(list, args.named());
  }

  /** Returns the list that a lookup yields. */
  public static Object lookup(String name, CallArgs args, Surroundings around) {
    // The default of "env" may be undef().
    CallArgs checked = shortName(name).equals("env") ? new CallArgs(args.list(), Map.of()) : args;
    return checked.error().orElseGet(() -> call(Kind.LOOKUP, name, args, around));
  }

  /**
   * Returns the items of a loop {@code with_NAME}.
   *
   * @param kind the directory in which {@code first_found} searches first
   */
  public static Object loop(String name, Object terms, String kind, Surroundings around) {
    List<Object> list = terms instanceof List<?> ? Py.items(terms) : List.of(terms);
    return shortName(name).equals("first_found")
        ? guarded(() ->
            FileLookups.firstFound(new CallArgs(Py.items(defined(list)), Map.of()), kind, around))
        : lookup(name, new CallArgs(list, Map.of()), around);
  }

  /** {@code with_first_found} skips the names that need an undefined variable. */
  private static Object defined(Object value) {
    return switch (value) {
      case List<?> list ->
          list.stream()
              .filter(item -> !(item instanceof PyError error && error.isUndefined()))
              .map(FunctionLibrary::defined)
              .toList();
      case Map<?, ?> map -> {
        Map<Object, Object> copy = new LinkedHashMap<>(map);
        copy.replaceAll((_, item) -> defined(item));
        yield copy;
      }
      default -> value;
    };
  }

  private static Object call(Kind kind, String name, CallArgs args, Surroundings around) {
    String plain = shortName(name);
    try {
      Optional<Object> result =
          guarded(() ->
              family(kind, plain)
                  .map(family ->
                      preceding(kind, name, around)
                          .flatMap(own -> plugin(own, kind, name, args, around))
                          .orElseGet(() -> family.call(plain, args, around)))
                  .or(() ->
                      around
                          .plugins()
                          .flatMap(plugins -> plugin(plugins, kind, name, args, around))));
      return result.orElseGet(() -> PyError.failure(unknown(kind, name, around.plugins())));
    } catch (PyError error) {
      return error.in(kind.word(), name);
    }
  }

  private static Optional<JinjaPlugins> preceding(Kind kind, String name, Surroundings around) {
    return around.pluginPrecedes(kind, name) ? around.plugins() : Optional.empty();
  }

  private static Optional<Object> plugin(
      JinjaPlugins plugins, Kind kind, String name, CallArgs args, Surroundings around) {
    around.varying().notePlugin();
    Map<String, Value> named = new LinkedHashMap<>();
    args.named().forEach((key, value) -> named.put(key, PyValues.toValue(value)));
    List<Value> list = args.list().stream().map(PyValues::toValue).toList();
    return (kind == Kind.LOOKUP
            ? plugins.lookup(name, list, named, around)
            : plugins.callInContext(kind, name, list, named, around))
        .map(PyValues::of);
  }

  /** Returns the sentences about a name that nothing provides. */
  public static String unknown(Kind kind, String name, Optional<JinjaPlugins> plugins) {
    return "%s%s %s"
        .formatted(
            Unsupported.noFunction(kind.word(), name),
            DidYouMean.suggestion(shortName(name), names(kind)),
            plugins.map(each -> each.missing(kind, name)).orElse(""))
        .strip();
  }

  /** Throws what the JDK and plumb's functions refuse as a {@link PyError}. */
  public static <T> T guarded(Supplier<T> work) {
    try {
      return work.get();
    } catch (LookupException e) {
      throw PyError.lookupFailure(String.valueOf(e.getMessage()));
    } catch (IllegalArgumentException | ArithmeticException | DateTimeException e) {
      String message = String.valueOf(e.getMessage());
      throw PyError.failure(message + (message.endsWith(".") || message.contains("\n") ? "" : "."));
    }
  }

  /** Returns a result, which is a secret from now on if it was made of one. */
  public static Object derived(List<Object> inputs, Object result, Surroundings around) {
    Redaction redaction = around.redaction();
    for (Object input : inputs) {
      Object plain = input instanceof Bytes bytes ? bytes.text() : input;
      if (plain instanceof String text && redaction.isSecret(text)) {
        register(result, redaction.derivedFrom(text));
      }
    }
    return result;
  }

  private static void register(Object value, Consumer<String> secrets) {
    switch (value) {
      case String text -> secrets.accept(text);
      case List<?> list -> list.forEach(item -> register(item, secrets));
      case Map<?, ?> map -> map.values().forEach(item -> register(item, secrets));
      default -> {}
    }
  }
}
