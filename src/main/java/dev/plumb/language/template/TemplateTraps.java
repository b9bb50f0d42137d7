package dev.plumb.language.template;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.diagnostic.Severity;
import dev.plumb.value.Value;
import freemarker.core.FirstDirective;
import freemarker.core.Misreading;
import freemarker.template.Template;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reports what FreeMarker silently misreads, once for each place. Thread-safe. */
public final class TemplateTraps {

  /** Most templates have none of these, and load no class for a closer look. */
  private static final List<String> SIGNS =
      List.of("[#", "[/#", "[=", "{{", "{%", "{#", "#!", "|", "for ", "read ", "$(", "`", "$1");

  private final Set<TemplateSource> examined = ConcurrentHashMap.newKeySet();
  private final boolean isStrict;
  private final Consumer<Diagnostic> warnings;
  private final Set<List<Object>> reported = ConcurrentHashMap.newKeySet();

  /**
   * @param isStrict whether they are errors, and a first directive leaves no indentation
   * @param warnings receives those that only a rendering finds
   */
  public TemplateTraps(boolean isStrict, Consumer<Diagnostic> warnings) {
    this.isStrict = isStrict;
    this.warnings = warnings;
  }

  /** Reports what can be intended, and so is a warning with any setting. */
  void warn(Diagnostic problem) {
    if (isNew(problem)) {
      warnings.accept(problem);
    }
  }

  /** Warns of a number or a boolean that is used as a string, and looks like another one. */
  void inserted(Value value) {
    misread(value).ifPresent(this::warn);
  }

  /** Returns that warning for a caller that reports it. */
  Optional<Diagnostic> ofString(Value value) {
    Optional<Diagnostic> found = misread(value);
    found.ifPresent(this::isNew);
    return found;
  }

  private static Optional<Diagnostic> misread(Value value) {
    if (!(value instanceof Value.Num || value instanceof Value.Bool)
        || !value.place().known()
        || TemplateSource.restOfLine(value.place()).startsWith(usualText(value))) {
      return Optional.empty();
    }
    return WrittenScalars.problem(value);
  }

  /** Returns how a value is written if it cannot be misread. */
  private static String usualText(Value value) {
    boolean isUsual = !(value instanceof Value.Num number) || number.exact() instanceof Long;
    return isUsual ? value.toString() : "\n";
  }

  /** Warns of the mistakes in the text of a template that has rendered. */
  void rendered(TemplateSource written, String result, Scope scope, TemplateCompiler compiler) {
    if (mayHaveTextTrap(written.text()) && examined.add(written)) {
      Set<String> names = scope.names();
      new TextTraps(written, names::contains, compiler.advice()).find(result).forEach(this::warn);
    }
  }

  private static boolean mayHaveTextTrap(String text) {
    for (String sign : SIGNS) {
      if (text.contains(sign)) {
        return true;
      }
    }
    for (int at = text.indexOf("${"); at >= 0; at = text.indexOf("${", at + 2)) {
      if (at + 2 < text.length() && Character.isDigit(text.charAt(at + 2))) {
        return true;
      }
    }
    return false;
  }

  boolean isStrict() {
    return isStrict;
  }

  /** Returns those of a template that has just been parsed. */
  List<Misreading> in(Template template, Optional<FirstDirective> indented) {
    return Stream.concat(
            Misreading.in(template).stream(), indented.map(FirstDirective::asMisreading).stream())
        .filter(found -> isStrict || found.trap() != Misreading.Trap.DEFAULT_MAY_TAKE_BUILT_IN)
        .toList();
  }

  /** Prevents the warning of an indentation that the caller corrects. */
  void dismissIndentation(TemplateSource written, TemplateCompiler.Compiled compiled) {
    problems(written, compiled).stream()
        .filter(ProblemKind.STRAY_INDENTATION::matches)
        .forEach(this::isNew);
  }

  /** Returns those of a template for a caller that reports them. */
  List<Diagnostic> of(TemplateSource written, TemplateCompiler.Compiled compiled) {
    List<Diagnostic> found = problems(written, compiled);
    found.forEach(this::isNew);
    return found;
  }

  /**
   * Reports those of a template that is about to be rendered.
   *
   * @throws BadInputException if they are errors
   */
  void report(TemplateSource written, TemplateCompiler.Compiled compiled) {
    if (compiled.traps().isEmpty()) {
      return;
    }
    List<Diagnostic> found = problems(written, compiled);
    if (isStrict) {
      throw new BadInputException(found);
    }
    found.stream().filter(this::isNew).forEach(warnings);
  }

  /** An included template is read again for each use, so its places are compared by name. */
  private boolean isNew(Diagnostic problem) {
    Place place = problem.place();
    return reported.add(
        List.of(problem.summary(), place.source().name(), place.line(), place.column()));
  }

  private List<Diagnostic> problems(TemplateSource written, TemplateCompiler.Compiled compiled) {
    return compiled.traps().stream()
        .map(found ->
            problem(
                found,
                written.placeAt(
                    found.line(), found.column() - (found.line() == 1 ? compiled.shift() : 0), 1)))
        .toList();
  }

  private Diagnostic problem(Misreading found, Place place) {
    String summary =
        switch (found.trap()) {
          case DEFAULT_TAKES_CONDITION -> ProblemKind.DEFAULT_IN_CONDITION.summary();
          case DEFAULT_TAKES_CALCULATION, DEFAULT_MAY_TAKE_BUILT_IN ->
              ProblemKind.DEFAULT_IN_CALCULATION.summary();
          case COMPARISON_ENDS_TAG -> ProblemKind.COMPARISON_IN_TAG.summary();
          case INDENTATION_STAYS -> ProblemKind.STRAY_INDENTATION.summary();
        };
    String detail =
        switch (found.trap()) {
          case DEFAULT_TAKES_CONDITION, DEFAULT_TAKES_CALCULATION, DEFAULT_MAY_TAKE_BUILT_IN ->
              "FreeMarker takes all that follows \"!\" as the default, so the rest has no effect when the variable is set. If you mean that, put the default in parentheses. Otherwise write:\n    "
                  + found.meant();
          case COMPARISON_ENDS_TAG ->
              "The directive ends at its first \">\", and the rest of the condition becomes text. Write gt or gte.";
          case INDENTATION_STAYS ->
              "The indentation of this directive stays in the text, and shifts the next line. Remove it, or set in plumb.yml:\n    strict_templates: true";
        };
    return new Diagnostic(isStrict ? Severity.ERROR : Severity.WARNING, summary, place, "", detail);
  }
}
