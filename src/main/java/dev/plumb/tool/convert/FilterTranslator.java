package dev.plumb.tool.convert;

import dev.plumb.language.jinja.syntax.Expr;
import dev.plumb.language.template.Functions;
import dev.plumb.language.template.function.ExpressionFunction;
import dev.plumb.tool.convert.Code.ValueKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Translates filters into built-ins and functions. */
final class FilterTranslator {

  private static final Map<String, ExpressionFunction> FUNCTIONS =
      Functions.all().stream()
          .collect(Collectors.toMap(ExpressionFunction::name, Function.identity()));

  /** Filters with another name than the function that does the same. */
  private static final Map<String, String> ALIASES =
      Map.of("count", "length", "tojson", "to_json", "d", "default", "e", "escape");

  private static final Expr.Args SHA1 = new Expr.Args(List.of(new Expr.Str("sha1")), Map.of());

  private final ExpressionTranslator translator;
  private final FormatTranslator formats;

  FilterTranslator(ExpressionTranslator translator) {
    this.translator = translator;
    this.formats = new FormatTranslator(translator);
  }

  Code translate(Expr.Filter filter) {
    String name = filter.name().replaceFirst("^ansible\\.\\w+\\.", "");
    name = ALIASES.getOrDefault(name, name);
    Expr.Args args = filter.args();
    return switch (name) {
      case "default" -> defaulted(filter.of(), args);
      case "map" -> map(filter.of(), args);
      case "select", "reject" -> select(filter.of(), args, name.equals("reject"), false);
      case "extract" -> {
        Expr found = new Expr.Subscript(args.list().getFirst(), filter.of());
        for (Expr key : args.list().subList(1, args.list().size())) {
          found =
              key instanceof Expr.Sequence(List<Expr> keys, _)
                  ? keys.stream().reduce(found, Expr.Subscript::new)
                  : new Expr.Subscript(found, key);
        }
        yield translator.translate(found);
      }
      case "selectattr", "rejectattr" -> select(filter.of(), args, name.equals("rejectattr"), true);
      default -> applied(name, translator.translate(filter.of()), args);
    };
  }

  private Code applied(String name, Code value, Expr.Args args) {
    return switch (name) {
      case "lower" -> text(value).builtIn("lower_case", ValueKind.TEXT);
      case "upper" -> text(value).builtIn("upper_case", ValueKind.TEXT);
      case "capitalize" -> {
        translator.conditions().add("the capitalized text does not begin with a space");
        yield text(value).builtIn("lower_case?cap_first", ValueKind.TEXT);
      }
      case "trim" -> value.builtIn("trim", ValueKind.TEXT);
      case "string" -> text(translator.printed(value));
      case "list" -> {
        if (value.type() != ValueKind.LIST) {
          translator.conditions().add("the value of \"list\" is a list");
        }
        yield new Code(value.text(), ValueKind.LIST, value.isOperand());
      }
      case "first", "last", "min", "max", "abs", "reverse" ->
          value.builtIn(name, name.equals("reverse") ? ValueKind.LIST : ValueKind.ANY);
      case "ternary" ->
          args.size() == 2
              ? ExpressionTranslator.choice(
                  ExpressionTranslator.truth(value), argument(args, 0), argument(args, 1))
              : unsupported(name);
      case "join" -> {
        Code list =
            args.named().get("attribute") instanceof Expr.Str(String attribute)
                ? mapped(value, item -> translator.translate(path(item, attribute)))
                : value;
        translator.conditions().add("no joined value is true or false");
        String separator =
            args.get(0, "d").map(d -> translator.translate(d).text()).orElse(empty());
        yield list.builtIn("join(" + separator + ")", ValueKind.TEXT);
      }
      case "replace" ->
          args.list().size() == 2 || args.list().getLast().equals(new Expr.Numeral("1"))
              ? text(value).builtIn("replace(" + replacement(args) + ")", ValueKind.TEXT)
              : unsupported(name);
      case "split" -> split(value, args);
      // Its arguments by position are reverse and case_sensitive.
      case "sort" -> args.list().isEmpty() ? function(name, value, args) : unsupported(name);
      case "escape" -> {
        translator.conditions().add("quotation marks may be &quot; instead of &#34;");
        yield value.builtIn("html", ValueKind.TEXT);
      }
      case "urlencode" -> value.builtIn("url_path", ValueKind.TEXT);
      case "regex_replace", "regex_findall", "regex_search" ->
          new RegexTranslator(translator).filter(name, value, args);
      case "version_compare", "version" ->
          Code.of(
              "version(%s, %s, %s)"
                  .formatted(
                      value.text(),
                      args.get(1, "operator")
                          .map(each -> translator.translate(each).text())
                          .orElse(translator.text("eq").text()),
                      argument(args, 0).text()),
              ValueKind.BOOL);
      // Jinja2 gives these results for what it cannot read, whatever the type of a default.
      case "int", "float" -> {
        FunctionResults.condition(name).ifPresent(translator.conditions()::add);
        yield function(name, value, orElse(args, new Expr.Numeral("0")));
      }
      case "bool" -> function(name, value, orElse(args, new Expr.Constant(Optional.of(false))));
      case "combine" -> combine(value, args);
      case "format" -> formats.format(value, args.list());
      case "to_yaml" -> {
        translator.conditions().add("the layout of the YAML does not matter");
        yield function(name, value, new Expr.Args(List.of(), Map.of()));
      }
      case "json_query" ->
          throw new Untranslatable(
              "plumb has no JMESPath. Write for example users?filter(u -> u.admin)?map(u -> u.name).");
      case "strftime" -> new TimeTranslator(translator).format(value, args);
      case "to_datetime" -> new TimeTranslator(translator).read(value, args);
      case "password_hash" -> new PasswordTranslator(translator).hash(value, args);
      case "nthhost" -> function("cidr_host", value, args);
      case "comment" -> formats.comment(value, args);
      case "checksum" -> function("hash", value, SHA1);
      case "hash" -> function(name, value, args.size() == 0 ? SHA1 : args);
      case "round" -> formats.round(value, args);
      default -> {
        FunctionResults.condition(name).ifPresent(translator.conditions()::add);
        yield FUNCTIONS.containsKey(name) ? function(name, value, args) : unsupported(name);
      }
    };
  }

