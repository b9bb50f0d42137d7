package dev.plumb.builtin.docker.swarm;

import dev.plumb.host.docker.DockerInspection;
import dev.plumb.host.text.JsonView;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The part of one host in a swarm. */
sealed interface SwarmState {

  /**
   * Docker is missing or stopped.
   *
   * @param hasData whether the host has the files of a node
   */
  record Unavailable(DockerInspection why, boolean hasData) implements SwarmState {}

  /**
   * The host is in no swarm.
   *
   * @param hasData whether it still has the files of a node, as after a failed recovery
   */
  record Outside(boolean hasData) implements SwarmState {
    Outside() {
      this(false);
    }
  }

  /** The host is a manager whose data is encrypted, and waits for the key. */
  record Locked() implements SwarmState {}

  /**
   * The host is in a swarm.
   *
   * @param manager whether it runs a manager, or has the data of one and is still starting
   * @param managerIds the managers as it last knew them
   * @param problem why it does not work, or the empty text
   * @param nodes all nodes; empty unless it is a manager of a swarm that has a leader
   */
  record Member(
      String nodeId,
      String swarmId,
      boolean manager,
      List<String> managerIds,
      String problem,
      List<SwarmNode> nodes,
      Swarm swarm)
      implements SwarmState {

    Member(
        String nodeId,
        String swarmId,
        boolean manager,
        List<String> managerIds,
        String problem,
        List<SwarmNode> nodes) {
      this(nodeId, swarmId, manager, managerIds, problem, nodes, Swarm.UNKNOWN);
    }

    Member with(Swarm other) {
      return new Member(nodeId, swarmId, manager, managerIds, problem, nodes, other);
    }
  }

  /**
   * What only the managers of a swarm with a leader show.
   *
   * @param inspection docker's description, with the settings as {@code Spec}
   * @param tokens those to join with, by docker's name of the role
   */
  record Swarm(JsonView inspection, Map<String, Secret> tokens) {

    static final Swarm UNKNOWN = new Swarm(new JsonView(Value.Entries.EMPTY), Map.of());

    Swarm withSettings(Value.Entries settings) {
      return new Swarm(new JsonView(Value.object("Spec", settings)), tokens);
    }
  }

  String SCRIPT =
      """
      # docker info and docker node inspect
      root=$(sed -n 's/.*"data-root" *: *"\\([^"]*\\)".*/\\1/p' /etc/docker/daemon.json 2>/dev/null)
      case $DOCKER_HOST$DOCKER_CONTEXT in '' | default | unix://*/run/docker.sock) ;; *) root=/dev/null ;; esac
      [ -e "${root:-/var/lib/docker}/swarm/docker-state.json" ] && echo data || echo no data
      %sinfo=$(timeout 60 docker info --format '{{json .Swarm}}') || exit 1
      printf '%%s\\n' "$info"
      printf '%%s' "$info" | grep -q '"ControlAvailable":true,"Error":""' || exit 0
      tokens=$(for role in manager worker; do timeout 25 docker swarm join-token --quiet $role || exit; done) || exit 3
      { ids=$(timeout 25 docker node ls --quiet) && timeout 25 docker node inspect $ids; } || exit 3
      echo $tokens
      """
          .formatted(DockerInspection.FAIL_IF_STOPPED);

  static Probe<SwarmState> probe() {
    return Probe.of(Command.shell(SCRIPT).withTimeout(Duration.ofMinutes(2)), SwarmState::read);
  }

  private static Reading<SwarmState> read(Exec.Exited ended) {
    String[] parts = (ended.out() + "\n\n").split("\n", 3);
    Optional<DockerInspection> unavailability = DockerInspection.unavailability(ended);
    if (unavailability.isPresent()) {
      return Reading.of(new Unavailable(unavailability.get(), parts[0].equals("data")));
    }
    Optional<JsonView> info =
        JsonView.parseObject(parts[1]).filter(swarm -> !swarm.text("LocalNodeState").isEmpty());
    // With status 3 only the list is missing: the leader can change between two requests.
    if (info.isEmpty() || !(ended.succeeded() || ended.status() == 3)) {
      return Reading.unreadable(
          "docker could not be queried for its swarm. It reported:\n    "
              + (ended.err().isBlank() ? parts[0] + "\n" + parts[1] : ended.err()).strip());
    }
    return Reading.of(
        switch (info.get().text("LocalNodeState")) {
          case "inactive" -> new Outside(parts[0].equals("data"));
          case "locked" -> new Locked();
          default -> member(info.get(), parts[2], ended);
        });
  }

  private static Member member(JsonView info, String rest, Exec.Exited ended) {
    int listEnd = rest.lastIndexOf(']') + 1;
    String list = rest.substring(0, listEnd);
    String[] tokens = rest.substring(listEnd).strip().split(" ");
    String id = info.text("NodeID");
    String local = info.text("LocalNodeState");
    List<String> managers =
        info.objects("RemoteManagers").stream().map(one -> one.text("NodeID")).sorted().toList();
    String problem = ended.succeeded() ? info.text("Error") : ended.err().strip();
    return new Member(
        id,
        info.object("Cluster").text("ID"),
        info.isTrue("ControlAvailable") || (!local.equals("active") && managers.contains(id)),
        managers,
        problem.isEmpty() && !local.equals("active") ? "its state is " + local : problem,
        JsonView.parseList(ended.succeeded() ? list : "").orElse(List.of()).stream()
            .map(SwarmNode::of)
            .toList(),
        new Swarm(
            info.object("Cluster"),
            tokens.length == 2
                ? Map.of("Manager", Secret.of(tokens[0]), "Worker", Secret.of(tokens[1]))
                : Map.of()));
  }
}
