package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.Place;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.Role;
import dev.plumb.project.playbook.Task;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * When hosts are probed, and with which commands of the playbook.
 *
 * @param lookahead whether anything may be probed, changed or read before its task's turn
 * @param runQueries whether each command with {@code changed_when: false} only reads
 * @param readOnlyTasks the tasks and roles that the user declares to only read
 * @param validates whether a check runs validators on the files that it would change
 */
public record ProbeOptions(
    boolean lookahead,
    boolean runQueries,
    List<String> readOnlyTasks,
    Goal goal,
    boolean validates) {

  /** Why a playbook is probed. */
  public enum Goal {
    RUN,
    /** A prune compares its differences before and after the removals. */
    PRUNE,
    /** Likewise, but the user has not named the playbook, so none of its commands may run. */
    PRUNE_OF_OTHER
  }

  public ProbeOptions(boolean lookahead, boolean runQueries, List<String> readOnlyTasks) {
    this(lookahead, runQueries, readOnlyTasks, Goal.RUN, false);
  }

  public static final ProbeOptions DEFAULT = new ProbeOptions(true, false, List.of());

  /** Returns whether the options declare that the command of a task only reads. */
  boolean declareQuery(Task task) {
    return (runQueries && task.neverChanges())
        || TaskKind.declared(task).equals(Optional.of(TaskKind.READ_ONLY))
        || readOnlyTasks.stream().anyMatch(entry -> names(entry, task));
  }

  /** A role also has commands that are meant to change the host, so its entry leaves those out. */
  private static boolean names(String entry, Task task) {
    Optional<Role> role = task.location().role();
    String name = task.name().toString();
    return ("/" + line(task)).endsWith("/" + entry)
        || (isNamed(task)
            && (entry.equals(name)
                || role.stream().flatMap(each -> each.qualify(name)).anyMatch(entry::equals)))
        || (task.neverChanges() && role.filter(each -> isCalled(each, entry)).isPresent());
  }

  private static boolean isCalled(Role role, String name) {
    return name.equals(role.name())
        || role.collection().filter(each -> name.equals(each + "." + role.name())).isPresent();
  }

  /**
   * Returns the entry of {@link #readOnlyTasks} that names a task, and no other of these commands.
   */
  public static String entryFor(Task task, Stream<Task> others) {
    Optional<Role> role = task.location().role();
    String name = role.map(each -> each.name() + " : ").orElse("") + task.name();
    if (isNamed(task)
        && others.noneMatch(other ->
            other.has(ModuleTrait.TAKES_COMMAND_LINE)
                && names(name, other)
                && !line(other).equals(line(task)))) {
      return name;
    }
    String line = line(task);
    return role.filter(each -> line.startsWith(each.folder()))
        .map(each -> each.name() + line.substring(each.folder().length()))
        .orElse(line);
  }

  private static boolean isNamed(Task task) {
    return !task.name().toString().equals(task.module());
  }

  private static String line(Task task) {
    Place place = task.location().place();
    return place.source().name() + ":" + place.line();
  }
}
