package dev.plumb.language.jinja;

import dev.plumb.language.function.Globals;
import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyCallable;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyObject;
import dev.plumb.language.function.python.PyOperators;
import dev.plumb.language.function.python.PyRange;
import dev.plumb.language.jinja.syntax.Expr;
import dev.plumb.language.jinja.syntax.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs the statements of one template. Not thread-safe. */
public final class Interpreter {

  /** How statements end. */
  private enum Ending {
    NORMAL,
    BREAK,
    CONTINUE
  }

  /** An imported template, or {@code self}. */
  private record Exports(Function<String, @Nullable Object> names, Object printed)
      implements PyObject {
    @Override
    public String typeName() {
      return "TemplateModule";
    }

    @Override
    public @Nullable Object attribute(String name) {
      Object value = names.apply(name);
      // A name may be missing because the template failed before it.
      return value == null && printed instanceof PyError ? printed : value;
    }

    @Override
    public String toString() {
      return NativeOutput.printed(printed);
    }
  }

  private final LoadedTemplate template;
  private final InterpreterHost host;
  private final ExpressionEvaluator expressions;
  private final LocalVariables top;

  /** For each block the templates that define it, from the extending one to its base. */
  private final Map<String, List<Interpreter>> blocks;

  private @Nullable Interpreter base;

  private Interpreter(
      LoadedTemplate template,
      InterpreterHost host,
      LocalVariables top,
      Map<String, List<Interpreter>> blocks) {
    this.template = template;
    this.host = host;
    this.expressions = new ExpressionEvaluator(template, host, false);
    this.top = top;
    this.blocks = blocks;
  }

  /** Returns the value of a template, which may be a {@link PyError}. */
  public static Object render(LoadedTemplate template, InterpreterHost host) {
    Interpreter interpreter =
        new Interpreter(template, host, new LocalVariables(host::variable), new HashMap<>());
    return captured(interpreter::run);
  }

  /** Returns the value of an expression in a condition, which may be a {@link PyError}. */
  public static Object condition(LoadedTemplate template, InterpreterHost host, boolean onlyTruth) {
    Expr expression = ((Statement.Print) template.tree().body().getFirst()).value();
    ExpressionEvaluator evaluator = new ExpressionEvaluator(template, host, true);
    LocalVariables variables = new LocalVariables(host::variable);
    return captured(out ->
        out.add(
            onlyTruth
                ? evaluator.condition(expression, variables)
                : evaluator.evaluate(expression, variables)));
  }

  private static Object captured(Consumer<NativeOutput> work) {
    try {
      NativeOutput out = new NativeOutput();
      work.accept(out);
      return out.result();
    } catch (PyError error) {
      return error;
    }
  }

  ExpressionEvaluator expressions() {
    return expressions;
  }

  /** Returns the value of the body of a macro or block. */
  Object called(List<Statement> body, LocalVariables variables) {
    host.countCall();
    return captured(out -> execute(body, variables, out));
  }

  private void run(NativeOutput out) {
    for (String name : template.tree().blocks().keySet()) {
      blocks.computeIfAbsent(name, _ -> new ArrayList<>()).add(this);
    }
    if (!blocks.isEmpty()) {
      top.set("self", new Exports(name -> block(name, 0, top), Py.NONE));
    }
    for (Statement statement : template.tree().body()) {
      // A template that extends another one prints only through its blocks.
      execute(statement, top, base == null ? out : new NativeOutput());
    }
    if (base != null) {
      base.run(out);
    }
  }

  private Ending execute(List<Statement> body, LocalVariables in, NativeOutput out) {
    for (Statement statement : body) {
      Ending ending = execute(statement, in, out);
      if (ending != Ending.NORMAL) {
        return ending;
      }
    }
    return Ending.NORMAL;
  }

  private Ending execute(Statement statement, LocalVariables in, NativeOutput out) {
    switch (statement) {
      case Statement.Verbatim(String text) -> out.add(text);
      case Statement.Print(Expr value) -> print(value, expressions.evaluate(value, in), out);
      case Statement.Do(Expr value) -> expressions.evaluate(value, in);
      case Statement.If(Expr condition, var body, var otherwise) -> {
        return execute(expressions.holds(condition, in) ? body : otherwise, in, out);
      }
      case Statement.For loop -> loop(loop, expressions.evaluate(loop.over(), in), 1, in, out);
      case Statement.Jump(boolean endsLoop) -> {
        return endsLoop ? Ending.BREAK : Ending.CONTINUE;
      }
      case Statement.Assign(Expr target, Expr value) ->
          assign(target, expressions.evaluate(value, in), in);
      case Statement.Filtered filtered -> filtered(filtered, in, out);
      case Statement.With(var assignments, var body) -> {
        LocalVariables inner = in.inner();
        assignments.forEach(
            each -> assign(each.target(), expressions.evaluate(each.value(), in), inner));
        return execute(body, inner, out);
      }
      case Statement.Macro macro -> in.set(macro.name(), new BoundMacro(macro, this, in));
      case Statement.CallBlock(Expr.Call call, Statement.Macro caller) ->
          print(
              call,
              expressions.call(call, Map.of("caller", new BoundMacro(caller, this, in)), in),
              out);
      case Statement.NamedBlock block -> {
        if (base == null) {
          out.add(blockValue(block.name(), 0, block.scoped() ? in : top));
        }
      }
      case Statement.Extends(Expr name) -> {
        host.countInclude();
        base = new Interpreter(required(name, in), host, top, blocks);
      }
      case Statement.Inclusion(Expr name, boolean optional, boolean withContext) ->
          (optional ? find(name, in) : Optional.of(required(name, in)))
              .ifPresent(found -> separate(found, withContext, in).run(out));
      case Statement.MacroImport names -> importNames(names, in);
    }
    return Ending.NORMAL;
  }

