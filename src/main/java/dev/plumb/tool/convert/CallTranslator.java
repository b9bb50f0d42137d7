package dev.plumb.tool.convert;

import dev.plumb.language.jinja.syntax.Expr;
import dev.plumb.tool.convert.Code.ValueKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Translates calls: methods of Python's types, lookups, functions of Jinja2. */
final class CallTranslator {

  /** Methods of texts and the filter that does the same. */
  private static final Map<String, String> FILTERS =
      Map.of(
          "upper",
          "upper",
          "lower",
          "lower",
          "strip",
          "trim",
          "replace",
          "replace",
          "split",
          "split",
          "capitalize",
          "capitalize");

  /** Arguments of lookups that make no difference in plumb. */
  private static final Set<String> OPTIONS = Set.of("wantlist", "convert_data");

  private final ExpressionTranslator translator;

  CallTranslator(ExpressionTranslator translator) {
    this.translator = translator;
  }

  Code translate(Expr.Call call) {
    return switch (call.of()) {
      case Expr.Attribute(Expr of, String method) -> method(of, method, call.args());
      case Expr.Name(String name) -> function(name, call.args());
      default -> throw unsupported("this call");
    };
  }

  private static Untranslatable unsupported(String what) {
    return new Untranslatable(
        "FreeMarker has no counterpart of " + what + ". Compute the value in a variable.");
  }

  private Code method(Expr of, String method, Expr.Args args) {
    if (FILTERS.containsKey(method) && (!method.equals("strip") || args.size() == 0)) {
      return translator.translate(new Expr.Filter(of, FILTERS.get(method), args));
    }
    List<Expr> list = args.list();
    Code value = translator.translate(of);
    return switch (method) {
      case "startswith", "endswith" ->
          value.builtIn(
              method.replace("with", "_with") + "(" + translator.list(list) + ")", ValueKind.BOOL);
      case "lstrip", "rstrip" -> {
        if (args.size() > 0) {
          throw unsupported("." + method + "() with characters");
        }
        String regex = method.equals("lstrip") ? "^\\s+" : "\\s+$";
        yield value.builtIn(
            "replace(%s, %s, %s)"
                .formatted(
                    translator.text(regex).text(),
                    translator.text("").text(),
                    translator.text("r").text()),
            ValueKind.TEXT);
      }
      case "find" -> value.builtIn("index_of(" + translator.list(list) + ")", ValueKind.NUMBER);
      case "removeprefix" ->
          value.builtIn("remove_beginning(" + translator.list(list) + ")", ValueKind.TEXT);
      case "removesuffix" ->
          value.builtIn("remove_ending(" + translator.list(list) + ")", ValueKind.TEXT);
      case "keys", "values" -> value.builtIn(method, ValueKind.LIST);
      case "items", "iteritems" ->
          Code.of("dict2items(" + value.text() + ")?map(e -> [e.key, e.value])", ValueKind.LIST);
      case "total_seconds" -> translator.translate(new Expr.Attribute(of, method));
      case "get" ->
          translator.translate(
              new Expr.Filter(
                  new Expr.Subscript(of, list.getFirst()),
                  "default",
                  new Expr.Args(
                      list.size() > 1 ? list.subList(1, 2) : List.of(new Expr.Str("")), Map.of())));
      case "join" ->
          translator.translate(
              new Expr.Filter(list.getFirst(), "join", new Expr.Args(List.of(of), Map.of())));
      case "format" -> new FormatTranslator(translator).format(of, args);
      case "copy" -> value;
      case "has_key" -> translator.translate(new Expr.Comparison("in", list.getFirst(), of));
      default -> throw unsupported("the method ." + method + "()");
    };
  }

