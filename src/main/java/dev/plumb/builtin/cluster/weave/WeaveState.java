package dev.plumb.builtin.cluster.weave;

import dev.plumb.host.docker.DockerInspection;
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
   * The router runs.
   *
   * @param passwordRight whether it has the password of the task, or none if the task has none
   * @param targets the peers it connects to, without the default port
   * @param active the number of addresses in use on this host, including the host's own
   * @param plugin whether the container runs through which docker uses weave
   * @param proxy whether the container runs that a launch starts between the router and the plugin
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
      boolean updateCheck)
      implements WeaveState {}
}
