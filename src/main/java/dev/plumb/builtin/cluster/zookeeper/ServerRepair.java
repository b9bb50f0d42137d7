package dev.plumb.builtin.cluster.zookeeper;

import static java.util.Objects.requireNonNull;

import dev.plumb.builtin.cluster.zookeeper.ZookeeperModule.Mode;
import dev.plumb.builtin.cluster.zookeeper.ZookeeperModule.ServerState;
import dev.plumb.change.Change;
import dev.plumb.change.ClusterPlan;
import dev.plumb.change.HostChange;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.host.systemd.ServiceState;
import dev.plumb.host.systemd.UnitJournal;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Repairs a server that cannot read its data, or explains why it does not serve. */
record ServerRepair(
    Map<HostName, ZookeeperSpec> specs, Map<HostName, ServerState> states, int majority) {

  static UnitJournal journal(ZookeeperSpec spec) {
    return new UnitJournal(
        spec.unit(), data(spec), "LOOKING|FOLLOWING|LEADING", "Unable to load database on disk");
  }

  private static RemotePath data(ZookeeperSpec spec) {
    return spec.dataDir().child("version-2");
  }

  /**
   * A majority that serves has every transaction, and sends a snapshot to a server without data.
   */
  private boolean othersHoldData() {
    return states.values().stream()
            .filter(one -> one.mode() == Mode.LEADER || one.mode() == Mode.FOLLOWER)
            .count()
        >= majority;
  }

  Optional<ClusterPlan<ServerState>> setDamagedDataAside() {
    return states.keySet().stream()
        .sorted()
        .filter(host ->
            state(host).hasData() && state(host).journal().showsDamage() && othersHoldData())
        .findFirst()
        .map(this::setAside);
  }

  private ClusterPlan<ServerState> setAside(HostName host) {
    Step move =
        new Step.Run(
            Command.shell(
                "# move aside\nmv -T -- \"$1\" \"$1.removed-$(date +%Y%m%dT%H%M%S)\"",
                data(spec(host)).value()));
    ServiceState was = state(host).daemon();
    ServiceState stopped =
        new ServiceState(
            true, "inactive", was.enabled(), was.needsReload(), Optional.empty(), was.files());
    Map<HostName, ServerState> expected = new TreeMap<>(states);
    expected.put(host, new ServerState(stopped, Mode.NOT_SERVING, false));
    return new ClusterPlan.Needed<>(
        List.of(
            new HostChange(
                host,
                Change.of(
                    "data",
                    "damaged",
                    "moved aside",
                    Step.run("systemctl", "stop", "--", spec(host).unit().value()),
                    move))),
        expected);
  }

  /** Returns the plan with the journal and a remedy in each failure of a wait. */
  ClusterPlan<ServerState> explained(ClusterPlan<ServerState> plan) {
    return switch (plan) {
      case ClusterPlan.Needed<ServerState>(var changes, var expected) ->
          new ClusterPlan.Needed<>(changes.stream().map(this::explained).toList(), expected);
      case ClusterPlan.Waiting<ServerState>(HostName host, var until, Diagnostic why) ->
          new ClusterPlan.Waiting<>(
              host,
              until,
              Diagnostic.error(
                  why.summary(),
                  why.detail() + "\n" + advice(host) + state(host).journal().quoted()));
      default -> plan;
    };
  }

  private HostChange explained(HostChange planned) {
    HostName host = planned.host();
    Change change = planned.change();
    return state(host).hasData()
            && change.steps().size() == 1
            && change.steps().getFirst() instanceof Step.Await wait
        ? new HostChange(
            host,
            change.as(
                change.property(),
                List.of(journal(spec(host)).explaining(wait, othersHoldData(), advice(host)))))
        : planned;
  }

  private String advice(HostName host) {
    return "Check that the other servers reach it, and that its disk has space. Another process may hold its ports: \"ss -ltnp\" lists them. If its data is damaged and another server's is not, stop it, move %s away and apply again."
        .formatted(data(spec(host)));
  }

  private ZookeeperSpec spec(HostName host) {
    return requireNonNull(specs.get(host));
  }

  private ServerState state(HostName host) {
    return requireNonNull(states.get(host));
  }
}
