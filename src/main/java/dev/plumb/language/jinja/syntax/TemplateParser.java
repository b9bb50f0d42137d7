package dev.plumb.language.jinja.syntax;

import dev.plumb.language.jinja.syntax.TemplateLexer.Piece;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Parses templates, with the extensions {@code do} and {@code loopcontrols}. */
public final class TemplateParser {

  private final List<Piece> pieces;
  private final SyntaxOptions options;
  private final boolean rawStrings;
  private final IdentityHashMap<Expr, SourceSpan> spans = new IdentityHashMap<>();
  private final Map<String, Statement.NamedBlock> blocks = new HashMap<>();
  private int next;
  private int loops;

  /** A tag: its first word, and the parser of the rest. */
  private record Tag(String word, ExpressionParser rest, int start) {}

  /** Statements, and the tag that ends them. */
  private record Section(List<Statement> body, Tag end) {}

  private TemplateParser(List<Piece> pieces, SyntaxOptions options, boolean rawStrings) {
    this.pieces = pieces;
    this.options = options;
    this.rawStrings = rawStrings;
  }

  /** Returns a text with line feeds as its only line breaks; offsets refer to this form. */
  public static String normalized(String text) {
    return text.replace("\r\n", "\n").replace('\r', '\n');
  }

  /**
   * Parses a template.
   *
   * @param rawStrings whether a backslash in a string within <code>{{ }}</code> is an ordinary
   *     character, as in Ansible's YAML files
   * @throws JinjaSyntaxException if Jinja2 would not accept the text
   */
  public static SyntaxTree template(String source, SyntaxOptions given, boolean rawStrings) {
    String text = normalized(source);
    SyntaxOptions options = given.withHeader(text);
    boolean cut =
        text.endsWith("\n")
            && !options.isOn("keep_trailing_newline")
            && SyntaxOptions.bodyStart(text) < text.length();
    List<Piece> pieces =
        TemplateLexer.pieces(cut ? text.substring(0, text.length() - 1) : text, options);
    TemplateParser parser = new TemplateParser(pieces, options, rawStrings);
    List<Statement> body = new ArrayList<>();
    Optional<Tag> stray = parser.read(body);
    if (stray.isPresent()) {
      throw unexpected(stray.get());
    }
    return new SyntaxTree(text, options, body, parser.blocks, parser.spans);
  }

  /**
   * Parses an expression without delimiters, as a template that only prints it.
   *
   * @throws JinjaSyntaxException if Jinja2 would not accept the text
   */
  public static SyntaxTree expression(String source) {
    String text = normalized(source);
    IdentityHashMap<Expr, SourceSpan> spans = new IdentityHashMap<>();
    Statement print = new Statement.Print(new ExpressionParser(text, 0, false, spans).whole());
    return new SyntaxTree(text, SyntaxOptions.DEFAULT, List.of(print), Map.of(), spans);
  }

  /** Reads statements up to a tag that begins none, and returns that tag. */
  private Optional<Tag> read(List<Statement> body) {
    while (next < pieces.size()) {
      Piece piece = pieces.get(next++);
      switch (piece.kind()) {
        case TEXT ->
            body.add(new Statement.Verbatim(piece.text().replace("\n", options.newline())));
        case VALUE -> body.add(new Statement.Print(parser(piece, rawStrings).whole()));
        case TAG -> {
          ExpressionParser rest = parser(piece, false);
          Tag tag = new Tag(rest.name(), rest, piece.start());
          if (!tag.word().equals("raw") && !tag.word().equals("endraw")) {
            Optional<Statement> statement = statement(tag);
            if (statement.isEmpty()) {
              return Optional.of(tag);
            }
            rest.end();
            body.add(statement.get());
          }
        }
        case COMMENT, REMOVED_BREAK -> {}
      }
    }
    return Optional.empty();
  }

  private ExpressionParser parser(Piece piece, boolean raw) {
    int offset = piece.start() + Math.max(0, piece.source().indexOf(piece.text(), 1));
    return new ExpressionParser(piece.text(), offset, raw, spans);
  }

  private Section section(Tag open, String... ends) {
    List<Statement> body = new ArrayList<>();
    Tag end =
        read(body)
            .orElseThrow(() ->
                new JinjaSyntaxException(
                    "\"%s\" is never closed: \"%s\" is missing."
                        .formatted(open.word(), ends[ends.length - 1]),
                    open.start()));
    if (!List.of(ends).contains(end.word())) {
      throw unexpected(end);
    }
    return new Section(body, end);
  }

  private List<Statement> body(Tag open) {
    return section(open, "end" + open.word()).body();
  }

  private static JinjaSyntaxException unexpected(Tag tag) {
    return new JinjaSyntaxException(
        "The tag \"%s\" is not expected here.".formatted(tag.word()), tag.start());
  }

