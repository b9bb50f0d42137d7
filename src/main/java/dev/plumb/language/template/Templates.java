package dev.plumb.language.template;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.LintRule;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.diagnostic.SkippedRules;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.diagnostic.Unsupported;
import dev.plumb.language.function.ControllerAccess;
import dev.plumb.language.function.JinjaPlugins;
import dev.plumb.value.ControlPaths;
import dev.plumb.value.Heap;
import dev.plumb.value.JinjaExpression;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Renders templates and evaluates expressions, each in the {@link Language} of its place:
 * FreeMarker, or Jinja2 for Ansible's content. Thread-safe.
 *
 * <p>Every method with a scope throws {@link BadInputException} with the place in the user's file
 * when rendering fails, and {@link dev.plumb.value.UnknownValueException} when it needs an unknown
 * value. Results are never rendered again: they contain no templates.
 */
public final class Templates {

  /** The arguments of a task that set the syntax of its template. */
  public static final Pattern JINJA_OPTION =
      Pattern.compile("(trim|lstrip)_blocks|(block|variable|comment)_(start|end)_string");

  private final TemplateCompiler compiler;
  private final Optional<JinjaPlugins> plugins;
  private final ControllerAccess outside;
  private final BooleanSupplier interrupted;

  /** Creates templates without access to the control machine. */
  public Templates() {
    this(ControllerAccess.NONE);
  }

  public Templates(ControllerAccess outside) {
    this(outside, _ -> Optional.empty(), new TemplateTraps(SkippedRules.NONE, _ -> {}));
  }

  /**
   * @param translation of a condition or a tag that is written in Jinja2, for errors
   */
  public Templates(
      ControllerAccess outside,
      Function<String, Optional<String>> translation,
      TemplateTraps traps) {
    this(new TemplateCompiler(traps, translation), outside, Optional.empty(), () -> false);
  }

  private Templates(
      TemplateCompiler compiler,
      ControllerAccess outside,
      Optional<JinjaPlugins> plugins,
      BooleanSupplier interrupted) {
    this.interrupted = interrupted;
    this.compiler = compiler;
    this.outside = outside;
    this.plugins = plugins;
  }

  /** Returns templates whose Jinja2 can also call the plugins of a project. */
  public Templates with(JinjaPlugins added) {
    return new Templates(compiler, outside, Optional.of(added), interrupted);
  }

  /**
   * Returns templates that pass each file of the control machine to a check before they read it.
   */
  public Templates checkingFiles(Consumer<Path> check) {
    return new Templates(compiler, outside.checkingFiles(check), plugins, interrupted);
  }

  /** Returns templates whose files have other texts: see {@link ControllerAccess#drafting}. */
  public Templates drafting(BinaryOperator<String> drafts) {
    return new Templates(compiler, outside.drafting(drafts), plugins, interrupted);
  }

  /** Returns a template file with the text of its draft, if it has one. */
  public SourceText drafted(SourceText stored) {
    String text = outside.drafted(stored.name(), stored.text());
    return text.equals(stored.text()) ? stored : new SourceText(stored.name(), text);
  }

  /** Returns templates that end with an error soon after a condition holds. */
  public Templates until(BooleanSupplier stopped) {
    return new Templates(compiler, outside, plugins, stopped);
  }

  /** Returns the findings that the project means. */
  public SkippedRules skipped() {
    return compiler.traps().skipped();
  }

  public ControlPaths paths() {
    return outside.paths();
  }

  private Rendering rendering(Scope scope) {
    return new Rendering(compiler, outside, plugins, scope, interrupted);
  }

  private static boolean isJinja(Place place) {
    return place.language() == Language.JINJA2;
  }

  /** Renders every template within a value. A text that is exactly one ${...} keeps its type. */
  public Value render(Value value, Scope scope) {
    return switch (value) {
      case Value.Text text when !text.template() -> text;
      case Value.Num _, Value.Bool _, Value.Null _ -> value;
      default -> {
        Value result = bounded(value.place(), () -> rendering(scope).renderDeep(value, ""));
        yield Rendering.isOmitted(result) ? new Value.Null(value.place()) : result;
      }
    };
  }

  /** Returns whether a keyword or a variable names {@code omit}, and yields nothing. */
  public boolean omits(Value written, Scope scope) {
    return written instanceof Value.Text text
        && text.text().contains("omit")
        && render(text, scope) instanceof Value.Null;
  }

  /** Evaluates a bare expression ({@code when}); a Bool or Num is returned unchanged. */
  public Value evaluate(Value expression, Scope scope) {
    return switch (expression) {
      case Value.Text text when isJinja(text.place()) ->
          bounded(text.place(), () -> rendering(scope).jinja().expression(text));
      case Value.Text text ->
          bounded(text.place(), () -> rendering(scope).expression(TemplateSource.expression(text)));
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
          switch (TemplateSource.expression(text).text().strip()) {
            case "true", "True", "yes", "on" -> true;
            case "false", "False", "no", "off" -> false;
            default ->
                isJinja(text.place()) ? holdsInJinja(text, scope, false) : holds(text, scope);
          };
      case Value.Num number when isJinja(number.place()) -> number.exact().doubleValue() != 0;
      case Value.Null(Place place) when isJinja(place) -> true;
      case Value.Unknown(String why, _) -> throw new UnknownValueException(why);
      default -> throw notAnExpression(expression);
    };
  }

  /** As {@link #holds}; in Jinja2, a template may also yield a list of conditions. */
  public boolean asserts(Value expression, Scope scope) {
    return (expression instanceof Value.Text text && text.template() && isJinja(text.place()))
        ? holdsInJinja(text, scope, true)
        : holds(expression, scope);
  }

