package dev.plumb.tool.convert;

import dev.plumb.language.jinja.syntax.Expr;
import dev.plumb.language.jinja.syntax.ExpressionParser;
import dev.plumb.tool.convert.Code.ValueKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Translates macros and their calls. FreeMarker's macros write text and have no value, so a call
 * within an expression is captured in a variable before the tag with the expression.
 */
final class MacroTranslator {

  private static final Pattern MACRO =
      Pattern.compile("macro\\s+(\\w+)\\s*\\((.*)\\)", Pattern.DOTALL);

  private static final Pattern FROM =
      Pattern.compile(
          "(?:import|from)\\s+['\"]([^'\"]+)['\"]\\s+(?:as\\s+(\\w+)|import\\s+(.+?))"
              + "(?:\\s+with(?:out)?\\s+context)?\\s*");

  private static final Pattern TESTED =
      Pattern.compile("(?<![.\\w])(\\w+)\\s+is\\s+(?:not\\s+)?(?:defined|undefined|none)\\b");

  /** Names under which a macro finds further arguments, and their defaults. */
  private static final Map<String, String> REST = Map.of("varargs", "[]", "kwargs", "{}");

  private final ExpressionTranslator expressions;
  private final Blocks blocks;

  /** The parameters of each macro. */
  private final Map<String, List<String>> macros = new HashMap<>();

  /** The parameters that a macro tests for a value: calls pass {@code omit} for missing ones. */
  private final Set<String> optional = new HashSet<>();

  /** Names of imported macros, and how a template refers to them. */
  private final Map<String, String> imported = new HashMap<>();

  private final Set<String> libraries = new HashSet<>();
  private final List<String> captures = new ArrayList<>();
  private int captured;

  MacroTranslator(ExpressionTranslator expressions, Blocks blocks) {
    this.expressions = expressions;
    this.blocks = blocks;
  }

  boolean has(String name) {
    return macros.containsKey(name);
  }

  /** Returns the tag for {@code import 'file' as name} or {@code from 'file' import names}. */
  String imported(String tag) {
    Matcher from = FROM.matcher(tag);
    if (!from.matches()) {
      throw new Untranslatable("Write <#import 'file' as name>.");
    }
    expressions.conditions().add("the imported template uses no variable that this one sets");
    String file = from.group(1).replaceFirst("\\.j2$", ".ftl");
    String library = from.group(2);
    if (library == null) {
      library = "macros_" + file.replaceFirst("\\.ftl$", "").replaceAll("\\W", "_");
      for (String each : from.group(3).split(",")) {
        String[] names = each.strip().split("\\s+as\\s+");
        imported.put(names[names.length - 1], library + "." + names[0]);
        expressions.replace(
            names[names.length - 1], Code.of(library + "." + names[0], ValueKind.ANY));
      }
    } else {
      libraries.add(library);
    }
    return "<#import '/" + file + "' as " + library + ">";
  }

  /** Returns the tag for an interpolation that only calls an imported macro. */
  Optional<String> importedCall(Expr expression) {
    if (!(expression instanceof Expr.Call(Expr called, Expr.Args args))) {
      return Optional.empty();
    }
    String name =
        called instanceof Expr.Name(String alone)
            ? imported.get(alone)
            : called instanceof Expr.Attribute(Expr.Name(String of), String macro)
                    && libraries.contains(of)
                ? of + "." + macro
                : null;
    if (name == null) {
      return Optional.empty();
    }
    if (!args.list().isEmpty() && !args.named().isEmpty()) {
      throw new Untranslatable("Name all arguments of the macro \"" + name + "\".");
    }
    StringBuilder tag = new StringBuilder("<@").append(name);
    args.list().forEach(each -> tag.append(' ').append(expressions.translate(each).operand()));
    args.named()
        .forEach((key, value) ->
            tag.append(' ').append(key).append('=').append(expressions.translate(value).operand()));
    return Optional.of(tag.append("/>").toString());
  }

  /** Returns the tags that must precede the current one. */
  List<String> takeCaptures() {
    List<String> tags = List.copyOf(captures);
    captures.clear();
    return tags;
  }

  /** Notes the macros of a template, which it may call before it defines them. */
  void declare(Collection<String> tags) {
    for (String tag : tags) {
      Matcher macro = MACRO.matcher(tag);
      if (macro.matches()) {
        Set<String> names = new LinkedHashSet<>(parameters(macro).keySet());
        REST.keySet().stream()
            .filter(name -> tags.stream().anyMatch(text -> text.contains(name)))
            .forEach(names::add);
        macros.put(macro.group(1), List.copyOf(names));
        names.stream()
            .filter(name ->
                tags.stream()
                    .anyMatch(text ->
                        TESTED
                            .matcher(text)
                            .results()
                            .anyMatch(test -> test.group(1).equals(name))))
            .forEach(optional::add);
      }
    }
  }

