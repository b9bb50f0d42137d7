package dev.plumb.language.template;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.FreeMarkerSyntax;
import freemarker.cache.NullCacheStorage;
import freemarker.core.Environment;
import freemarker.core.FirstDirective;
import freemarker.core.Misreading;
import freemarker.core.ParseException;
import freemarker.core.SquareBrackets;
import freemarker.core.TemplateClassResolver;
import freemarker.core.TemplateConfiguration;
import freemarker.core.TemplateGuard;
import freemarker.log.Logger;
import freemarker.template.Configuration;
import freemarker.template.Template;
import freemarker.template.TemplateExceptionHandler;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TimeZone;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compiles templates and caches them. Thread-safe. */
final class TemplateCompiler {

  /** The variable that receives an expression's value. */
  static final String RESULT = "r";

  private @Nullable JinjaCompiler jinja;

  private static final String PREFIX = "<#assign " + RESULT + "=(";
  private static final String SUFFIX = ")>";

  /** A playbook has hundreds; only generated texts could exceed the limit. */
  private static final int MAX_CACHED = 5000;

  private final Map<TemplateSource.Kind, Map<String, Compiled>> compiled =
      new EnumMap<>(TemplateSource.Kind.class);
  private final Map<TemplateSource.Kind, Map<String, Optional<FastTemplate>>> fastTemplate =
      new EnumMap<>(TemplateSource.Kind.class);
  private @Nullable Configuration configuration;

  private final TemplateTraps traps;

  private final Function<String, Optional<String>> translation;

  TemplateCompiler(TemplateTraps traps) {
    this(traps, _ -> Optional.empty());
  }

  TemplateCompiler(TemplateTraps traps, Function<String, Optional<String>> translation) {
    this.translation = translation;
    this.traps = traps;
    for (TemplateSource.Kind kind : TemplateSource.Kind.values()) {
      compiled.put(kind, new ConcurrentHashMap<>());
      fastTemplate.put(kind, new ConcurrentHashMap<>());
    }
  }

  /**
   * @param typed whether it yields a value, in the variable {@link #RESULT}, instead of a text
   * @param shift the number of columns added to the first line for FreeMarker
   * @param mayReadClock whether it may reach FreeMarker's {@code .now}, also in code that it makes
   *     or includes
   */
  record Compiled(
      Template template, boolean typed, int shift, List<Misreading> traps, boolean mayReadClock) {}

  JinjaAdvice advice() {
    return new JinjaAdvice(translation);
  }

  TemplateTraps traps() {
    return traps;
  }

  /** Returns the template in a form that does not need FreeMarker, or null. */
  @Nullable FastTemplate fastTemplate(TemplateSource written) {
    Optional<FastTemplate> fast = cached(fastTemplate, written, FastTemplate::of);
    if (fast.isPresent()) { // startup: fast-template
      return fast.get();
    }
    return null;
  }

  /**
   * @throws BadInputException with the syntax error
   */
  Compiled compile(TemplateSource written) {
    return compile(written, Optional.empty());
  }

  /**
   * @param scope lets an error distinguish plumb's variables from a shell's
   */
  Compiled compile(TemplateSource written, Optional<Scope> scope) {
    return cached(compiled, written, source -> parse(source, scope));
  }

  private static <T> T cached(
      Map<TemplateSource.Kind, Map<String, T>> caches,
      TemplateSource written,
      Function<TemplateSource, T> make) {
    Map<String, T> cache = Objects.requireNonNull(caches.get(written.kind()));
    T known = cache.get(written.text());
    if (known != null) {
      return known;
    }
    T made = make.apply(written);
    if (cache.size() >= MAX_CACHED) {
      cache.clear();
    }
    cache.put(written.text(), made);
    return made;
  }

  /** Returns FreeMarker, which is initialized on first use because that is slow. */
  synchronized Configuration freeMarker() {
    if (configuration == null) {
      configuration = configuration();
    }
    return configuration;
  }

  private Compiled parse(TemplateSource written, Optional<Scope> scope) {
    String text = written.text();
    // "${x}" has redundant braces in an expression, but its meaning is clear.
    if (written.kind() != TemplateSource.Kind.FILE && Interpolation.isWhole(text)) {
      return typed(written, Interpolation.inner(text), Interpolation.OPEN.length(), scope);
    }
    if (written.kind() == TemplateSource.Kind.EXPRESSION) {
      return typed(written, text, 0, scope);
    }
    try {
      return compiled(text, false, 0);
    } catch (ParseException e) {
      throw new BadInputException(TemplateSyntaxErrors.explain(e, written, 0, scope, advice()));
    }
  }

