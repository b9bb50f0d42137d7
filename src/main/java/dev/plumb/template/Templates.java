package dev.plumb.template;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.template.function.ControllerAccess;
import dev.plumb.value.JinjaExpression;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Renders templates and evaluates expressions with FreeMarker. Thread-safe.
 *
 * <p>Every method with a scope throws {@link BadInputException} with the place in the user's file
 * when rendering fails, and {@link dev.plumb.value.UnknownValueException} when it needs an unknown
 * value. Results are never rendered again: they contain no templates.
 */
public final class Templates {

  /** Where the hints of {@link TemplateSyntaxErrors} about Jinja2 begin. */
  private static final Pattern HINT =
      Pattern.compile("(?s)(?<=not expected here\\.) (In|To test).*|\\s*In FreeMarker, \"x \\| .*");

  private final TemplateCompiler compiler = new TemplateCompiler();
  private final ControllerAccess outside;
  private final Function<String, Optional<String>> translation;

  /** Creates templates without access to the control machine. */
  public Templates() {
    this(ControllerAccess.NONE);
  }

  public Templates(ControllerAccess outside) {
    this(outside, _ -> Optional.empty());
  }

  /**
   * @param translation of a condition that is written in Jinja2, for errors; nothing for others
   */
  public Templates(ControllerAccess outside, Function<String, Optional<String>> translation) {
    this.outside = outside;
    this.translation = translation;
  }

  /** Renders every template within a value. A text that is exactly one ${...} keeps its type. */
  public Value render(Value value, Scope scope) {
    return switch (value) {
      case Value.Text text when !text.template() -> text;
      case Value.Num _, Value.Bool _, Value.Null _ -> value;
      default ->
          bounded(
              value.place(), () -> new Rendering(compiler, outside, scope).renderDeep(value, ""));
    };
  }

  /** Evaluates a bare expression ({@code when}); a Bool or Num is returned unchanged. */
  public Value evaluate(Value expression, Scope scope) {
    return switch (expression) {
      case Value.Text text ->
          bounded(
              text.place(),
              () ->
                  new Rendering(compiler, outside, scope)
                      .expression(TemplateSource.expression(text)));
      case Value.Bool _, Value.Num _ -> expression;
      case Value.Unknown(String why, _) -> throw new UnknownValueException(why);
      default -> throw notAnExpression(expression);
    };
  }

  /**
   * Evaluates a bare expression that must be true or false. Accepts the texts "true" and "false",
   * the results of interpolation, and YAML's quoted forms.
   */
  public boolean holds(Value expression, Scope scope) {
    return switch (expression) {
      case Value.Bool bool -> bool.truth();
      case Value.Text text ->
          switch (text.text().strip()) {
            case "true", "True", "yes", "on" -> true;
            case "false", "False", "no", "off" -> false;
            default -> holds(text, scope);
          };
      case Value.Unknown(String why, _) -> throw new UnknownValueException(why);
      default -> throw notAnExpression(expression);
    };
  }

  private boolean holds(Value.Text text, Scope scope) {
    try {
      return bounded(
          text.place(),
          () -> new Rendering(compiler, outside, scope).holds(TemplateSource.expression(text)));
    } catch (BadInputException e) {
      throw new BadInputException(withTranslation(text, e.diagnostics()));
    }
  }

  /** Replaces hints about Jinja2 in general by the translation of the expression. */
  private List<Diagnostic> withTranslation(Value.Text text, List<Diagnostic> problems) {
    return problems.stream()
        .map(
            problem ->
                HINT.matcher(problem.detail()).find()
                    ? translation
                        .apply(text.text())
                        .map(
                            translated ->
                                problem.withDetail(
                                    HINT.matcher(problem.detail()).replaceFirst("")
                                        + " In FreeMarker, the whole condition is:\n    "
                                        + translated))
                        .orElse(problem)
                    : problem)
        .toList();
  }

  /**
   * Calls one of the {@link Functions}.
   *
   * @throws IllegalArgumentException with a full sentence that describes the problem
   */
  public Value call(String function, List<Value> args, Scope scope) {
    return Functions.call(function, args, new Rendering(compiler, outside, scope));
  }

  /** Renders a whole template file. */
  public String renderFile(SourceText template, Scope scope) {
    return bounded(
        Place.of(template, 1, 1),
        () -> new Rendering(compiler, outside, scope).file(TemplateSource.file(template)));
  }

  /** Reports a template that is too deep or too large for the JVM as an error of the user. */
  private static <T> T bounded(Place place, Supplier<T> work) {
    String excess;
    try {
      return work.get();
    } catch (WorkMeter.ExceededException e) {
      excess = String.valueOf(e.getMessage());
    } catch (StackOverflowError _) {
      excess = "It is nested too deeply. Divide it into several variables.";
    } catch (OutOfMemoryError _) {
      excess = "Its result does not fit into memory.";
    }
    throw new BadInputException("Template too large", place, excess);
  }

  /** Returns the syntax errors of every template in a value, without rendering. */
  public List<Diagnostic> check(Value value) {
    Diagnostics problems = new Diagnostics();
    value.forEachScalar(
        part -> {
          if (part instanceof Value.Text text && text.template()) {
            check(TemplateSource.text(text), problems);
          }
        });
    return problems.all();
  }

  /**
   * Returns expressions of Jinja2 in a value: errors for variables that exist, otherwise warnings.
   */
  public List<Diagnostic> checkJinja(Value value, Predicate<String> isVariable) {
    List<Diagnostic> found = new ArrayList<>();
    value.forEachScalar(
        part -> {
          if (part instanceof Value.Text text && text.template()) {
            JinjaExpression.in(text.text()).stream()
                .map(each -> TemplateSource.text(text).problem(each, isVariable.test(each.name())))
                .forEach(found::add);
          }
        });
    return found;
  }

  /** Returns the syntax errors of a bare expression. */
  public List<Diagnostic> checkExpression(Value expression) {
    Diagnostics problems = new Diagnostics();
    switch (expression) {
      case Value.Text text -> {
        Diagnostics found = new Diagnostics();
        check(TemplateSource.expression(text), found);
        problems.addAll(withTranslation(text, found.all()));
      }
      case Value.Bool _, Value.Num _ -> {}
      default -> problems.addAll(notAnExpression(expression).diagnostics());
    }
    return problems.all();
  }

  /** Returns the syntax errors of a whole template file. */
  public List<Diagnostic> checkFile(SourceText template) {
    Diagnostics problems = new Diagnostics();
    check(TemplateSource.file(template), problems);
    return problems.all();
  }

  private void check(TemplateSource written, Diagnostics problems) {
    if (compiler.fastTemplate(written) != null) {
      return;
    }
    try {
      bounded(written.place(), () -> compiler.compile(written));
    } catch (BadInputException e) {
      problems.addAll(e.diagnostics());
    }
  }

  private static BadInputException notAnExpression(Value value) {
    Place place = value.place();
    return new BadInputException(
        "Invalid expression",
        place,
        "An expression must be a string such as \"x == 1\", but was " + value.kind() + ".");
  }
}
