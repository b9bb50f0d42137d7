package dev.plumb.module.internal;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.FreeMarkerSyntax;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.LintRule;
import dev.plumb.diagnostic.Place;
import dev.plumb.value.PythonPattern;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** Finds arguments of a task that its module would take in another way than they appear. */
public final class MisreadArguments {
  /**
   * A program behind those that start it, and behind their options. ssh passes an operator to a
   * shell, and the others compare with it.
   */
  private static final Pattern TAKES_OPERATORS =
      Pattern.compile(
          "(((\\S*/)?(sudo|doas|runuser|env|timeout|nice|ionice|nohup)|-\\S*(\\s+[^-\\s]\\S*)?|\\w+=\\S*|\\d\\S*)\\s+){0,12}"
              + "(\\S*/)?(ssh|sshpass|expr|test|\\[)\\s");

  private final List<Diagnostic> found = new ArrayList<>();

  private MisreadArguments() {}

  /** Returns the findings in the arguments of a module, which are not rendered. */
  public static List<Diagnostic> in(String module, Value written, boolean rendersTemplate) {
    MisreadArguments all = new MisreadArguments();
    Value.Entries args =
        written instanceof Value.Entries given ? given : Value.object("cmd", written);
    String name = module.replaceFirst("^\\w+\\.(builtin|legacy|posix)\\.", "");
    new IneffectiveArguments(args).of(name).ifPresent(all.found::add);
    if (name.equals("command")) {
      args.get("cmd").ifPresent(all::checkOperators);
    }
    args.get("content").or(() -> args.get("block")).ifPresent(all::checkFolded);
    if (args.map().get("regexp") instanceof Value.Text regexp) {
      all.checkReferences(
          args,
          regexp.text().replaceAll(Language.FREEMARKER.interpolation(), "x"),
          regexp.template());
    }
    if (!rendersTemplate) {
      all.checkCopiedTemplate(args);
    }
    return all.found;
  }

  private void checkOperators(Value line) {
    String text = line.toString().strip();
    if (text.chars().noneMatch(c -> "<>|&;".indexOf(c) >= 0)
        || text.contains("<#")
        || text.contains(FreeMarkerSyntax.MARKER)
        || TAKES_OPERATORS.matcher(text).lookingAt()) {
      return;
    }
    Stream.of(text.replaceAll("\\$\\{[^}]*}|'[^']*'|\"[^\"]*\"|\\\\.", "x").split("\\s+"))
        .filter(word -> word.matches("\\|\\|?|&&|<|[12]?>>?(&[12]|/\\S+)?|[^;]*[\\w/];"))
        .findFirst()
        .ifPresent(word ->
            found.add(
                LintRule.MISREAD_VALUE.mistake(
                    line.place(),
                    "No shell runs this line, so the program gets %s as an argument. Use the module \"shell\", or put the argument in quotes."
                        .formatted(word))));
  }

  /** One long line can be wrapped anywhere, but not only before variables or after a heading. */
  private void checkFolded(Value content) {
    Place place = content.place();
    List<String> lines = place.source().lines();
    if (place.line() < 2
        || place.line() >= lines.size()
        || !lines.get(place.line() - 2).matches(".*: +>[-+]? *")) {
      return;
    }
    String first = lines.get(place.line() - 1).strip();
    String second = lines.get(place.line()).strip();
    String assignment = "(export )?[A-Z_][A-Z0-9_]*=\\S*|[\\w.]+ = \\S+";
    if (content.toString().startsWith(first + " " + second)
        && (first.matches("#!.*|\\[\\w+]")
            || (first.matches(assignment) && second.matches(assignment)))) {
      found.add(
          LintRule.MISREAD_VALUE.mistake(
              place, "After \">\", YAML joins these lines into one. To keep them, write \"|\"."));
    }
  }

  /** A template that keeps its ending on the host is meant for a program there. */
  private void checkCopiedTemplate(Value.Entries args) {
    if (args.map().get("src") instanceof Value.Text src
        && TemplateNames.isTemplate(src.text(), Language.FREEMARKER)
        && args.map().get("dest") instanceof Value.Text dest
        && isRenderedName(src.text(), dest.text())
        && args.get("remote_src").isEmpty()
        && args.get("state").isEmpty()) {
      found.add(
          LintRule.UNRENDERED_CODE.warning(
              src.place(),
              "This module copies the file as it is. To render it, use the module \"template\"."));
    }
  }

  /** Another name without an ending may be that of a directory. */
  private static boolean isRenderedName(String src, String dest) {
    String name = dest.substring(dest.lastIndexOf('/') + 1);
    return ("/" + TemplateNames.onHost(src, Language.FREEMARKER)).endsWith("/" + name)
        || name.matches("[^{}]*\\.(?!(ftlh?|j2|jinja2?|te?m?pl\\w*|d)$)\\w+");
  }

  /**
   * @param mayHaveMoreGroups whether variables have been left out of the expression
   */
  private void checkReferences(Value.Entries args, String regexp, boolean mayHaveMoreGroups) {
    Value text = args.get("replace").or(() -> args.get("line")).orElse(Value.nothing());
    if (!text.toString().contains("\\") || !PythonPattern.hasReference(text.toString())) {
      return;
    }
    int groups;
    try {
      groups = PythonPattern.compile(regexp).matcher("").groupCount();
    } catch (PatternSyntaxException _) {
      // The module reports it.
      return;
    }
    if ((args.get("replace").isPresent() || args.get("backrefs").isPresent())
        && args.get("backrefs").filter(Value.bool(false)::equals).isEmpty()
        && !mayHaveMoreGroups
        && PythonPattern.keepsReference(text.toString(), groups)) {
      found.add(LintRule.LITERAL_REFERENCE.mistake(text.place(), PythonPattern.NO_GROUPS));
    } else if (args.get("line").isPresent() && groups > 0 && args.get("backrefs").isEmpty()) {
      found.add(
          LintRule.LITERAL_REFERENCE.mistake(
              text.place(),
              "The reference to a group is written as it is. For that text, set backrefs to false. Otherwise add:\n    backrefs: true"));
    }
  }
}
