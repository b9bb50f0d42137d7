package dev.plumb.builtin.docker.swarm;

import static java.util.Objects.requireNonNull;

import dev.plumb.builtin.docker.swarm.SwarmNode.Vote;
import dev.plumb.builtin.docker.swarm.SwarmSpec.NodeRole;
import dev.plumb.builtin.docker.swarm.SwarmState.Member;
import dev.plumb.change.Change;
import dev.plumb.change.ClusterPlan;
import dev.plumb.change.HostChange;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.remote.Step;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides the next round for a swarm that has a leader. Each round changes the number of managers
 * by at most one, and managers are added before others are taken away.
 */
final class NodePlanner {

  private final SwarmView view;

  /** The manager whose list is used, and that changes nodes. */
  private final HostName guide;

  private final List<SwarmNode> nodes;

  /** The nodes of the probed hosts. */
  private final SortedMap<HostName, SwarmNode> current = new TreeMap<>();

  NodePlanner(SwarmView view, HostName guide) {
    this.view = view;
    this.guide = guide;
    this.nodes = view.member(guide).nodes();
    view.members()
        .forEach((host, member) ->
            nodes.stream()
                .filter(node -> node.id().equals(member.nodeId()))
                .forEach(node -> current.put(host, node)));
  }

  List<SwarmNode> voters() {
    return nodes.stream().filter(node -> node.vote() != Vote.NONE).toList();
  }

  /** Returns whether most voters still have their data, whatever the leader reports. */
  boolean hasMajority() {
    List<String> wiped =
        Stream.concat(view.newcomers().stream(), view.shared().wiped().stream())
            .map(HostName::value)
            .toList();
    long lost =
        voters().stream()
            .filter(node -> !current.containsValue(node) && wiped.contains(node.owner()))
            .count();
    return lost == 0 || 2 * lost < voters().size();
  }

  ClusterPlan<SwarmState> plan() {
    return strangers()
        .or(this::lastManager)
        .or(this::leave)
        .or(this::settle)
        .or(this::label)
        .or(this::removeOldNode)
        .or(this::join)
        .or(this::promote)
        .or(this::demote)
        .orElseGet(ClusterPlan.InSync::new);
  }

  private Optional<ClusterPlan<SwarmState>> strangers() {
    List<HostName> strangers =
        view.members().keySet().stream().filter(host -> !current.containsKey(host)).toList();
    if (strangers.isEmpty()) {
      return Optional.empty();
    }
    if (strangers.stream()
        .allMatch(host ->
            view.leaves(host) && (view.spec(host).force() || !view.member(host).manager()))) {
      return Optional.of(view.leave(strangers, true));
    }
    return Optional.of(
        ClusterPlan.refused(
            "Hosts are in different swarms",
            """
            The swarm of %s does not list %s: that is another swarm, a node that was removed, or a join that did not finish.
            %s
            Decide which swarm stays. To take a host out of the other one, which ends its containers there, run on it:
                docker swarm leave --force\
            """
                .formatted(guide, HostName.join(strangers), view.describe())));
  }

  /** Refuses before the first change, so that no worker leaves a swarm that cannot end. */
  private Optional<ClusterPlan<SwarmState>> lastManager() {
    List<SwarmNode> going =
        current.keySet().stream()
            .filter(host -> wantedRole(host) == NodeRole.WORKER)
            .map(this::node)
            .filter(node -> node.role() == NodeRole.MANAGER)
            .toList();
    long coming =
        view.newcomers().stream()
                .filter(host -> view.spec(host).newRole() == NodeRole.MANAGER)
                .count()
            + current.keySet().stream()
                .filter(host ->
                    wantedRole(host) == NodeRole.MANAGER && node(host).role() == NodeRole.WORKER)
                .count();
    List<SwarmNode> staying =
        nodes.stream()
            .filter(
                node -> node.role() == NodeRole.MANAGER && !going.contains(node) && !isOld(node))
            .filter(node -> node.vote() != Vote.NONE || current.containsValue(node))
            .toList();
    long reachable = coming + staying.stream().filter(n -> n.vote() != Vote.UNREACHABLE).count();
    long all = coming + staying.size();
    if (going.isEmpty() || 2 * reachable > all) {
      return Optional.empty();
    }
    String names = going.stream().map(SwarmNode::name).sorted().collect(Collectors.joining(", "));
    return Optional.of(
        all == 0
            ? ClusterPlan.refused(
                "Swarm would have no manager",
                ("Without %s no manager is left. Set \"role: manager\" on another host. To"
                        + " dissolve the swarm with its services, set \"state: absent\" and"
                        + " \"force: true\" on all hosts.")
                    .formatted(names))
            : ClusterPlan.refused(
                "Swarm would lose its quorum",
                ("Without %s, %d of %d managers are reachable, which is no majority. Bring the"
                        + " unreachable managers back first, or add a manager. If one is lost for"
                        + " good, remove it from \"members\" and set \"prune: true\".")
                    .formatted(names, reachable, all)));
  }

  private Optional<ClusterPlan<SwarmState>> leave() {
    List<HostName> leaving =
        current.keySet().stream()
            .filter(host -> view.leaves(host) && !view.member(host).manager())
            .filter(host -> node(host).role() == NodeRole.WORKER && node(host).vote() == Vote.NONE)
            .toList();
    return leaving.isEmpty() ? Optional.empty() : Optional.of(view.leave(leaving, false));
  }

