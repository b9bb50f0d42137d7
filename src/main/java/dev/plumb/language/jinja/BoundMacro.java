package dev.plumb.language.jinja;

import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.PyCallable;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyObject;
import dev.plumb.language.function.python.PyTuple;
import dev.plumb.language.jinja.syntax.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A macro with the variables around its definition. */
record BoundMacro(Statement.Macro macro, Interpreter interpreter, LocalVariables around)
    implements PyCallable, PyObject {

  @Override
  public boolean acceptsUndefined() {
    return true;
  }

  @Override
  public Object call(CallArgs given) {
    CallArgs args = bind(given);
    LocalVariables variables = around.inner();
    Map<String, Object> others = new LinkedHashMap<>(args.named());
    Object caller = others.remove("caller");
    if (caller != null) {
      variables.set("caller", caller);
    }
    others.keySet().removeAll(macro.parameters().keySet());
    variables.set("varargs", new PyTuple(args.list()));
    variables.set("kwargs", others);
    macro
        .parameters()
        .forEach((name, otherwise) ->
            variables.set(
                name,
                args.named().containsKey(name)
                    ? args.get(name)
                    : otherwise
                        .map(value -> interpreter.expressions().evaluate(value, variables))
                        .orElseGet(() -> missing(name))));
    return interpreter.called(macro.body(), variables);
  }

  private CallArgs bind(CallArgs given) {
    List<String> parameters = new ArrayList<>(macro.parameters().keySet());
    if (macro.used().contains("varargs")) {
      parameters.add("*");
    }
    if (macro.used().contains("kwargs")) {
      parameters.add("**");
    }
    if (given.named().containsKey("caller")) {
      parameters.add("caller");
    }
    try {
      return given.bind(parameters);
    } catch (PyError error) {
      throw error.in("macro", macro.name());
    }
  }

  private PyError missing(String name) {
    return PyError.undefined(
        () -> "The macro \"%s\" was called without \"%s\".".formatted(macro.name(), name));
  }

  @Override
  public String typeName() {
    return "Macro";
  }

  @Override
  public @Nullable Object attribute(String name) {
    return switch (name) {
      case "name" -> macro.name();
      case "arguments" -> new PyTuple(List.copyOf(macro.parameters().keySet()));
      case "catch_varargs", "catch_kwargs", "caller" ->
          macro.used().contains(name.replace("catch_", ""));
      default -> null;
    };
  }

  @Override
  public String toString() {
    return "<Macro '" + macro.name() + "'>";
  }
}
