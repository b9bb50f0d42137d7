package dev.plumb.convert.jinja;

import dev.plumb.convert.jinja.ExpressionLexer.Kind;
import dev.plumb.convert.jinja.ExpressionLexer.Token;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Parses expressions with the precedence of Jinja2: {@code not a == b} is {@code not (a == b)}, and
 * a filter binds more tightly than any operator.
 */
public final class ExpressionParser {

  private static final int MAX_DEPTH = 200;

  private static final Set<String> COMPARISONS = Set.of("==", "!=", "<", ">", "<=", ">=");

  /** The operators of arithmetic, loosest first. */
  private static final List<Set<String>> LEVELS =
      List.of(Set.of("+", "-"), Set.of("~"), Set.of("*", "/", "//", "%"), Set.of("**"));

  private final List<Token> tokens;
  private int at;
  private int depth;

  private ExpressionParser(String text) {
    tokens = ExpressionLexer.tokens(text);
  }

  /**
   * Parses one expression; several, separated by commas, are a tuple.
   *
   * @throws JinjaSyntaxException if Jinja2 would not accept the text
   */
  public static Expr parse(String text) {
    ExpressionParser parser = new ExpressionParser(text);
    Expr expression = parser.tuple(ExpressionLexer.END);
    parser.expect(ExpressionLexer.END);
    return expression;
  }

  /**
   * Parses {@code "a, b in list if condition"}.
   *
   * @throws JinjaSyntaxException if Jinja2 would not accept the text
   */
  public static LoopHeader loop(String text) {
    ExpressionParser parser = new ExpressionParser(text);
    boolean group = parser.accept("(");
    List<String> targets = new ArrayList<>(List.of(parser.name()));
    while (parser.accept(",")) {
      targets.add(parser.name());
    }
    if (group) {
      parser.expect(")");
    }
    parser.expect("in");
    Expr over = parser.or();
    if (parser.here().is(",")) {
      List<Expr> items = new ArrayList<>(List.of(over));
      while (parser.accept(",")) {
        items.add(parser.or());
      }
      over = new Expr.Sequence(items);
    }
    Optional<Expr> condition =
        parser.accept("if") ? Optional.of(parser.choice()) : Optional.empty();
    parser.expect(ExpressionLexer.END);
    return new LoopHeader(targets, over, condition);
  }

  private Token here() {
    return tokens.get(at);
  }

  private boolean accept(String word) {
    if (here().is(word)) {
      at++;
      return true;
    }
    return false;
  }

  private void expect(String word) {
    if (!accept(word)) {
      throw new JinjaSyntaxException(
          word.equals(ExpressionLexer.END)
              ? "The expression should end before \"%s\".".formatted(here().text())
              : "\"%s\" was expected, but was \"%s\".".formatted(word, here().text()));
    }
  }

  private String name() {
    if (here().kind() != Kind.NAME) {
      throw new JinjaSyntaxException("A name was expected, but was \"" + here().text() + "\".");
    }
    return tokens.get(at++).text();
  }

  private Expr tuple(String end) {
    Expr first = choice();
    if (!here().is(",")) {
      return first;
    }
    List<Expr> items = new ArrayList<>(List.of(first));
    while (accept(",") && !here().is(end)) {
      items.add(choice());
    }
    return new Expr.Sequence(items);
  }

  private Expr choice() {
    if (++depth > MAX_DEPTH) {
      throw new JinjaSyntaxException("The expression is nested more than " + MAX_DEPTH + " deep.");
    }
    Expr value = or();
    while (accept("if")) {
      Expr condition = or();
      Optional<Expr> no = accept("else") ? Optional.of(choice()) : Optional.empty();
      value = new Expr.Choice(condition, value, no);
    }
    depth--;
    return value;
  }

  private Expr or() {
    Expr left = and();
    while (accept("or")) {
      left = new Expr.Binary("or", left, and());
    }
    return left;
  }

  private Expr and() {
    Expr left = not();
    while (accept("and")) {
      left = new Expr.Binary("and", left, not());
    }
    return left;
  }

  private Expr not() {
    return accept("not") ? new Expr.Not(not()) : comparison();
  }

  private Expr comparison() {
    Expr left = arithmetic(0);
    Optional<Expr> all = Optional.empty();
    while (true) {
      String operator = here().text();
      if ((here().kind() == Kind.OPERATOR && COMPARISONS.contains(operator)) || here().is("in")) {
        at++;
      } else if (here().is("not") && tokens.get(at + 1).is("in")) {
        operator = "not in";
        at += 2;
      } else {
        return all.orElse(left);
      }
      Expr right = arithmetic(0);
      Expr link = new Expr.Comparison(operator, left, right);
      all = Optional.of(all.<Expr>map(a -> new Expr.Binary("and", a, link)).orElse(link));
      left = right;
    }
  }

  private Expr arithmetic(int level) {
    if (level == LEVELS.size()) {
      return unary(true);
    }
    Expr left = arithmetic(level + 1);
    while (here().kind() == Kind.OPERATOR && LEVELS.get(level).contains(here().text())) {
      String operator = tokens.get(at++).text();
      left = new Expr.Binary(operator, left, arithmetic(level + 1));
    }
    return left;
  }