  private void print(Expr expression, Object value, NativeOutput out) {
    try {
      // The errors in a list or mapping have their own places.
      out.add(value instanceof PyCallable ? Py.str(value) : value);
    } catch (PyError error) {
      throw expressions.placed(error, expression);
    }
  }

  private void assign(Expr target, Object value, LocalVariables in) {
    try {
      switch (target) {
        case Expr.Name(String name) -> in.set(name, value);
        case Expr.Attribute(Expr of, String name) ->
            Globals.assign(expressions.evaluate(of, in), name, value);
        default -> {
          List<Expr> targets = ((Expr.Sequence) target).items();
          List<Object> items = Py.items(value);
          if (items.size() != targets.size()) {
            throw PyError.failure(
                "There are %d variables for %d values.".formatted(targets.size(), items.size()));
          }
          for (int i = 0; i < items.size(); i++) {
            assign(targets.get(i), items.get(i), in);
          }
        }
      }
    } catch (PyError error) {
      throw expressions.placed(error, target);
    }
  }

  private void filtered(Statement.Filtered statement, LocalVariables in, NativeOutput out) {
    LocalVariables inner = in.inner();
    Object body = captured(own -> execute(statement.body(), inner, own));
    inner.set(Statement.BODY.name(), body);
    Object value = expressions.evaluate(statement.filters(), inner);
    statement
        .target()
        .ifPresentOrElse(
            target -> assign(target, value, in), () -> print(statement.filters(), value, out));
  }

  private void loop(
      Statement.For loop, Object over, int depth, LocalVariables in, NativeOutput out) {
    List<?> items;
    try {
      items = over instanceof PyRange range ? range : Py.items(over);
    } catch (PyError error) {
      throw expressions.placed(error, loop.over());
    }
    if (loop.condition().isPresent()) {
      items =
          items.stream()
              .filter(item -> expressions.holds(loop.condition().get(), round(loop, item, in)))
              .toList();
    }
    LoopState state =
        new LoopState(
            items,
            depth,
            others ->
                loop.recursive()
                    ? captured(own -> loop(loop, others, depth + 1, in, own))
                    : PyError.failure("Only a loop that is marked \"recursive\" can be called."));
    while (state.advance()) {
      LocalVariables round = round(loop, state.item(), in);
      round.set("loop", state);
      if (execute(loop.body(), round, out) == Ending.BREAK) {
        return;
      }
    }
    if (items.isEmpty()) {
      execute(loop.otherwise(), in.inner(), out);
    }
  }

  private LocalVariables round(Statement.For loop, Object item, LocalVariables in) {
    host.countStep();
    LocalVariables round = in.inner();
    assign(loop.target(), item, round);
    return round;
  }

  /** Returns the function that renders a definition of a block; null if there is no such one. */
  private @Nullable PyCallable block(String name, int level, LocalVariables in) {
    return level < blocks.getOrDefault(name, List.of()).size()
        ? _ -> blockValue(name, level, in)
        : null;
  }

  private Object blockValue(String name, int level, LocalVariables in) {
    Interpreter owner = blocks.getOrDefault(name, List.of()).get(level);
    Statement.NamedBlock block = Objects.requireNonNull(owner.template.tree().blocks().get(name));
    if (block.required() && level == 0) {
      return PyError.failure("No template defines the required block \"%s\".".formatted(name));
    }
    LocalVariables inner = in.inner();
    PyCallable inherited = block(name, level + 1, in);
    inner.set(
        "super",
        inherited != null
            ? inherited
            : PyError.undefined(() -> "No base template has the block \"%s\".".formatted(name)));
    return owner.called(block.body(), inner);
  }

  /** Returns the first template that exists, of a name or a list of names. */
  private Optional<LoadedTemplate> find(Expr names, LocalVariables in) {
    return expressions.with(
        names,
        in,
        value ->
            (value instanceof List<?> list ? list : List.of(value))
                .stream()
                    .flatMap(
                        name -> host.template(Py.string(name), template.tree().options()).stream())
                    .findFirst());
  }

  private LoadedTemplate required(Expr names, LocalVariables in) {
    return find(names, in)
        .orElseThrow(() ->
            expressions.placed(
                PyError.failure(
                    "There is no template %s. It was searched in:\n    %s"
                        .formatted(
                            Py.repr(expressions.evaluate(names, in)),
                            String.join("\n    ", host.folders("templates")))),
                names));
  }

  /** Returns the interpreter of an included or imported template. */
  private Interpreter separate(LoadedTemplate other, boolean withContext, LocalVariables in) {
    host.countInclude();
    return new Interpreter(
        other, host, withContext ? in.inner() : new LocalVariables(_ -> null), new HashMap<>());
  }

  private void importNames(Statement.MacroImport statement, LocalVariables in) {
    Interpreter imported =
        separate(required(statement.template(), in), statement.withContext(), in);
    Exports exports = new Exports(imported.top::own, captured(imported::run));
    statement
        .names()
        .forEach((local, name) ->
            in.set(local, name.isEmpty() ? exports : PyOperators.attribute(exports, name)));
  }
}
