package dev.plumb.tool.convert;

import dev.plumb.language.jinja.syntax.Expr;
import dev.plumb.tool.convert.Code.ValueKind;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Translates what creates passwords and hashes them. */
final class PasswordTranslator {

  /** The length, or the number of the expression that computes it. */
  private static final Pattern LENGTH = Pattern.compile("length=(?:(\\d+)|<(\\d+)>)");

  private final ExpressionTranslator translator;

  PasswordTranslator(ExpressionTranslator translator) {
    this.translator = translator;
  }

  /** Translates {@code password | password_hash('sha512', salt)}. */
  Code hash(Code password, Expr.Args args) {
    Expr salt =
        args.get(1, "salt")
            .orElseThrow(() ->
                new Untranslatable(
                    "Without a salt, password_hash returns another hash in each run, which changes the host again. Add one, such as hash(inventory_hostname)[0..<16]."));
    if (args.get(2, "salt_size").or(() -> args.get(4, "ident")).isPresent()) {
      throw new Untranslatable(
          "The function \"password_hash\" has no argument for the size of the salt or the version of the algorithm.");
    }
    Expr algorithm = args.get(0, "hashtype").orElse(new Expr.Str("sha512"));
    if (algorithm instanceof Expr.Str(String name) && !name.matches("sha(256|512)(_crypt)?")) {
      throw new Untranslatable(
          "The function \"password_hash\" has no algorithm \"%s\". Use sha512.".formatted(name));
    }
    String rounds =
        args.get(3, "rounds").map(each -> ", " + translator.translate(each).text()).orElse("");
    return Code.of(
        "password_hash(%s, %s%s)"
            .formatted(password.text(), translator.list(List.of(algorithm, salt)), rounds),
        ValueKind.TEXT);
  }

  /**
   * Translates {@code lookup('password', 'path length=20')}; the path and the length may be
   * computed.
   */
  Code lookup(Expr terms) {
    List<Expr> path = new ArrayList<>();
    List<Expr> computed = new ArrayList<>();
    StringBuilder options = new StringBuilder();
    for (Expr part : parts(terms)) {
      int space = part instanceof Expr.Str(String text) ? text.indexOf(' ') : -1;
      if (!options.isEmpty()) {
        options.append(part instanceof Expr.Str(String text) ? text : "<" + computed.size() + ">");
        computed.add(part);
      } else if (space >= 0) {
        String text = ((Expr.Str) part).text();
        path.add(new Expr.Str(text.substring(0, space)));
        options.append(text.substring(space));
      } else {
        path.add(part);
      }
    }
    if (options.indexOf("encrypt=") >= 0 || options.indexOf("seed=") >= 0) {
      throw new Untranslatable("The function \"password\" returns the text, not a hash of it.");
    }
    translator.conditions().add("the password file exists, or letters and digits suffice");
    return Code.of(
        "password(%s%s)".formatted(path(path), length(options.toString(), computed)),
        ValueKind.TEXT);
  }

  private static List<Expr> parts(Expr terms) {
    if (terms instanceof Expr.Binary(String operator, Expr left, Expr right)
        && (operator.equals("+") || operator.equals("~"))) {
      List<Expr> all = new ArrayList<>(parts(left));
      all.addAll(parts(right));
      return all;
    }
    return List.of(terms);
  }

  private String path(List<Expr> parts) {
    if (parts.size() > 1 || !(parts.getFirst() instanceof Expr.Str)) {
      translator.conditions().add("no variable in the path of the password contains a space");
    }
    List<Expr> written =
        parts.stream().filter(part -> parts.size() == 1 || !part.equals(new Expr.Str(""))).toList();
    if (written.size() == 1) {
      return translator.translate(written.getFirst()).text();
    }
    return written.stream()
        .map(part -> translator.translate(part).operand())
        .collect(Collectors.joining(" + "));
  }

  private String length(String options, List<Expr> computed) {
    Matcher length = LENGTH.matcher(options);
    if (!length.find()) {
      return "";
    }
    return length.group(1) != null
        ? ", " + length.group(1)
        : ", int("
            + translator.translate(computed.get(Integer.parseInt(length.group(2)))).text()
            + ")";
  }
}
