package dev.plumb.language.template;

import dev.plumb.diagnostic.FreeMarkerSyntax;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The {@code ${...}} of a template that are meant for a shell or for another program. */
final class ShellExpansions {

  private static final int MAX_LISTED = 40;

  private static final Pattern WORD = Pattern.compile("[A-Za-z_]\\w*");

  /** An expansion that is also a valid expression, such as {@code ${a}} and {@code ${a/b/c}}. */
  private static final Pattern AMBIGUOUS =
      Pattern.compile("!?(\\w++)(?:\\[[$\\w]+])?(?:[-+=%/]\\S*)?");

  /** Sets a variable: by a loop, by read, or from a command or a parameter. */
  private static final Pattern SETS =
      Pattern.compile(
          "\\bfor +(\\w++) +in [^\\n;]{0,500}[;\\n]\\s*do\\b"
              + "|\\bread(?: +-\\w+)*+((?: +\\w++){1,9}) *(?:;|<|\\n\\s*do\\b)"
              + "|(?<![^\\s;(])(\\w++)=\"?(?:\\$[(\\d]|`)");

  /** In other texts than scripts, this is more often a setting. */
  private static final Pattern ASSIGNS =
      Pattern.compile(
          "(?m)(?:^|;)[ \\t]*+(?:(?:export|local|readonly|declare)(?: -\\w+)? +)?(\\w++)=(.*)");

  private static final Pattern HERE_DOCUMENT = Pattern.compile("(?<!<)<<-? ?['\"]?([A-Za-z_]\\w*)");

  private final TemplateSource written;
  private final List<CodeSpan> interpolations;
  private final Set<String> assigned;
  private final Set<String> inDirectives = new HashSet<>();
  private final Predicate<String> isVariable;

  /**
   * @param isVariable whether plumb has a variable
   */
  ShellExpansions(TemplateSource written, Predicate<String> isVariable) {
    this.written = written;
    this.isVariable = isVariable;
    this.assigned = assignedIn(written.text());
    List<CodeSpan> spans =
        written.kind() == TemplateSource.Kind.EXPRESSION
                || written.syntax() == FreeMarkerSyntax.SQUARE_BRACKETS
            ? List.of()
            : CodeSpan.in(written.text());
    interpolations =
        spans.stream().filter(span -> span.kind() == CodeSpan.Kind.INTERPOLATION).toList();
    spans.stream()
        .filter(span -> span.kind() == CodeSpan.Kind.TAG)
        .flatMap(tag -> WORD.matcher(tag.text()).results())
        .map(MatchResult::group)
        .forEach(inDirectives::add);
  }

  /** Without variables, a name counts as the shell's if it has no lower-case letter. */
  static ShellExpansions withoutVariables(TemplateSource written) {
    return new ShellExpansions(written, name -> name.chars().anyMatch(Character::isLowerCase));
  }

  /** Returns the variables that a text sets as a shell does, to another value than plumb's. */
  static Set<String> assignedIn(String text) {
    Set<String> names = new HashSet<>();
    for (Matcher sets = SETS.matcher(text); sets.find(); ) {
      for (int group = 1; group <= sets.groupCount(); group++) {
        if (sets.group(group) != null) {
          names.addAll(List.of(sets.group(group).strip().split(" +")));
        }
      }
    }
    if (text.startsWith("#!")) {
      ASSIGNS
          .matcher(withoutHereDocuments(text))
          .results()
          .filter(each -> !each.group(2).contains("${" + each.group(1)))
          .forEach(each -> names.add(each.group(1)));
    }
    return names;
  }

  /** What a script writes into a file sets no variable of its own. */
  private static String withoutHereDocuments(String script) {
    StringBuilder code = new StringBuilder();
    String end = "";
    for (String line : script.lines().toList()) {
      if (end.isEmpty()) {
        code.append(line).append('\n');
        Matcher begins = HERE_DOCUMENT.matcher(line);
        end = begins.find() ? begins.group(1) : "";
      } else if (line.strip().equals(end)) {
        end = "";
      }
    }
    return code.toString();
  }

  /** Returns the expansion at an index of the text. */
  Optional<CodeSpan> at(int index) {
    return interpolations.stream()
        .filter(span -> span.contains(index) && isExpansion(span))
        .findFirst();
  }

  private boolean isExpansion(CodeSpan span) {
    if (span.isOnlyShell()) {
      return true;
    }
    Matcher ambiguous = AMBIGUOUS.matcher(span.expression());
    if (!ambiguous.matches()) {
      return false;
    }
    String name = ambiguous.group(1);
    return Character.isDigit(name.charAt(0))
        ? span.expression().matches("\\d\\d?")
        : !inDirectives.contains(name)
            && !name.matches("true|false|ansible_\\w+")
            && (assigned.contains(name) || !isVariable.test(name));
  }

  /** Returns whether nothing but the lack of a variable speaks for another program. */
  boolean mayBeMisspelt(CodeSpan span) {
    String name = span.expression();
    return name.matches("[\\w-]*[a-z][\\w-]*") && !assigned.contains(name);
  }

  /** Returns the code that writes an expansion, with the values of plumb's variables in it. */
  String escaped(CodeSpan expansion) {
    String text = expansion.text();
    StringBuilder code = new StringBuilder();
    int from = 0;
    for (CodeSpan inner : CodeSpan.in(expansion.expression())) {
      code.append(literal(text.substring(from, inner.start() + 2)));
      boolean isShell = inner.kind() == CodeSpan.Kind.INTERPOLATION && isExpansion(inner);
      code.append(isShell ? escaped(inner) : inner.text());
      from = inner.end() + 2;
    }
    return code + literal(text.substring(from));
  }

  private String literal(String text) {
    char quote = written.quote();
    if (!text.startsWith("${")) {
      return text;
    }
    return text.indexOf(quote) < 0
        ? "${r" + quote + text + quote + "}"
        : "${r" + quote + "${" + quote + "}" + text.substring(2);
  }

  /** Returns the indented line that replaces an expansion. */
  String offer(CodeSpan expansion) {
    return "\n    " + written.pasteable(escaped(expansion));
  }

  /** Returns the lines that name the other expansions; empty if there is none. */
  String others(CodeSpan reported) {
    List<CodeSpan> others =
        interpolations.stream()
            .filter(span -> span.start() != reported.start() && isExpansion(span))
            .toList();
    if (others.isEmpty()) {
      return "";
    }
    return others.stream()
            .limit(MAX_LISTED)
            .map(this::listed)
            .collect(Collectors.joining("", "\nIf these are meant as text too, write:", ""))
        + (others.size() > MAX_LISTED
            ? "\n    and %d more".formatted(others.size() - MAX_LISTED)
            : "");
  }

  private String listed(CodeSpan span) {
    String line = "\n    line " + written.lineOf(span.start());
    return written.place().source().isHidden()
        ? line
        : line + ": " + span.text() + "  as  " + written.pasteable(escaped(span));
  }

  /** Returns the lines that offer square brackets for a file; empty for a string. */
  String squareBrackets() {
    if (written.kind() != TemplateSource.Kind.FILE) {
      return "";
    }
    return "\nOr begin the file with the line below. Then every ${...} is text, and plumb's own code"
        + "\nhas square brackets: [=name] and [#if x]...[/#if].\n    "
        + FreeMarkerSyntax.MARKER;
  }
}
