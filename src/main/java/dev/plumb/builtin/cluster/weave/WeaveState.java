package dev.plumb.builtin.cluster.weave;

import dev.plumb.host.docker.DockerInspection;
import java.util.Optional;
import java.util.Set;

/** The state of weave on a host. */
sealed interface WeaveState {

  /** The program weave is missing. */
  record NoProgram() implements WeaveState {}

  /** Docker is missing or stopped. */
  record DockerUnavailable(DockerInspection why) implements WeaveState {}

  /**
   * The router does not run.
   *
   * @param left the containers and links of weave that exist: weave launches no container while
   *     another one runs
   */
  record Down(Set<String> left) implements WeaveState {
    public Down {
      left = Set.copyOf(left);
    }
  }

  /**
   * The router's container runs, but the router does not answer.
   *
   * @param active as in {@link Router}
   */
  record Silent(int active) implements WeaveState {}

  /** The version of a running router, and the different version of the program weave. */
  record VersionChange(String running, String installed) {}

  /**
   * The router runs.
   *
   * @param passwordRight whether it has the password of the task, or none if the task has none
   * @param targets the peers it connects to, without the default port
   * @param active the number of addresses that containers have; counted only for a removal
   * @param plugin whether the plugin runs, through which docker uses weave
   * @param proxy whether the proxy runs, which in Weave 1 creates the bridge after a boot
   * @param updateCheck whether it contacts Weaveworks to check for updates
   */
  record Router(
      String nickname,
      boolean passwordRight,
      boolean discovery,
      String range,
      String subnet,
      Set<String> trusted,
      Set<String> targets,
      boolean exposed,
      int active,
      boolean plugin,
      boolean proxy,
      boolean updateCheck,
      Optional<VersionChange> versionChange)
      implements WeaveState {}
}
