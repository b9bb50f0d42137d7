package dev.plumb.language.template;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.FreeMarkerSyntax;
import dev.plumb.diagnostic.LintRule;
import dev.plumb.value.JinjaExpression;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds, in a template that has rendered, code that became text and text that became code. */
final class TextTraps {

  private static final Pattern SQUARE =
      Pattern.compile(
          "\\[#ftl\\b[^]\\n]{0,80}]|\\[/#(?:if|list|macro)]|\\[=([A-Za-z_]\\w*+)(?:[.?!(\\[ ][^]\\n]{0,80})?]");
  private static final Pattern ANGLE =
      Pattern.compile("</#(?:if|list|macro)>|\\$\\{([a-z_]\\w*+)(?:[.?!(][^}\\n]{0,80})?}");
  private static final Pattern JINJA =
      Pattern.compile(
          "\\{%-? *(?:else|endif|endfor|raw|include [^%\\n]{1,80}?|(?:for|if) [^%\\n]{1,200}?) *-?%}"
              + "|(?<!\\$)\\{#-? [^\\n]{0,200}?#}|(?<![${])\\{\\{ '[^\\n]{1,200}? }}");

  private static final Pattern SCRIPT =
      Pattern.compile("(\\[#ftl[^\\n]*+\\n)?#![^\\n]{0,40}?\\b(ba|da)?sh\\b");
  private static final Pattern READS_VARIABLES =
      Pattern.compile("(?m)(^|[;&|]|then)[ \\t]{0,40}(\\.|source|eval) |<<-? ?['\"]");
  private static final Pattern BARE = Pattern.compile("(?<!\\\\)\\$([a-z]++_\\w++)");

  private final TemplateSource written;
  private final FreeMarkerSyntax syntax;
  private final Predicate<String> isVariable;
  private final JinjaAdvice advice;
  private final List<Diagnostic> found = new ArrayList<>();

  TextTraps(TemplateSource written, Predicate<String> isVariable, JinjaAdvice advice) {
    this.written = written;
    this.syntax = written.syntax();
    this.isVariable = isVariable;
    this.advice = advice;
  }

  /**
   * @param fastResult the result of a {@link FastTemplate}, otherwise empty
   */
  List<Diagnostic> find(String fastResult) {
    advice.ofBar(written).ifPresent(found::add);
    if (written.kind() == TemplateSource.Kind.EXPRESSION) {
      return found;
    }
    String plain = CodeSpan.plainText(written.text());
    if (syntax == FreeMarkerSyntax.SQUARE_BRACKETS) {
      findUsualCode(plain);
    } else {
      findShellVariables();
      // Only a template without other code than names has its header and its tags as text.
      boolean isText = syntax == FreeMarkerSyntax.SQUARE_TAGS && fastResult.contains("[#ftl");
      findSquareCode(isText ? written.text() : plain);
    }
    findBareVariables(plain);
    findJinja(plain);
    return found;
  }

  private void findShellVariables() {
    Set<String> assigned = ShellExpansions.assignedIn(written.text());
    ShellExpansions shell = new ShellExpansions(written, isVariable);
    Set<String> named = new HashSet<>();
    for (CodeSpan span : CodeSpan.in(written.text())) {
      if (span.kind() != CodeSpan.Kind.INTERPOLATION || span.length() == written.text().length()) {
        continue;
      }
      String name = span.expression().replaceFirst("^(\\w+)\\[\\d+]$", "$1");
      boolean isParameter = name.matches("\\d\\d?");
      if ((isParameter || (assigned.contains(name) && isVariable.test(name))) && named.add(name)) {
        refuse(
            LintRule.SHELL_VARIABLE,
            span.start(),
            span.length(),
            (isParameter
                        ? "plumb replaces %s with that number."
                        : "The script sets this variable, but plumb replaces %s with its own of that name.")
                    .formatted(span.text())
                + " To keep it as it is, write:"
                + shell.offer(span)
                + shell.squareBrackets());
      }
    }
  }

  /** Only a script shows which names its shell has, and only if it reads no other file. */
  private void findBareVariables(String plain) {
    String text = written.text();
    if (!SCRIPT.matcher(text).lookingAt() || READS_VARIABLES.matcher(text).find()) {
      return;
    }
    Set<String> named = new HashSet<>();
    for (Matcher code = BARE.matcher(plain); code.find(); ) {
      String name = code.group(1);
      if (isVariable.test(name)
          && named.add(name)
          && !Pattern.compile("(?<![$\\w])(?<!\\$\\{|\\[=)" + name + "\\b").matcher(text).find()) {
        asText(
            code,
            "The script does not set this variable. To insert plumb's, write:\n    "
                + syntax.interpolation(name));
      }
    }
  }

  private void findSquareCode(String plain) {
    SQUARE
        .matcher(plain)
        .results()
        .filter(code -> code.group(1) == null || isVariable.test(code.group(1)))
        .findFirst()
        .ifPresent(code ->
            asText(
                code,
                "For square brackets, the first line must be exactly:\n    "
                    + FreeMarkerSyntax.MARKER));
  }

  /** A name that the script sets or reads without braces, or that is also inserted, is its own. */
  private void findUsualCode(String plain) {
    Set<String> named = new HashSet<>();
    for (Matcher code = ANGLE.matcher(plain); code.find(); ) {
      String name = code.group(1);
      if (!named.add(name == null ? "" : name)) {
        continue;
      }
      if (name == null) {
        asText(code, "This template has square brackets, also in its tags: [#if x]...[/#if].");
      } else if (isVariable.test(name)
          && !Pattern.compile(
                  "(?:\\$|\\[=|\\b(?:for|read|local) [-\\w ]{0,40}?\\b)%1$s\\b|\\b%1$s=(?!\"?\\$\\{%1$s\\b)"
                      .formatted(name))
              .matcher(written.text())
              .find()) {
        String expression = code.group().substring(2, code.group().length() - 1);
        asText(
            code,
            "This template has square brackets. To insert plumb's variable, write:\n    "
                + syntax.interpolation(expression));
      }
    }
  }

  /** The static checks report the expressions in strings. */
  private void findJinja(String plain) {
    List<JinjaExpression> expressions = JinjaExpression.in(written.text());
    if (expressions.isEmpty()) {
      JINJA
          .matcher(plain)
          .results()
          .findFirst()
          .ifPresent(code ->
              asText(
                  code,
                  advice
                      .translated(code.group(), syntax)
                      .map(ours ->
                          "It looks like Jinja2. In FreeMarker, write:\n    "
                              + written.pasteable(ours))
                      .orElse("It looks like Jinja2, but plumb's templates are FreeMarker.")));
    } else if (written.kind() == TemplateSource.Kind.FILE) {
      // The others have been refused, or are meant.
      expressions.stream()
          .filter(each -> !each.isOursIn(written.text()) && !isVariable.test(each.name()))
          .findFirst()
          .ifPresent(each -> found.add(advice.problem(written, each, false)));
    }
  }

  private void asText(MatchResult code, String remedy) {
    refuse(
        LintRule.UNRENDERED_CODE,
        code.start(),
        code.group().length(),
        "plumb writes \"%s\" as it is. %s\nText between %s and %s is never code."
            .formatted(code.group(), remedy, syntax.tag("#noparse"), syntax.tag("/#noparse")));
  }

  private void refuse(LintRule rule, int index, int length, String detail) {
    found.add(rule.mistake(written.placeOf(index, length), detail));
  }
}