  private Code function(String name, Expr.Args args) {
    return switch (name) {
      case "lookup", "query", "q" ->
          lookup(args, !name.equals("lookup") || args.named().containsKey("wantlist"));
      case "range" -> {
        List<Expr> ends = args.list();
        if (ends.size() > 2) {
          throw unsupported("range() with a step");
        }
        String from = ends.size() == 1 ? "0" : translator.translate(ends.getFirst()).operand();
        yield Code.operation(
            from + "..<" + translator.translate(ends.getLast()).operand(), ValueKind.LIST);
      }
      case "dict" ->
          Code.of(
              args.named().entrySet().stream()
                  .map(e ->
                      translator.text(e.getKey()).text()
                          + ": "
                          + translator.translate(e.getValue()).text())
                  .collect(Collectors.joining(", ", "{", "}")),
              ValueKind.MAPPING);
      default ->
          translator
              .macro(name, args)
              .orElseThrow(() -> unsupported("the function " + name + "()"));
    };
  }

  /**
   * @param asList whether the result is a list where Ansible otherwise joins it
   */
  private Code lookup(Expr.Args args, boolean asList) {
    if (args.list().size() < 2 || !(args.list().getFirst() instanceof Expr.Str(String full))) {
      throw unsupported("this lookup");
    }
    String name = full.replaceFirst("^ansible\\.builtin\\.", "");
    Expr first = args.list().get(1);
    String text = name.equals("password") ? "" : translator.translate(first).text();
    if (args.list().size() > 2
        && name.equals("list")
        && (asList || args.named().containsKey("wantlist"))) {
      return translator.translate(new Expr.Sequence(args.list().subList(1, args.list().size())));
    }
    if (args.list().size() > 2 && !name.equals("flattened")) {
      throw unsupported("a lookup of several values");
    }
    for (String option : args.named().keySet()) {
      if (!OPTIONS.contains(option)
          && !(name + " " + option).matches("(vars|env) default|(file|first_found) errors")) {
        throw unsupported("the argument \"%s\" of the lookup \"%s\"".formatted(option, name));
      }
    }
    boolean optional = args.named().containsKey("errors");
    if (optional) {
      translator.conditions().add("the lookup has no other error than a missing file");
    }
    return switch (name) {
      case "env" -> {
        Code otherwise =
            Optional.ofNullable(args.named().get("default"))
                .map(translator::translate)
                .orElse(translator.text(""));
        yield Code.of("env(" + text + ", " + otherwise.text() + ")", ValueKind.TEXT);
      }
      case "vars" -> {
        Code variable = Code.of(".vars[" + text + "]", ValueKind.ANY);
        yield Optional.ofNullable(args.named().get("default"))
            .map(each ->
                Code.of(
                    "(" + variable.text() + "!" + translator.translate(each).operand() + ")",
                    ValueKind.ANY))
            .orElse(variable);
      }
      case "varnames" -> Code.of("varnames(" + text + ")", ValueKind.LIST);
      case "pipe" -> Code.of("pipe(" + text + ")", ValueKind.TEXT);
      case "file" ->
          Code.of(
              "file(" + text + (optional ? ", " + translator.text("").text() : "") + ")",
              ValueKind.TEXT);
      case "template" -> Code.of("template(" + text.replace(".j2", ".ftl") + ")", ValueKind.TEXT);
      case "fileglob" -> {
        translator.conditions().add("the order of the files does not matter");
        Code files = Code.of("fileglob(" + text + ")", ValueKind.LIST);
        yield asList
            ? files
            : files.builtIn("join(" + translator.text(",").text() + ")", ValueKind.TEXT);
      }
      case "first_found" ->
          Code.of(
              optional
                  ? "first_found([%s, {%s: true}])".formatted(text, translator.text("skip").text())
                  : "first_found(" + text + ")",
              ValueKind.TEXT);
      case "password" -> new PasswordTranslator(translator).lookup(first);
      case "dict" -> Code.of("dict2items(" + text + ")", ValueKind.LIST);
      case "items", "list" -> new Code(text, ValueKind.LIST, true);
      case "flattened" ->
          Code.of(
              "flatten([" + translator.list(args.list().subList(1, args.list().size())) + "])",
              ValueKind.LIST);
      default -> throw unsupported("the lookup \"" + name + "\"");
    };
  }
}
