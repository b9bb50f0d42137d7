package dev.plumb.builtin.docker.swarm;

import static java.util.Objects.requireNonNull;

import dev.plumb.builtin.docker.swarm.SwarmNode.Vote;
import dev.plumb.builtin.docker.swarm.SwarmSpec.NodeRole;
import dev.plumb.builtin.docker.swarm.SwarmState.Member;
import dev.plumb.change.Change;
import dev.plumb.change.ClusterPlan;
import dev.plumb.change.HostChange;
import dev.plumb.value.HostName;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The declarations and states of all hosts, and the plans that are made from them. */
record SwarmView(SortedMap<HostName, SwarmSpec> specs, SortedMap<HostName, SwarmState> states) {

  SwarmSpec spec(HostName host) {
    return requireNonNull(specs.get(host));
  }

  /** Returns the arguments that all hosts have in common. */
  SwarmSpec shared() {
    return specs.firstEntry().getValue();
  }

  boolean leaves(HostName host) {
    return spec(host).state() == SwarmSpec.State.ABSENT;
  }

  SortedSet<HostName> declared() {
    SortedSet<HostName> all = new TreeSet<>(specs.keySet());
    all.addAll(shared().members());
    return all;
  }

  /** Returns the hosts of which nothing is known: unreachable, failed, or left out of the run. */
  SortedSet<HostName> unseen() {
    SortedSet<HostName> unseen = declared();
    unseen.removeAll(states.keySet());
    return unseen;
  }

  /** Returns the probed hosts that are in a swarm. */
  SortedMap<HostName, Member> members() {
    SortedMap<HostName, Member> members = new TreeMap<>();
    states.forEach((host, state) -> {
      if (state instanceof Member member) {
        members.put(host, member);
      }
    });
    return members;
  }

  List<HostName> members(Predicate<Member> test) {
    return members().entrySet().stream()
        .filter(one -> test.test(one.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  Member member(HostName host) {
    return (Member) requireNonNull(states.get(host));
  }

  /**
   * Returns a manager that has a leader. One that stays can still answer after the others have
   * left.
   */
  Optional<HostName> guide() {
    return members(member -> !member.nodes().isEmpty()).stream()
        .min(Comparator.comparing(this::leaves));
  }

  /** Returns the hosts that must join. */
  List<HostName> newcomers() {
    return states.keySet().stream()
        .filter(host -> states.get(host) instanceof SwarmState.Outside && !leaves(host))
        .toList();
  }

  /** Returns a line for each host, for messages. */
  String describe() {
    return declared().stream()
        .map(host -> "    %s: %s".formatted(host, describe(host)))
        .collect(Collectors.joining("\n"));
  }

  private String describe(HostName host) {
    return switch (states.get(host)) {
      case null -> specs.containsKey(host) ? "unknown, not reached" : "not part of this task";
      case SwarmState.Unavailable _ -> "docker does not run";
      case SwarmState.Outside _ -> "in no swarm";
      case SwarmState.Locked _ -> "a locked manager";
      case Member member ->
          (member.manager() ? "a manager" : "a worker")
              + (member.manager() && member.nodes().isEmpty() ? " without a leader" : "");
    };
  }

  /** Returns the node that a host will have after it has founded or joined the swarm. */
  SwarmNode newNode(HostName host) {
    String address = SwarmNode.withoutPort(spec(host).advertiseAddr().orElse(host.value()));
    return new SwarmNode(
            "(new on " + host + ")",
            host.value(),
            "",
            address,
            NodeRole.WORKER,
            "ready",
            Vote.NONE,
            "")
        .withRole(spec(host).newRole());
  }

  /**
   * Returns a round after which the swarm has these nodes.
   *
   * @param moved the hosts that get a new node, with its id, or that leave, with the empty text
   */
  ClusterPlan<SwarmState> round(
      List<HostChange> changes, List<SwarmNode> nodes, Map<HostName, String> moved) {
    Map<HostName, String> ids = new TreeMap<>();
    members().forEach((host, member) -> ids.put(host, member.nodeId()));
    ids.putAll(moved);
    List<String> managers =
        nodes.stream().filter(node -> node.vote() != Vote.NONE).map(SwarmNode::id).toList();
    SwarmState.Swarm swarm =
        guide().map(host -> member(host).swarm()).orElse(SwarmState.Swarm.UNKNOWN);
    Map<HostName, SwarmState> expected = new TreeMap<>(states);
    ids.forEach((host, id) -> {
      boolean manages = managers.contains(id);
      expected.put(
          host,
          id.isEmpty()
              ? new SwarmState.Outside()
              : new Member(id, "", manages, managers, "", manages ? nodes : List.of(), swarm));
    });
    return new ClusterPlan.Needed<>(changes, expected);
  }

  /** Returns a round in which hosts leave without a change to the list of nodes. */
  ClusterPlan<SwarmState> leave(List<HostName> hosts, boolean force) {
    Map<HostName, SwarmState> expected = new TreeMap<>(states);
    hosts.forEach(host -> expected.put(host, new SwarmState.Outside()));
    return new ClusterPlan.Needed<>(
        hosts.stream().map(host -> left(host, force)).toList(), expected);
  }

  HostChange left(HostName host, boolean force) {
    NodeRole role = member(host).manager() ? NodeRole.MANAGER : NodeRole.WORKER;
    return new HostChange(host, Change.of("swarm", role, "left", SwarmSteps.leave(force)));
  }
}
