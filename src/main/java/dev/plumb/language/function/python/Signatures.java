package dev.plumb.language.function.python;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The names and parameters of a family of functions. */
public final class Signatures {

  private static final Pattern BLANKS = Pattern.compile("\\s+");

  private record Declared(String name, List<String> parameters) {}

  private final Map<String, Declared> byName = new HashMap<>();

  /**
   * @param table entries such as {@code default|d(value boolean)}, separated by white space: the
   *     name, its aliases, and the parameters as for {@link CallArgs#bind}
   */
  public Signatures(String table) {
    for (String entry : table.strip().split("\\)\\s*")) {
      int open = entry.indexOf('(');
      String[] names = entry.substring(0, open).split("\\|");
      String parameters = entry.substring(open + 1);
      Declared declared =
          new Declared(
              names[0], parameters.isEmpty() ? List.of() : List.of(BLANKS.split(parameters)));
      for (String name : names) {
        byName.put(name, declared);
      }
    }
  }

  public Set<String> names() {
    return byName.keySet();
  }

  /** Calls an implementation with the first name of a function and its bound arguments. */
  public Object call(String name, CallArgs args, BiFunction<String, CallArgs, Object> body) {
    Declared declared = Objects.requireNonNull(byName.get(name), name);
    return body.apply(declared.name(), args.bind(declared.parameters()));
  }

  /** Returns null if there is no such function. */
  public @Nullable PyCallable method(String name, BiFunction<String, CallArgs, Object> body) {
    return byName.containsKey(name) ? args -> call(name, args, body) : null;
  }

  /** Returns the exception for a declared function that has no implementation. */
  public static IllegalStateException unimplemented(String name) {
    return new IllegalStateException("\"" + name + "\" has no body. This is a bug in plumb.");
  }

  /**
   * Returns the call as a function of its first argument, for one thread; empty if that has no
   * name, or the arguments are wrong.
   */
  public Optional<UnaryOperator<Object>> bind(
      String name, CallArgs args, BiFunction<String, CallArgs, Object> body) {
    Declared declared = Objects.requireNonNull(byName.get(name), name);
    try {
      CallArgs bound = args.bind(declared.parameters());
      return bound.named().entrySet().stream()
          .filter(entry -> entry.getKey().equals(declared.parameters().getFirst()))
          .findFirst()
          .map(first ->
              value -> {
                first.setValue(value);
                return body.apply(declared.name(), bound);
              });
    } catch (PyError _) {
      return Optional.empty();
    }
  }
}