  /** Returns the names of the parameters with their defaults, if any. */
  private static Map<String, Optional<Expr>> parameters(Matcher macro) {
    Map<String, Optional<Expr>> all = new LinkedHashMap<>();
    // The parameters have the syntax of arguments.
    if (!macro.group(2).isBlank()
        && ExpressionParser.parse("f(" + macro.group(2) + ")") instanceof Expr.Call(_, var args)) {
      for (Expr each : args.list()) {
        if (!(each instanceof Expr.Name(String name))) {
          throw new Untranslatable("Each parameter of a macro must be a name.");
        }
        all.put(name, Optional.empty());
      }
      args.named().forEach((name, value) -> all.put(name, Optional.of(value)));
    }
    return all;
  }

  /** Begins a macro and returns its tag. */
  String begin(String text) {
    Matcher macro = MACRO.matcher(text);
    if (!macro.matches()) {
      throw new Untranslatable("Write the macro as <#macro name parameters>.");
    }
    Map<String, Optional<Expr>> parameters = parameters(macro);
    List<String> names = macros.getOrDefault(macro.group(1), List.of());
    String words =
        names.stream()
            .map(name ->
                Optional.ofNullable(REST.get(name))
                    .or(() ->
                        parameters
                            .getOrDefault(name, Optional.empty())
                            .map(value -> expressions.translate(value).operand())
                            .or(() -> Optional.of("omit").filter(_ -> isOptional(name))))
                    .map(value -> " " + name + "=" + value)
                    .orElse(" " + name))
            .collect(Collectors.joining());
    blocks.openMacro(macro.group(1), names);
    expressions.enter(
        names.stream()
            .collect(Collectors.toMap(name -> name, name -> Code.of(name, ValueKind.ANY))));
    return "<#macro " + macro.group(1) + TemplateTranslator.inTag(words) + ">";
  }

  /** Returns the tag that calls a macro. */
  String call(String macro, Expr.Args args) {
    List<String> names = macros.getOrDefault(macro, List.of());
    List<String> declared = names.stream().filter(name -> !REST.containsKey(name)).toList();
    Map<String, Expr> given = new LinkedHashMap<>();
    for (int i = 0; i < Math.min(args.list().size(), declared.size()); i++) {
      given.put(declared.get(i), args.list().get(i));
    }
    if (args.list().size() > declared.size()) {
      given.put(
          "varargs", new Expr.Sequence(args.list().subList(declared.size(), args.list().size())));
    }
    Map<String, Expr> others = new LinkedHashMap<>(args.named());
    others.keySet().removeAll(declared);
    args.named()
        .forEach((name, value) -> {
          if (declared.contains(name)) {
            given.put(name, value);
          }
        });
    if (!others.isEmpty()) {
      given.put("kwargs", new Expr.Call(new Expr.Name("dict"), new Expr.Args(List.of(), others)));
    }
    if (!names.containsAll(given.keySet())) {
      throw new Untranslatable("The macro \"" + macro + "\" has no such parameter.");
    }
    return given.entrySet().stream()
        .map(each -> " " + each.getKey() + "=" + argument(each.getKey(), each.getValue()))
        .collect(Collectors.joining("", "<@" + macro, "/>"));
  }

  /** Returns whether a name is that of a parameter that may have the value omit. */
  boolean isOptional(String name) {
    return optional.contains(name);
  }

  private String argument(String parameter, Expr value) {
    String code = expressions.translate(value).operand();
    boolean mayBeMissing =
        value instanceof Expr.Name
            || value instanceof Expr.Attribute
            || value instanceof Expr.Subscript;
    return !isOptional(parameter) || !mayBeMissing
        ? code
        : (value instanceof Expr.Name ? "(%s!omit)" : "((%s)!omit)").formatted(code);
  }

  /** Captures what a macro writes, if the name is that of a macro. */
  Optional<Code> capture(String macro, Expr.Args args) {
    if (!has(macro)) {
      return Optional.empty();
    }
    if (!expressions.isAlwaysEvaluated()) {
      if (blocks.isMacro(macro) || expressions.isInLambda()) {
        throw new Untranslatable(
            "Call the macro \"%s\" in an <#if>, not within an expression.".formatted(macro));
      }
      expressions.conditions().add("the macro \"" + macro + "\" only writes text");
    }
    String call = call(macro, args);
    String name = macro + "_text" + ++captured;
    String directive = blocks.setting(name);
    captures.add("%s%s>%s</%s>".formatted(directive, name, call, directive.strip().substring(1)));
    return Optional.of(Code.of(name, ValueKind.TEXT));
  }
}
