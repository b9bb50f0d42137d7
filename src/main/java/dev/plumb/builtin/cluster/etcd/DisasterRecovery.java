package dev.plumb.builtin.cluster.etcd;

import dev.plumb.builtin.cluster.etcd.HostState.Ids;
import dev.plumb.builtin.cluster.etcd.HostState.MemberStatus;
import dev.plumb.change.ClusterPlan;
import dev.plumb.value.HostName;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Rebuilds a cluster from one member on request; the others rejoin it. */
final class DisasterRecovery {

  private DisasterRecovery() {}

  static Optional<ClusterPlan<HostState>> rebuild(ClusterView view) {
    Optional<String> from =
        view.specs().values().stream()
            .filter(EtcdSpec::acceptDataLoss)
            .flatMap(spec -> spec.recoverFrom().stream())
            .findFirst();
    if (from.isEmpty() || QuorumRecovery.awaitLeader(view).isPresent()) {
      return Optional.empty();
    }
    Optional<HostName> chosen =
        view.wanted().stream()
            .filter(host -> view.spec(host).name().equals(from.get()))
            .filter(host -> hasUsableData(view.state(host)))
            .findFirst();
    if (chosen.isEmpty()) {
      return Refusals.refused(
          "No data to rebuild from",
          "\"recover_from\" names %s, but no probed host has data of that member. %s"
              .formatted(from.get(), runbook(view)));
    }
    return refuseIfLed(view)
        .or(() -> refuseIfAnotherIsAhead(view, chosen.get()))
        .or(() -> refuseIfIncomparable(view))
        .or(() -> startAlone(view, chosen.get()));
  }

  private static boolean hasUsableData(HostState state) {
    return state.hasData()
        && !QuorumRecovery.damaged(state)
        && !(state.data() instanceof HostState.Data.LostLog);
  }

  private static List<HostName> survivors(ClusterView view) {
    return view.states().keySet().stream().filter(h -> hasUsableData(view.state(h))).toList();
  }

  /** Returns the survivors that cannot be compared with the others. A sole survivor needs none. */
  private static List<HostName> incomparable(ClusterView view) {
    List<HostName> survivors = survivors(view);
    return survivors.size() < 2
        ? List.of()
        : survivors.stream().filter(host -> view.state(host).raftIndex().isEmpty()).toList();
  }

  /** A health check can time out in a cluster that works. A learner never forgets its leader. */
  private static Optional<ClusterPlan<HostState>> refuseIfLed(ClusterView view) {
    return view.states().keySet().stream()
        .filter(
            h -> view.state(h).status().filter(s -> s.leader() != 0 && !s.learner()).isPresent())
        .findFirst()
        .flatMap(host ->
            Refusals.refused(
                "Cluster still has a leader",
                """
                %s failed its health check but reports a leader, so the cluster may have a quorum, and a \
                rebuild would split it. Include all hosts in the run, and apply again in a few seconds.\
                """
                    .formatted(view.spec(host).name())));
  }

  private static Optional<ClusterPlan<HostState>> refuseIfIncomparable(ClusterView view) {
    return incomparable(view).isEmpty()
        ? Optional.empty()
        : Refusals.refused("Most recent data is unknown", runbook(view));
  }

  /** Refuses if another reachable member has more recent data. */
  private static Optional<ClusterPlan<HostState>> refuseIfAnotherIsAhead(
      ClusterView view, HostName chosen) {
    return aheadOf(view, chosen)
        .flatMap(host ->
            Refusals.refused(
                "Another member has more recent data",
                ("\"recover_from\" names %s, but %s has a higher raft index. Rebuild"
                        + " from that member. %s")
                    .formatted(view.spec(chosen).name(), view.spec(host).name(), runbook(view))));
  }

  private static Optional<ClusterPlan<HostState>> startAlone(ClusterView view, HostName chosen) {
    RoundBuilder round = new RoundBuilder(view);
    // First, because a surviving member of the old cluster would form a second one.
    for (HostName host : view.states().keySet()) {
      if (!host.equals(chosen)) {
        round.discard(host);
      }
    }
    EtcdSpec spec = view.spec(chosen);
    Ids ids = view.idsOnDisk(chosen).orElse(new Ids(1, 1));
    return round
        .stop(chosen)
        .copyData(chosen)
        .write(
            chosen, MemberConfig.forceNewCluster(spec, view.state(chosen).version().orElseThrow()))
        .startAlone(chosen, ids)
        .plan();
  }

