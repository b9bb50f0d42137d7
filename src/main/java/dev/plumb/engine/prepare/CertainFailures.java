package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.language.template.Templates;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.Task;
import dev.plumb.project.playbook.WhenCondition;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The warnings about Ansible content that a host is certain to reach, and that plumb cannot run.
 */
public final class CertainFailures {
  private static final String AFTER_INCLUDE =
      "\nAn apply starts, because an earlier include may end the play.";

  private CertainFailures() {}

  public static Diagnostic of(Diagnostic cause) {
    return Diagnostic.warning(
            ProblemKind.CERTAIN_FAILURE.summary(),
            cause.place(),
            cause.summary() + ": " + cause.detail())
        .withContext(cause.context());
  }

  /** Marks a failure that the tasks of an include can still prevent. */
  public static Diagnostic afterInclude(Diagnostic failure) {
    return failure.withDetail(failure.detail() + AFTER_INCLUDE);
  }

  /**
   * Refuses an apply that would fail after its first changes, or lack the variables of a plugin.
   *
   * @throws BadInputException with those among the problems
   */
  public static void refuse(List<Diagnostic> problems) {
    Diagnostics errors = new Diagnostics();
    problems.stream()
        .filter(each ->
            ProblemKind.IGNORED_VARIABLES.matches(each)
                || (ProblemKind.CERTAIN_FAILURE.matches(each)
                    && !each.detail().endsWith(AFTER_INCLUDE)))
        .forEach(each ->
            errors.add(
                Diagnostic.error(each.summary(), each.place(), each.detail())
                    .withContext(each.context())));
    errors.throwIfErrors();
  }

  /** Returns those that no variable and no inventory can prevent. */
  public static List<Diagnostic> onAnyHost(
      List<Playbook> playbooks, ModuleRegistry modules, Templates templates) {
    return playbooks.stream()
        .flatMap(playbook -> playbook.plays().stream())
        .flatMap(play ->
            play.tasks().stream()
                .takeWhile(
                    task -> TaskPotential.of(task).ending() != TaskPotential.Ending.BY_REQUEST))
        .filter(task ->
            AnsibleRule.ERRORS_WHEN_REACHED.appliesTo(task.language())
                && isUnconditional(task)
                && !task.isGuarded()
                && new TagFilter(Set.of(), Set.of()).selects(task))
        .flatMap(task ->
            causes(task, modules, templates)
                .filter(ProblemKind::isUnsupported)
                .map(cause -> of(cause.withContext("in task \"" + task.name() + "\""))))
        .toList();
  }

  private static Stream<Diagnostic> causes(Task task, ModuleRegistry modules, Templates templates) {
    String args = task.args().toString();
    return Stream.of(
            StaticChecks.defects(task, modules),
            templates.hasBranches(task.args())
                ? List.<Diagnostic>of()
                : templates.check(task.args()),
            modules
                .find(task.module())
                .filter(_ -> !task.language().hasInterpolation(args))
                .map(entry -> entry.reader().check(task.args(), task.location().module()))
                .filter(problems -> OriginalModule.find(task, problems, modules).isEmpty())
                .map(problems -> OriginalModule.explain(task, problems, modules))
                .orElse(List.of()))
        .flatMap(List::stream);
  }

  /** Returns whether a task runs whatever the variables are. */
  public static boolean isUnconditional(Task task) {
    return task.loop().isEmpty()
        && task.inherited().when().stream().allMatch(WhenCondition::isTrue);
  }

  /** Returns the problems with the certain failures first, and one for each cause. */
  public static List<Diagnostic> first(Collection<Diagnostic> problems) {
    Set<String> causes = new HashSet<>();
    return Stream.concat(
            problems.stream()
                .filter(
                    each -> ProblemKind.CERTAIN_FAILURE.matches(each) && causes.add(each.detail())),
            problems.stream().filter(each -> !ProblemKind.CERTAIN_FAILURE.matches(each)))
        .toList();
  }

  /**
   * As {@link #first}, without the warnings that repeat a certain failure, or each other for
   * another task.
   */
  public static List<Diagnostic> withoutRepetitions(List<Diagnostic> problems) {
    Set<List<String>> seen = new HashSet<>();
    return first(problems).stream()
        .filter(each ->
            each.isError()
                || !AnsibleRule.ERRORS_WHEN_REACHED.appliesTo(each.place().language())
                || seen.add(
                    List.of(
                        each.place().toString(),
                        ProblemKind.CERTAIN_FAILURE.matches(each)
                            ? each.detail().replace(AFTER_INCLUDE, "")
                            : of(each).detail())))
        .toList();
  }
}
