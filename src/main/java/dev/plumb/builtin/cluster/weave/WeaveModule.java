package dev.plumb.builtin.cluster.weave;

import static dev.plumb.change.Change.addDifference;

import dev.plumb.builtin.cluster.weave.WeaveState.DockerUnavailable;
import dev.plumb.builtin.cluster.weave.WeaveState.Down;
import dev.plumb.builtin.cluster.weave.WeaveState.NoProgram;
import dev.plumb.builtin.cluster.weave.WeaveState.Router;
import dev.plumb.builtin.cluster.weave.WeaveState.Silent;
import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.host.docker.DockerInspection;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.Creation;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Runs Weave's router on a host, connected to the declared peers. */
public final class WeaveModule
    implements TaskModule<WeaveSpec, WeaveState>, Creation.Source<WeaveSpec, WeaveState> {

  @Override
  public ModuleInfo<WeaveSpec> info() {
    return ModuleInfo.of(
        "weave",
        WeaveSpec.class,
        "Runs Weave's router on a host, connected to the declared peers, with its check for updates turned off.");
  }

  @Override
  public Footprint footprint(WeaveSpec spec) {
    return Footprint.NONE
        .with(ResourceUse.of(Resource.of("Weave router"), spec.state()).with("arguments", spec))
        .with(Footprint.Reach.OTHER_FILES);
  }

  @Override
  public Probe<WeaveState> probe(WeaveSpec spec) {
    return WeaveProbe.of(spec);
  }

  @Override
  public Plan<WeaveState> plan(WeaveSpec spec, WeaveState state) {
    boolean absent = spec.state() == Presence.ABSENT;
    return switch (state) {
      case NoProgram _ when absent -> Plan.inSync();
      case NoProgram _ ->
          Plan.blocked(
              "weave is not installed",
              "There is no program %s on the host. Install it with get_url before this task."
                  .formatted(spec.weave()));
      case DockerUnavailable(DockerInspection.NoDocker _) when absent -> Plan.inSync();
      case DockerUnavailable(DockerInspection why) -> Plan.blocked(DockerInspection.explain(why));
      case Down(Set<String> left) when absent ->
          left.isEmpty()
              ? Plan.inSync()
              : Plan.of(List.of(reset(spec, "stopped", "--force")), new Down(Set.of()));
      case Down(Set<String> left) ->
          left.isEmpty()
              ? planLaunch(spec, "absent", List.of(WeaveSteps.launch(spec)))
              : planLaunch(spec, "stopped", relaunch(spec));
      case Silent(int active) when absent ->
          planAbsent(
              active,
              Change.of(
                  "router",
                  "not answering",
                  "absent",
                  WeaveSteps.killRouter(),
                  WeaveSteps.stop(spec),
                  Step.run(spec.weave().value(), "reset", "--force")));
      case Silent _ ->
          planLaunch(
              spec,
              "not answering",
              List.of(WeaveSteps.killRouter(), WeaveSteps.stop(spec), WeaveSteps.launch(spec)));
      case Router router ->
          absent ? planAbsent(router.active(), reset(spec, "running")) : planRunning(spec, router);
    };
  }

  @Override
  public List<Creation> creations(WeaveSpec spec, WeaveState found) {
    return found instanceof Router router && spec.state() == Presence.PRESENT
        ? List.of(
            Creation.of(
                    "The host has its address already",
                    router.exposed(),
                    "To remove it, run \"weave hide\".")
                .with("expose", spec.expose(), Creation.Found.of(spec.expose())))
        : List.of();
  }

  private static Plan<WeaveState> planLaunch(WeaveSpec spec, String before, List<Step> steps) {
    List<Change> changes = new ArrayList<>();
    changes.add(Change.of("router", before, "running", steps.toArray(Step[]::new)));
    planExposed(spec, false, changes);
    return Plan.of(changes, expected(spec, spec.expose(), 0));
  }

  private static Plan<WeaveState> planAbsent(int containers, Change removal) {
    return containers > 0
        ? Plan.refused(
            "Router is in use",
            "Containers on this host use %d addresses of weave and would lose them with the router. Remove the containers first, then run again."
                .formatted(containers))
        : Plan.of(List.of(removal), new Down(Set.of()));
  }

  private static Change reset(WeaveSpec spec, String before, String... options) {
    List<String> words = new ArrayList<>(List.of(spec.weave().value(), "reset"));
    words.addAll(List.of(options));
    return Change.of("router", before, "absent", Step.run(words.toArray(String[]::new)));
  }

  /** Stops the other containers of weave first: it launches none while one of them runs. */
  private static List<Step> relaunch(WeaveSpec spec) {
    return List.of(WeaveSteps.stop(spec), WeaveSteps.launch(spec));
  }

  private static Plan<WeaveState> planRunning(WeaveSpec spec, Router found) {
    if (!found.range().equals(spec.ipallocRange())) {
      return Plan.refused(
          "Router has a different address range",
          """
          The router has the range %s, but the task declares %s. All routers own parts of their range, and containers use addresses \
          from it, so it cannot be changed while they run. Remove the containers, then the routers (state: absent) \
          on every host, then run again.\
          """
              .formatted(found.range(), spec.ipallocRange()));
    }
    List<Change> changes = new ArrayList<>();
    found
        .versionChange()
        .map(version -> Change.of("version", version.running(), version.installed()))
        .ifPresent(changes::add);
    addDifference(changes, "nickname", found.nickname(), spec.nickname().orElse(found.nickname()));
    addDifference(
        changes, "password", found.passwordRight() ? "as declared" : "different", "as declared");
    addDifference(changes, "discovery", onOff(found.discovery()), onOff(spec.discovery()));
    addDifference(changes, "update check", onOff(found.updateCheck()), "off");
    addDifference(changes, "default subnet", found.subnet(), spec.subnet());
    addDifference(
        changes, "trusted subnets", list(found.trusted()), list(Set.copyOf(spec.trustedSubnets())));
    if (!found.proxy() && !found.plugin()) {
      changes.add(Change.of("launch", "unfinished", "finished"));
    }
    if (changes.isEmpty()) {
      planPeers(spec, found, changes);
      if (!found.proxy()) {
        changes.add(
            Change.of(
                "proxy", "stopped", "running", Step.run(spec.weave().value(), "launch-proxy")));
      }
      if (!found.plugin()) {
        changes.add(
            Change.of(
                "docker plugin",
                "stopped",
                "running",
                Step.run(spec.weave().value(), "launch-plugin")));
      }
    } else {
      addDifference(changes, "peers", list(found.targets()), list(spec.targets()));
      // The router reads all of these only at launch.
      changes = new ArrayList<>(Change.withSteps(changes, relaunch(spec)));
    }
    planExposed(spec, found.exposed(), changes);
    return Plan.of(changes, expected(spec, spec.expose() || found.exposed(), found.active()));
  }

  private static void planPeers(WeaveSpec spec, Router found, List<Change> changes) {
    Set<String> missing = new TreeSet<>(spec.targets());
    missing.removeAll(found.targets());
    Set<String> extra = new TreeSet<>(found.targets());
    extra.removeAll(spec.targets());
    List<Step> steps = new ArrayList<>();
    if (!missing.isEmpty()) {
      steps.add(WeaveSteps.command(spec, "connect", missing));
    }
    if (!extra.isEmpty()) {
      steps.add(WeaveSteps.command(spec, "forget", extra));
    }
    if (!steps.isEmpty()) {
      changes.add(
          Change.of(
              "peers", list(found.targets()), list(spec.targets()), steps.toArray(Step[]::new)));
    }
  }

  private static void planExposed(WeaveSpec spec, boolean exposed, List<Change> changes) {
    if (spec.expose() && !exposed) {
      changes.add(
          Change.of(
              "address of the host",
              "none",
              "assigned by weave",
              WeaveSteps.awaitReady(spec),
              Step.run(spec.weave().value(), "expose")));
    }
  }

  private static Router expected(WeaveSpec spec, boolean exposed, int active) {
    return new Router(
        spec.nickname().orElse(""),
        true,
        spec.discovery(),
        spec.ipallocRange(),
        spec.subnet(),
        new TreeSet<>(spec.trustedSubnets()),
        spec.targets(),
        exposed,
        active,
        true,
        true,
        false,
        Optional.empty());
  }

  private static String onOff(boolean on) {
    return on ? "on" : "off";
  }

  private static String list(Set<String> all) {
    return all.isEmpty() ? "none" : String.join(", ", new TreeSet<>(all));
  }
}
