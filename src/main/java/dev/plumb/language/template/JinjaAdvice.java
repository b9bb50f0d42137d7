package dev.plumb.language.template;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.FreeMarkerSyntax;
import dev.plumb.diagnostic.LintRule;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.value.JinjaExpression;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Offers FreeMarker's form of code that is written with the habits of Jinja2.
 *
 * @param translation of a tag of Jinja2 with its braces, or of a condition
 */
record JinjaAdvice(Function<String, Optional<String>> translation) {

  private static final Pattern STRING = Pattern.compile("\"[^\"]*+\"|'[^']*+'");
  private static final Pattern HABIT =
      Pattern.compile(
          "(?<!\\|)\\|(?!\\|)|(?<![.?\\w])(?:and|or|not|is|in|if|True|False|None)\\b|~"
              + "|\\.\\w+\\(|\\b(?:lookup|range)\\(|\\[-\\d|\\[\\d*:");
  private static final Pattern FILTER =
      Pattern.compile(
          "(?<!\\|)\\|\\s*(?:ternary|default|d|bool|int|string|lower|upper|to_json)\\b");
  private static final Pattern TAG =
      Pattern.compile(
          "(?s).#(?:(if|elseif)\\s+(.+)|(?:assign|local)\\s+\\w+\\s*=\\s*(.+)|list\\s+(.+)\\sas\\s.+).");
  private static final Pattern CALL = Pattern.compile("\\?(\\w+)(\\([^()]*+\\))?");
  private static final Pattern LOOP = Pattern.compile("\\bloop\\.(index0?|first|last)\\b");

  /** Filters and methods for which a translation cannot promise the same result. */
  private static final Map<String, String> SIMILAR =
      Map.of("title", "?capitalize", "strip", "?trim", "len", "?size", "defined", "??");

  /**
   * An expression in a template.
   *
   * @param before the code from the beginning of its tag or interpolation
   * @param start the index of the expression in the template
   */
  private record Site(
      String before, String expression, String after, int start, boolean isCondition) {}

  /** Adds the translation of the expression at an index to its error, if there is one. */
  Diagnostic added(Diagnostic problem, TemplateSource written, int index) {
    return site(written, index)
        .flatMap(site ->
            builtIn(site, index - site.start(), problem)
                .or(() -> loop(site, written))
                .or(() -> translated(site))
                .map(code -> problem.withDetail(cause(problem) + offer(written, site, code))))
        .orElse(problem);
  }

  /** FreeMarker reads one bar as "or", so it ignores a filter after a value that is true. */
  Optional<Diagnostic> ofBar(TemplateSource written) {
    return firstFilter(written)
        .map(index -> {
          Place place = written.placeOf(index, 1);
          Diagnostic bare =
              LintRule.MIXED_OPERANDS.warning(place, "\"|\" means \"or\", and applies no filter.");
          return LintRule.MIXED_OPERANDS.mistake(place, added(bare, written, index).detail());
        });
  }

  /** Returns the index of the first filter that can follow a boolean. */
  Optional<Integer> firstFilter(TemplateSource written) {
    List<CodeSpan> spans =
        written.kind() == TemplateSource.Kind.EXPRESSION
            ? List.of(new CodeSpan(CodeSpan.Kind.TAG, 0, written.text()))
            : CodeSpan.in(written.text());
    return spans.stream()
        .filter(span -> span.kind() != CodeSpan.Kind.UNPARSED)
        .flatMap(span ->
            FILTER
                .matcher(withoutStrings(span.text()))
                .results()
                .map(bar -> span.start() + bar.start()))
        .findFirst();
  }

  /**
   * Returns the problem of Jinja2's own braces in a template.
   *
   * @param known whether its variable exists
   */
  Diagnostic problem(TemplateSource written, JinjaExpression found, boolean known) {
    return found.problem(
        known,
        written.kind() == TemplateSource.Kind.FILE,
        written.placeOf(found.start(), found.text().length()),
        translated(found.text(), written.syntax()).map(written::pasteable));
  }

  /** Returns the code for a tag of Jinja2 with its braces. */
  Optional<String> translated(String tag, FreeMarkerSyntax syntax) {
    return translation
        .apply(tag)
        .map(code ->
            code.startsWith("${")
                ? syntax.interpolation(Interpolation.inner(code))
                : syntax.tag(code.substring(1, code.length() - 1)));
  }

  private static Optional<Site> site(TemplateSource written, int index) {
    String text = written.text();
    if (written.kind() == TemplateSource.Kind.EXPRESSION) {
      return Optional.of(
          Interpolation.isWhole(text)
              ? new Site("", Interpolation.inner(text), "", 2, true)
              : new Site("", text, "", 0, true));
    }
    return CodeSpan.in(text).stream()
        .filter(span -> span.contains(index))
        .findFirst()
        .flatMap(JinjaAdvice::site);
  }