  private Expr unary(boolean filters) {
    Expr value;
    if (accept("-")) {
      value = new Expr.Negative(unary(false));
    } else if (accept("+")) {
      value = unary(false);
    } else {
      value = primary();
    }
    value = postfix(value);
    while (filters) {
      if (accept("|")) {
        String name = dottedName();
        value = new Expr.Filter(value, name, here().is("(") ? args() : Expr.Args.NONE);
      } else if (accept("is")) {
        value = test(value);
      } else if (here().is("(")) {
        value = new Expr.Call(value, args());
      } else {
        break;
      }
    }
    return value;
  }

  private String dottedName() {
    StringBuilder name = new StringBuilder(name());
    while (accept(".")) {
      name.append('.').append(name());
    }
    return name.toString();
  }

  private Expr test(Expr of) {
    boolean negated = accept("not");
    String name = dottedName();
    Expr.Args args = Expr.Args.NONE;
    Token next = here();
    if (next.is("(")) {
      args = args();
    } else if (next.kind() == Kind.TEXT
        || next.kind() == Kind.NUMBER
        || next.is("[")
        || next.is("{")
        || (next.kind() == Kind.NAME
            && !Set.of("else", "or", "and", "if", "is", "in", "not").contains(next.text()))) {
      args = new Expr.Args(List.of(postfix(primary())), Map.of());
    }
    Expr test = new Expr.Test(of, name, args);
    return negated ? new Expr.Not(test) : test;
  }

  private Expr primary() {
    Token token = tokens.get(at++);
    return switch (token.kind()) {
      case NAME ->
          switch (token.text()) {
            case "true", "True" -> new Expr.Constant(Optional.of(true));
            case "false", "False" -> new Expr.Constant(Optional.of(false));
            case "none", "None" -> new Expr.Constant(Optional.empty());
            default -> new Expr.Name(token.text());
          };
      case TEXT -> {
        StringBuilder text = new StringBuilder(token.text());
        while (here().kind() == Kind.TEXT) {
          text.append(tokens.get(at++).text());
        }
        yield new Expr.Str(text.toString());
      }
      case NUMBER -> new Expr.Numeral(token.text());
      case OPERATOR ->
          switch (token.text()) {
            case "(" -> {
              if (accept(")")) {
                yield new Expr.Sequence(List.of());
              }
              Expr inner = tuple(")");
              expect(")");
              yield inner;
            }
            case "[" -> new Expr.Sequence(list("]"));
            case "{" -> mapping();
            default -> throw unexpected(token);
          };
      case END -> throw unexpected(token);
    };
  }

  private static JinjaSyntaxException unexpected(Token token) {
    return new JinjaSyntaxException("A value was expected, but was \"" + token.text() + "\".");
  }

  private List<Expr> list(String end) {
    List<Expr> items = new ArrayList<>();
    while (!accept(end)) {
      items.add(choice());
      if (!here().is(end)) {
        expect(",");
      }
    }
    return items;
  }

  private Expr mapping() {
    List<Map.Entry<Expr, Expr>> entries = new ArrayList<>();
    while (!accept("}")) {
      Expr key = choice();
      expect(":");
      entries.add(Map.entry(key, choice()));
      if (!here().is("}")) {
        expect(",");
      }
    }
    return new Expr.Mapping(entries);
  }

  private Expr postfix(Expr start) {
    Expr value = start;
    while (true) {
      if (accept(".")) {
        Token token = tokens.get(at++);
        value =
            token.kind() == Kind.NUMBER
                ? new Expr.Subscript(value, new Expr.Numeral(token.text()))
                : new Expr.Attribute(value, token.text());
      } else if (accept("[")) {
        value = subscript(value);
      } else if (here().is("(")) {
        value = new Expr.Call(value, args());
      } else {
        return value;
      }
    }
  }

  private Expr subscript(Expr of) {
    List<Optional<Expr>> parts = new ArrayList<>();
    boolean slice = false;
    Optional<Expr> part = Optional.empty();
    while (!accept("]")) {
      if (accept(":")) {
        slice = true;
        parts.add(part);
        part = Optional.empty();
      } else {
        part = Optional.of(choice());
      }
    }
    parts.add(part);
    if (!slice) {
      return new Expr.Subscript(
          of, part.orElseThrow(() -> new JinjaSyntaxException("[] needs a key.")));
    }
    return new Expr.Slice(
        of, parts.get(0), parts.get(1), parts.size() > 2 ? parts.get(2) : Optional.empty());
  }

  private Expr.Args args() {
    expect("(");
    List<Expr> list = new ArrayList<>();
    Map<String, Expr> named = new LinkedHashMap<>();
    while (!accept(")")) {
      if (here().kind() == Kind.NAME && tokens.get(at + 1).is("=")) {
        String name = name();
        at++;
        named.put(name, choice());
      } else {
        list.add(choice());
      }
      if (!here().is(")")) {
        expect(",");
      }
    }
    return new Expr.Args(list, named);
  }
}
