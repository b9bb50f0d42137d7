package dev.plumb.language.template;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.ConflictMarkers;
import dev.plumb.diagnostic.LintRule;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.language.function.ControllerAccess;
import dev.plumb.language.function.FunctionLibrary;
import dev.plumb.language.function.LookupException;
import dev.plumb.language.function.VaryingValues;
import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyValues;
import dev.plumb.language.template.function.CidrFunctions;
import dev.plumb.language.template.function.ControllerFunctions;
import dev.plumb.language.template.function.DataFunctions;
import dev.plumb.language.template.function.ExpressionFunction;
import dev.plumb.language.template.function.FormatFunctions;
import dev.plumb.language.template.function.ListFunctions;
import dev.plumb.language.template.function.PathFunctions;
import dev.plumb.language.template.function.TextFunctions;
import dev.plumb.language.template.function.TimeFunctions;
import dev.plumb.language.template.function.ValueFunctions;
import dev.plumb.value.Redaction;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import dev.plumb.value.WrittenScalars;
import freemarker.core.Operands;
import freemarker.template.TemplateModel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The functions that expressions may call in addition to FreeMarker's built-ins. A variable hides a
 * function of the same name.
 */
public final class Functions {

  private static final Map<String, ExpressionFunction> BY_NAME = new LinkedHashMap<>();

  static {
    List.of(
            ValueFunctions.ALL,
            TextFunctions.ALL,
            FormatFunctions.ALL,
            DataFunctions.ALL,
            ListFunctions.ALL,
            PathFunctions.ALL,
            TimeFunctions.ALL,
            CidrFunctions.ALL,
            ControllerFunctions.ALL)
        .forEach(list -> list.forEach(function -> BY_NAME.put(function.name(), function)));
  }

  private Functions() {}

  /** Returns all functions in documentation order. */
  public static List<ExpressionFunction> all() {
    return List.copyOf(BY_NAME.values());
  }

  /** Returns the names of all functions. */
  public static Set<String> names() {
    return BY_NAME.keySet();
  }

  static Optional<TemplateModel> find(String name, Rendering rendering) {
    return Optional.ofNullable(BY_NAME.get(name)).map(function -> new Call(function, rendering));
  }

  /**
   * Calls a function.
   *
   * @throws IllegalArgumentException with a full sentence that describes the problem
   */
  static Value call(String name, List<Value> args, Rendering rendering) {
    ExpressionFunction function = Objects.requireNonNull(BY_NAME.get(name), name);
    return function.body().call(args, new Call(function, rendering));
  }

  /** Returns the problem of a function's name in place of a value. */
  static BadInputException notAVariable(Operands.GlobalFunction model) {
    return new BadInputException(
        ProblemKind.UNDEFINED_VARIABLE.summary(),
        "There is no variable \"%s\", only a function of that name."
            .formatted(((Call) model).function().name()));
  }