  private Compiled typed(
      TemplateSource written, String expression, int prefix, Optional<Scope> scope) {
    try {
      return compiled(PREFIX + expression + SUFFIX, true, PREFIX.length() - prefix);
    } catch (ParseException e) {
      throw new BadInputException(asInterpolation(written, expression, prefix, e, scope));
    }
  }

  /** Compiles as an interpolation for an error message without the internal directive. */
  private Diagnostic asInterpolation(
      TemplateSource written,
      String expression,
      int prefix,
      ParseException first,
      Optional<Scope> scope) {
    int shift = Interpolation.OPEN.length() - prefix;
    try {
      template(Interpolation.OPEN + expression + Interpolation.CLOSE);
      return TemplateSyntaxErrors.explain(
          first, written, PREFIX.length() - prefix, scope, advice());
    } catch (ParseException e) {
      return TemplateSyntaxErrors.explain(e, written, shift, scope, advice());
    }
  }

  private Compiled compiled(String text, boolean typed, int shift) throws ParseException {
    Template template = template(text);
    FirstDirective.unindent(template);
    List<Misreading> found = Misreading.in(template);
    boolean mayReadClock =
        Stream.of("now", "eval", "interpret", "include", "import").anyMatch(text::contains);
    return new Compiled(TemplateGuard.instrument(template), typed, shift, found, mayReadClock);
  }

  private Template template(String text) throws ParseException {
    try {
      Configuration all = freeMarker();
      TemplateConfiguration own = ((SquareBrackets) all.getTemplateConfigurations()).get("", text);
      if (own == null) {
        return new Template(null, new StringReader(text), all);
      }
      return MaskedBrackets.unmask(
          new Template(null, null, new StringReader(MaskedBrackets.mask(text)), all, own, null));
    } catch (ParseException e) {
      throw e;
    } catch (IOException e) {
      throw new UncheckedIOException("A string cannot fail to be read. This is a bug in plumb.", e);
    }
  }

  private Configuration configuration() {
    disableLogging();
    TemplateGuard.install();
    Configuration c =
        new Configuration(Configuration.VERSION_2_3_34) {
          // Loads an included template again for each use.
          @Override
          public @Nullable Template getTemplate(
              String name,
              Locale locale,
              Object condition,
              String encoding,
              boolean parse,
              boolean optional)
              throws IOException {
            Template found = super.getTemplate(name, locale, condition, encoding, parse, optional);
            if (found == null) {
              return null;
            }
            MaskedBrackets.unmask(found);
            if (Environment.getCurrentEnvironment() != null) {
              FirstDirective.unindent(found);
              IncludedTemplates.refuseMistakes(found);
            }
            return TemplateGuard.instrument(found);
          }
        };
    c.setLocale(Locale.ROOT);
    c.setTimeZone(TimeZone.getTimeZone("UTC"));
    c.setDefaultEncoding("UTF-8");
    c.setOutputEncoding("UTF-8");
    c.setCustomNumberFormats(Map.of("written", new WrittenNumbers()));
    c.setNumberFormat("@written");
    c.setBooleanFormat("c");
    c.setTemplateLoader(new IncludedTemplates());
    // The same name means another file in another role.
    c.setCacheStorage(new NullCacheStorage());
    c.setLocalizedLookup(false);
    c.setTagSyntax(Configuration.ANGLE_BRACKET_TAG_SYNTAX);
    c.setInterpolationSyntax(Configuration.DOLLAR_INTERPOLATION_SYNTAX);
    c.setTemplateConfigurations(
        new SquareBrackets(text -> FreeMarkerSyntax.of(text) == FreeMarkerSyntax.SQUARE_BRACKETS));
    c.setAutoEscapingPolicy(Configuration.DISABLE_AUTO_ESCAPING_POLICY);
    c.setRecognizeStandardFileExtensions(false);
    // One column per character keeps places exact.
    c.setTabSize(1);
    c.setNewBuiltinClassResolver(TemplateClassResolver.ALLOWS_NOTHING_RESOLVER);
    c.setAPIBuiltinEnabled(false);
    c.setTemplateExceptionHandler(TemplateExceptionHandler.RETHROW_HANDLER);
    c.setAttemptExceptionReporter((exception, environment) -> {});
    c.setLogTemplateExceptions(false);
    c.setWrapUncheckedExceptions(false);
    return c;
  }

  /** Prevents FreeMarker from probing four logging libraries at start. */
  @SuppressWarnings("deprecation") // the alternative is a system property
  private static void disableLogging() {
    try {
      Logger.selectLoggerLibrary(Logger.LIBRARY_NONE);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException("No logging needs no class. This is a bug in plumb.", e);
    }
  }

  /** Returns the parser of Jinja2, whose classes a run without Jinja2 never loads. */
  synchronized JinjaCompiler jinja() {
    if (jinja == null) {
      jinja = new JinjaCompiler();
    }
    return jinja;
  }
}
