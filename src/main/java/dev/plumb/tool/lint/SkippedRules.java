package dev.plumb.tool.lint;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.Role;
import dev.plumb.project.playbook.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which findings are not reported: those of some rules, and those that a comment such as {@code #
 * noqa: missing-mode} excepts, on their line or on the first line of their task.
 *
 * @param everywhere the names of rules that are switched off
 */
public record SkippedRules(Set<String> everywhere) {

  private static final String MARK = "noqa:";

  private static final Pattern COMMENT =
      Pattern.compile("#\\s*" + MARK + "\\s*((?:[a-z][\\w\\[\\]-]*[\\s,]*)+)");

  /** The rules of ansible-lint that plumb does not have: both programs read the same comments. */
  private static final Set<String> OTHERS =
      Set.of(
          ("args avoid-implicit command-instead-of-shell complexity deprecated-bare-vars"
                  + " deprecated-local-action deprecated-module empty-string-compare fqcn galaxy"
                  + " ignore-errors inline-env-var internal-error jinja key-order latest literal-compare"
                  + " load-failure loop-var-prefix meta-incorrect meta-no-tags meta-runtime"
                  + " meta-video-links name no-free-form no-handler no-jinja-when no-log-password"
                  + " no-prompting no-relative-paths no-same-owner no-tabs only-builtins"
                  + " parser-error partial-become pattern playbook-extension"
                  + " risky-file-permissions risky-octal role-name run-once sanity schema"
                  + " syntax-check var-naming warning yaml")
              .split(" "));

  public SkippedRules {
    everywhere = Set.copyOf(everywhere);
    List<Diagnostic> unknown =
        everywhere.stream()
            .filter(name -> !LintRule.isAccepted(name))
            .sorted()
            .map(name -> Diagnostic.error("Unknown rule", LintRule.unknown(name)))
            .toList();
    if (!unknown.isEmpty()) {
      throw new BadInputException(unknown);
    }
  }

  /** Returns whether a problem is not reported. */
  public boolean contain(Diagnostic problem) {
    return LintRule.of(problem)
        .filter(rule -> everywhere.contains(rule.id()) || isExcepted(rule.id(), problem.place()))
        .isPresent();
  }

  private static boolean isExcepted(String rule, Place place) {
    if (!place.known() || !place.source().text().contains(MARK)) {
      return false;
    }
    List<String> before = place.source().lines().subList(0, place.line());
    String line = before.getLast();
    return Stream.concat(
            Stream.of(line),
            before.reversed().stream().filter(each -> isItemAround(line, each)).limit(1))
        .anyMatch(each -> names(each).contains(rule));
  }

  /** Returns whether a task, or another item of a list, begins before a line and contains it. */
  private static boolean isItemAround(String line, String earlier) {
    return earlier.stripLeading().startsWith("- ") && indentation(earlier) < indentation(line);
  }

  private static int indentation(String line) {
    return line.length() - line.stripLeading().length();
  }

  private static List<String> names(String line) {
    Matcher comment = COMMENT.matcher(line);
    return comment.find() ? List.of(comment.group(1).strip().split("[\\s,]+")) : List.of();
  }

  /** Returns an error for each comment that names a rule that does not exist. */
  static List<Diagnostic> unknownNames(List<Playbook> playbooks) {
    Set<SourceText> sources =
        playbooks.stream()
            .flatMap(playbook -> playbook.plays().stream())
            .flatMap(SkippedRules::places)
            .map(Place::source)
            .distinct()
            .filter(source -> !source.isHidden() && source.text().contains(MARK))
            // Such comments are written for ansible-lint, which also has numbered and custom rules.
            .filter(source -> source.language() != Language.JINJA2)
            .collect(Collectors.toSet());
    List<Diagnostic> problems = new ArrayList<>();
    for (SourceText source : sources) {
      List<String> lines = source.lines();
      for (int i = 0; i < lines.size(); i++) {
        for (String name : names(lines.get(i))) {
          if (!LintRule.isAccepted(name) && !OTHERS.contains(name.replaceFirst("\\[.*", ""))) {
            int column = lines.get(i).lastIndexOf(name) + 1;
            Place place = new Place(source, i + 1, column, name.length());
            problems.add(Diagnostic.error("Unknown rule", place, LintRule.unknown(name)));
          }
        }
      }
    }
    return problems;
  }

  private static Stream<Place> places(Play play) {
    return Stream.concat(
        Stream.of(play.place()), play.writtenTasks().flatMap(SkippedRules::places));
  }

  private static Stream<Place> places(Task task) {
    return Stream.concat(
        Stream.of(task.location().place()),
        task.location().role().stream()
            .flatMap(Role::withParents)
            .flatMap(role -> Stream.of(role.defaults().place(), role.vars().place())));
  }
}
