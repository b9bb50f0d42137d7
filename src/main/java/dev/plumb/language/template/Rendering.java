package dev.plumb.language.template;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.language.function.ControllerAccess;
import dev.plumb.language.function.JinjaPlugins;
import dev.plumb.value.Redaction;
import dev.plumb.value.SharedValues;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import dev.plumb.value.WrittenScalars;
import freemarker.core.Environment;
import freemarker.core.Operands;
import freemarker.core.TemplateGuard;
import freemarker.template.TemplateBooleanModel;
import freemarker.template.TemplateException;
import freemarker.template.TemplateHashModel;
import freemarker.template.TemplateModel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The state of one call of {@link Templates}: the variables rendered so far and those in progress.
 * It is FreeMarker's data model. Not thread-safe.
 */
final class Rendering implements TemplateHashModel {

  private static final Pattern OTHER = Pattern.compile("\\$\\{(\\w+(?:\\.\\w+)*)\\}");

  /** The result of Jinja2's {@code omit}, which lists and mappings leave out; by identity. */
  static final Value OMITTED = new Value.Null(Place.NONE);

  private final TemplateCompiler compiler;
  private final Optional<JinjaPlugins> plugins;
  private @Nullable JinjaRendering jinja;
  private final ControllerAccess controller;
  private final Scope scope;
  private final WorkMeter meter;
  private final Map<String, Variable> rendered = new HashMap<>();

  /**
   * A rendered variable.
   *
   * @param size the number of values in it
   */
  private record Variable(Value value, long size) {}

  /** Variables whose rendering is in progress, outermost first. */
  private final Set<String> inProgress = new LinkedHashSet<>();

  /** FreeMarker passes null to a function for a value that is null and for one that is missing. */
  private boolean usedNull;

  /** Why the last variable was undefined, if it needs another one. */
  private Optional<BadInputException> needed = Optional.empty();

  /** The name that was evaluated last, if it has no variable. */
  private Optional<String> undefined = Optional.empty();

  private @Nullable OperandChecks checks;

  private final Map<String, TemplateSource> included = new HashMap<>();

  Rendering(
      TemplateCompiler compiler,
      ControllerAccess outside,
      Optional<JinjaPlugins> plugins,
      Scope scope,
      BooleanSupplier interrupted) {
    this(compiler, outside, plugins, scope, new WorkMeter(interrupted));
  }

  private Rendering(
      TemplateCompiler compiler,
      ControllerAccess outside,
      Optional<JinjaPlugins> plugins,
      Scope scope,
      WorkMeter meter) {
    this.plugins = plugins;
    this.meter = meter;
    this.compiler = compiler;
    this.controller = outside;
    this.scope = scope;
  }

  ControllerAccess controller() {
    scope.refuseIfSpeculative();
    return controller;
  }

  Redaction redaction() {
    return controller.redaction();
  }

  TemplateCompiler compiler() {
    return compiler;
  }

  Optional<JinjaPlugins> plugins() {
    scope.refuseIfSpeculative();
    return plugins;
  }

  boolean pluginPrecedes(JinjaPlugins.Kind kind, String name) {
    return plugins.isPresent() && plugins.get().precedes(kind, name);
  }

  JinjaRendering jinja() {
    if (jinja == null) {
      jinja = new JinjaRendering(this);
    }
    return jinja;
  }

  @SuppressWarnings("ReferenceEquality") // All nulls are equal.
  static boolean isOmitted(Value value) {
    return value == OMITTED;
  }

  WorkMeter meter() {
    return meter;
  }

  boolean usedNull() {
    return usedNull;
  }

  Optional<String> undefined() {
    return undefined;
  }

  Scope scope() {
    return scope;
  }

  /** Ends the rendering for mistakes that the project does not mean. */
  void refuse(List<Diagnostic> mistakes) {
    compiler.traps().refuse(mistakes, scope);
  }

  /** Precedes the use of a value as a part of a text. */
  void inserted(Value value) {
    refuse(WrittenScalars.otherWord(value));
  }

  /** Returns the checks of the template that FreeMarker is processing. */
  Optional<OperandChecks> checks() {
    return Optional.ofNullable(checks);
  }

