package dev.plumb.tool.adopt;

import dev.plumb.diagnostic.FreeMarkerSyntax;
import dev.plumb.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What ends the literal text of a template, and how a template writes that as text.
 *
 * @param options of Jinja2, by their names in a task
 * @param brackets those of FreeMarker
 */
record TemplateSyntax(boolean isJinja, Map<String, String> options, FreeMarkerSyntax brackets) {

  static final String HEADER = "#jinja2:";

  private static final Map<String, String> DEFAULTS =
      Map.of(
          "block_start_string", "{%",
          "block_end_string", "%}",
          "variable_start_string", "{{",
          "variable_end_string", "}}",
          "comment_start_string", "{#",
          "comment_end_string", "#}");

  /** A header of either form, and the expressions of Jinja2, which plumb refuses in FreeMarker. */
  private static final List<String> NEVER_TEXT = List.of("[#ftl", "<#ftl", "{{", "{%");

  /** It begins code only before a name. The shell has it in {@code ${list[@]}}. */
  private static final String CALL = "[@";

  static TemplateSyntax of(boolean isJinja, Value args) {
    Map<String, String> options = new HashMap<>(DEFAULTS);
    if (args instanceof Value.Entries entries) {
      options.replaceAll((name, usual) -> entries.get(name).map(Value::toString).orElse(usual));
    }
    return new TemplateSyntax(isJinja, options, FreeMarkerSyntax.ANGLE_BRACKETS);
  }

  /** Returns the syntax with the options in the first line of a template. */
  TemplateSyntax withHeader(String template) {
    if (!isJinja) {
      return new TemplateSyntax(false, options, FreeMarkerSyntax.of(template));
    }
    if (!template.startsWith(HEADER)) {
      return this;
    }
    Map<String, String> all = new HashMap<>(options);
    for (String pair :
        template.lines().findFirst().orElseThrow().substring(HEADER.length()).split(",", -1)) {
      String[] parts = pair.split(":", 2);
      if (parts.length == 2) {
        all.put(parts[0].strip(), parts[1].strip().replaceFirst("^(['\"])(.*)\\1$", "$2"));
      }
    }
    return new TemplateSyntax(true, all, brackets);
  }

  /** Returns whether a template or an argument may choose what begins code. */
  static boolean mayChangeOpeners(String text) {
    return Stream.of("_start_string", "line_statement_prefix").anyMatch(text::contains);
  }

  /** Returns whether nothing but the {@link #openers} begins code in a template. */
  boolean isCovered() {
    return !isJinja || options.keySet().stream().noneMatch(name -> name.startsWith("line_"));
  }

  /**
   * @param kind block, variable or comment
   */
  String start(String kind) {
    return options.getOrDefault(kind + "_start_string", "");
  }

  String end(String kind) {
    return options.getOrDefault(kind + "_end_string", "");
  }

  List<String> openers() {
    return isJinja
        ? Stream.of(start("variable"), start("block"), start("comment"), "{{", "{%", "{#")
            .distinct()
            .toList()
        : Stream.concat(brackets.openers().stream(), NEVER_TEXT.stream()).toList();
  }

  /** Returns the expression that yields an opener. */
  String literal(String opener) {
    return isJinja
        ? start("variable") + " '" + opener.replace("\\", "\\\\") + "' " + end("variable")
        : brackets.interpolation("r\"" + opener + "\"");
  }

  /** Returns the regular expression for an opener where it begins code. */
  String pattern(String opener) {
    return Pattern.quote(opener)
        + (brackets == FreeMarkerSyntax.SQUARE_BRACKETS && opener.equals(CALL)
            ? "(?=[\\p{L}_])"
            : "");
  }

  /** Returns a template that yields a text. */
  String escape(String text) {
    // A brace before an expression of Jinja2 would begin it one character earlier.
    String braces = isJinja ? "(\\{*)" : "()";
    return Pattern.compile(
            braces
                + openers().stream().map(this::pattern).collect(Collectors.joining("|", "(", ")")))
        .matcher(text)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                literal("{").repeat(found.group(1).length()) + literal(found.group(2))));
  }
}
