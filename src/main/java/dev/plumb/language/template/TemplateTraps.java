package dev.plumb.language.template;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.LintRule;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SkippedRules;
import freemarker.core.Misreading;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Refuses what FreeMarker would silently misread. Thread-safe. */
public final class TemplateTraps {
  /** Most templates have none of these, and load no class for a closer look. */
  private static final List<String> SIGNS =
      List.of("[#", "[/#", "[=", "{{", "{%", "{#", "#!", "|", "for ", "read ", "$(", "`", "$1");

  private final Map<TemplateSource, List<Diagnostic>> examined = new ConcurrentHashMap<>();
  private final SkippedRules skipped;
  private final Consumer<Diagnostic> warnings;

  /**
   * @param warnings receives what may be meant as it is written
   */
  public TemplateTraps(SkippedRules skipped, Consumer<Diagnostic> warnings) {
    this.skipped = skipped;
    this.warnings = warnings;
  }

  SkippedRules skipped() {
    return skipped;
  }

  /**
   * Reports the findings of a rendering that the project does not mean.
   *
   * @throws BadInputException with the errors among them
   */
  void refuse(List<Diagnostic> found, Scope scope) {
    if (!found.isEmpty()) {
      skipped.refuse(found.stream().filter(Diagnostic::isError).toList(), scope.taskPlace());
      skipped.remaining(found, scope.taskPlace()).forEach(warnings);
    }
  }

  /** Refuses the mistakes in the text of a template that has rendered. */
  void rendered(TemplateSource written, String result, Scope scope, TemplateCompiler compiler) {
    if (!mayHaveTextTrap(written.text())) {
      return;
    }
    List<Diagnostic> found = examined.get(written);
    if (found == null) {
      Set<String> names = scope.names();
      found = new TextTraps(written, names::contains, compiler.advice()).find(result);
      examined.put(written, found);
    }
    refuse(found, scope);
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

  /**
   * Returns the mistakes in the syntax of a template.
   *
   * @param shift the number of columns added to the first line for FreeMarker
   */
  static List<Diagnostic> mistakes(TemplateSource written, List<Misreading> all, int shift) {
    return all.isEmpty()
        ? List.of()
        : all.stream().map(found -> mistake(written, found, shift)).toList();
  }

  private static Diagnostic mistake(TemplateSource written, Misreading found, int shift) {
    Place place =
        written.placeAt(found.line(), found.column() - (found.line() == 1 ? shift : 0), 1);
    String ofDefault =
        "FreeMarker takes all that follows \"!\" as the default, so the rest has no effect when the variable is set. If all of it is the default, write "
            + written.pasteable(found.computed())
            + ". Otherwise write:\n    "
            + written.pasteable(found.meant());
    return switch (found.trap()) {
      case DEFAULT_TAKES_CONDITION -> LintRule.DEFAULT_IN_CONDITION.mistake(place, ofDefault);
      case DEFAULT_TAKES_CALCULATION -> LintRule.DEFAULT_IN_CALCULATION.mistake(place, ofDefault);
      case COMPARISON_ENDS_TAG ->
          LintRule.COMPARISON_IN_TAG.mistake(
              place,
              "The directive ends at its first \">\", and the rest of the condition becomes text. Write gt or gte.");
    };
  }
}
