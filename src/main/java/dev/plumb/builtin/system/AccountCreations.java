package dev.plumb.builtin.system;

import dev.plumb.module.Presence;
import dev.plumb.module.internal.Creation;
import dev.plumb.module.internal.Creation.Found;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The arguments of users and groups that act only at creation, and what a host shows of them. */
final class AccountCreations {

  /** The first ordinary ID on today's distributions, and on those of earlier years. */
  private static final int ORDINARY = 1000;

  private static final int ONCE_ORDINARY = 500;

  private AccountCreations() {}

  static List<Creation> ofGroup(GroupModule.Spec spec, GroupModule.State found) {
    if (spec.state() == Presence.ABSENT || spec.gid().isPresent()) {
      return List.of();
    }
    Optional<Integer> id =
        found instanceof GroupModule.State.Present group ? group.gid() : Optional.empty();
    return List.of(range("group", spec.name(), id, spec.system(), spec.gidMin(), spec.gidMax()));
  }

  static List<Creation> ofUser(UserSpec spec, UserState found) {
    if (spec.state() == Presence.ABSENT) {
      return List.of(
          Creation.of(
                  "The user %s is absent already".formatted(spec.name()),
                  found instanceof UserState.Absent,
                  "If the home directory is left, remove it with the module file.")
              .with("remove", spec.remove(), Found.sameIf(!spec.remove())));
    }
    return switch (found) {
      case UserState.Present user -> ofUser(spec, Optional.of(user));
      case UserState.Unshadowed(UserState.Present user) -> ofUser(spec, Optional.of(user));
      case UserState.Unfinished(UserState.Present user) -> ofUser(spec, Optional.of(user));
      case UserState.MissingGroups(var _, UserState user) -> ofUser(spec, user);
      case UserState.Absent _ -> ofUser(spec, Optional.empty());
      case UserState.NotLocal _, UserState.TakenId _ -> List.of();
    };
  }

  private static List<Creation> ofUser(UserSpec spec, Optional<UserState.Present> user) {
    List<Creation> all = new ArrayList<>();
    if (spec.uid().isEmpty()) {
      Optional<Integer> id = user.flatMap(UserState.Present::uid);
      all.add(range("user", spec.name(), id, spec.system(), spec.uidMin(), spec.uidMax()));
    }
    if (spec.seuser().isPresent()) {
      all.add(
          Creation.of(
                  "The login %s exists already".formatted(spec.name()),
                  user.isPresent(),
                  "Change it with \"usermod -Z\".")
              .with("seuser", spec.seuser(), Found.UNKNOWN));
    }
    if (spec.createHome()) {
      all.add(
          Creation.of(
                  "The home directory of %s exists already".formatted(spec.name()),
                  user.filter(UserState.Present::hasHome).isPresent(),
                  "Manage its files and its mode with the modules copy and file.")
              .with("skeleton", spec.skeleton(), RemotePath.of("/etc/skel"), Found.UNKNOWN)
              .with("umask", spec.umask(), Found.UNKNOWN));
    }
    boolean isThere = user.map(UserState.Present::home).equals(spec.home().map(RemotePath::value));
    if (spec.home().isPresent() && user.isPresent()) {
      all.add(
          Creation.of(
                  "The user %s has the home directory %s already"
                      .formatted(spec.name(), spec.home().get()),
                  isThere,
                  "The files of the former one stay where they are.")
              .with("move_home", spec.moveHome(), Found.sameIf(!spec.moveHome()))
              .onlyIfWitnessed());
    }
    if (spec.sshKey().generateSshKey()) {
      all.add(spec.sshKey().creation(spec.name(), user.flatMap(UserState.Present::key)));
    }
    return all;
  }

  private static Creation range(
      String kind,
      Object name,
      Optional<Integer> id,
      boolean system,
      Optional<Integer> min,
      Optional<Integer> max) {
    String argument = kind.charAt(0) + "id";
    int number = id.orElse(0);
    // The host's login.defs can have other limits, so only a clear case is a difference.
    Found byKind =
        min.isPresent() || max.isPresent()
            ? Found.UNKNOWN
            : system
                ? Found.of(number < ORDINARY)
                : number < ONCE_ORDINARY ? Found.DIFFERENT : Found.sameIf(number >= ORDINARY);
    return Creation.of(
            "The %s %s exists already".formatted(kind, name),
            id.isPresent(),
            "It keeps its ID. To change that, set \"%s\"; its files need the new ID too."
                .formatted(argument))
        .with("system", system, byKind)
        .with(argument + "_min", min, Found.of(number >= min.orElse(0)))
        .with(argument + "_max", max, Found.of(number <= max.orElse(number)));
  }
}
