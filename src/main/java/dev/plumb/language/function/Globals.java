package dev.plumb.language.function;

import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.CollectionMethods;
import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyCallable;
import dev.plumb.language.function.python.PyDateTime;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyObject;
import dev.plumb.language.function.python.PyRange;
import dev.plumb.language.function.python.Signatures;
import dev.plumb.language.function.python.StringMethods;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The names that every template has, unless a variable hides them. */
public final class Globals {

  private static final FunctionFamily FAMILY =
      new FunctionFamily(
          Globals::apply,
          """
          range(first second step) dict(* **) namespace(* **) cycler(*) joiner(sep) now(utc fmt)
          undef(hint) lookup(* **) query|q(* **)
          """);

  private record MutableNamespace(Map<Object, Object> values) implements PyObject {
    @Override
    public String typeName() {
      return "Namespace";
    }

    @Override
    public @Nullable Object attribute(String name) {
      return values.get(name);
    }

    @Override
    public String toString() {
      return "<Namespace " + Py.repr(values) + ">";
    }
  }

  private static final class Cycler implements PyObject {
    private final List<Object> items;
    private int at;

    Cycler(List<Object> items) {
      if (items.isEmpty()) {
        throw PyError.failure("A cycler requires values.");
      }
      this.items = items;
    }

    @Override
    public String typeName() {
      return "Cycler";
    }

    @Override
    public @Nullable Object attribute(String name) {
      return switch (name) {
        case "current" -> items.get(at % items.size());
        case "next" -> (PyCallable) _ -> items.get(at++ % items.size());
        case "reset" ->
            (PyCallable)
                _ -> {
                  at = 0;
                  return Py.NONE;
                };
        default -> null;
      };
    }

    @Override
    public String toString() {
      return "<Cycler>";
    }
  }

  private record GlobalFunction(String name, Surroundings around) implements PyCallable {
    @Override
    public Object call(CallArgs args) {
      return FAMILY.call(name, args, around);
    }

    @Override
    public boolean acceptsUndefined() {
      return name.equals("lookup") || name.startsWith("q");
    }
  }

  private Globals() {}

  /** Returns whether a name is no variable of the user. */
  public static boolean has(String name) {
    return name.equals("omit") || FAMILY.has(name);
  }

  /** Returns null if there is no such name. */
  public static @Nullable Object find(String name, Surroundings around) {
    return name.equals("omit") ? Py.OMIT : has(name) ? new GlobalFunction(name, around) : null;
  }

  /** Sets an attribute of a namespace. */
  public static void assign(Object namespace, String name, Object value) {
    if (!(namespace instanceof MutableNamespace(Map<Object, Object> values))) {
      throw PyError.expected("a namespace()", namespace);
    }
    values.put(name, value);
  }

  private static Object apply(String name, CallArgs args, Surroundings around) {
    return switch (name) {
      case "range" ->
          args.has("second")
              ? new PyRange(args.integer("first"), args.integer("second"), args.integer("step", 1))
              : new PyRange(0, args.integer("first"), 1);
      case "dict" -> CollectionMethods.dict(args);
      case "namespace" -> new MutableNamespace(CollectionMethods.dict(args));
      case "cycler" -> new Cycler(args.list());
      case "joiner" -> {
        AtomicBoolean used = new AtomicBoolean();
        yield (PyCallable) _ -> used.getAndSet(true) ? args.get("sep", ", ") : "";
      }
      case "now" -> {
        PyDateTime now = PyDateTime.of(around.now(), args.flag("utc"));
        yield args.has("fmt") ? now.format(args.string("fmt")) : now;
      }
      case "undef" -> {
        String hint = args.string("hint", "A mandatory variable has not been set.");
        yield PyError.undefined(() -> hint);
      }
      case "lookup", "query" -> lookup(args, name.equals("query"), around);
      default -> throw Signatures.unimplemented(name);
    };
  }

  private static Object lookup(CallArgs args, boolean query, Surroundings around) {
    if (args.list().isEmpty()) {
      throw PyError.failure("A lookup requires a name: lookup('env', 'HOME').");
    }
    boolean wantsList = query || args.flag("wantlist");
    Map<String, Object> options = new LinkedHashMap<>(args.named());
    options.keySet().removeAll(List.of("wantlist", "errors"));
    String name = Py.string(args.list().getFirst());
    Object found = FunctionLibrary.lookup(name, new CallArgs(args.from(1).list(), options), around);
    if (found instanceof PyError error) {
      boolean ignored =
          !error.isUndefined()
              && (FunctionLibrary.has(JinjaPlugins.Kind.LOOKUP, name)
                  || around
                      .plugins()
                      .filter(each -> each.mayHave(JinjaPlugins.Kind.LOOKUP, name))
                      .isPresent())
              && args.string("errors", "strict").matches("ignore|warn");
      return !ignored ? error : wantsList ? new ArrayList<>() : Py.NONE;
    }
    List<Object> items = Py.list(found);
    if (wantsList || items.isEmpty()) {
      return items;
    }
    return items.size() == 1
        ? items.getFirst()
        : items.stream().allMatch(String.class::isInstance)
            ? StringMethods.join(",", items)
            : items;
  }
}