  private static Expr.Args orElse(Expr.Args args, Expr fallback) {
    return args.size() > 0 ? args : new Expr.Args(List.of(fallback), Map.of());
  }

  /** Returns the arguments of the built-in, which can also replace only the first match. */
  private String replacement(Expr.Args args) {
    String words = translator.list(args.list().subList(0, 2));
    return args.list().size() == 2 ? words : words + ", " + translator.text("f").text();
  }

  /** Returns the text of a value, for filters that ignore upper and lower case of True. */
  private Code text(Code value) {
    if (value.type() == ValueKind.TEXT) {
      return value;
    }
    return value.builtIn("string", ValueKind.TEXT);
  }

  private String empty() {
    return translator.text("").text();
  }

  private Code argument(Expr.Args args, int index) {
    return translator.translate(args.list().get(index));
  }

  private static Code unsupported(String name) {
    throw new Untranslatable(
        "plumb has no counterpart of the filter \"%s\" with these arguments. Compute the value in a variable."
            .formatted(name));
  }

  /** Calls a function; its signature gives the order and the defaults of named arguments. */
  private Code function(String name, Code value, Expr.Args args) {
    ExpressionFunction function = Objects.requireNonNull(FUNCTIONS.get(name));
    List<String> parameters =
        List.of(function.signature().replaceFirst("^\\w+\\((.*)\\)$", "$1").split(", "));
    List<String> words = new ArrayList<>(List.of(value.text()));
    args.list().forEach(each -> words.add(translator.translate(each).text()));
    int named = 0;
    for (int i = words.size(); i < parameters.size() && named < args.named().size(); i++) {
      String[] parameter = parameters.get(i).replaceAll("[\\[\\]]", "").split(" = ");
      Optional<Expr> given = Optional.ofNullable(args.named().get(parameter[0]));
      named += given.isPresent() ? 1 : 0;
      if (given.isEmpty() && parameter.length < 2) {
        return unsupported(name);
      }
      words.add(given.map(each -> translator.translate(each).text()).orElseGet(() -> parameter[1]));
    }
    if (named < args.named().size() || words.size() > function.max()) {
      return unsupported(name);
    }
    return Code.of(name + "(" + String.join(", ", words) + ")", FunctionResults.kind(name));
  }

