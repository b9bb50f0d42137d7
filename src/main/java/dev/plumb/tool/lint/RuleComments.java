package dev.plumb.tool.lint;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.LintRule;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SkippedRules;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.Role;
import dev.plumb.project.playbook.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the names in comments that skip rules. */
final class RuleComments {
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

  private RuleComments() {}

  /** Returns an error for each comment that names a rule that does not exist. */
  static List<Diagnostic> unknownNames(List<Playbook> playbooks) {
    Set<SourceText> sources =
        playbooks.stream()
            .flatMap(playbook -> playbook.plays().stream())
            .flatMap(RuleComments::places)
            .map(Place::source)
            .distinct()
            .filter(source -> !source.isHidden() && source.text().contains(SkippedRules.MARK))
            // Such comments are written for ansible-lint, which also has numbered and custom rules.
            .filter(source -> source.language() != Language.JINJA2)
            .collect(Collectors.toSet());
    List<Diagnostic> problems = new ArrayList<>();
    for (SourceText source : sources) {
      List<String> lines = source.lines();
      for (int i = 0; i < lines.size(); i++) {
        for (String name : SkippedRules.namedIn(lines.get(i))) {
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
        Stream.of(play.place()), play.writtenTasks().flatMap(RuleComments::places));
  }

  private static Stream<Place> places(Task task) {
    return Stream.concat(
        Stream.of(task.location().place()),
        task.location().role().stream()
            .flatMap(Role::withParents)
            .flatMap(role -> Stream.of(role.defaults().place(), role.vars().place())));
  }
}