  /** Returns the templates that have been included so far, by FreeMarker's names. */
  Map<String, TemplateSource> included() {
    return included;
  }

  @Override
  public @Nullable TemplateModel get(String name) {
    Optional<Value> value = scope.lookup(name);
    if (value.isEmpty() && name.equals(Models.Omitted.NAME)) {
      return Models.Omitted.INSTANCE;
    }
    undefined = Optional.of(name).filter(_ -> value.isEmpty() && !Functions.names().contains(name));
    try {
      needed = Optional.empty();
      return value.isPresent() ? model(value.get(), name) : Functions.find(name, this).orElse(null);
    } catch (BadInputException e) {
      if (!RenderErrors.isUndefined(e)) {
        throw e;
      }
      // As in Ansible, a variable that needs an undefined one is undefined.
      needed = Optional.of(e);
      undefined = Optional.of(name);
      return null;
    }
  }

  @Override
  public boolean isEmpty() {
    return false;
  }

  /**
   * Adapts a value to FreeMarker; null for a null value.
   *
   * @param path how a template refers to it: {@code etcd.port}
   */
  @Nullable TemplateModel model(Value value, String path) {
    usedNull |= value instanceof Value.Null;
    undefined = Optional.empty();
    return switch (value) {
      case Value.Text text when text.template() -> model(variable(text, path).value(), path);
      case Value.Text text -> new Models.OfText(noted(text, path));
      case Value.Num number -> new Models.OfNumber(number);
      case Value.Bool bool -> new Models.OfBoolean(bool);
      case Value.Null _ -> null;
      case Value.Items items -> new Models.OfItems(items, path, this);
      case Value.Entries entries -> new Models.OfEntries(entries, path, this);
      case Value.Unknown unknown -> throw new UnknownValueException(unknown.why());
    };
  }

  /** Registers a value as a secret if its variable has the name of one. */
  private <T extends Value> T noted(T value, String path) {
    controller.redaction().registerByName(path, value);
    return value;
  }

  /** Renders the text of a variable. */
  private Variable variable(Value.Text text, String path) {
    Variable known = rendered.get(path);
    if (known != null) {
      return known;
    }
    if (!inProgress.add(path)) {
      throw RenderErrors.cycle(text, path, inProgress);
    }
    long outer = meter.suspend();
    try {
      Value value =
          scope.scopeOf(path).map(own -> valueIn(own, text)).orElseGet(() -> valueOf(text));
      Variable variable = new Variable(value, meter.suspend());
      rendered.put(path, variable);
      return variable;
    } finally {
      meter.resume(outer);
      inProgress.remove(path);
    }
  }

  private Value valueOf(Value.Text variable) {
    return isNullElsewhere(variable) ? new Value.Null(variable.place()) : text(variable);
  }

  private Value valueIn(Scope own, Value.Text variable) {
    try {
      return in(own).valueOf(variable);
    } catch (BadInputException e) {
      return own.fallback(() -> valueOf(variable)).orElseThrow(() -> e);
    }
  }

  /** Returns the rendering for another scope; a cycle may lead through several. */
  Rendering in(Scope other) {
    Rendering there = new Rendering(compiler, controller, plugins, other, meter);
    inProgress.stream()
        .filter(path -> scope.scopeOf(path).isPresent())
        .forEach(there.inProgress::add);
    return there;
  }