  private Optional<ClusterPlan<SwarmState>> settle() {
    for (HostName host : current.keySet()) {
      SwarmNode node = node(host);
      Member member = view.member(host);
      Diagnostic reason =
          Diagnostic.error(
              "Node is not ready",
              """
              %s does not become a ready %s. The managers list it as %s%s.
              Check that the nodes reach the managers on TCP port 2377, and read on %s:
                  journalctl -u docker.service -n 50\
              """
                  .formatted(
                      host,
                      node.role(),
                      node.status(),
                      member.problem().isEmpty() ? "" : "; it reports: " + member.problem(),
                      host));
      if (!node.isSettled()) {
        return Optional.of(new ClusterPlan.Waiting<>(guide, SwarmSteps.awaitSettled(node), reason));
      }
      if (member.manager() != (node.role() == NodeRole.MANAGER) || !member.problem().isEmpty()) {
        return Optional.of(
            new ClusterPlan.Waiting<>(host, SwarmSteps.awaitOwnRole(node.role()), reason));
      }
    }
    return Optional.empty();
  }

  private Optional<ClusterPlan<SwarmState>> label() {
    List<HostChange> changes = new ArrayList<>();
    List<SwarmNode> after = new ArrayList<>(nodes);
    current.forEach((host, node) -> {
      if (!node.owner().equals(host.value())) {
        changes.add(
            onGuide(
                "label %s of %s".formatted(SwarmNode.OWNER, host),
                node.owner().isEmpty() ? "absent" : node.owner(),
                host,
                List.of(SwarmSteps.label(node, host))));
        after.set(after.indexOf(node), node.withOwner(host));
      }
    });
    return changes.isEmpty() ? Optional.empty() : Optional.of(view.round(changes, after, Map.of()));
  }

  /** Removing a manager that is down keeps the quorum, and lowers what the next one needs. */
  private Optional<ClusterPlan<SwarmState>> removeOldNode() {
    return nodes.stream()
        .filter(this::isOld)
        .min(Comparator.comparing(node -> !node.isDown()))
        .map(node -> node.isDown() ? remove(node) : awaitDown(node));
  }

  private ClusterPlan<SwarmState> remove(SwarmNode node) {
    return view.round(
        List.of(onGuide("old node of " + node.name(), "down", "removed", SwarmSteps.remove(node))),
        nodes.stream().filter(other -> !other.equals(node)).toList(),
        Map.of());
  }

  private ClusterPlan<SwarmState> awaitDown(SwarmNode node) {
    return new ClusterPlan.Waiting<>(
        guide,
        SwarmSteps.awaitDown(node),
        Diagnostic.error(
            "Old node still runs",
            ("The host %s is not the node %s at %s, which has its name or address and is not down."
                    + " If the inventory now names another machine, stop docker on the old one.")
                .formatted(node.name(), node.id(), node.address())));
  }

  /** Returns whether a node is what a probed host was before, or is to be pruned. */
  private boolean isOld(SwarmNode node) {
    if (current.containsValue(node)) {
      return false;
    }
    if (view.states().keySet().stream().anyMatch(host -> belongsTo(node, host))) {
      return true;
    }
    // A node without a label may be that of a host that was not probed.
    return view.shared().prune()
        && node.isDown()
        && (node.owner().isEmpty()
            ? view.unseen().isEmpty()
            : view.declared().stream().noneMatch(host -> belongsTo(node, host)));
  }

  private boolean belongsTo(SwarmNode node, HostName host) {
    if (!node.owner().isEmpty()) {
      return node.owner().equals(host.value());
    }
    return view.spec(host)
        .advertiseAddr()
        .map(SwarmNode::withoutPort)
        .equals(Optional.of(node.address()));
  }

  private Optional<ClusterPlan<SwarmState>> join() {
    return view.newcomers().stream()
        .findFirst()
        .map(host -> {
          SwarmSpec spec = view.spec(host);
          SwarmNode node = view.newNode(host);
          Step step = SwarmSteps.join(spec, guide, node(guide).managerAddress());
          return view.round(
              List.of(new HostChange(host, Change.of("swarm", "none", spec.newRole(), step))),
              Stream.concat(nodes.stream(), Stream.of(node)).toList(),
              Map.of(host, node.id()));
        });
  }

  private Optional<ClusterPlan<SwarmState>> promote() {
    return changeRole(NodeRole.MANAGER);
  }

  private Optional<ClusterPlan<SwarmState>> demote() {
    return changeRole(NodeRole.WORKER);
  }

  /** The guide is demoted last, and by another manager. */
  private Optional<ClusterPlan<SwarmState>> changeRole(NodeRole role) {
    return current.keySet().stream()
        .filter(host -> wantedRole(host) == role && node(host).role() != role)
        .min(Comparator.comparing(guide::equals))
        .map(host -> {
          SwarmNode node = node(host);
          HostName actor =
              view.members(member -> !member.nodes().isEmpty()).stream()
                  .filter(other -> !other.equals(host))
                  .findFirst()
                  .orElse(guide);
          return view.round(
              List.of(
                  new HostChange(
                      actor,
                      Change.of(
                          "role of " + host, node.role(), role, SwarmSteps.setRole(node, role))),
                  new HostChange(
                      host, Change.of("swarm", node.role(), role, SwarmSteps.awaitOwnRole(role)))),
              nodes.stream().map(one -> one.equals(node) ? one.withRole(role) : one).toList(),
              Map.of());
        });
  }

  /** A manager that leaves becomes a worker first. */
  private NodeRole wantedRole(HostName host) {
    return view.leaves(host) ? NodeRole.WORKER : view.spec(host).role().orElse(node(host).role());
  }

  private SwarmNode node(HostName host) {
    return requireNonNull(current.get(host));
  }

  private HostChange onGuide(String property, Object before, Object after, List<Step> steps) {
    return new HostChange(guide, Change.of(property, before, after, steps.toArray(Step[]::new)));
  }
}