  /**
   * Removes the force-new-cluster flag, with which the next start would expel all rejoined members.
   */
  static Optional<ClusterPlan<HostState>> clearForceFlag(ClusterView view) {
    for (HostName host : view.wanted()) {
      HostState state = view.state(host);
      boolean written = state.settings().filter(s -> s.contains(MemberConfig.FORCE)).isPresent();
      if ((written || state.environment().containsKey(MemberConfig.FORCE))
          && state.status().isPresent()) {
        RoundBuilder round = new RoundBuilder(view);
        view.memberOf(host)
            .filter(member -> view.peerUrlsDiffer(host, member))
            .ifPresent(member -> round.update(host, member, host));
        return round.write(host, view.config(host)).restart(host).plan();
      }
    }
    return Optional.empty();
  }

  /** Explains to an operator how to recover from a lost quorum. */
  static String runbook(ClusterView view) {
    Map<String, List<String>> voters = QuorumRecovery.voters(view);
    StringBuilder seen = new StringBuilder();
    Map<String, String> found = new TreeMap<>();
    voters.keySet().forEach(name -> found.put(name, "its host was not probed"));
    for (HostName host : view.states().keySet()) {
      found.put(view.spec(host).name(), describe(view.state(host)));
    }
    found.forEach((name, what) -> seen.append("    %s: %s\n".formatted(name, what)));
    seen.append(howToCompare(view));
    return """
    %d of %d members are needed for a quorum. Found:
    %sNothing was changed, because any change could lose data. What to do:
      1. Bring back a failed host or its disk, and apply again: members that have their data recover automatically.
      2. Only if the others are permanently lost: choose the member with the most recent data (the highest raft \
    index above) and rebuild the cluster from it. Data that it does not have is lost, and the others must never be \
    started again with their old data:
            recover_from: %s
            accept_data_loss: true (in the cluster's playbooks: etcd_recover_from and etcd_accept_data_loss)
      3. Remove both arguments afterwards.\
    """
        .formatted(ClusterView.quorum(voters.size()), voters.size(), seen, proposedMember(view));
  }

  private static String howToCompare(ClusterView view) {
    List<HostName> unknown = incomparable(view);
    if (unknown.isEmpty()) {
      return "";
    }
    EtcdSpec spec = view.spec(unknown.getFirst());
    return """
    The raft index of %s is unknown, so plumb rebuilds from no member: any may be the stale one. A member logs its \
    index ("lastindex") when it starts:
        systemctl restart --no-block %s; sleep 5; journalctl -u %s | grep newRaft | tail -n 1
    To rebuild, first stop etcd and move %s away on the hosts with the lower indexes.
    """
        .formatted(
            String.join(", ", unknown.stream().map(host -> view.spec(host).name()).toList()),
            spec.service(),
            spec.service(),
            spec.dataDir());
  }

  private static String describe(HostState state) {
    if (state.raftIndex().isPresent()) {
      return "runs without the others, at raft index " + state.raftIndex().get();
    }
    if (state.data() instanceof HostState.Data.LostLog) {
      return "has lost its log";
    }
    if (QuorumRecovery.damaged(state)) {
      return "has an unreadable log and does not start";
    }
    return state.hasData()
        ? "has its data, and " + (state.isRunning() ? "runs but does not answer" : "does not run")
        : "has no data";
  }

  /** Proposes only a member that is known to be behind no other. */
  private static String proposedMember(ClusterView view) {
    return survivors(view).stream()
        .filter(host -> incomparable(view).isEmpty() && aheadOf(view, host).isEmpty())
        .min(
            Comparator.comparing((HostName host) -> !view.spec(host).present())
                .thenComparing(
                    h -> view.state(h).status().filter(MemberStatus::learner).isPresent()))
        .map(host -> view.spec(host).name())
        .orElse("NAME");
  }

  private static Optional<HostName> aheadOf(ClusterView view, HostName host) {
    long index = view.state(host).raftIndex().orElse(Long.MAX_VALUE);
    return view.states().keySet().stream()
        .filter(other -> view.state(other).raftIndex().filter(its -> its > index).isPresent())
        .findFirst();
  }
}
