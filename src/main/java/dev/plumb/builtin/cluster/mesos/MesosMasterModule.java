package dev.plumb.builtin.cluster.mesos;

import static java.util.Objects.requireNonNull;

import dev.plumb.change.ClusterPlan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.host.files.FileCommands;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.systemd.MissingUnit;
import dev.plumb.host.systemd.RollingMember;
import dev.plumb.host.systemd.RollingRestart;
import dev.plumb.host.systemd.ServiceState;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.internal.RunsDaemon;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Runs Mesos masters with their flags and quorum, and restarts one at a time. */
public final class MesosMasterModule
    implements RunsDaemon<MesosMasterSpec, MesosMasterModule.MasterState> {

  private static final String RECOVERED = "registrar/log/recovered";
  private static final String ENSEMBLE = "registrar/log/ensemble_size";
  private static final String ELECTED = "master/elected";
  private static final String UPTIME = "master/uptime_secs";

  // Three times the default of zk_session_timeout, and the pattern of this or more.
  private static final int SESSION_END_SECONDS = 30;
  private static final String AFTER_SESSION_END = "([3-9]|[0-9]{2,})[0-9]";

  /**
   * The state of a master.
   *
   * @param flags the flags in effect; empty without an answer
   * @param hasLog whether it has a replicated log
   * @param hangs whether it accepts connections without answering, or refuses the login
   */
  record MasterState(
      ServiceState daemon,
      Optional<Map<String, String>> flags,
      Map<String, BigDecimal> metrics,
      boolean hasLog,
      boolean hangs) {

    boolean isPositive(String metric) {
      return metrics.getOrDefault(metric, BigDecimal.ZERO).signum() > 0;
    }

    boolean serves() {
      return flags.isPresent() && isPositive(RECOVERED);
    }

    /** Returns the quorum in effect, or else the one in its file. */
    int quorum(MesosMasterSpec spec) {
      return flags
          .flatMap(f -> Optional.ofNullable(f.get("quorum")))
          .or(() ->
              Optional.ofNullable(MesosFlags.parse(daemon.text(spec.settingsFile())).get("quorum")))
          .filter(q -> q.matches("\\d{1,3}"))
          .map(Integer::parseInt)
          .orElse(spec.majority());
    }
  }

  @Override
  public ModuleInfo<MesosMasterSpec> info() {
    return ModuleInfo.of(
        "mesos_master",
        MesosMasterSpec.class,
        "Runs Mesos masters with their flags and quorum; restarts one at a time, the leader"
            + " last.");
  }

  @Override
  public int rounds(int hosts) {
    return RollingRestart.rounds(hosts);
  }

  @Override
  public Probe<MasterState> probe(MesosMasterSpec spec) {
    return Probe.combine(
        ServiceState.probe(
            spec.unit(),
            List.of(spec.settingsFile()),
            spec.desiredFlags().watched(spec.settingsFile(), spec.restartWhenNewer())),
        spec.api().flags(),
        spec.api().metrics(),
        FileEntry.exists(log(spec)),
        spec.api().hangs(),
        MasterState::new);
  }

  @Override
  public ClusterPlan<MasterState> plan(
      Map<HostName, MesosMasterSpec> specs, Map<HostName, MasterState> states) {
    List<RollingMember<MasterState>> members = new ArrayList<>();
    int needed = 0;
    int before = 0;
    int masters = 0;
    boolean founding = true;
    long serving = states.values().stream().filter(MasterState::serves).count();
    for (Map.Entry<HostName, MasterState> one : new TreeMap<>(states).entrySet()) {
      HostName host = one.getKey();
      MasterState found = one.getValue();
      MesosMasterSpec spec = requireNonNull(specs.get(host));
      if (!found.daemon().exists()) {
        return new ClusterPlan.Blocked<>(MissingUnit.unit(spec.unit(), host), true);
      }
      Optional<Diagnostic> risk = registryLoss(host, spec, found);
      if (risk.isPresent()) {
        return new ClusterPlan.Refused<>(risk.get());
      }
      Optional<Diagnostic> surplus = surplus(host, spec, found);
      if (surplus.isPresent()) {
        return waitOrRefuse(surplus.get(), specs, states);
      }
      masters = spec.masters().size();
      founding &= !found.hasLog() || losesRegistry(spec, found);
      needed = Math.min(spec.majority(), masters - 1);
      members.add(member(host, spec, found, serving >= needed));
      int quorum = found.quorum(spec);
      if (found.daemon().running() && quorum > 1 && quorum < spec.majority()) {
        before = quorum;
      }
    }
    if (founding && masters > 0 && masters % 2 == 0 && states.size() == masters) {
      return ClusterPlan.refused(
          "An even number of masters cannot create the log",
          """
          With quorum %d, Mesos creates its replicated log only while %d masters run, but %d are declared. \
          Declare %d or %d masters. Once three have a log, you can change to two or four.\
          """
              .formatted(masters / 2 + 1, masters + 1, masters, masters - 1, masters + 1));
    }
    List<HostName> empty =
        states.entrySet().stream()
            .filter(one -> !one.getValue().hasLog())
            .map(Map.Entry::getKey)
            .toList();
    if (masters == 2 && !founding && !empty.isEmpty()) {
      return ClusterPlan.refused(
          "One of two masters has no log",
          """
          The Mesos master on %s has no replicated log, and can copy it only from two others. \
          Restore its work directory, or declare only the other master.\
          """
              .formatted(empty.getFirst()));
    }
    if (founding && states.size() < masters) {
      return ClusterPlan.refused(
          "Masters are missing for the first start",
          """
          Mesos creates its replicated log only while all %d masters run, and this run reaches only %s. \
          Later, %d of them are enough. Repair the other hosts, or run without --limit.\
          """
              .formatted(masters, states.keySet().stream().sorted().toList(), masters / 2 + 1));
    }
    if (before == 0) {
      return new RollingRestart<>("Mesos master", needed, members, states).plan();
    }
    // More masters: the running ones get the larger quorum before the new ones start. Otherwise,
    // the
    // new ones could form a majority with some of the old ones against the others.
    List<RollingMember<MasterState>> running =
        members.stream().filter(m -> m.service().running()).toList();
    return new RollingRestart<>("Mesos master", before, running, states).plan();
  }

  /** ZooKeeper lists the former address of a restarted master until its session has expired. */
  private static ClusterPlan<MasterState> waitOrRefuse(
      Diagnostic surplus, Map<HostName, MesosMasterSpec> specs, Map<HostName, MasterState> states) {
    for (Map.Entry<HostName, MasterState> one : new TreeMap<>(states).entrySet()) {
      BigDecimal uptime = one.getValue().metrics().get(UPTIME);
      if (uptime != null && uptime.intValue() < SESSION_END_SECONDS) {
        MesosMasterSpec spec = requireNonNull(specs.get(one.getKey()));
        Step.Await expiry =
            spec.api()
                .await(
                    "the master has run for " + SESSION_END_SECONDS + " s",
                    UPTIME,
                    AFTER_SESSION_END,
                    spec.patience().plusSeconds(SESSION_END_SECONDS));
        return new ClusterPlan.Waiting<>(one.getKey(), expiry, surplus);
      }
    }
    return new ClusterPlan.Refused<>(surplus);
  }

  /**
   * Returns a host's master with the reason for its restart.
   *
   * @param quorate whether enough masters serve. One without an answer may still serve at another
   *     address, so it is not restarted for its file otherwise
   */
  private static RollingMember<MasterState> member(
      HostName host, MesosMasterSpec spec, MasterState found, boolean quorate) {
    ServiceState daemon = found.daemon();
    Map<RemotePath, String> texts = Map.of(spec.settingsFile(), spec.desiredFlags().text());
    boolean logGoes = losesRegistry(spec, found);
    Optional<RollingMember.RestartReason> due =
        !daemon.running()
            ? Optional.empty()
            : found
                .flags()
                .flatMap(flags ->
                    spec.desiredFlags().firstDifference(flags, daemon.text(spec.settingsFile())))
                .or(() ->
                    daemon.changedSinceStart().map(RollingMember.RestartReason::startedBefore))
                .or(() -> RollingMember.RestartReason.ifHanging(found.hangs()))
                .or(() ->
                    spec.desiredFlags()
                        .firstDifferenceInFile(daemon.text(spec.settingsFile()))
                        .filter(_ -> quorate && found.flags().isEmpty()));
    Map<String, BigDecimal> served = new TreeMap<>(found.metrics());
    served.put(RECOVERED, BigDecimal.ONE);
    served.put(ELECTED, BigDecimal.ZERO);
    served.put(ENSEMBLE, BigDecimal.valueOf(spec.masters().size()));
    return new RollingMember<>(
        host,
        spec.unit(),
        daemon,
        daemon.fileChanges(texts),
        due,
        // A master that will lose its log does not count for the quorum.
        found.serves() && !logGoes,
        found.isPositive(ELECTED),
        logGoes ? List.of(FileCommands.remove(log(spec), true)) : List.of(),
        spec.api().awaitServing(RECOVERED, spec.patience()),
        new MasterState(
            daemon.startedWith(texts),
            Optional.of(spec.desiredFlags().values()),
            served,
            true,
            false));
  }

  @Override
  public Daemon daemon(
      HostName host, Map<HostName, MesosMasterSpec> specs, Map<HostName, MasterState> states) {
    MesosMasterSpec spec = requireNonNull(specs.get(host));
    return new Daemon(
        spec.unit().value(),
        List.of(spec.settingsFile()),
        spec.restartWhenNewer(),
        spec.api().awaitServing(RECOVERED, spec.patience()),
        // Masters with a quorum that is too small could corrupt the log.
        requireNonNull(states.get(host)).quorum(spec) == spec.majority());
  }

  private static boolean losesRegistry(MesosMasterSpec spec, MasterState found) {
    return found.hasLog() && found.quorum(spec) == 1 && spec.majority() > 1;
  }

  private static Optional<Diagnostic> registryLoss(
      HostName host, MesosMasterSpec spec, MasterState found) {
    if (losesRegistry(spec, found) && !spec.allowRegistryLoss()) {
      return Optional.of(
          Diagnostic.error(
              "Registry would be lost",
              """
              The Mesos master on %s has its own log (quorum 1), and must become one of %d with quorum %d. \
              Its log cannot be migrated: it would be removed, and with it the registry of agents. Agents \
              register again, and tasks keep running. If this is intended, set once:
                  allow_registry_loss: true (in the cluster's playbooks: -e mesos_allow_registry_loss=true)\
              """
                  .formatted(host, spec.masters().size(), spec.majority())));
    }
    return Optional.empty();
  }

  private static Optional<Diagnostic> surplus(
      HostName host, MesosMasterSpec spec, MasterState found) {
    int ensemble = found.metrics().getOrDefault(ENSEMBLE, BigDecimal.ZERO).intValue();
    if (ensemble > spec.masters().size()) {
      return Optional.of(
          Diagnostic.error(
              "More masters run than are declared",
              """
              The Mesos master on %s sees %d masters, but %d are declared. With quorum %d, two groups of \
              masters could make conflicting decisions and corrupt the log. Stop the other masters \
              permanently, or declare them.\
              """
                  .formatted(host, ensemble, spec.masters().size(), spec.majority())));
    }
    return Optional.empty();
  }

  private static RemotePath log(MesosMasterSpec spec) {
    return spec.workDir().child("replicated_log");
  }

  @Override
  public Map<String, Value> result(HostName host, MesosMasterSpec spec, MasterState found) {
    return Map.of("leader", Value.bool(found.isPositive(ELECTED)));
  }
}
