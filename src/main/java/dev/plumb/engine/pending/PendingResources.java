package dev.plumb.engine.pending;

import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.module.ModuleTrait;
import dev.plumb.playbook.Task;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * What earlier tasks of a check would change, apart from files: services, packages, users, rules. A
 * task that starts a service is not in sync if an earlier one would stop it.
 */
final class PendingResources {

  /**
   * What a task declares.
   *
   * @param identities its names. Something without one, such as a rule, is identified by its
   *     arguments
   * @param arguments the hash codes of those that are set: a thousand hosts may have many
   */
  private record Declaration(
      String module, List<Object> identities, boolean removes, Map<String, Integer> arguments) {

    static Declaration of(ModuleCall<?, ?> call) {
      Map<String, List<Object>> given = new HashMap<>(new PathArguments(call).byName());
      Map<String, Integer> hashes = new HashMap<>();
      given.forEach((name, values) -> hashes.put(name, values.hashCode()));
      boolean removes =
          given.getOrDefault("state", List.of()).stream()
              .anyMatch(state -> state.toString().matches("(?i)absent|removed"));
      given.keySet().removeAll(Set.of("state", "delete"));
      // Without the version of a package.
      List<Object> names =
          given.getOrDefault("name", List.of()).stream()
              .<Object>map(name -> name.toString().split("[<=>]", 2)[0])
              .toList();
      return new Declaration(
          call.module().name(),
          names.isEmpty() ? List.of(given.hashCode()) : names,
          removes,
          Map.copyOf(hashes));
    }

    /** Of other modules only existence counts: a user has a group, a package has a service. */
    boolean contradicts(Declaration other) {
      return module.equals(other.module)
          ? arguments.keySet().stream()
              .filter(other.arguments::containsKey)
              .anyMatch(name -> !Objects.equals(arguments.get(name), other.arguments.get(name)))
          : removes() != other.removes();
    }
  }

  private final Map<Object, List<Declaration>> byIdentity = new HashMap<>();
  private boolean installsPackages;

  /** Adds a task that would or may change what it declares. */
  void add(ModuleCall<?, ?> call) {
    Task task = call.instance().task();
    if (task.has(ModuleTrait.CHANGES_ONLY_NAMED_FILES)
        || task.has(ModuleTrait.TAKES_COMMAND_LINE)) {
      return;
    }
    Declaration declared = Declaration.of(call);
    for (Object identity : declared.identities()) {
      byIdentity.computeIfAbsent(identity, _ -> new ArrayList<>()).add(declared);
    }
    installsPackages |= !declared.removes() && task.has(ModuleTrait.INSTALLS_PACKAGES);
  }

  /** Returns the pending change after which a task may no longer be in sync, in words. */
  Optional<String> findFor(ModuleCall<?, ?> call) {
    if (byIdentity.isEmpty()) {
      return Optional.empty();
    }
    Declaration declared = Declaration.of(call);
    List<Object> identities = new ArrayList<>(declared.identities());
    if (declared.removes()) {
      if (installsPackages) {
        return Optional.of("an earlier task installs packages, which may bring it");
      }
      // A home directory has the name of its user.
      new PathArguments(call)
          .changed()
          .forEach(path -> identities.addAll(List.of(path.split("/"))));
    }
    return identities.stream()
        .filter(
            identity ->
                byIdentity.getOrDefault(identity, List.of()).stream()
                    .anyMatch(declared::contradicts))
        .findFirst()
        .map(
            identity ->
                "an earlier task changes " + (identity instanceof String name ? name : "it"));
  }
}
