package dev.plumb.engine.handler;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.prepare.TaskExpressions;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.project.playbook.Inherited;
import dev.plumb.project.playbook.Role;
import dev.plumb.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Resolves a notification whose name several roles may define. The play's handler wins, and then
 * that of the notifying role. In Ansible content the last one wins, with a warning.
 */
final class Namesakes {

  private final String name;
  private final TaskInstance cause;
  private final List<TaskInstance> handlers;
  private final HostVars host;
  private final TaskExpressions expressions;
  private final Map<TaskInstance, String> names = new HashMap<>();

  Namesakes(
      String name,
      TaskInstance cause,
      List<TaskInstance> handlers,
      HostVars host,
      TaskExpressions expressions) {
    this.name = name;
    this.cause = cause;
    this.handlers = handlers;
    this.host = host;
    this.expressions = expressions;
  }

  /** Returns the handlers that run. */
  List<TaskInstance> find(Consumer<Diagnostic> doubts) {
    List<TaskInstance> found = among(handlers);
    List<TaskInstance> called =
        handlers.stream()
            .filter(each -> each.isIncludedOn(host).orElse(true) && isCalled(each))
            .toList();
    Optional<TaskInstance> winner = found.stream().filter(called::contains).findFirst();
    if (winner.isEmpty() || called.stream().map(Namesakes::role).distinct().count() < 2) {
      return found;
    }

    List<TaskInstance> skipped =
        called.stream().filter(each -> expressions.isSkippedWithRole(each, host)).toList();
    if (skipped.contains(winner.get()) && skipped.size() < called.size()) {
      if (lastWins()) {
        doubts.accept(
            warning(winner.get(), "is skipped with its role, so no handler of that name runs"));
        return found;
      }
      found = among(handlers.stream().filter(each -> !skipped.contains(each)).toList());
      winner = found.stream().filter(called::contains).findFirst();
    }
    List<TaskInstance> own =
        called.stream()
            .filter(each -> role(cause).isPresent() && role(each).equals(role(cause)))
            .toList();
    if (winner.isPresent()
        && !own.isEmpty()
        && own.stream().noneMatch(found::contains)
        && !own.stream().map(this::effect).toList().contains(effect(winner.get()))) {
      Diagnostic replaced = warning(winner.get(), "runs in place of the role's own");
      if (lastWins()) {
        doubts.accept(replaced);
      } else if (role(winner.get()).isPresent()) {
        if (!isUsedByItsRole(winner.get())) {
          throw new BadInputException(
              "Ambiguous handler",
              replaced.place(),
              "The handler at %s has the name of this role's own, and its role never notifies it. To replace the role's handler, move it to the play's \"handlers\". Otherwise write:\n    notify: \"%s : %s\""
                  .formatted(
                      winner.get().task().location().place(),
                      cause.task().location().role().orElseThrow().name(),
                      name));
        }
        return among(
            handlers.stream()
                .filter(
                    each -> !called.contains(each) || own.contains(each) || role(each).isEmpty())
                .toList());
      }
    }
    return found;
  }

  private boolean lastWins() {
    return AnsibleRule.SKIPPED_ROLE_KEEPS_HANDLER.appliesTo(cause.task().language());
  }

  /** A handler that its role has no use for may be meant to replace another. */
  private boolean isUsedByItsRole(TaskInstance handler) {
    return handler.isAddedDuringRun()
        || cause
            .play()
            .writtenTasks()
            .filter(task -> task.location().role().map(Role::folder).equals(role(handler)))
            .anyMatch(task ->
                task.include().isPresent()
                    || task.notifies().stream()
                        .map(Value::toString)
                        .anyMatch(each -> each.endsWith(name) || each.contains("{")));
  }

  private List<TaskInstance> among(List<TaskInstance> candidates) {
    return NotifiedHandlers.find(name, Optional.of(cause), candidates, host, this::nameOf);
  }

  private String nameOf(TaskInstance handler) {
    return names.computeIfAbsent(handler, _ -> expressions.name(handler, host));
  }

  private boolean isCalled(TaskInstance handler) {
    return handler.isCalled(name, nameOf(handler));
  }

  private static Optional<String> role(TaskInstance instance) {
    return instance.task().location().role().map(Role::folder);
  }

  /** Returns what is equal for two handlers of which one can stand for the other. */
  private List<Object> effect(TaskInstance handler) {
    Inherited all = handler.task().inherited();
    List<Object> keywords =
        List.of(
            all.when(),
            all.become().user(),
            all.environment(),
            all.options().delegateTo(),
            all.notifies());
    return List.of(work(handler), lastWins() ? "" : keywords.toString());
  }

  /** Returns the values of the arguments, whatever their order, form and aliases. */
  private List<String> work(TaskInstance handler) {
    Value written = handler.task().args();
    Value args = expressions.preview(written, handler, host, Map.of(), _ -> false).orElse(written);
    if (args instanceof Value.Entries entries) {
      return entries.map().values().stream().map(Value::toString).sorted().toList();
    }
    String line = args.toString().strip();
    List<String> words = List.of(line.split("\\s+"));
    return words.stream().allMatch(word -> word.contains("="))
        ? words.stream().map(word -> word.substring(word.indexOf('=') + 1)).sorted().toList()
        : List.of(line);
  }

  private Diagnostic warning(TaskInstance winner, String predicate) {
    return Diagnostic.warning(
        "Handler replaced",
        cause.task().location().place(),
        "This task notifies \"%s\", and the handler at %s %s. Give the handlers different names%s"
            .formatted(
                name,
                winner.task().location().place(),
                predicate,
                cause
                    .task()
                    .location()
                    .role()
                    .filter(_ ->
                        handlers.stream()
                            .anyMatch(each -> isCalled(each) && role(each).equals(role(cause))))
                    .map(role ->
                        ", or name the role:\n    notify: \"%s : %s\"".formatted(role.name(), name))
                    .orElse(".")));
  }
}
