package dev.plumb.builtin.docker.swarm;

import dev.plumb.builtin.docker.swarm.SwarmNode.Vote;
import dev.plumb.builtin.docker.swarm.SwarmSpec.NodeRole;
import dev.plumb.builtin.docker.swarm.SwarmState.Member;
import dev.plumb.change.Change;
import dev.plumb.change.ClusterPlan;
import dev.plumb.change.HostChange;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides the next round for hosts that form one swarm. It founds, dissolves and recovers the
 * swarm; {@link NodePlanner} plans for a swarm that has a leader.
 */
final class SwarmPlanner {

  private final SwarmView view;

  SwarmPlanner(SwarmView view) {
    this.view = view;
  }

  ClusterPlan<SwarmState> plan() {
    if (view.members().isEmpty()) {
      return view.newcomers().isEmpty() ? new ClusterPlan.InSync<>() : found();
    }
    List<HostName> managers = view.members(Member::manager);
    if (view.specs().values().stream()
            .allMatch(spec -> spec.force() && spec.state() == SwarmSpec.State.ABSENT)
        && (view.members(member -> !member.nodes().isEmpty()).isEmpty() || takesAllManagers())) {
      return view.leave(List.copyOf(view.members().keySet()), true);
    }
    Optional<HostName> guide = view.guide();
    if (guide.isPresent()) {
      NodePlanner nodes = new NodePlanner(view, guide.get());
      if (nodes.hasMajority()) {
        return renewsLockedSwarm(guide.get())
            ? ClusterPlan.refused("Swarm has autolock", SwarmSteps.AUTOLOCK)
            : nodes.plan();
      }
      // A leader answers for some seconds after it has lost its majority.
      return view.shared().recoverFrom().isEmpty()
          ? noQuorum(nodes.voters().size(), guide.get())
          : new ClusterPlan.Waiting<>(
              guide.get(),
              SwarmSteps.awaitNoLeader(),
              Diagnostic.error(
                  "Old managers still run",
                  "Half of the managers or more have lost their data, but the swarm keeps its leader. If the inventory now names other machines, stop docker on the old ones."));
    }
    return managers.isEmpty() ? withoutManager() : withoutLeader(managers);
  }

  private boolean renewsLockedSwarm(HostName guide) {
    return view.specs().values().stream()
            .anyMatch(spec -> spec.force() && spec.state() == SwarmSpec.State.PRESENT)
        && view.member(guide)
            .swarm()
            .inspection()
            .object("Spec")
            .object("EncryptionConfig")
            .isTrue("AutoLockManagers");
  }

  /** Returns whether no manager is left to hand the swarm to. */
  private boolean takesAllManagers() {
    List<String> ids = view.members().values().stream().map(Member::nodeId).toList();
    return view.members().values().stream()
        .flatMap(member -> member.nodes().stream())
        .noneMatch(node -> node.vote() == Vote.REACHABLE && !ids.contains(node.id()));
  }

  private ClusterPlan<SwarmState> found() {
    if (!view.unseen().isEmpty()) {
      return ClusterPlan.refused(
          "A swarm may exist",
          """
          No host that was reached is in a swarm, but another one may be, and plumb does not found a second swarm beside it:
          %s
          Run again with all hosts. If a host is lost for good, remove it from the inventory.\
          """
              .formatted(view.describe()));
    }
    List<HostName> withData =
        view.states().keySet().stream()
            .filter(host ->
                view.states().get(host) instanceof SwarmState.Outside(boolean hasData) && hasData)
            .toList();
    if (!withData.isEmpty()) {
      return ClusterPlan.refused(
          "Host has the data of a swarm",
          """
          docker on %s is in no swarm, but still has the data of one, which a new swarm would erase. To return to that swarm, run there:
              systemctl restart docker
          A swarm with autolock then needs "docker swarm unlock". To begin again, stop docker and move /var/lib/docker/swarm away.\
          """
              .formatted(HostName.join(withData)));
    }
    Optional<HostName> founder =
        view.newcomers().stream()
            .filter(host -> view.spec(host).newRole() == NodeRole.MANAGER)
            .findFirst();
    if (founder.isEmpty()) {
      return new ClusterPlan.Blocked<>(
          Diagnostic.error(
              "Swarm has no manager",
              "All hosts are declared as workers. Set \"role: manager\" on one, three or five."),
          false);
    }
    HostName host = founder.get();
    SwarmNode node = view.newNode(host);
    return view.round(
        List.of(
            new HostChange(
                host, Change.of("swarm", "none", "founded", SwarmSteps.found(view.spec(host))))),
        List.of(node),
        Map.of(host, node.id()));
  }

