package dev.plumb.builtin.docker.swarm;

import dev.plumb.builtin.docker.EngineApi;
import dev.plumb.builtin.docker.swarm.SwarmSpec.NodeRole;
import dev.plumb.json.JsonWriter;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Step;
import dev.plumb.remote.StreamSource;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The steps that change and await the nodes of a swarm. */
final class SwarmSteps {

  static final Duration PATIENCE = Duration.ofMinutes(2);

  static final String AUTOLOCK =
      "docker cannot start a new cluster from data that autolock encrypts, and leaves the swarm when it fails. While the swarm has a quorum, turn it off first:\n    docker swarm update --autolock=false";

  /** Without a leader, only the node's key shows autolock. */
  private static final String UNLESS_LOCKED =
      """
      if grep -qs ENCRYPTED "$(docker info --format '{{.DockerRootDir}}')/swarm/certificates/swarm-node.key"; then
        echo '%s' >&2
        exit 1
      fi
      """
          .formatted(AUTOLOCK);

  private SwarmSteps() {}

  static Step found(SwarmSpec spec) {
    CommandBuilder init =
        init(spec, "")
            .option("--data-path-port", spec.dataPathPort())
            .option("--default-addr-pool-mask-length", spec.subnetSize());
    spec.defaultAddrPool().forEach(pool -> init.add("--default-addr-pool", pool));
    // docker ignores the size without a pool.
    init.addIf(
        spec.subnetSize().isPresent() && spec.defaultAddrPool().isEmpty(),
        "--default-addr-pool",
        "10.0.0.0/8");
    return init.step();
  }

  static Step recover(SwarmSpec spec) {
    return init(spec, UNLESS_LOCKED).add("--force-new-cluster").step();
  }

  private static CommandBuilder init(SwarmSpec spec, String guard) {
    // Its output has a join token.
    return new CommandBuilder(
            "/bin/sh",
            "-c",
            "# docker swarm init\n" + guard + "docker swarm init \"$@\" >/dev/null",
            "sh")
        .option("--advertise-addr", spec.advertiseAddr())
        .option("--listen-addr", Optional.of(spec.listenAddr()))
        .option("--data-path-addr", spec.dataPathAddr());
  }

  /** The token is streamed from the manager, so it is in no state, plan, report or argument. */
  static Step join(SwarmSpec spec, HostName manager, String managerAddress) {
    return new Step.Pipe(
        spec.api()
            .limited(
                Command.shell(
                    """
                    # docker swarm join
                    %sread -r token || { echo 'The manager sent no join token.' >&2; exit 1; }
                    printf '{"JoinToken":"%%s",%%s' "$token" "${1#?}" | api /swarm/join --data-binary @-
                    """
                        .formatted(EngineApi.FUNCTION),
                    JsonWriter.write(Value.map(joinRequest(spec, List.of(managerAddress)))))),
        new StreamSource.CommandOutput(
            manager,
            Command.of("docker", "swarm", "join-token", "--quiet", spec.newRole().toString())));
  }

  static Step joinWithToken(SwarmSpec spec) {
    Map<String, Value> request = joinRequest(spec, spec.remoteAddrs());
    request.put("JoinToken", Value.text(spec.joinToken().orElseThrow().reveal()));
    return spec.api().post("/swarm/join", Value.map(request));
  }

  private static Map<String, Value> joinRequest(SwarmSpec spec, List<String> managers) {
    Map<String, Value> request = new LinkedHashMap<>();
    request.put("RemoteAddrs", Value.texts(managers));
    request.put("ListenAddr", Value.text(spec.listenAddr()));
    spec.advertiseAddr().ifPresent(address -> request.put("AdvertiseAddr", Value.text(address)));
    spec.dataPathAddr().ifPresent(address -> request.put("DataPathAddr", Value.text(address)));
    return request;
  }

  static Step update(SwarmSpec spec, long version, Value.Entries settings) {
    return spec.api().post("/swarm/update?version=" + version, settings);
  }

  static Step rotateToken(NodeRole role) {
    return new Step.Run(
        Command.shell(
            "# docker swarm join-token --rotate\ndocker swarm join-token --rotate --quiet \"$1\" >/dev/null",
            role.toString()));
  }

  static Step label(SwarmNode node, HostName host) {
    return updateNode(node, "--label-add", SwarmNode.OWNER + "=" + host);
  }

  static Step setRole(SwarmNode node, NodeRole role) {
    return updateNode(node, "--role", role.toString());
  }

  /** Retries, because the update fails if the node reports its status at the same moment. */
  private static Step updateNode(SwarmNode node, String option, String value) {
    return new Step.Run(
        Command.shell(
            """
            # docker node update
            docker node update "$@" 2>/dev/null || { sleep 2; docker node update "$@"; }
            """,
            option,
            value,
            node.id()));
  }

  /**
   * A manager must have left the quorum before it can be removed. After a recovery, the lost ones
   * are outside it but keep their role, and docker refuses to demote them.
   */
  static List<Step> remove(SwarmNode node) {
    Step remove = Step.run("docker", "node", "rm", node.id());
    return node.vote() == SwarmNode.Vote.NONE
        ? List.of(remove)
        : List.of(setRole(node, NodeRole.WORKER), await(node, "(down|unknown)/none"), remove);
  }

  static Step leave(boolean force) {
    return new CommandBuilder("docker", "swarm", "leave").addIf(force, "--force").step();
  }

  static Step.Await awaitDown(SwarmNode node) {
    return await(node, "down/(none|unreachable)");
  }

  static Step.Await awaitSettled(SwarmNode node) {
    return await(node, node.role() == NodeRole.MANAGER ? "ready/reachable" : "ready/none");
  }

  private static Step.Await await(SwarmNode node, String pattern) {
    return await(
        Command.shell(
            """
            # docker node inspect shows
            docker node inspect --format '{{.Status.State}}/{{with .ManagerStatus}}{{.Reachability}}{{else}}none{{end}}' "$1" | grep -qxE "$2"
            """,
            node.id(),
            pattern));
  }

  static Step.Await awaitRotation() {
    return await(
        Command.shell(
            "# docker info shows no rotation of the CA\ndocker info --format '{{.Swarm.Cluster.RootRotationInProgress}}' | grep -qx false"));
  }

  static Step.Await awaitNoLeader() {
    return await(Command.shell("# docker node ls finds no leader\n! docker node ls --quiet"));
  }

  static Step.Await awaitLeader() {
    return await(Command.of("docker", "node", "ls", "--quiet"));
  }

  /** Waits until the host itself has taken up a role. */
  static Step.Await awaitOwnRole(NodeRole role) {
    return await(
        Command.shell(
            """
            # docker info shows an active
            [ "$(docker info --format '{{with .Swarm}}{{.LocalNodeState}} {{if .ControlAvailable}}manager{{else}}worker{{end}}{{.Error}}{{end}}')" = "active $1" ]
            """,
            role.toString()));
  }

  private static Step.Await await(Command condition) {
    return new Step.Await(condition, PATIENCE, Duration.ofSeconds(1));
  }
}
