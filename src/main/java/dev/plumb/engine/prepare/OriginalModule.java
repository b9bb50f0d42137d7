package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.TaskModule;
import dev.plumb.project.playbook.Task;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the module of Ansible for a task that the built-in module of the same name cannot run. */
final class OriginalModule {
  /** The last two redirect to the others, and their long lists of redirects are slow to read. */
  private static final List<String> COLLECTIONS =
      List.of(
          "ansible.posix",
          "community.crypto",
          "community.docker",
          "ansible.mysql",
          "community.mysql",
          "community.postgresql",
          "community.general",
          "ansible.builtin");

  /** With any other trait, the engine does a part of the module's work. */
  private static final Set<ModuleTrait> REPLACEABLE =
      Set.of(
          ModuleTrait.ADDS_FACTS,
          ModuleTrait.COMPARES_STATES,
          ModuleTrait.CREATES_FILES,
          ModuleTrait.READS_LOCAL_FILES,
          ModuleTrait.RENDERS_TEMPLATE,
          ModuleTrait.USES_OWN_HOST);

  private OriginalModule() {}

  /**
   * Returns nothing if plugins are off, or if the installed Ansible has no such module.
   *
   * @param problems those of the built-in module with the task's arguments
   */
  static Optional<ModuleRegistry.RegisteredModule<?, ?>> find(
      Task task, List<Diagnostic> problems, ModuleRegistry modules) {
    if (!mayHelp(task, problems, modules)) {
      return Optional.empty();
    }
    return COLLECTIONS.stream()
        .map(collection -> modules.find(collection + "." + task.module()))
        .filter(Optional::isPresent)
        .findFirst()
        .orElse(Optional.empty());
  }

  private static boolean mayHelp(Task task, List<Diagnostic> problems, ModuleRegistry modules) {
    return AnsibleRule.ORIGINAL_MODULES.appliesTo(task.language())
        && problems.stream().anyMatch(ProblemKind::isLimitOfModule)
        && REPLACEABLE.containsAll(task.traits())
        && modules
            .find(task.module())
            .filter(entry -> entry.module() instanceof TaskModule)
            .isPresent();
  }

  /**
   * Returns the problems with a task's arguments as users must see them: with the module that takes
   * over, or with the remedy.
   */
  static List<Diagnostic> explain(Task task, List<Diagnostic> problems, ModuleRegistry modules) {
    if (!mayHelp(task, problems, modules)) {
      return problems;
    }
    Optional<String> original = find(task, problems, modules).map(entry -> entry.module().name());
    if (original.isPresent()) {
      return problems.stream()
          .filter(ProblemKind::isLimitOfModule)
          .map(limit ->
              Diagnostic.warning(
                  ProblemKind.RUN_BY_ORIGINAL.summary(),
                  limit.place(),
                  limit.detail() + "\nThe task runs with " + original.get() + " instead."))
          .toList();
    }
    return problems.stream()
        .map(each ->
            ProblemKind.isLimitOfModule(each)
                ? each.withDetail(
                    each.detail()
                        + "\nIf Ansible accepts the task, install Ansible with the module's collection, and use --ansible-plugins.")
                : each)
        .toList();
  }
}
