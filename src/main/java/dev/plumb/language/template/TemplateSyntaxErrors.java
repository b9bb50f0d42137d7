package dev.plumb.language.template;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.DidYouMean;
import dev.plumb.diagnostic.FreeMarkerSyntax;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import freemarker.core.ParseException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Explains syntax errors of FreeMarker's parser and suggests a remedy. */
final class TemplateSyntaxErrors {

  static final String NO_BUILT_IN = "FreeMarker has no built-in";

  private static final Pattern ENCOUNTERED =
      Pattern.compile("Encountered \"(.*?)\", but was expecting.*", Pattern.DOTALL);
  private static final Pattern CLOSES =
      Pattern.compile("Encountered \"(.*?)\", but at this place only this can be closed: \"(.)\"");
  private static final Pattern UNCLOSED = Pattern.compile("unclosed (\"?)([^\\s\"]+?)\\1\\.");
  private static final Pattern WRONG_LITERAL =
      Pattern.compile("Found (\\w+) literal: (.*)\\. Expecting: (\\w+)");
  private static final Pattern BUILT_IN =
      Pattern.compile("Unknown built-in: \"(\\w+)\".*?built-ins:(.*)", Pattern.DOTALL);
  private static final Pattern DIRECTIVE = Pattern.compile("Unknown directive: (\\S+)\\.");
  private static final Pattern LEXICAL =
      Pattern.compile(
          "Lexical error: encountered (.*?) \\(.*|Lexical error: encountered (<EOF>).*");

  private static final List<String> DIRECTIVES =
      List.of(
          "#if",
          "#elseif",
          "#else",
          "#list",
          "#items",
          "#sep",
          "#break",
          "#continue",
          "#switch",
          "#case",
          "#default",
          "#on",
          "#assign",
          "#local",
          "#global",
          "#function",
          "#macro",
          "#return",
          "#nested",
          "#noparse",
          "#attempt",
          "#recover",
          "#stop",
          "#compress",
          "#t",
          "#lt",
          "#rt",
          "#nt",
          "#setting",
          "#ftl");

  private static final Pattern RESULT_TEST =
      Pattern.compile("^is\\s+(not\\s+)?(failed|changed|skipped|succeeded|success)\\b");

  private TemplateSyntaxErrors() {}

  /**
   * @param shift the number of columns added to the first line for FreeMarker
   */
  static Diagnostic explain(
      ParseException e,
      TemplateSource written,
      int shift,
      Optional<Scope> scope,
      JinjaAdvice advice) {
    int line = Math.max(1, e.getLineNumber());
    int column = line == 1 ? e.getColumnNumber() - shift : e.getColumnNumber();
    int length =
        e.getEndLineNumber() == e.getLineNumber()
            ? e.getEndColumnNumber() - e.getColumnNumber() + 1
            : 1;
    ShellExpansions shell =
        scope
            .map(known -> new ShellExpansions(written, known.suggestions()::contains))
            .orElseGet(() -> ShellExpansions.withoutVariables(written));
    String detail =
        shell
            .at(written.indexOf(line, column))
            .map(found ->
                "\"%s\" is not a template. To pass it to the shell, write:%s%s%s"
                    .formatted(
                        found.text(),
                        shell.offer(found),
                        shell.others(found),
                        shell.squareBrackets()))
            .orElseGet(() -> describe(e.getEditorMessage(), written, line, column));
    boolean past = written.text().lines().skip(line - 1).findFirst().orElse("").length() < column;
    Place place =
        past && !written.text().contains("\n")
            ? written.placeAt(line, Math.max(1, written.text().length()), 1)
            : written.placeAt(line, Math.max(1, column), length);
    Diagnostic problem = Diagnostic.error(written.summary(), place, detail);
    int index = written.indexOf(line, column);
    return shell.at(index).isPresent() ? problem : advice.added(problem, written, index);
  }

