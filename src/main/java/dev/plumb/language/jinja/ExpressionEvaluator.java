package dev.plumb.language.jinja;

import dev.plumb.diagnostic.DidYouMean;
import dev.plumb.language.function.FunctionLibrary;
import dev.plumb.language.function.Globals;
import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyCallable;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyNumbers;
import dev.plumb.language.function.python.PyOperators;
import dev.plumb.language.function.python.PyTuple;
import dev.plumb.language.jinja.syntax.Expr;
import dev.plumb.language.jinja.syntax.SyntaxOptions;
import dev.plumb.value.UnknownValueException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Evaluates the expressions of one template, and gives each error the place of its expression. */
final class ExpressionEvaluator {

  private static final Set<String> LOOKUPS = Set.of("lookup", "query", "q");

  private final LoadedTemplate template;
  private final InterpreterHost host;
  private final boolean rendersConstants;

  /**
   * @param rendersConstants whether string constants may be templates, as in conditions
   */
  ExpressionEvaluator(LoadedTemplate template, InterpreterHost host, boolean rendersConstants) {
    this.template = template;
    this.host = host;
    this.rendersConstants = rendersConstants;
  }

  /** Returns the value, which may be a {@link PyError}; throws one that an operator uses. */
  Object evaluate(Expr expression, LocalVariables variables) {
    try {
      Object value = FunctionLibrary.guarded(() -> compute(expression, variables));
      return value instanceof PyError error ? placed(error, expression) : value;
    } catch (PyError error) {
      throw placed(error, expression);
    }
  }

  /** Applies an operation to the value of an expression, which is the place of its errors. */
  <T> T with(Expr expression, LocalVariables variables, Function<Object, T> operation) {
    try {
      return operation.apply(Py.used(evaluate(expression, variables)));
    } catch (PyError error) {
      throw placed(error, expression);
    }
  }

  boolean holds(Expr condition, LocalVariables variables) {
    return with(condition, variables, Py::truth);
  }

  /** Evaluates a task's condition. An unknown operand does not matter if the other one decides. */
  Object condition(Expr expression, LocalVariables variables) {
    try {
      return evaluate(expression, variables);
    } catch (UnknownValueException e) {
      return truth(expression, variables).orElseThrow(() -> e);
    }
  }

  /** Returns the truth of a condition in three-valued logic. */
  private Optional<Boolean> truth(Expr condition, LocalVariables variables) {
    if (condition instanceof Expr.Not(Expr of)) {
      return truth(of, variables).map(holds -> !holds);
    }
    if (condition instanceof Expr.Binary(String operator, Expr left, Expr right)
        && (operator.equals("and") || operator.equals("or"))) {
      Optional<Boolean> decisive = Optional.of(operator.equals("or"));
      Optional<Boolean> first = truth(left, variables);
      if (first.equals(decisive)) {
        return first;
      }
      Optional<Boolean> second = truth(right, variables);
      return first.isPresent() || second.equals(decisive) ? second : Optional.empty();
    }
    try {
      return Optional.of(holds(condition, variables));
    } catch (UnknownValueException | PyError _) {
      // An apply may not reach the operand that has the error.
      return Optional.empty();
    }
  }

  PyError placed(PyError error, Expr expression) {
    return error.at(() -> template.place(expression));
  }

  private Object compute(Expr expression, LocalVariables in) {
    return switch (expression) {
      case Expr.Name(String name) -> variable(name, in);
      case Expr.Str(String text) -> rendersConstants ? term(expression, in) : text;
      case Expr.Numeral(String digits) ->
          digits.chars().allMatch(Character::isDigit)
              ? PyNumbers.of(new BigInteger(digits))
              : Double.valueOf(digits);
      case Expr.Constant(Optional<Boolean> truth) -> truth.isPresent() ? truth.get() : Py.NONE;
      case Expr.Sequence _, Expr.Mapping _ -> collection(expression, part -> evaluate(part, in));
      case Expr.Attribute(Expr of, String name) -> PyOperators.attribute(evaluate(of, in), name);
      case Expr.Subscript(Expr of, Expr key) ->
          PyOperators.item(evaluate(of, in), evaluate(key, in));
      case Expr.Slice(Expr of, var from, var to, var step) ->
          PyOperators.slice(evaluate(of, in), bound(from, in), bound(to, in), bound(step, in));
      case Expr.Call call -> call(call, Map.of(), in);
      case Expr.Filter(Expr of, String name, Expr.Args args) ->
          FunctionLibrary.filter(
              name, evaluate(of, in), arguments(args, part -> evaluate(part, in)), host);
      case Expr.Test(Expr of, String name, Expr.Args args) ->
          FunctionLibrary.test(
              name, evaluate(of, in), arguments(args, part -> evaluate(part, in)), host);
      case Expr.Not(Expr of) -> !holds(of, in);
      case Expr.Negative(Expr of) -> with(of, in, ExpressionEvaluator::negated);
      case Expr.Binary(String operator, Expr left, Expr right)
          when operator.equals("and") || operator.equals("or") -> {
        Object first = evaluate(left, in);
        yield Py.truth(first) == operator.equals("or") ? first : evaluate(right, in);
      }
      case Expr.Binary(String operator, Expr left, Expr right) ->
          PyOperators.binary(operator, evaluate(left, in), evaluate(right, in));
      case Expr.Comparison(String operator, Expr left, Expr right) -> {
        Object first = evaluate(left, in);
        Object second = evaluate(right, in);
        host.countItems(second);
        yield PyOperators.holds(operator, first, second);
      }
      case Expr.Choice(Expr condition, Expr yes, Optional<Expr> no) ->
          holds(condition, in)
              ? evaluate(yes, in)
              : no.isPresent() ? evaluate(no.get(), in) : Py.NO_ELSE;
      case Expr.Spread _ -> throw PyError.failure("* is allowed only in the arguments of a call.");
    };
  }