  /** Renders all templates in a value. Reports all problems at once. */
  Value renderDeep(Value value, String path) {
    if (SharedValues.isShared(value)) {
      meter.add(SharedValues.weight(value));
      return value;
    }
    meter.add(1);
    return switch (value) {
      case Value.Text text when text.template() && path.isEmpty() -> text(text);
      case Value.Text text when text.template() -> {
        Variable variable = variable(text, path);
        meter.add(Math.max(0, variable.size() - 1));
        yield noted(variable.value(), path);
      }
      case Value.Text text -> {
        meter.addText(text.text());
        yield noted(text, path);
      }
      case Value.Num _, Value.Bool _, Value.Null _ -> value;
      case Value.Items items -> {
        ErrorCollector attempt = new ErrorCollector();
        List<Value> list = new ArrayList<>();
        for (int i = 0; i < items.list().size(); i++) {
          Value item = items.list().get(i);
          String itemPath = path.isEmpty() ? "" : path + "[" + i + "]";
          attempt.attempt(() -> list.add(renderDeep(item, itemPath)));
        }
        attempt.throwCollected();
        list.removeIf(Rendering::isOmitted);
        yield new Value.Items(list, items.place());
      }
      case Value.Entries entries -> {
        ErrorCollector attempt = new ErrorCollector();
        Map<String, Value> map = new LinkedHashMap<>();
        scope
            .complete(entries, path, Optional.empty())
            .map()
            .forEach((key, item) ->
                attempt.attempt(
                    () -> map.put(key, renderDeep(item, path.isEmpty() ? "" : path + "." + key))));
        attempt.throwCollected();
        map.values().removeIf(Rendering::isOmitted);
        yield new Value.Entries(map, entries.keyPlaces(), entries.open(), entries.place());
      }
      case Value.Unknown unknown -> throw new UnknownValueException(unknown.why());
    };
  }

  /**
   * Returns the rendered value at a path of names; null if a name is missing, the value is null or
   * unknown, or an intermediate value is not a mapping.
   */
  @Nullable Value lookupPath(List<String> names) {
    Value value = valueAt(names);
    return value == null || value instanceof Value.Null || value instanceof Value.Unknown
        ? null
        : renderDeep(value, String.join(".", names));
  }

  /** Returns whether a variable only names another one, such as {@code ${port}}, that is null. */
  private boolean isNullElsewhere(Value.Text text) {
    Matcher other = OTHER.matcher(text.text());
    return other.matches() && valueAt(List.of(other.group(1).split("\\."))) instanceof Value.Null;
  }

  private @Nullable Value valueAt(List<String> names) {
    Value value = scope.lookup(names.getFirst()).orElse(null);
    StringBuilder path = new StringBuilder(names.getFirst());
    for (int i = 1; i <= names.size(); i++) {
      if (value instanceof Value.Text text && text.template()) {
        value = variable(text, path.toString()).value();
      }
      if (i == names.size()) {
        break;
      }
      value = value instanceof Value.Entries entries ? entries.map().get(names.get(i)) : null;
      path.append('.').append(names.get(i));
    }
    return value;
  }

  private Value text(Value.Text text) {
    if (text.place().language() == Language.JINJA2) {
      return jinja().text(text);
    }
    TemplateSource written = TemplateSource.text(text);
    written.rejectJinja(scope, compiler);
    FastTemplate simple = compiler.fastTemplate(written);
    if (simple != null && simple.whole()) {
      return expression(written);
    }
    String plain = simple == null ? null : renderFast(written, simple);
    if (plain != null) {
      return new Value.Text(plain, false, text.place());
    }
    TemplateCompiler.Compiled compiled = compile(written);
    return compiled.typed()
        ? value(written, compiled)
        : new Value.Text(plain(written, compiled), false, text.place());
  }

  Value expression(TemplateSource written) {
    FastTemplate simple = compiler.fastTemplate(written);
    if (simple != null) {
      Value value = withPlace(written, () -> simple.value(this));
      if (value != null) {
        return ResultConverter.withPlace(value, written.place());
      }
    }
    return value(written, compile(written));
  }

  private TemplateCompiler.Compiled compile(TemplateSource written) {
    return compiler.compile(written, Optional.of(scope));
  }

  private Value value(TemplateSource written, TemplateCompiler.Compiled compiled) {
    return typed(written, compiled, model -> ResultConverter.value(model, written, this));
  }