  /** Adapts a function to FreeMarker. */
  private record Call(ExpressionFunction function, Rendering rendering)
      implements Operands.GlobalFunction, ExpressionFunction.Caller {

    @Override
    public @Nullable Object exec(@SuppressWarnings("rawtypes") List arguments) {
      long outer = rendering.meter().suspend();
      try {
        return call(arguments);
      } finally {
        rendering.meter().resume(outer);
      }
    }

    private @Nullable Object call(List<?> arguments) {
      List<Value> args = new ArrayList<>();
      TemplateSource here = TemplateSource.text(Value.text(function.name()));
      for (Object argument : arguments) {
        if (argument == null) {
          requireOptional(args.size(), arguments.size());
        }
        boolean isMissing =
            argument instanceof Call && function.name().matches("default|mandatory|type_debug");
        args.add(
            ResultConverter.value(isMissing ? null : (TemplateModel) argument, here, rendering));
      }
      if (args.stream().anyMatch(Call::hasUnknownResult)) {
        throw new UnknownValueException(
            "an argument of " + function.name() + " depends on an earlier task");
      }
      if (args.size() < function.min() || args.size() > function.max()) {
        throw wrong(
            "It requires %s, but was called with %d. Usage:\n    %s"
                .formatted(howMany(), args.size(), function.signature()));
      }
      for (int i = 0; i < args.size(); i++) {
        if ((args.get(i) instanceof Value.Num || args.get(i) instanceof Value.Bool)
            && function.takesText(i)) {
          rendering.inserted(args.get(i));
          args.set(i, WrittenScalars.asTyped(args.get(i)));
        }
      }
      try {
        Value result = function.body().call(args, this);
        refuseTraps(args, result);
        Redaction redaction = rendering.redaction();
        args.stream()
            .filter(arg -> arg instanceof Value.Text && redaction.isSecret(arg.toString()))
            .forEach(arg -> registerTexts(result, redaction.derivedFrom(arg.toString())));
        return rendering.model(result, "");
      } catch (LookupException e) {
        throw failed(ProblemKind.LOOKUP_FAILED, String.valueOf(e.getMessage()));
      } catch (PyError e) {
        throw wrong(e.diagnostic().detail());
      } catch (IllegalArgumentException | ArithmeticException e) {
        throw wrong(String.valueOf(e.getMessage()));
      }
    }

    /** A function would take the keys that a task has not registered yet for missing. */
    private static boolean hasUnknownResult(Value value) {
      return value instanceof Value.Items items
          ? items.list().stream().anyMatch(Call::hasUnknownResult)
          : value instanceof Value.Entries result
              && result.open()
              && !Value.bool(true).equals(result.map().get("changed"));
    }

    /** Rejects an argument without a value, which would otherwise become the text "null". */
    private void requireOptional(int index, int count) {
      Optional<String> name = rendering.undefined().filter(_ -> count == 1);
      boolean missing = !rendering.usedNull();
      boolean rejected =
          switch (function.name()) {
            case "default", "mandatory", "type_debug" -> false;
            case "ternary" -> missing && index == 0;
            // Results lack some keys that are null or false in Ansible.
            case "truthy", "bool" -> missing && name.isPresent();
            default -> missing || (index == 0 && function.takesText(0));
          };
      if (rejected) {
        throw new BadInputException(
            ProblemKind.UNDEFINED_VARIABLE.summary(),
            "Argument %d of the function \"%s\" has no value. Set the variable, or specify a default:\n    %s!\"...\""
                .formatted(index + 1, function.name(), name.orElse("NAME")));
      }
    }

    /** What a function makes of a secret is secret too. */
    private static void registerTexts(Value value, Consumer<String> secrets) {
      value.forEachScalar(part -> {
        if (part instanceof Value.Text text) {
          secrets.accept(text.text());
        }
      });
    }

    private String howMany() {
      String most = function.max() == Integer.MAX_VALUE ? "or more" : "to " + function.max();
      return function.min() == function.max()
          ? function.min() + (function.min() == 1 ? " argument" : " arguments")
          : function.min() + " " + most + " arguments";
    }

    private BadInputException wrong(String detail) {
      return failed(ProblemKind.FUNCTION_FAILED, detail);
    }

    private BadInputException failed(ProblemKind kind, String detail) {
      return new BadInputException(
          kind.summary(), "The function \"" + function.name() + "\" failed. " + detail);
    }

    private void refuseTraps(List<Value> args, Value result) {
      if (function.name().equals("contains")
          && result.equals(Value.bool(false))
          && args.getFirst() instanceof Value.Items items) {
        rendering.checks().ifPresent(checks -> checks.notFound(items.list(), args.get(1), place()));
      }
      if (args.isEmpty() || !(args.getFirst() instanceof Value.Text text)) {
        return;
      }
      // A setting such as "no" is often tested for being set at all.
      boolean isSwitch = function.name().equals("ternary") || OperandChecks.isUntyped(text);
      if ((function.name().equals("truthy") || function.name().equals("ternary"))
          && text.text().matches(isSwitch ? "(?i)false|no|off|0" : "(?i)false")) {
        refuse(
            LintRule.MIXED_OPERANDS,
            "%s() takes the string \"%s\" as true, because it is not empty. -e and INI inventories set such strings. Convert the value:\n    %s"
                .formatted(
                    function.name(),
                    text,
                    function.name().equals("truthy")
                        ? "bool(VALUE)"
                        : "ternary(bool(VALUE), ...)"));
      }
      if (function.name().equals("file") && result instanceof Value.Text content) {
        rendering.refuse(ConflictMarkers.in(text.text(), content.text()));
      }
    }

    private Place place() {
      return rendering.checks().map(OperandChecks::current).orElse(Place.NONE);
    }

    @Override
    public void refuse(LintRule rule, String detail) {
      rendering.refuse(List.of(rule.mistake(place(), detail)));
    }

    @Override
    public ControllerAccess controller() {
      return rendering.controller();
    }

    @Override
    public VaryingValues varying() {
      return rendering.scope().varying();
    }

    @Override
    public Value filter(String name, CallArgs args) {
      return PyValues.toValue(
          FunctionLibrary.builtIn(name, args, new JinjaHost(new JinjaVariables(rendering))));
    }

    @Override
    public String folder() {
      return rendering.scope().lookup("playbook_dir").map(Value::toString).orElse(".");
    }

    @Override
    public List<String> folders(String kind) {
      return rendering.scope().folders(kind);
    }

    @Override
    public Set<String> variables() {
      return rendering.scope().names();
    }

    @Override
    public String render(String path, String text) {
      return rendering.file(TemplateSource.file(new SourceText(path, text)));
    }
  }
}
