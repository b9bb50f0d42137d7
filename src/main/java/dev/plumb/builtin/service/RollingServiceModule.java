package dev.plumb.builtin.service;

import static java.util.Objects.requireNonNull;

import dev.plumb.change.ClusterPlan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.host.systemd.MissingUnit;
import dev.plumb.host.systemd.RollingMember;
import dev.plumb.host.systemd.RollingRestart;
import dev.plumb.host.systemd.ServiceState;
import dev.plumb.host.systemd.UnitName;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.internal.BlockedByHosts;
import dev.plumb.module.internal.IndependentHosts;
import dev.plumb.module.internal.Observes;
import dev.plumb.module.internal.Restarting;
import dev.plumb.module.internal.RunsDaemon;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.restore.UndoScope;
import dev.plumb.restore.Undoable;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Runs a service on several hosts that need no quorum, and restarts one at a time. */
public final class RollingServiceModule
    implements RunsDaemon<RollingServiceModule.Spec, RollingServiceModule.State>,
        BlockedByHosts<RollingServiceModule.Spec, RollingServiceModule.State>,
        IndependentHosts,
        Observes<RollingServiceModule.Spec>,
        Undoable<RollingServiceModule.Spec, RollingServiceModule.State> {

  record Spec(
      @Arg(doc = "The systemd service.", example = "http-proxy") UnitName name,
      @Arg(
              doc =
                  "Files, such as the unit: a service started before their last change is restarted.",
              example = "[/etc/systemd/system/http-proxy.service]")
          List<RemotePath> restartWhenNewer,
      @Arg(
              doc =
                  "A program with its arguments that succeeds if the service serves. A check runs it too, so it must only read. Default: the service only has to run.",
              example = "[curl, -fsS, 'http://127.0.0.1:8888/']")
          List<String> serves,
      @Arg(doc = "How long to wait until the service serves.", example = "60", defaultValue = "60")
          Duration patience)
      implements StatesEffects, Restarting.AndAsking {

    @Override
    public List<String> question() {
      return serves;
    }

    @Override
    public Record asking(List<String> question) {
      return new Spec(name, restartWhenNewer, question, patience);
    }

    Step.Await serving() {
      Command condition =
          serves.isEmpty()
              ? Command.of("systemctl", "is-active", "--quiet", "--", name.value())
              : Command.of(serves);
      return new Step.Await(condition, patience, Duration.ofMillis(500));
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.restartsRolling(name.value());
    }
  }

  record State(ServiceState service, boolean serves) {}

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "rolling_service",
        Spec.class,
        "Runs and enables a systemd service on several hosts; restarts one at a time, and restores"
            + " files with which it does not start.");
  }

  @Override
  public int rounds(int hosts) {
    return RollingRestart.rounds(hosts);
  }

  @Override
  public Probe<State> probe(Spec spec) {
    Command serves = spec.serving().condition();
    return ServiceState.probe(spec.name(), List.of(), spec.restartWhenNewer())
        .and(
            Probe.of(
                serves,
                ended ->
                    ended.status() == 127 || ended.err().contains("Permission denied")
                        ? Probe.unreadable(serves, ended)
                        : Reading.of(ended.succeeded())),
            State::new);
  }

  @Override
  public SortedMap<HostName, Diagnostic> obstacles(
      Map<HostName, Spec> specs, Map<HostName, State> states) {
    SortedMap<HostName, Diagnostic> found = new TreeMap<>();
    states.forEach((host, state) -> {
      if (!state.service().exists()) {
        found.put(host, MissingUnit.unit(requireNonNull(specs.get(host)).name(), host));
      }
    });
    return found;
  }

  @Override
  public ClusterPlan<State> plan(Map<HostName, Spec> specs, Map<HostName, State> states) {
    SortedMap<HostName, Diagnostic> missing = obstacles(specs, states);
    if (!missing.isEmpty()) {
      return new ClusterPlan.Blocked<>(missing.firstEntry().getValue(), true);
    }
    List<RollingMember<State>> members = new ArrayList<>();
    states.forEach(
        (host, state) -> members.add(member(host, requireNonNull(specs.get(host)), state)));
    return new RollingRestart<>("service", 0, members, states).plan();
  }

  private static RollingMember<State> member(HostName host, Spec spec, State found) {
    ServiceState service = found.service();
    Optional<RollingMember.RestartReason> due =
        service
            .changedSinceStart()
            .filter(_ -> service.running())
            .map(RollingMember.RestartReason::startedBefore);
    return new RollingMember<>(
        host,
        spec.name(),
        service,
        List.of(),
        due,
        // The command is for the new files: an outdated service may serve at another port.
        found.serves() || due.isPresent(),
        false,
        List.of(),
        spec.serving(),
        new State(service.startedWith(Map.of()), true));
  }

  @Override
  public Daemon daemon(HostName host, Map<HostName, Spec> specs, Map<HostName, State> states) {
    Spec spec = requireNonNull(specs.get(host));
    return new Daemon(
        spec.name().value(), List.of(), spec.restartWhenNewer(), spec.serving(), true);
  }

  @Override
  public Footprint outputs(Spec spec) {
    return Footprint.NONE.manages(
        Resource.of(Resource.RUNNING_SERVICE, spec.name()), Presence.PRESENT);
  }

  @Override
  public Optional<UndoScope> undoScope(Spec spec, State before, State after) {
    return Optional.of(UnitThings.ofRollingRestart(spec.name(), before.service()));
  }

  @Override
  public String reversal() {
    return "An undo restores the state of the unit, and repeats a restart on one host at a time.";
  }
}