  private Optional<Statement> statement(Tag tag) {
    ExpressionParser rest = tag.rest();
    return Optional.ofNullable(
        switch (tag.word()) {
          case "if" -> conditional(tag, tag);
          case "for" -> loop(tag);
          case "break", "continue" ->
              loops > 0 ? new Statement.Jump(tag.word().equals("break")) : null;
          case "do" -> new Statement.Do(rest.tuple());
          case "print" -> new Statement.Print(rest.tuple());
          case "set" -> assignment(tag);
          case "filter" ->
              new Statement.Filtered(
                  Optional.empty(), rest.filters(rest.filter(Statement.BODY)), body(tag));
          case "with" -> with(tag);
          case "autoescape" -> {
            // Ansible's templates return native values, which are never escaped.
            rest.choice();
            yield new Statement.With(List.of(), body(tag));
          }
          case "macro" -> macro(rest.name(), parameters(rest), tag);
          case "call" -> callBlock(tag);
          case "block" -> block(tag);
          case "extends" -> new Statement.Extends(rest.choice());
          case "include" ->
              new Statement.Inclusion(
                  rest.choice(), rest.accept("ignore", "missing"), withContext(rest, true));
          case "import" -> {
            Expr template = rest.choice();
            rest.expect("as");
            yield new Statement.MacroImport(
                template, Map.of(rest.name(), ""), withContext(rest, false));
          }
          case "from" -> importOfNames(rest);
          default -> null;
        });
  }

  private Statement conditional(Tag open, Tag branch) {
    Expr condition = branch.rest().tuple();
    branch.rest().accept(":");
    branch.rest().end();
    Section section = section(open, "elif", "else", "endif");
    return new Statement.If(
        condition,
        section.body(),
        section.end().word().equals("elif")
            ? List.of(conditional(open, section.end()))
            : otherwise(open, section.end()));
  }

  private List<Statement> otherwise(Tag open, Tag end) {
    end.rest().accept(":");
    end.rest().end();
    return end.word().equals("else") ? body(open) : List.of();
  }

  private Statement loop(Tag tag) {
    ExpressionParser rest = tag.rest();
    Expr target = rest.target();
    rest.expect("in");
    Expr over = rest.iterable();
    Optional<Expr> condition = rest.accept("if") ? Optional.of(rest.choice()) : Optional.empty();
    boolean recursive = rest.accept("recursive");
    rest.accept(":");
    loops++;
    Section section = section(tag, "else", "endfor");
    loops--;
    return new Statement.For(
        target, over, condition, recursive, section.body(), otherwise(tag, section.end()));
  }

  private Statement assignment(Tag tag) {
    ExpressionParser rest = tag.rest();
    Expr target = rest.target();
    return rest.accept("=")
        ? new Statement.Assign(target, rest.tuple())
        : new Statement.Filtered(Optional.of(target), rest.filters(Statement.BODY), body(tag));
  }

  private Statement with(Tag tag) {
    ExpressionParser rest = tag.rest();
    List<Statement.Assign> assignments = new ArrayList<>();
    while (!rest.isAtEnd()) {
      Expr target = rest.target();
      rest.expect("=");
      assignments.add(new Statement.Assign(target, rest.choice()));
      rest.accept(",");
    }
    return new Statement.With(assignments, body(tag));
  }

  private static Map<String, Optional<Expr>> parameters(ExpressionParser rest) {
    Map<String, Optional<Expr>> parameters = new LinkedHashMap<>();
    rest.expect("(");
    while (!rest.accept(")")) {
      if (!parameters.isEmpty()) {
        rest.expect(",");
      }
      parameters.put(rest.name(), rest.accept("=") ? Optional.of(rest.choice()) : Optional.empty());
    }
    return parameters;
  }

  private Statement.Macro macro(String name, Map<String, Optional<Expr>> parameters, Tag tag) {
    List<Statement> body = body(tag);
    List<String> used = new ArrayList<>();
    spans.forEach((expression, span) -> {
      if (expression instanceof Expr.Name(String read) && span.start() > tag.start()) {
        used.add(read);
      }
    });
    return new Statement.Macro(name, parameters, body, used);
  }

  private Statement callBlock(Tag tag) {
    ExpressionParser rest = tag.rest();
    Map<String, Optional<Expr>> parameters = rest.isAt("(") ? parameters(rest) : Map.of();
    if (!(rest.choice() instanceof Expr.Call call)) {
      throw new JinjaSyntaxException("\"call\" requires the call of a macro.", tag.start());
    }
    return new Statement.CallBlock(call, macro("caller", parameters, tag));
  }

  private Statement block(Tag tag) {
    ExpressionParser rest = tag.rest();
    Statement.NamedBlock block =
        new Statement.NamedBlock(
            rest.name(), rest.accept("scoped"), rest.accept("required"), body(tag));
    if (blocks.put(block.name(), block) != null) {
      throw new JinjaSyntaxException(
          "The block \"%s\" is defined twice.".formatted(block.name()), tag.start());
    }
    return block;
  }

  private static Statement importOfNames(ExpressionParser rest) {
    Expr template = rest.choice();
    rest.expect("import");
    Map<String, String> names = new LinkedHashMap<>();
    do {
      String name = rest.name();
      names.put(rest.accept("as") ? rest.name() : name, name);
    } while (rest.accept(",") && !rest.isAt("with") && !rest.isAt("without"));
    return new Statement.MacroImport(template, names, withContext(rest, false));
  }

  private static boolean withContext(ExpressionParser rest, boolean otherwise) {
    return rest.accept("with", "context") || (!rest.accept("without", "context") && otherwise);
  }
}