  boolean holds(TemplateSource written) {
    FastTemplate simple = compiler.fastTemplate(written);
    if (simple != null && withPlace(written, () -> simple.value(this)) instanceof Value.Bool bool) {
      return bool.truth();
    }
    return typed(
        written,
        compile(written),
        model -> {
          if (model instanceof TemplateBooleanModel bool) {
            return Models.truth(bool);
          }
          Value value = ResultConverter.value(model, written, this);
          return switch (value.toString()) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new BadInputException(RenderErrors.notBoolean(written, value));
          };
        });
  }

  String file(TemplateSource written) {
    written.rejectJinja(scope, compiler);
    FastTemplate simple = compiler.fastTemplate(written);
    String plain = simple == null ? null : renderFast(written, simple);
    if (plain != null) {
      return plain;
    }
    return plain(written, compile(written));
  }

  private @Nullable String renderFast(TemplateSource written, FastTemplate simple) {
    String text = withPlace(written, () -> simple.text(this));
    if (text != null) {
      compiler.traps().rendered(written, text, scope, compiler);
    }
    return text;
  }

  private String plain(TemplateSource written, TemplateCompiler.Compiled compiled) {
    BoundedWriter out = new BoundedWriter(written.text().length() * 2);
    process(written, compiled, out);
    String text = out.toString();
    meter.addText(text);
    return text;
  }

  private <T> T typed(
      TemplateSource written,
      TemplateCompiler.Compiled compiled,
      Function<TemplateModel, T> result) {
    Environment environment = process(written, compiled, Writer.nullWriter());
    try {
      return result.apply(environment.getMainNamespace().get(TemplateCompiler.RESULT));
    } catch (TemplateException e) {
      rethrowUnknown(e);
      throw cause(new BadInputException(RenderErrors.explain(e, written, compiled.shift(), this)));
    } catch (BadInputException e) {
      throw withPlace(written, e);
    }
  }

  private Environment process(
      TemplateSource written, TemplateCompiler.Compiled compiled, Writer out) {
    refuse(TemplateTraps.mistakes(written, compiled.traps(), compiled.shift()));

    Optional<Instant> kept = compiled.mayReadClock() ? scope.varying().time() : Optional.empty();
    long outer = meter.suspend();
    OperandChecks outerChecks = checks;
    try {
      checks = new OperandChecks(written, compiled.shift(), this);
      Environment environment = compiled.template().createProcessingEnvironment(this, out);
      IncludedTemplates.allow(environment, this);
      TemplateGuard.meter(environment, meter);
      TemplateGuard.time(environment, kept.orElseGet(Instant::now));
      Operands.observe(environment, checks);
      environment.process();
      compiler.traps().rendered(written, "", scope, compiler);
      included.values().forEach(part -> compiler.traps().rendered(part, "", scope, compiler));
      return environment;
    } catch (IOException e) {
      throw new UncheckedIOException("Memory cannot fail. This is a bug in plumb.", e);
    } catch (TemplateException e) {
      rethrowUnknown(e);
      throw cause(new BadInputException(RenderErrors.explain(e, written, compiled.shift(), this)));
    } catch (BadInputException e) {
      throw withPlace(written, cause(withFilterAdvice(written, e)));
    } catch (StackOverflowError _) {
      throw new BadInputException(
          written.summary(), written.place(), "A function or macro calls itself infinitely.");
    } finally {
      checks = outerChecks;
      meter.resume(outer);
    }
  }

  /** In {@code flag | default(true)}, FreeMarker calls the function without the value. */
  private BadInputException withFilterAdvice(TemplateSource written, BadInputException e) {
    Diagnostic first = e.diagnostics().getFirst();
    if (!ProblemKind.FUNCTION_FAILED.matches(first) || first.place().known()) {
      return e;
    }
    JinjaAdvice advice = compiler.advice();
    return advice
        .firstFilter(written)
        .map(index -> new BadInputException(advice.added(first, written, index)))
        .orElse(e);
  }

  private BadInputException cause(BadInputException e) {
    return needed.filter(_ -> RenderErrors.isUndefined(e)).orElse(e);
  }

  private <T extends @Nullable Object> T withPlace(TemplateSource written, Supplier<T> work) {
    try {
      return work.get();
    } catch (BadInputException e) {
      throw withPlace(written, e);
    }
  }

  /** Places errors in computed values at the place of their use. */
  private static BadInputException withPlace(TemplateSource written, BadInputException e) {
    Place place = written.place();
    return new BadInputException(e.diagnostics().stream().map(d -> d.withPlace(place)).toList());
  }

  /** FreeMarker wraps what the arguments of a function throw. */
  private static void rethrowUnknown(TemplateException e) {
    for (Throwable cause = e.getCause(); cause != null; cause = cause.getCause()) {
      if (cause instanceof UnknownValueException unknown) {
        throw unknown;
      }
    }
  }
}
