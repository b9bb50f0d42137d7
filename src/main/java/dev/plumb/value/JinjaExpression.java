package dev.plumb.value;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.FreeMarkerSyntax;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An expression of Jinja2, which plumb does not render: what a conversion from Ansible left behind.
 * Does not include templates of Go, such as {@code {{.Names}}} and {@code {{ range .Items }}}.
 *
 * @param name the variable that it uses first
 * @param start its index in the text
 */
public record JinjaExpression(String name, String text, int start) {

  /** Begins the message of everything that convert leaves in place of an untranslated part. */
  public static final String UNTRANSLATED = "Not translated by plumb convert:";

  private static final Pattern LITERAL =
      Pattern.compile(
          "\\$\\{r?(?:\"[^\"]*\"|'[^']*')}|<#noparse>.*?</#noparse>|<#--.*?-->", Pattern.DOTALL);

  private static final Pattern SQUARE_LITERAL =
      Pattern.compile(
          "\\[=r?(?:\"[^\"]*\"|'[^']*')]|\\[#noparse].*?\\[/#noparse]|\\[#--.*?--]",
          Pattern.DOTALL);

  private static final Pattern EXPRESSION =
      Pattern.compile(
          "(?<!\\$)\\{\\{-?\\s*(?!(?:end|else|range|if|with|define|template|block|break|continue)\\b)([A-Za-z_]\\w*)(?=[.\\[(]|\\s*\\||\\s*-?}}|\\s+(?:if|is|in|and|or|not)\\s|\\s*[-+*/~=<>!])[^\\n"
              + "]*?}}|\\{%-?\\s*(?:if|elif|for\\s+\\w+(?:,\\s*\\w+)?\\s+in|set)\\s+(?:not\\s+)?([A-Za-z_]\\w*)[^\\n"
              + "]*?%}");

  /** Returns those in a text, except in comments, literals and {@code <#noparse>}. */
  public static List<JinjaExpression> in(String text) {
    if (!text.contains("{{") && !text.contains("{%")) {
      return List.of();
    }
    Pattern literal =
        FreeMarkerSyntax.of(text) == FreeMarkerSyntax.SQUARE_BRACKETS ? SQUARE_LITERAL : LITERAL;
    String open = literal.matcher(text).replaceAll(found -> " ".repeat(found.group().length()));
    List<JinjaExpression> all = new ArrayList<>();
    Matcher matcher = EXPRESSION.matcher(open);
    while (matcher.find()) {
      String name = matcher.group(1) == null ? matcher.group(2) : matcher.group(1);
      all.add(new JinjaExpression(name, matcher.group(), matcher.start()));
    }
    return all;
  }

  /** Returns whether it names a fact, a lookup or a variable of the template that has it. */
  public boolean isOursIn(String template) {
    return name.matches("ansible_\\w+|inventory_hostname|hostvars|lookup")
        || Pattern.compile("#(?:assign|list [^\\n]{1,200}? as(?: \\w+,)?) " + name + "\\b")
            .matcher(template)
            .find();
  }

  /**
   * Returns an error if the playbook has the variable, otherwise a warning.
   *
   * @param file whether the text is a template file
   * @param translation the same code in FreeMarker
   */
  public Diagnostic problem(
      boolean known, boolean file, Place place, Optional<String> translation) {
    FreeMarkerSyntax syntax = FreeMarkerSyntax.of(file ? place.source().text() : "");
    String literally =
        file
            ? "put it between %s and %s.".formatted(syntax.tag("#noparse"), syntax.tag("/#noparse"))
            : "tag the value:\n    !unsafe \"" + text + "\"";
    String summary = ProblemKind.JINJA_EXPRESSION.summary();
    String freeMarker =
        text.matches("\\{\\{\\s*[\\w.]+\\s*}}")
            ? "    " + syntax.interpolation(text.replaceAll("[{}\\s]", ""))
            : translation
                .map(code -> "    " + code + otherTags(syntax))
                .orElse("    plumb convert FILE    # translates a playbook, role or template");
    return known
        ? Diagnostic.error(
            summary,
            place,
            "\"%s\" is Jinja2, but \"%s\" is a variable here. plumb's templates are FreeMarker:\n%s\nTo write the text as it is, %s"
                .formatted(text, name, freeMarker, literally))
        : Diagnostic.warning(
            summary,
            place,
            "\"%s\" looks like Jinja2. plumb writes it as it is. To insert a value, use FreeMarker:\n%s\nIf the text is intended, %s"
                .formatted(text, freeMarker, literally));
  }

  private String otherTags(FreeMarkerSyntax syntax) {
    if (text.matches("\\{%-?\\s*(if|elif)\\b.*")) {
      return "\n{%% else %%} is %s, and {%% endif %%} is %s."
          .formatted(syntax.tag("#else"), syntax.tag("/#if"));
    }
    return text.matches("\\{%-?\\s*for\\b.*")
        ? "\n{% endfor %} is " + syntax.tag("/#list") + "."
        : "";
  }
}
