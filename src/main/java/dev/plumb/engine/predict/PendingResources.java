package dev.plumb.engine.predict;

import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.module.ModuleTrait;
import dev.plumb.playbook.Task;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * What earlier tasks of a check would change, apart from files: services, packages, users, rules. A
 * task that starts a service is not in sync if an earlier one would stop it.
 */
final class PendingResources {

  /** Common arguments that declare no state. */
  private static final Set<String> OPTIONS =
      Set.of("daemonReload", "updateCache", "cacheValidTime");

  /**
   * What a task declares.
   *
   * @param identities its names. Something without one, such as a rule, is identified by its
   *     arguments
   * @param arguments the hash codes of those that are set: a thousand hosts may have many
   */
  private record Declaration(
      String module, List<Object> identities, boolean removes, Map<String, Integer> arguments) {

    static Declaration of(ModuleCall<?, ?> call, PathArguments arguments) {
      Map<String, List<Object>> given = new HashMap<>(arguments.byName());
      given.keySet().removeAll(OPTIONS);
      String state =
          String.valueOf(given.get("state"))
              .toLowerCase(Locale.ROOT)
              .replaceAll("restarted|reloaded", "started");
      List<Object> written = given.getOrDefault("name", List.of());
      if (call.instance().task().has(ModuleTrait.SETS_ONE_VALUE)) {
        String module = call.module().name();
        return new Declaration(module, List.of(module), false, Map.of("name", written.hashCode()));
      }
      List<Object> names =
          written.stream().<Object>map(name -> name.toString().split("[<=>]", 2)[0]).toList();
      Map<String, Integer> hashes = new HashMap<>();
      given.forEach((name, values) -> hashes.put(name, values.hashCode()));
      hashes.replace("state", state.hashCode());
      if (names.equals(written)) {
        // They have no versions, so they declare nothing.
        hashes.remove("name");
      }
      given.keySet().removeAll(Set.of("state", "delete"));
      return new Declaration(
          call.module().name(),
          names.isEmpty() ? List.of(given.hashCode()) : names,
          state.contains("absent") || state.contains("removed"),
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
  void add(ModuleCall<?, ?> call, PathArguments arguments) {
    Task task = call.instance().task();
    if (task.has(ModuleTrait.CHANGES_ONLY_NAMED_FILES)
        || task.has(ModuleTrait.TAKES_COMMAND_LINE)) {
      return;
    }
    Declaration declared = Declaration.of(call, arguments);
    for (Object identity : declared.identities()) {
      byIdentity.computeIfAbsent(identity, _ -> new ArrayList<>()).add(declared);
    }
    installsPackages |= !declared.removes() && task.has(ModuleTrait.INSTALLS_PACKAGES);
  }

  /** Returns whether earlier tasks of the same module name all that a call names. */
  boolean declaresAllOf(ModuleCall<?, ?> call) {
    Declaration declared = Declaration.of(call, new PathArguments(call));
    return declared.identities().stream()
        .map(identity -> byIdentity.getOrDefault(identity, List.of()))
        .allMatch(
            earlier -> earlier.stream().anyMatch(each -> each.module().equals(declared.module())));
  }

  /** Returns the pending change after which a task may no longer be in sync, in words. */
  Optional<String> findFor(ModuleCall<?, ?> call) {
    if (byIdentity.isEmpty()) {
      return Optional.empty();
    }
    PathArguments arguments = new PathArguments(call);
    Declaration declared = Declaration.of(call, arguments);
    List<Object> identities = new ArrayList<>(declared.identities());
    if (declared.removes()) {
      if (installsPackages
          && (call.instance().task().has(ModuleTrait.INSTALLS_PACKAGES)
              || declared.module().matches("user|group"))) {
        return Optional.of("an earlier task installs packages, which may bring it");
      }
      // A home directory has the name of its user.
      arguments.changed().forEach(path -> identities.addAll(List.of(path.split("/"))));
    }
    return identities.stream()
        .filter(
            identity ->
                byIdentity.getOrDefault(identity, List.of()).stream()
                    .anyMatch(declared::contradicts))
        .findFirst()
        .map(_ -> "an earlier task changes what this one declares");
  }
}