  private static Optional<Site> site(CodeSpan span) {
    Matcher tag = TAG.matcher(span.text());
    boolean isTag = span.kind() == CodeSpan.Kind.TAG && tag.matches();
    if (!isTag && (span.kind() != CodeSpan.Kind.INTERPOLATION || span.isOnlyShell())) {
      return Optional.empty();
    }
    int group = !isTag ? 0 : tag.group(2) != null ? 2 : tag.group(3) != null ? 3 : 4;
    int from = isTag ? tag.start(group) : 2;
    int to = isTag ? tag.end(group) : span.length() - 1;
    return Optional.of(
        new Site(
            span.text().substring(0, from),
            span.text().substring(from, to),
            span.text().substring(to),
            span.start() + from,
            group == 2));
  }

  private Optional<String> translated(Site site) {
    String jinja = site.expression().strip();
    if (jinja.startsWith("{{") && jinja.endsWith("}}") && site.isCondition()) {
      return translation.apply(jinja.substring(2, jinja.length() - 2));
    }
    if (!HABIT.matcher(withoutStrings(jinja)).find()) {
      return Optional.empty();
    }
    if (site.before().contains("#list") && jinja.endsWith(".items()")) {
      return Optional.of(jinja.substring(0, jinja.length() - ".items()".length()));
    }
    return (site.isCondition() ? translation.apply(jinja) : value(jinja))
        .or(() ->
            Optional.of(wordByWord(jinja))
                .filter(code -> !HABIT.matcher(withoutStrings(code)).find()))
        .filter(code -> !code.equals(jinja));
  }

  private Optional<String> value(String jinja) {
    return translation.apply("{{ " + jinja + " }}").map(Interpolation::inner);
  }

  /** Translates a mixture of both languages. Before a comparison, "not" needs parentheses. */
  private static String wordByWord(String mixture) {
    return Pattern.compile(
            STRING + "|\\b(?:and|or)\\b|\\bnot +(?![^&|]*?[=<>])|\\s*\\|\\s*title\\b")
        .matcher(mixture)
        .replaceAll(word ->
            switch (word.group().replaceAll("[\\s|]", "")) {
              case "and" -> "&&";
              case "or" -> "||";
              case "not" -> "!";
              case "title" -> "?capitalize";
              default -> Matcher.quoteReplacement(word.group());
            });
  }

  /** Translates a filter that is written as a built-in, such as {@code name?upper}. */
  private Optional<String> builtIn(Site site, int index, Diagnostic problem) {
    String code = site.expression();
    int mark = code.lastIndexOf('?', index);
    Matcher call = CALL.matcher(code);
    if (!problem.detail().startsWith(TemplateSyntaxErrors.NO_BUILT_IN)
        || mark < 0
        || !call.region(mark, code.length()).lookingAt()) {
      return Optional.empty();
    }
    int from = operandStart(withoutStrings(code), mark);
    String operand = code.substring(from, mark);
    return Optional.ofNullable(SIMILAR.get(call.group(1)))
        .map(similar -> operand + similar)
        .or(() ->
            value("OPERAND | " + call.group().substring(1))
                .map(it -> it.replace("OPERAND", operand)))
        .map(replaced -> code.substring(0, from) + replaced + code.substring(call.end()));
  }

  private static int operandStart(String code, int end) {
    int depth = 0;
    for (int i = end - 1; i >= 0; i--) {
      char c = code.charAt(i);
      depth += ")]}".indexOf(c) >= 0 ? 1 : "([{".indexOf(c) >= 0 ? -1 : 0;
      if (depth < 0 || (depth == 0 && !Character.isLetterOrDigit(c) && "_.?([{".indexOf(c) < 0)) {
        return i + 1;
      }
    }
    return 0;
  }

  /** FreeMarker asks the variable of the loop what Jinja2 asks {@code loop}. */
  private Optional<String> loop(Site site, TemplateSource written) {
    if (!LOOP.matcher(site.expression()).find()) {
      return Optional.empty();
    }
    return Pattern.compile("#list\\s[^\\n]*?\\sas\\s+(\\w+)")
        .matcher(written.text().substring(0, site.start()))
        .results()
        .reduce((_, later) -> later)
        .map(list ->
            LOOP.matcher(wordByWord(site.expression()))
                .replaceAll(member ->
                    list.group(1)
                        + switch (member.group(1)) {
                          case "index" -> "?counter";
                          case "index0" -> "?index";
                          default -> "?is_" + member.group(1);
                        }));
  }

  private static String withoutStrings(String code) {
    return STRING.matcher(code).replaceAll(string -> "_".repeat(string.group().length()));
  }

  /** Returns what is wrong, without the remedies that the translation replaces. */
  private static String cause(Diagnostic problem) {
    String first =
        ProblemKind.withoutTranslation(problem)
            .orElse(problem.detail())
            .lines()
            .findFirst()
            .orElse("");
    return first.replaceFirst("(?<=\\.) [^.]*:$", "");
  }

  private static String offer(TemplateSource written, Site site, String code) {
    boolean isWhole = written.kind() == TemplateSource.Kind.EXPRESSION;
    boolean endsTag = site.after().endsWith(">") && withoutStrings(code).matches("(?s).*(?<!-)>.*");
    return " "
        + ProblemKind.TRANSLATION
        + (isWhole
            ? "the whole condition is:\n    " + written.scalar(code)
            : "write:\n    "
                + written.pasteable(
                    site.before() + (endsTag ? "(" + code + ")" : code) + site.after()));
  }
}