  private static String describe(String message, TemplateSource written, int line, int column) {
    FreeMarkerSyntax syntax = written.syntax();
    if (message.contains("You can't use [=...]")) {
      return "An expression is written without \"[=\" and \"]\". Remove them.";
    }
    if (message.contains("You can't use ${...}")) {
      String text = written.text();
      boolean isText = !Interpolation.isWhole(text) && !text.matches("(?s).*[=<>?!&|].*");
      return "An expression is written without \"${\" and \"}\". "
          + (isText ? "A string in it is quoted:\n    '\"" + text + "\"'" : "Remove them.");
    }
    Matcher encountered = ENCOUNTERED.matcher(message);
    if (encountered.matches()) {
      return unexpectedToken(encountered.group(1), written, line, column);
    }
    Matcher closes = CLOSES.matcher(message);
    if (closes.find()) {
      return closes.group(1).equals("}") || closes.group(1).equals("<EOF>")
          ? neverClosed(closes.group(2), syntax)
          : "\"%s\" has no matching opening here.".formatted(closes.group(1));
    }
    Matcher unclosed = UNCLOSED.matcher(message);
    if (message.startsWith("Unexpected end of file") && unclosed.find()) {
      return neverClosed(unclosed.group(2), syntax);
    }
    Matcher literal = WRONG_LITERAL.matcher(message);
    if (literal.find()) {
      return "%s is %s, but %s is needed here."
          .formatted(
              literal.group(2),
              RenderErrors.kind("a " + literal.group(1)),
              RenderErrors.kind("a " + literal.group(3)));
    }
    Matcher builtIn = BUILT_IN.matcher(message);
    if (builtIn.find()) {
      List<String> known = Stream.of(builtIn.group(2).split("[\\s,]+")).toList();
      return (NO_BUILT_IN + " \"?%s\".%s")
          .formatted(builtIn.group(1), DidYouMean.suggestion(builtIn.group(1), known));
    }
    Matcher directive = DIRECTIVE.matcher(message);
    if (directive.find()) {
      String similar =
          switch (directive.group(1)) {
            case "#elif" -> " Write #elseif.";
            case "#for" -> " A loop is " + syntax.tag("#list items as item") + ".";
            case "#set" -> " Write #assign.";
            case "#endif" -> " Write " + syntax.tag("/#if") + ".";
            default -> DidYouMean.suggestion(directive.group(1), DIRECTIVES);
          };
      return "FreeMarker has no directive \"%s\".%s"
          .formatted(
              syntax.tag(directive.group(1)),
              similar.isEmpty() && syntax == FreeMarkerSyntax.SQUARE_BRACKETS
                  ? " To write \"[#\" as text, replace it with:\n    [=\"[#\"]"
                  : similar);
    }
    Matcher lexical = LEXICAL.matcher(message);
    if (message.contains("Lexical error")
        && message.matches("(?s).*, after \".*\\\\\\\\\"\\.?\\s*")) {
      return "In a string, \"\\\" begins an escape sequence, but this is not a valid one. Write \"\\\\\" for a backslash, or put r before the opening quote.";
    }
    if (lexical.matches()) {
      return lexical.group(2) != null
          ? "The template is incomplete: a quote is never closed."
          : "The character %s is not allowed here.".formatted(lexical.group(1));
    }
    return firstSentence(message);
  }

  private static String neverClosed(String open, FreeMarkerSyntax syntax) {
    return switch (open) {
      case "{" -> "The template's \"${\" is never closed with \"}\".";
      case "(" -> "A \"(\" is never closed with \")\".";
      case "[" -> "A \"[\" is never closed with \"]\".";
      default ->
          "The directive \"%s\" is never closed with \"%s\"."
              .formatted(syntax.tag(open), syntax.tag("/" + open));
    };
  }

  private static String unexpectedToken(
      String token, TemplateSource written, int line, int column) {
    String text = written.text().lines().skip(line - 1).findFirst().orElse("");
    boolean end = token.equals("}") || token.equals("<EOF>");
    String what =
        end
            ? "The expression ends before it is complete."
            : "\"%s\" is not expected here.".formatted(token.replace("\\\"", "\""));
    if (written.kind() == TemplateSource.Kind.EXPRESSION && text.strip().startsWith("{{")) {
      return "An expression is written without braces. Write:\n    "
          + text.replace("{{", "").replace("}}", "").strip();
    }
    return what + jinjaHint(text.contains("${{") ? "{" : token, text, column);
  }

  /** Returns FreeMarker's equivalent of common Jinja2 syntax. */
  private static String jinjaHint(String token, String text, int column) {
    String before = text.substring(0, Math.max(0, Math.min(text.length(), column - 1))).strip();
    if (before.endsWith("not") && !before.endsWith(" is not")) {
      return " " + ProblemKind.TRANSLATION + "\"not x\" is:\n    !x";
    }
    return switch (token) {
      case "is" -> testHint(before, text.substring(Math.min(text.length(), column - 1)));
      case "and" -> " " + ProblemKind.TRANSLATION + "\"and\" is:\n    a && b";
      case "or" -> " " + ProblemKind.TRANSLATION + "\"or\" is:\n    a || b";
      case "in" ->
          " "
              + ProblemKind.TRANSLATED_TEST
              + "whether a list or text contains something:\n"
              + "    list?seq_contains(x)\n    text?contains(x)";
      case "not" -> " " + ProblemKind.TRANSLATION + "\"not x\" is:\n    !x";
      case "if" ->
          " " + ProblemKind.TRANSLATION + "a conditional expression is:\n    condition?then(a, b)";
      case "{" -> " " + ProblemKind.TRANSLATION + "\"{{ x }}\" is:\n    ${x}";
      default -> "";
    };
  }

  /** Explains {@code r is failed}: tests of results are members in FreeMarker. */
  private static String testHint(String before, String test) {
    Matcher result = RESULT_TEST.matcher(test);
    if (!result.find()) {
      return " " + ProblemKind.TRANSLATED_TEST + "whether a variable is defined:\n    x??";
    }
    String name = before.replaceFirst("(?s).*[^\\w.]", "");
    boolean success = result.group(2).startsWith("succe");
    boolean negated = (result.group(1) != null) != success;
    return " "
        + ProblemKind.TRANSLATED_RESULT
        + "\n    %s%s.%s".formatted(negated ? "!" : "", name, success ? "failed" : result.group(2));
  }

  static String firstSentence(String message) {
    String first = message.strip().split("\n|; see|; you're", 2)[0].strip();
    String trimmed = first.endsWith(":") ? first.substring(0, first.length() - 1) : first;
    return trimmed.isEmpty()
        ? "The template cannot be read."
        : trimmed.endsWith(".") ? trimmed : trimmed + ".";
  }
}
