package dev.plumb.builtin.cluster.etcd;

import dev.plumb.change.ClusterPlan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.internal.Creation;
import dev.plumb.module.internal.RunsDaemon;
import dev.plumb.state.Probe;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Manages the membership of an etcd cluster and keeps its members healthy. */
public final class EtcdMemberModule
    implements RunsDaemon<EtcdSpec, HostState>, Creation.Source<EtcdSpec, HostState> {

  @Override
  public ModuleInfo<EtcdSpec> info() {
    return ModuleInfo.of(
        "etcd_member",
        EtcdSpec.class,
        "Manages hosts as members of one etcd cluster: bootstraps and repairs it,"
            + " adds, moves and removes members one at a time, and refuses changes that"
            + " would risk quorum or data.");
  }

  @Override
  public Probe<HostState> probe(EtcdSpec spec) {
    return MemberProbe.of(spec).map(found -> MemberConfig.ignoringComments(found, spec));
  }

  @Override
  public ClusterPlan<HostState> plan(
      Map<HostName, EtcdSpec> specs, Map<HostName, HostState> states) {
    return TlsTransition.plan(new ClusterView(specs, states));
  }

  @Override
  public List<Creation> creations(EtcdSpec spec, HostState found) {
    return List.of(
        Creation.of(
                "The member has its data already",
                !(found.data() instanceof HostState.Data.None),
                "The cluster keeps the ID that its first token gave it.")
            .identifiedBy(spec.dataDir())
            .with("token", spec.token(), "", Creation.Found.UNKNOWN)
            .onlyIfWitnessed());
  }

  @Override
  public Daemon daemon(
      HostName host, Map<HostName, EtcdSpec> specs, Map<HostName, HostState> states) {
    ClusterView view = new ClusterView(specs, states);
    EtcdSpec spec = view.spec(host);
    return new Daemon(
        spec.service(),
        List.of(spec.settingsFile(), spec.unitFile()),
        List.of(),
        Etcdctl.healthy(spec),
        view.hasQuorum() && spec.present() && keepsItsPlace(view, host));
  }

  /** Returns whether a voter has sound data and keeps its URLs, so that only settings change. */
  private static boolean keepsItsPlace(ClusterView view, HostName host) {
    HostState state = view.state(host);
    String settings = state.settings().orElse("");
    return state.data() instanceof HostState.Data.Known
        && view.hasOwnData(host)
        && !state.journal().showsDamage()
        && !settings.contains(MemberConfig.FORCE)
        && !MemberConfig.isBootstrap(settings)
        && MemberConfig.peerUrls(settings).stream()
            .sorted()
            .toList()
            .equals(MemberConfig.urls(view.spec(host).peerUrls()))
        && view.memberOf(host)
            .filter(member -> !member.learner() && !view.peerUrlsDiffer(host, member))
            .isPresent();
  }

  @Override
  public int rounds(int hosts) {
    // The worst case is a wiped host that must also move: repair, reset, remove, add, start,
    // promote, and the final rewrite on all hosts. Each host may also leave a member to prune,
    // and restart again when TLS is turned on or off.
    return 10 + 10 * hosts;
  }

  @Override
  public Map<String, Value> result(HostName host, EtcdSpec spec, HostState state) {
    Map<String, Value> result = new LinkedHashMap<>();
    result.put("name", Value.text(spec.name()));
    result.put("endpoint", Value.text(spec.endpoint().value()));
    state
        .status()
        .ifPresent(answer -> {
          result.put("cluster_id", Value.text(Etcdctl.hex(answer.ids().cluster())));
          result.put("member_id", Value.text(Etcdctl.hex(answer.ids().member())));
          result.put("leader", Value.bool(answer.leader() == answer.ids().member()));
          result.put(
              "members",
              Value.texts(
                  answer.members().stream().map(HostState.Member::displayName).sorted().toList()));
        });
    return result;
  }

  @Override
  public List<Diagnostic> warnings(Map<HostName, EtcdSpec> specs, Map<HostName, HostState> states) {
    ClusterView view = new ClusterView(specs, states);
    return Stream.concat(MemberRepair.warnings(view).stream(), MemberRemoval.warnings(view))
        .toList();
  }
}
