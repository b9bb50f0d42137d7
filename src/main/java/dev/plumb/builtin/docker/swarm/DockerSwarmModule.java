package dev.plumb.builtin.docker.swarm;

import dev.plumb.builtin.docker.swarm.SwarmSpec.NodeRole;
import dev.plumb.builtin.docker.swarm.SwarmState.Member;
import dev.plumb.change.Change;
import dev.plumb.change.ClusterPlan;
import dev.plumb.change.HostChange;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.host.docker.DockerInspection;
import dev.plumb.module.ClusterModule;
import dev.plumb.module.ModuleInfo;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Manages the nodes of a docker swarm. */
public final class DockerSwarmModule implements ClusterModule<SwarmSpec, SwarmState> {

  @Override
  public ModuleInfo<SwarmSpec> info() {
    return ModuleInfo.of(
        "docker_swarm",
        SwarmSpec.class,
        "Manages hosts as nodes of one docker swarm: founds it, joins, promotes, demotes and removes"
            + " nodes one at a time, replaces wiped ones, and refuses changes that would risk the"
            + " managers' quorum. Each node gets the label plumb.host with its inventory name."
            + " Requires curl on the hosts.");
  }

  @Override
  public Probe<SwarmState> probe(SwarmSpec spec) {
    return SwarmState.probe();
  }

  /** For each host: remove its old node, join, label, change the role; and nodes to prune. */
  @Override
  public int rounds(int hosts) {
    return 50 + 5 * hosts;
  }

  @Override
  public ClusterPlan<SwarmState> plan(
      Map<HostName, SwarmSpec> specs, Map<HostName, SwarmState> states) {
    SwarmView view = new SwarmView(new TreeMap<>(specs), new TreeMap<>(states));
    return obstacle(view)
        .orElseGet(
            () ->
                view.shared().state() == SwarmSpec.State.JOIN
                    ? joinWithTokens(view)
                    : new SwarmPlanner(view).plan());
  }

  private static Optional<ClusterPlan<SwarmState>> obstacle(SwarmView view) {
    if (view.specs().values().stream()
            .map(
                spec ->
                    List.of(
                        Set.copyOf(spec.members()),
                        spec.prune(),
                        spec.recoverFrom(),
                        spec.state() == SwarmSpec.State.JOIN))
            .distinct()
            .count()
        > 1) {
      return blocked(
          "Hosts declare different swarms",
          "All hosts of the task must have the same \"members\", \"prune\" and \"recover_from\", and"
              + " either all or none of them \"state: join\".");
    }
    SortedMap<HostName, DockerInspection> unavailable = new TreeMap<>();
    for (HostName host : view.states().keySet()) {
      SwarmState state = view.states().get(host);
      if (state instanceof SwarmState.Locked) {
        return blocked(
            "Swarm is locked",
            "The manager %s waits for the key of its data. Run on it:\n    docker swarm unlock"
                .formatted(host));
      }
      if (state instanceof SwarmState.Unavailable(DockerInspection why, boolean hasData)
          && (hasData || !view.leaves(host) || why instanceof DockerInspection.Stopped)) {
        unavailable.put(host, why);
      }
    }
    return unavailable.isEmpty()
        ? Optional.empty()
        : Optional.of(new ClusterPlan.Blocked<>(DockerInspection.explain(unavailable), true));
  }

  private static Optional<ClusterPlan<SwarmState>> blocked(String summary, String detail) {
    return Optional.of(new ClusterPlan.Blocked<>(Diagnostic.error(summary, detail), false));
  }

  private static ClusterPlan<SwarmState> joinWithTokens(SwarmView view) {
    List<HostChange> changes = new ArrayList<>();
    Map<HostName, SwarmState> expected = new TreeMap<>(view.states());
    for (HostName host : view.newcomers()) {
      Step join = SwarmSteps.joinWithToken(view.spec(host));
      changes.add(new HostChange(host, Change.of("swarm", "none", "joined", join)));
      expected.put(host, new Member("(new)", "", false, List.of(), "", List.of()));
    }
    if (!changes.isEmpty()) {
      return new ClusterPlan.Needed<>(changes, expected);
    }
    List<HostName> troubled = view.members(member -> !member.problem().isEmpty());
    if (!troubled.isEmpty()) {
      HostName host = troubled.getFirst();
      Member member = view.member(host);
      return new ClusterPlan.Waiting<>(
          host,
          SwarmSteps.awaitOwnRole(member.manager() ? NodeRole.MANAGER : NodeRole.WORKER),
          Diagnostic.error(
              "Node is not ready",
              "%s is in a swarm, but reports: %s\nCheck that it reaches the managers."
                  .formatted(host, member.problem())));
    }
    return new ClusterPlan.InSync<>();
  }

  @Override
  public Map<String, Value> result(HostName host, SwarmSpec spec, SwarmState state) {
    return state instanceof Member member
        ? Map.of(
            "node_id", Value.text(member.nodeId()),
            "swarm_id", Value.text(member.swarmId()),
            "role", Value.text(member.manager() ? "manager" : "worker"))
        : Map.of();
  }
}