  private boolean holdsInJinja(Value.Text text, Scope scope, boolean assertion) {
    return bounded(text.place(), () -> rendering(scope).jinja().holds(text, assertion));
  }

  private boolean holds(Value.Text text, Scope scope) {
    return bounded(text.place(), () -> rendering(scope).holds(TemplateSource.expression(text)));
  }

  /**
   * Calls one of the {@link Functions}.
   *
   * @throws IllegalArgumentException with a full sentence that describes the problem
   */
  public Value call(String function, List<Value> args, Scope scope) {
    return Functions.call(function, args, rendering(scope));
  }

  /**
   * Returns the items of Ansible's loop {@code with_NAME}, for any lookup.
   *
   * @param terms not rendered
   * @param kind the directory in which {@code first_found} searches first
   */
  public List<Value> lookup(String name, Value terms, String kind, Scope scope) {
    return bounded(terms.place(), () -> rendering(scope).jinja().loop(name, terms, kind));
  }

  /** Renders a whole template file. */
  public String renderFile(SourceText template, Scope scope) {
    return renderFile(template.name(), template, Value.Entries.EMPTY, scope);
  }

  /**
   * Renders the template file of a task.
   *
   * @param name as the task names the file
   * @param args the arguments of the task, not rendered; Jinja2 reads its options from them
   */
  public String renderFile(String name, SourceText template, Value.Entries args, Scope scope) {
    if (template.language() == Language.JINJA2) {
      return bounded(
          Place.of(template, 1, 1), () -> rendering(scope).jinja().file(name, template, args));
    }
    for (String option : args.map().keySet()) {
      if (JINJA_OPTION.matcher(option).matches()) {
        throw new BadInputException(
            Unsupported.INVALID_ARGUMENT,
            args.keyPlace(option),
            "\"%s\" is an option%s, but this template is FreeMarker. Remove it."
                .formatted(option, ProblemKind.OF_JINJA));
      }
    }
    return bounded(
        Place.of(template, 1, 1), () -> rendering(scope).file(TemplateSource.file(template)));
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
    } catch (OutOfMemoryError e) {
      if (Heap.isMostlyUsed()) {
        // This template is not the cause, and each further item of its task would fail as slowly.
        throw e;
      }
      excess = "Its result does not fit into memory.";
    }
    throw new BadInputException("Template too large", place, excess);
  }

  /** Returns the syntax errors of every template in a value, without rendering. */
  public List<Diagnostic> check(Value value) {
    Diagnostics problems = new Diagnostics();
    value.forEachScalar(part -> {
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
    value.forEachScalar(part -> {
      if (part instanceof Value.Text text && text.template() && !isJinja(text.place())) {
        JinjaExpression.in(text.text()).stream()
            .map(each ->
                compiler
                    .advice()
                    .problem(
                        TemplateSource.text(text),
                        each,
                        each.isOursIn(text.text()) || isVariable.test(each.name())))
            .forEach(found::add);
      }
    });
    return found;
  }

  /** Returns the problem of an expression of Jinja2 at its place in a template file. */
  public Diagnostic checkJinja(JinjaExpression found, boolean isVariable, Place place) {
    return compiler
        .advice()
        .problem(
            TemplateSource.file(place.source()),
            found,
            isVariable || found.isOursIn(place.source().text()));
  }

  /** Returns the syntax errors of a bare expression. */
  public List<Diagnostic> checkExpression(Value expression) {
    Diagnostics problems = new Diagnostics();
    switch (expression) {
      case Value.Text text -> {
        check(TemplateSource.expression(text), problems);
        if (TemplateSource.hasIgnoredSign(text)) {
          problems.add(
              LintRule.MISREAD_VALUE.mistake(
                  text.place(),
                  "YAML reads a \"!\" before a quote as a tag, and drops it. Remove it, or write for a negation:\n    "
                      + TemplateSource.expression(text).scalar("!(" + text.text() + ")")));
        }
      }
      case Value.Bool _, Value.Num _ -> {}
      case Value.Null(Place place) when isJinja(place) -> {}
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

  /** Returns what a string in Jinja2 names: a template, or a bare expression. */
  public TemplateUsage usage(Value.Text text, boolean isExpression) {
    return usage(isExpression ? TemplateSource.expression(text) : TemplateSource.text(text));
  }

  /** Returns whether the Jinja2 in a value may leave a part unevaluated, or omit an argument. */
  public boolean hasBranches(Value value) {
    List<Value.Text> texts = new ArrayList<>();
    value.forEachScalar(part -> {
      if (part instanceof Value.Text text && text.template() && isJinja(text.place())) {
        texts.add(text);
      }
    });
    return texts.stream()
        .anyMatch(text -> JinjaChecks.hasBranches(compiler.jinja(), TemplateSource.text(text)));
  }

  /** Returns what a template file in Jinja2 names. */
  public TemplateUsage usage(SourceText template) {
    return usage(TemplateSource.file(template));
  }

  private TemplateUsage usage(TemplateSource written) {
    return bounded(written.place(), () -> JinjaChecks.usage(compiler.jinja(), written));
  }

  private void check(TemplateSource written, Diagnostics problems) {
    try {
      if (isJinja(written.place())) {
        problems.addAll(
            bounded(
                written.place(), () -> JinjaChecks.problems(compiler.jinja(), written, plugins)));
      } else if (compiler.fastTemplate(written) == null) {
        TemplateCompiler.Compiled compiled =
            bounded(written.place(), () -> compiler.compile(written));
        problems.addAll(TemplateTraps.mistakes(written, compiled.traps(), compiled.shift()));
      }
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