  private static Object negated(Object value) {
    if (!PyNumbers.isNumber(value)) {
      throw PyError.expected("a number", value);
    }
    return PyOperators.binary("*", value, -1L);
  }

  private Object variable(String name, LocalVariables in) {
    Object value = in.get(name);
    value = value != null ? value : Globals.find(name, host);
    return value != null
        ? value
        : PyError.undefined(() ->
            "The variable '%s' is undefined.%s\nSet it, or specify a default:\n    %s | default('...')"
                .formatted(name, DidYouMean.suggestion(name, host.suggestions()), name));
  }

  private Object bound(Optional<Expr> bound, LocalVariables in) {
    return bound.isPresent() ? evaluate(bound.get(), in) : Py.NONE;
  }

  private static Object collection(Expr expression, Function<Expr, Object> part) {
    if (expression instanceof Expr.Sequence(List<Expr> items, boolean tuple)) {
      List<Object> list = new ArrayList<>();
      items.forEach(item -> list.add(part.apply(item)));
      return tuple ? new PyTuple(list) : list;
    }
    Map<Object, Object> map = Py.dict();
    for (Map.Entry<Expr, Expr> entry : ((Expr.Mapping) expression).entries()) {
      map.put(Py.key(part.apply(entry.getKey())), part.apply(entry.getValue()));
    }
    return map;
  }

  /** Evaluates a term of a lookup: Ansible renders the string constants among them. */
  private Object term(Expr expression, LocalVariables in) {
    return switch (expression) {
      case Expr.Str(String text) ->
          SyntaxOptions.DEFAULT.isTemplate(text)
              ? host.embedded(text, template.place(expression))
              : text;
      case Expr.Sequence _, Expr.Mapping _ -> collection(expression, part -> term(part, in));
      default -> evaluate(expression, in);
    };
  }

  private static CallArgs arguments(Expr.Args args, Function<Expr, Object> part) {
    List<Object> list = new ArrayList<>();
    Map<String, Object> named = new LinkedHashMap<>();
    args.named().forEach((name, arg) -> named.put(name, part.apply(arg)));
    for (Expr arg : args.list()) {
      if (!(arg instanceof Expr.Spread(Expr of, boolean byName))) {
        list.add(part.apply(arg));
      } else if (byName) {
        Py.mapping(part.apply(of)).forEach((key, value) -> named.put(Py.string(key), value));
      } else {
        list.addAll(Py.items(part.apply(of)));
      }
    }
    return new CallArgs(list, named);
  }

  /**
   * @param more named arguments in addition to the written ones
   */
  Object call(Expr.Call call, Map<String, Object> more, LocalVariables in) {
    // A method may make a new secret of its object.
    Object self =
        call.of() instanceof Expr.Attribute attribute ? evaluate(attribute.of(), in) : Py.NONE;
    Object callee =
        call.of() instanceof Expr.Attribute attribute
            ? PyOperators.attribute(self, attribute.name())
            : evaluate(call.of(), in);
    if (!(callee instanceof PyCallable callable)) {
      return PyError.expected("a function or macro", callee);
    }
    boolean lookup = call.of() instanceof Expr.Name(String name) && LOOKUPS.contains(name);
    CallArgs args = arguments(call.args(), part -> lookup ? term(part, in) : evaluate(part, in));
    args.named().putAll(more);
    if (!callable.acceptsUndefined() && args.error().isPresent()) {
      return args.error().get();
    }
    try {
      return FunctionLibrary.derived(
          List.of(self), FunctionLibrary.guarded(() -> callable.call(args)), host);
    } catch (PyError error) {
      return error;
    }
  }
}
