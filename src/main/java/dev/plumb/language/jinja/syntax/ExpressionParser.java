package dev.plumb.language.jinja.syntax;

import dev.plumb.language.jinja.syntax.ExpressionLexer.Kind;
import dev.plumb.language.jinja.syntax.ExpressionLexer.Token;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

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
  private final Map<Expr, SourceSpan> spans;
  private int at;
  private int depth;

  /**
   * @param offset the index of the text in its template
   * @param raw whether backslashes in strings are ordinary characters
   * @param spans receives the position of each expression
   */
  ExpressionParser(String text, int offset, boolean raw, Map<Expr, SourceSpan> spans) {
    this.tokens = ExpressionLexer.tokens(text, offset, raw);
    this.spans = spans;
  }

  private ExpressionParser(String text) {
    this(text, 0, false, new IdentityHashMap<>());
  }

  /**
   * Parses one expression; several, separated by commas, are a tuple.
   *
   * @throws JinjaSyntaxException if Jinja2 would not accept the text
   */
  public static Expr parse(String text) {
    return new ExpressionParser(text).whole();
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
    Expr over = parser.iterable();
    Optional<Expr> condition =
        parser.accept("if") ? Optional.of(parser.choice()) : Optional.empty();
    parser.end();
    return new LoopHeader(targets, over, condition);
  }

  Expr whole() {
    Expr expression = tuple();
    end();
    return expression;
  }

  private Token here() {
    return tokens.get(at);
  }

  /** Records that an expression reaches from a token to the last one that was read. */
  private Expr from(int first, Expr expression) {
    spans.putIfAbsent(
        expression, new SourceSpan(tokens.get(first).start(), tokens.get(at - 1).end()));
    return expression;
  }

  private JinjaSyntaxException mistake(String message) {
    return new JinjaSyntaxException(message.formatted(here().text()), here().start());
  }

  boolean isAt(String word) {
    return here().is(word);
  }

  boolean isAtEnd() {
    return here().kind() == Kind.END;
  }

  boolean accept(String word) {
    if (isAt(word)) {
      at++;
      return true;
    }
    return false;
  }

  boolean accept(String word, String second) {
    if (isAt(word) && tokens.get(at + 1).is(second)) {
      at += 2;
      return true;
    }
    return false;
  }

  void expect(String word) {
    if (!accept(word)) {
      throw mistake("\"" + word + "\" was expected, but was \"%s\".");
    }
  }

  void end() {
    if (!isAtEnd()) {
      throw mistake("The expression should end before \"%s\".");
    }
  }

  String name() {
    if (here().kind() != Kind.NAME) {
      throw mistake("A name was expected, but was \"%s\".");
    }
    return tokens.get(at++).text();
  }

  Expr tuple() {
    return tupleOf(this::choice);
  }

  /** Reads what a loop visits, where {@code if} begins the loop's condition. */
  Expr iterable() {
    return tupleOf(this::or);
  }

  /** Reads the left side of an assignment. */
  Expr target() {
    return tupleOf(() -> {
      int first = at;
      if (accept("(")) {
        Expr inner = target();
        expect(")");
        return inner;
      }
      Expr name = new Expr.Name(name());
      return from(first, accept(".") ? new Expr.Attribute(name, name()) : name);
    });
  }

  private Expr tupleOf(Supplier<Expr> item) {
    int first = at;
    Expr single = item.get();
    if (!isAt(",")) {
      return single;
    }
    List<Expr> items = new ArrayList<>(List.of(single));
    while (accept(",") && !isAtEnd() && !isAt(")") && !isAt("in")) {
      items.add(item.get());
    }
    return from(first, new Expr.Sequence(items, true));
  }

  Expr choice() {
    if (++depth > MAX_DEPTH) {
      throw mistake("The expression is nested more than " + MAX_DEPTH + " deep.");
    }
    int first = at;
    Expr value = or();
    while (accept("if")) {
      Expr condition = or();
      Optional<Expr> no = accept("else") ? Optional.of(choice()) : Optional.empty();
      value = new Expr.Choice(condition, value, no);
    }
    depth--;
    return from(first, value);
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
    int first = at;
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
      Expr link = from(first, new Expr.Comparison(operator, left, right));
      all = Optional.of(all.<Expr>map(a -> new Expr.Binary("and", a, link)).orElse(link));
      left = right;
    }
  }

  private Expr arithmetic(int level) {
    if (level == LEVELS.size()) {
      return unary(true);
    }
    int first = at;
    Expr left = arithmetic(level + 1);
    while (here().kind() == Kind.OPERATOR && LEVELS.get(level).contains(here().text())) {
      String operator = tokens.get(at++).text();
      left = from(first, new Expr.Binary(operator, left, arithmetic(level + 1)));
    }
    return left;
  }

  private Expr unary(boolean filters) {
    int first = at;
    Expr value;
    if (accept("-")) {
      value = new Expr.Negative(unary(false));
    } else if (accept("+")) {
      value = unary(false);
    } else {
      value = primary();
    }
    value = postfix(first, from(first, value));
    if (!filters) {
      return value;
    }
    while (true) {
      if (accept("|")) {
        value = filter(value);
      } else if (accept("is")) {
        value = test(value);
      } else if (here().is("(")) {
        value = from(first, new Expr.Call(value, args()));
      } else {
        return value;
      }
    }
  }

  /** Reads one filter, without the bar before it. */
  Expr filter(Expr of) {
    int first = at;
    return from(first, new Expr.Filter(of, dottedName(), isAt("(") ? args() : Expr.Args.NONE));
  }

  /** Reads any number of filters, each after a bar. */
  Expr filters(Expr of) {
    return accept("|") ? filters(filter(of)) : of;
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
    int first = at;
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
      args = new Expr.Args(List.of(postfix(at, from(at, primary()))), Map.of());
    }
    Expr test = from(first, new Expr.Test(of, name, args));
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
                yield new Expr.Sequence(List.of(), true);
              }
              Expr inner = tuple();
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
    return new JinjaSyntaxException(
        "A value was expected, but was \"" + token.text() + "\".", token.start());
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

  private Expr postfix(int first, Expr start) {
    Expr value = start;
    while (true) {
      if (accept(".")) {
        value =
            here().kind() == Kind.NUMBER
                ? new Expr.Subscript(value, primary())
                : new Expr.Attribute(value, name());
      } else if (accept("[")) {
        value = subscript(value);
      } else if (here().is("(")) {
        value = new Expr.Call(value, args());
      } else {
        return value;
      }
      from(first, value);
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
      } else if (part.isEmpty()) {
        part = Optional.of(tuple());
      } else {
        expect("]");
      }
    }
    parts.add(part);
    if (!slice) {
      return new Expr.Subscript(of, part.orElseThrow(() -> mistake("[] needs a key.")));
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
      } else if (isAt("*") || isAt("**")) {
        boolean byName = tokens.get(at++).is("**");
        list.add(new Expr.Spread(choice(), byName));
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
