package dev.plumb.builtin.system;

import dev.plumb.module.Footprint;
import dev.plumb.module.PathUse;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What the change of an account also changes, and other tasks can read. */
final class UserSideEffects {

  private UserSideEffects() {}

  /** Adds the groups whose members change, and a home that moves or gets another owner. */
  static Footprint addTo(Footprint footprint, UserSpec spec, UserState found) {
    boolean stays = spec.state() == Presence.PRESENT;
    Set<String> wanted = new TreeSet<>(stays ? spec.groups().orElse(List.of()) : List.of());
    if (!(found instanceof UserState.Present user)) {
      return withMembers(footprint, wanted.stream());
    }
    boolean leaves = !stays || (spec.groups().isPresent() && !spec.append());
    Footprint all =
        withMembers(
            footprint,
            Stream.concat(
                wanted.stream().filter(group -> !user.groups().contains(group)),
                user.groups().stream().filter(group -> leaves && !wanted.contains(group))));
    if (!stays || !user.home().startsWith("/") || user.home().contains("..")) {
      return all;
    }
    RemotePath home = RemotePath.of(user.home());
    if (spec.moveHome() && spec.home().filter(other -> !other.equals(home)).isPresent()) {
      return all.with(PathUse.of(PathUse.Access.AFFECTS, home).withTree(true));
    }
    // usermod gives the files in the home to the new IDs.
    return !user.isInGroup() || (spec.uid().isPresent() && !spec.uid().equals(user.uid()))
        ? all.with(PathUse.of(PathUse.Access.ADJUSTS, home).withTree(true))
        : all;
  }

  private static Footprint withMembers(Footprint footprint, Stream<String> groups) {
    return footprint.with(
        groups.map(
            group -> ResourceUse.of(ResourceUse.Access.AFFECTS, Resource.of("members", group))));
  }
}
