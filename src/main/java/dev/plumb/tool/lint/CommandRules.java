package dev.plumb.tool.lint;

import dev.plumb.diagnostic.LintRule;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Value;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds commands that run without need, that a module replaces, or whose failures are lost.
 *
 * @param replacement returns the module that does what a command line does
 * @param found receives findings about a task: the rule and the detail
 */
record CommandRules(
    Function<String, Optional<String>> replacement, BiConsumer<LintRule, String> found) {

  private static final List<String> GUARDS = List.of("creates", "removes", "unless", "onlyif");

  /** Parts of a line in which the shell's operators have no meaning. */
  private static final Pattern LITERAL =
      Pattern.compile("'[^']*'|\"(?:\\\\.|[^\"\\\\])*\"|\\$\\{[^}]*}|\\\\.", Pattern.DOTALL);

  private static final Pattern JINJA_TAG = Pattern.compile("\\{\\{.*?}}|\\{%.*?%}", Pattern.DOTALL);
  private static final Pattern PIPE = Pattern.compile("(?<![|>])\\|(?!\\|)");
  private static final Pattern SEVERAL_COMMANDS = Pattern.compile("[|;&<>`\\n]|\\$\\(");

  /**
   * Checks a task that runs a command.
   *
   * @param registered the variables that tasks of the play register
   */
  void check(Task task, Value.Entries args, boolean handler, Set<String> registered) {
    String line = line(args).strip();
    String withoutJinja = task.isAnsible() ? JINJA_TAG.matcher(line).replaceAll("_") : line;
    String operators = LITERAL.matcher(withoutJinja).replaceAll("_");
    boolean shell = task.has(ModuleTrait.RUNS_SHELL);
    if (!handler && !isGuarded(task, args, registered)) {
      found.accept(
          LintRule.NO_CHANGED_WHEN,
          "Every apply runs the command of task \"%s\", and a check cannot predict its result. Add a guard (%s). If the command changes nothing, set:\n    changed_when: false"
              .formatted(task.name(), String.join(", ", GUARDS)));
    }
    if (!shell || !SEVERAL_COMMANDS.matcher(operators).find()) {
      replacement
          .apply(line)
          .ifPresent(module ->
              found.accept(
                  LintRule.COMMAND_INSTEAD_OF_MODULE,
                  "The module %1$s does what the command of \"%2$s\" does, but only if it is needed, and a check predicts it. See its arguments:\n    plumb doc %1$s"
                      .formatted(module, task.name())));
    }
    if (shell
        && PIPE.matcher(operators).find()
        && !line.contains("pipefail")
        && task.failedWhen().isEmpty()
        && task.inherited().ignoreErrors().isEmpty()) {
      found.accept(
          LintRule.RISKY_SHELL_PIPE,
          "The task \"%s\" succeeds even if a command before a \"|\" fails. Begin the line with \"set -o pipefail\", which needs bash:\n    args: {executable: /bin/bash}"
              .formatted(task.name()));
    }
  }

  private static String line(Value.Entries args) {
    return args.get("argv")
        .map(argv ->
            argv instanceof Value.Items words
                ? words.list().stream().map(Value::toString).collect(Collectors.joining(" "))
                : "")
        .or(() -> args.get("cmd").map(Value::toString))
        .orElse("");
  }

  /** Returns whether the playbook decides if the command runs, or if it changed something. */
  private static boolean isGuarded(Task task, Value.Entries args, Set<String> registered) {
    return task.changedWhen().isPresent()
        || GUARDS.stream().anyMatch(guard -> args.get(guard).isPresent())
        || task.inherited().when().stream()
            .flatMap(condition -> Arrays.stream(condition.toString().split("\\W+")))
            .anyMatch(registered::contains);
  }
}
