package dev.plumb.language.template;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.Unsupported;
import dev.plumb.language.function.FunctionLibrary;
import dev.plumb.language.function.Globals;
import dev.plumb.language.function.JinjaPlugins;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.jinja.LoadedTemplate;
import dev.plumb.language.jinja.syntax.Expr;
import dev.plumb.language.jinja.syntax.Statement;
import dev.plumb.language.jinja.syntax.SyntaxOptions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Answers questions about a Jinja2 text without rendering it. */
final class JinjaChecks {

  private final Set<String> own =
      new HashSet<>(List.of("", "loop", "caller", "varargs", "kwargs", "self", "super", "vars"));
  private final List<String> templates = new ArrayList<>();

  private JinjaChecks() {}

  static LoadedTemplate load(JinjaCompiler compiler, TemplateSource written) {
    boolean template =
        written.kind() == TemplateSource.Kind.EXPRESSION
            && (JinjaConditions.hasCode(written.text()) || written.text().isBlank());
    return compiler.load(
        template
            ? new TemplateSource(written.text(), TemplateSource.Kind.TEXT, written.place())
            : written,
        SyntaxOptions.DEFAULT);
  }

  static List<Expr> expressions(LoadedTemplate template) {
    return template.tree().spans().entrySet().stream()
        .sorted(Comparator.comparingInt(entry -> entry.getValue().start()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the syntax error, or warnings for filters and tests that only a plugin can provide. */
  static List<Diagnostic> problems(
      JinjaCompiler compiler, TemplateSource written, Optional<JinjaPlugins> plugins) {
    LoadedTemplate template;
    try {
      template = load(compiler, written);
    } catch (PyError e) {
      return List.of(e.diagnostic());
    }
    List<Diagnostic> problems = new ArrayList<>();
    for (Expr expression : expressions(template)) {
      Map.Entry<JinjaPlugins.Kind, String> called =
          switch (expression) {
            case Expr.Filter filter -> Map.entry(JinjaPlugins.Kind.FILTER, filter.name());
            case Expr.Test test -> Map.entry(JinjaPlugins.Kind.TEST, test.name());
            case Expr.Call(Expr.Name(String name), Expr.Args args)
                when name.matches("lookup|query|q")
                    && args.get(0, "").orElse(null) instanceof Expr.Str(String lookup) ->
                Map.entry(JinjaPlugins.Kind.LOOKUP, lookup);
            default -> null;
          };
      if (called != null
          && !FunctionLibrary.has(called.getKey(), called.getValue())
          && plugins.filter(each -> each.mayHave(called.getKey(), called.getValue())).isEmpty()) {
        problems.add(
            Diagnostic.warning(
                Unsupported.unknownFunction(called.getKey().word()),
                template.place(expression),
                FunctionLibrary.unknown(called.getKey(), called.getValue(), plugins)));
      }
    }
    return problems;
  }

  /** Returns nothing for a text with a syntax error. */
  static TemplateUsage usage(JinjaCompiler compiler, TemplateSource written) {
    LoadedTemplate template;
    try {
      template = load(compiler, written);
    } catch (PyError _) {
      return new TemplateUsage(Map.of(), List.of());
    }
    JinjaChecks checks = new JinjaChecks();
    checks.visit(template.tree().body());
    Map<String, Place> variables = new LinkedHashMap<>();
    for (Expr expression : expressions(template)) {
      if (expression instanceof Expr.Name(String name)
          && !checks.own.contains(name)
          && !Globals.has(name)) {
        variables.computeIfAbsent(name, _ -> template.place(expression));
      }
    }
    return new TemplateUsage(variables, checks.templates);
  }

  /** A template that cannot be parsed has none: it always fails. */
  static boolean hasBranches(JinjaCompiler compiler, TemplateSource written) {
    try {
      LoadedTemplate template = load(compiler, written);
      return !template.tree().body().stream()
              .allMatch(each ->
                  each instanceof Statement.Verbatim
                      || each instanceof Statement.Print
                      || each instanceof Statement.Assign)
          || expressions(template).stream().anyMatch(JinjaChecks::branches);
    } catch (PyError | StackOverflowError _) {
      return false;
    }
  }

  private static boolean branches(Expr expression) {
    return switch (expression) {
      case Expr.Choice _ -> true;
      case Expr.Binary binary -> List.of("and", "or").contains(binary.operator());
      case Expr.Filter(_, String name, _) ->
          List.of("default", "d", "ternary").contains(name.substring(name.lastIndexOf('.') + 1));
      default -> false;
    };
  }

  private void visit(List<Statement> body) {
    for (Statement statement : body) {
      switch (statement) {
        case Statement.If branch -> List.of(branch.body(), branch.otherwise()).forEach(this::visit);
        case Statement.For loop -> {
          sets(loop.target());
          List.of(loop.body(), loop.otherwise()).forEach(this::visit);
        }
        case Statement.Assign assign -> sets(assign.target());
        case Statement.Filtered filtered -> {
          filtered.target().ifPresent(this::sets);
          visit(filtered.body());
        }
        case Statement.With with ->
            List.of(List.<Statement>copyOf(with.assignments()), with.body()).forEach(this::visit);
        case Statement.Macro macro -> {
          own.add(macro.name());
          own.addAll(macro.parameters().keySet());
          visit(macro.body());
        }
        case Statement.CallBlock call -> visit(List.of(call.caller()));
        case Statement.NamedBlock block -> visit(block.body());
        case Statement.Extends(Expr name) -> names(name);
        case Statement.Inclusion inclusion -> names(inclusion.template());
        case Statement.MacroImport macros -> {
          own.addAll(macros.names().keySet());
          names(macros.template());
        }
        case Statement.Verbatim _, Statement.Print _, Statement.Do _, Statement.Jump _ -> {}
      }
    }
  }

  private void sets(Expr target) {
    if (target instanceof Expr.Name(String name)) {
      own.add(name);
    } else if (target instanceof Expr.Sequence targets) {
      targets.items().forEach(this::sets);
    }
  }

  private void names(Expr template) {
    if (template instanceof Expr.Str(String name)) {
      templates.add(name);
    } else if (template instanceof Expr.Sequence choices) {
      choices.items().forEach(this::names);
    }
  }
}