  private Code defaulted(Expr of, Expr.Args args) {
    Code otherwise =
        args.get(0, "default_value").map(translator::translate).orElse(translator.text(""));
    boolean known = of instanceof Expr.Name || of instanceof Expr.Str;
    Code value = translator.translate(of);
    String path = known ? value.text() : "(" + value.text() + ")";
    if (args.get(1, "boolean")
        .filter(each -> !each.equals(new Expr.Constant(Optional.of(false))))
        .isPresent()) {
      return Code.of(
          "truthy(%s!%s)?then(%s, %s)".formatted(path, empty(), value.text(), otherwise.text()),
          value.type() == otherwise.type() ? value.type() : ValueKind.ANY);
    }
    translator.conditions().add("a null may count as missing");
    // plumb refuses a default with a built-in, which could be meant for the whole.
    String fallback =
        otherwise.text().matches("(?s).*\\?[a-z].*")
            ? "(" + otherwise.text() + ")"
            : otherwise.operand();
    return new Code(
        "(" + path + "!" + fallback + ")",
        value.type() == otherwise.type() ? value.type() : ValueKind.ANY,
        true);
  }

  private Code split(Code value, Expr.Args args) {
    if (args.size() == 0) {
      return value.builtIn(
          "split('\\\\s+', 'r')?filter(s -> s != '')".replace("'", quote()), ValueKind.LIST);
    }
    return args.size() == 1
        ? value.builtIn("split(" + argument(args, 0).text() + ")", ValueKind.LIST)
        : unsupported("split");
  }

  private String quote() {
    return empty().substring(1);
  }

  private Code combine(Code value, Expr.Args args) {
    List<String> words = new ArrayList<>(List.of(value.text()));
    args.list().forEach(each -> words.add(translator.translate(each).text()));
    for (Map.Entry<String, Expr> option : args.named().entrySet()) {
      if (!option.getKey().equals("recursive")) {
        return unsupported("combine");
      }
      words.add(translator.translate(option.getValue()).text());
    }
    return Code.of("combine(" + String.join(", ", words) + ")", ValueKind.MAPPING);
  }

  private Code mapped(Code list, Function<Expr, Code> body) {
    return list.builtIn("map(" + translator.lambda(body) + ")", ValueKind.LIST);
  }

  /** Returns the attribute of an item; its name may be a path. */
  private static Expr path(Expr item, String attribute) {
    Expr value = item;
    for (String name : attribute.split("\\.")) {
      value =
          name.matches("\\d+")
              ? new Expr.Subscript(value, new Expr.Numeral(name))
              : new Expr.Attribute(value, name);
    }
    return value;
  }

  private Code map(Expr of, Expr.Args args) {
    Code list = translator.translate(of);
    if (args.named().get("attribute") instanceof Expr.Str(String attribute)) {
      Optional<Expr> otherwise = Optional.ofNullable(args.named().get("default"));
      return mapped(
          list,
          item -> {
            Expr value = path(item, attribute);
            return otherwise
                .map(each -> defaulted(value, new Expr.Args(List.of(each), Map.of())))
                .orElseGet(() -> translator.translate(value));
          });
    }
    if (args.list().isEmpty() || !(args.list().getFirst() instanceof Expr.Str(String name))) {
      return unsupported("map");
    }
    Expr.Args rest = new Expr.Args(args.list().subList(1, args.list().size()), args.named());
    return mapped(list, item -> translate(new Expr.Filter(item, name, rest)));
  }

  private Code select(Expr of, Expr.Args args, boolean reject, boolean byAttribute) {
    List<Expr> words = args.list();
    int skip = byAttribute ? 1 : 0;
    if (words.size() < skip || !args.named().isEmpty()) {
      return unsupported("select");
    }
    String condition =
        translator.lambda(item -> {
          Expr value =
              byAttribute && words.getFirst() instanceof Expr.Str(String name)
                  ? path(item, name)
                  : item;
          Expr test =
              words.size() > skip && words.get(skip) instanceof Expr.Str(String name)
                  ? new Expr.Test(
                      value, name, new Expr.Args(words.subList(skip + 1, words.size()), Map.of()))
                  : value;
          Code truth = translator.truth(test);
          return reject ? ExpressionTranslator.not(truth) : truth;
        });
    return translator.translate(of).builtIn("filter(" + condition + ")", ValueKind.LIST);
  }
}
