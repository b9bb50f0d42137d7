package dev.plumb.language.template;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.SkippedRules;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.jinja.syntax.Expr;
import dev.plumb.value.Value;
import freemarker.core.TemplateElement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the calls in a template that no copy of a project can answer, in all its branches. A text
 * with a syntax error has none.
 */
public final class ControllerCalls {
  /** Spares most texts the parser. */
  private static final List<String> HINTS =
      List.of("lookup", "query", "q(", "expand", "template_", "env", "pipe", "password", "~/");

  private static final Set<String> LOOKUPS = Set.of("env", "pipe", "lines", "password", "url");
  private static final Set<String> FILE_LOOKUPS =
      Set.of("file", "fileglob", "unvault", "template", "filetree");

  /** For an instruction in FreeMarker's canonical form; its parser does not publish expressions. */
  private static final Pattern FUNCTION =
      Pattern.compile("(?<![\\w.?])(env|pipe|password|(file|fileglob)(?=\\(\"~/))\\(");

  private final TemplateCompiler compiler =
      new TemplateCompiler(new TemplateTraps(SkippedRules.NONE, _ -> {}));

  public static boolean mayBeIn(String text) {
    return HINTS.stream().anyMatch(text::contains);
  }

  /**
   * Returns the name of the first such call in a template, or in a string that can be a condition.
   */
  public Optional<String> first(Value.Text text) {
    return first(text.template() ? TemplateSource.text(text) : TemplateSource.expression(text));
  }

  public Optional<String> first(SourceText file) {
    return first(TemplateSource.file(file));
  }

  private Optional<String> first(TemplateSource written) {
    if (!mayBeIn(written.text())) {
      return Optional.empty();
    }
    try {
      return written.place().language() == Language.JINJA2
          ? JinjaChecks.expressions(JinjaChecks.load(compiler.jinja(), written)).stream()
              .flatMap(each -> call(each).stream())
              .findFirst()
          : inFreeMarker(written);
    } catch (PyError | BadInputException | StackOverflowError _) {
      return Optional.empty();
    }
  }

  private static Optional<String> call(Expr expression) {
    return switch (expression) {
      case Expr.Name(String name) when name.matches("template_(uid|mtime)") -> Optional.of(name);
      case Expr.Filter filter when shortName(filter.name()).matches("expand(user|vars)") ->
          Optional.of(filter.name());
      case Expr.Call(Expr.Name(String name), Expr.Args args)
          when name.matches("lookup|query|q")
              && args.get(0, "").orElse(null) instanceof Expr.Str(String lookup) ->
          Optional.of(shortName(lookup))
              .filter(each ->
                  LOOKUPS.contains(each)
                      || (FILE_LOOKUPS.contains(each)
                          && args.get(1, "").orElse(null) instanceof Expr.Str(String path)
                          && path.matches("(?s)~?/.*")));
      default -> Optional.empty();
    };
  }

  private static String shortName(String name) {
    return name.substring(name.lastIndexOf('.') + 1);
  }

  @SuppressWarnings("deprecation") // FreeMarker has no other access to a parsed template
  private Optional<String> inFreeMarker(TemplateSource written) {
    if (!written.text().contains("(")) {
      return Optional.empty();
    }
    Deque<TemplateElement> open =
        new ArrayDeque<>(List.of(compiler.compile(written).template().getRootTreeNode()));
    while (!open.isEmpty()) {
      TemplateElement element = open.pop();
      Matcher call = FUNCTION.matcher(element.getDescription());
      if (!element.getNodeName().matches("TextBlock|Comment") && call.find()) {
        return Optional.of(call.group(1));
      }
      for (int i = 0; i < element.getChildCount(); i++) {
        open.add((TemplateElement) element.getChildAt(i));
      }
    }
    return Optional.empty();
  }
}
