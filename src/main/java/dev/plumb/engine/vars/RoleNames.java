package dev.plumb.engine.vars;

import dev.plumb.diagnostic.Place;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Role;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Value;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The variables about roles that only Ansible content has. Thread-safe. */
public final class RoleNames {
  /** The roles that public includes have added during the run, by their play and their name. */
  private final Map<Place, Map<String, Role>> included = new HashMap<>();

  RoleNames() {}

  /** Adds the roles of included tasks; returns whether one is new. */
  public synchronized boolean add(Play play, List<Task> tasks) {
    Map<String, Role> known = included.computeIfAbsent(play.place(), _ -> new LinkedHashMap<>());
    int before = known.size();
    roles(tasks).forEach(role -> known.putIfAbsent(role.fullName(), role));
    return known.size() > before;
  }

  private static Stream<Role> roles(List<Task> tasks) {
    return tasks.stream().flatMap(task -> task.location().role().stream());
  }

  Optional<Value> variable(String name, Play play, Task task, RunVars run) {
    Optional<Role> role = task.location().role();
    return switch (name) {
      case "role_names", "ansible_play_role_names" ->
          Optional.of(names(play, each -> each.parent().isEmpty()));
      case "ansible_dependent_role_names" ->
          Optional.of(names(play, each -> each.parent().isPresent()));
      case "ansible_role_names" -> Optional.of(names(play, _ -> true));
      case "ansible_parent_role_paths" ->
          role.flatMap(Role::parent)
              .map(parent ->
                  Value.texts(
                      parent
                          .withParents()
                          .map(each -> run.absolute(each.folder()).toString())
                          .toList()));
      case "ansible_collection_name" -> role.flatMap(Role::collection).map(Value::text);
      default -> Optional.empty();
    };
  }

  private synchronized Value names(Play play, Predicate<Role> filter) {
    return Value.texts(
        Stream.concat(
                roles(play.tasks()),
                included.getOrDefault(play.place(), Map.of()).values().stream())
            .flatMap(Role::withParents)
            .filter(filter)
            .map(Role::fullName)
            .distinct()
            .toList());
  }
}