  private ClusterPlan<SwarmState> withoutManager() {
    List<HostName> leaving = view.members().keySet().stream().filter(view::leaves).toList();
    if (!leaving.isEmpty()) {
      return view.leave(leaving, false);
    }
    boolean workersAsDeclared =
        view.members().keySet().stream()
            .allMatch(host ->
                view.member(host).problem().isEmpty()
                    && view.spec(host).role().orElse(NodeRole.WORKER) == NodeRole.WORKER);
    boolean managedElsewhere = !view.unseen().isEmpty() || view.shared().members().isEmpty();
    if (workersAsDeclared && view.newcomers().isEmpty() && managedElsewhere) {
      return new ClusterPlan.InSync<>();
    }
    return ClusterPlan.refused(
        "No manager was reached",
        """
        Only a manager can change the swarm, and plumb does not found a second swarm beside it:
        %s
        Run again with a manager among the hosts. If all managers are lost, so are the services. To begin again, take the remaining hosts out with "state: absent", or run on each:
            docker swarm leave\
        """
            .formatted(view.describe()));
  }

  private ClusterPlan<SwarmState> withoutLeader(List<HostName> managers) {
    Member first = view.member(managers.getFirst());
    int known =
        managers.stream().mapToInt(host -> view.member(host).managerIds().size()).max().orElse(0);
    Optional<HostName> source = view.shared().recoverFrom();
    if (2 * managers.size() > known) {
      return new ClusterPlan.Waiting<>(
          managers.getFirst(),
          SwarmSteps.awaitLeader(),
          Diagnostic.error(
              "Managers elect no leader",
              """
              Enough managers run, but they elect no leader:
              %s
              %s reports: %s
              Check that they reach each other on TCP port 2377, and read on each:
                  journalctl -u docker.service -n 50\
              """
                  .formatted(view.describe(), managers.getFirst(), first.problem())));
    }
    if (source.isPresent()) {
      return recover(source.get(), managers);
    }
    return noQuorum(known, managers.getFirst());
  }

  private ClusterPlan<SwarmState> noQuorum(int known, HostName survivor) {
    return ClusterPlan.refused(
        "Swarm has no quorum",
        """
        The swarm has %d managers and needs %d of them, but has no leader:
        %s
        Its containers keep running. plumb does not found a second swarm beside it. The ways out:
          - Bring the missing managers back with their /var/lib/docker/swarm, and run again.
          - If their data is lost, continue from one manager's data, for one run: "recover_from: %s" (in the cluster's playbooks: -e swarm_recover_from=%s). Changes that only the lost managers had are lost.
          - Dissolve the swarm with its services: "state: absent" and "force: true" on all hosts.\
        """
            .formatted(known, known / 2 + 1, view.describe(), survivor, survivor));
  }

  private ClusterPlan<SwarmState> recover(HostName source, List<HostName> managers) {
    if (!managers.contains(source) || view.leaves(source)) {
      return ClusterPlan.refused(
          "Cannot recover from this host",
          "\"recover_from\" must name a manager that has its data and stays, but is %s:\n%s"
              .formatted(source, view.describe()));
    }
    if (!view.unseen().isEmpty()) {
      return ClusterPlan.refused(
          "Other managers may still run",
          """
          The hosts that were not reached may have a quorum among themselves, and a recovery would split the swarm in two:
          %s
          Run again with all hosts. If a host is lost for good, remove it from the inventory.\
          """
              .formatted(view.describe()));
    }
    List<HostChange> changes = new ArrayList<>();
    changes.add(
        new HostChange(
            source,
            Change.of(
                "quorum",
                "lost",
                "restored from " + source,
                SwarmSteps.recover(view.spec(source)),
                SwarmSteps.awaitLeader())));
    // The other managers have the log of the old quorum, and must join again.
    Map<HostName, String> moved = new TreeMap<>();
    List<SwarmNode> nodes = new ArrayList<>();
    view.members()
        .forEach((host, member) -> {
          if (member.manager() && !host.equals(source)) {
            changes.add(view.left(host, true));
            moved.put(host, "");
          } else {
            SwarmNode node =
                view.newNode(host)
                    .withOwner(host)
                    .withRole(member.manager() ? NodeRole.MANAGER : NodeRole.WORKER);
            nodes.add(node);
            moved.put(host, node.id());
          }
        });
    return view.round(changes, nodes, moved);
  }
}
