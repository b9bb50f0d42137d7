package dev.plumb.builtin.docker.service;

import static java.util.Objects.requireNonNull;

import dev.plumb.builtin.docker.service.SwarmServiceState.Managed;
import dev.plumb.change.Change;
import dev.plumb.change.ClusterPlan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.module.ClusterModule;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Resource;
import dev.plumb.module.internal.HostInputs;
import dev.plumb.module.internal.IndependentHosts;
import dev.plumb.module.internal.Observes;
import dev.plumb.state.Probe;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Maintains a service of a docker swarm, through one of the managers among the task's hosts. */
public final class DockerSwarmServiceModule
    implements ClusterModule<SwarmServiceSpec, SwarmServiceState>,
        Observes<SwarmServiceSpec>,
        IndependentHosts {

  @Override
  public ModuleInfo<SwarmServiceSpec> info() {
    return ModuleInfo.of(
        "docker_swarm_service",
        SwarmServiceSpec.class,
        "Maintains a service of a docker swarm and waits until its tasks run. One manager among the"
            + " hosts of the task makes the changes, and requires curl. Settings that the task does"
            + " not name stay.");
  }

  @Override
  public Probe<SwarmServiceState> probe(SwarmServiceSpec spec) {
    return SwarmServiceState.probe(spec);
  }

  /** Each host may declare another service, or be in another swarm. */
  @Override
  public int rounds(int hosts) {
    return hosts;
  }

  @Override
  public ClusterPlan<SwarmServiceState> plan(
      Map<HostName, SwarmServiceSpec> specs, Map<HostName, SwarmServiceState> states) {
    SortedMap<HostName, SwarmServiceState> sorted = new TreeMap<>(states);
    Map<List<String>, HostName> managers = new LinkedHashMap<>();
    for (HostName host : sorted.keySet()) {
      if (sorted.get(host) instanceof Managed managed) {
        SwarmServiceSpec spec = requireNonNull(specs.get(host));
        HostName first =
            managers.computeIfAbsent(List.of(managed.swarmId(), spec.name()), _ -> host);
        if (!spec.equals(specs.get(first))) {
          return new ClusterPlan.Blocked<>(
              Diagnostic.error(
                  "Hosts declare different services",
                  "%s is one service of the swarm of %s and %s, so both must declare it with the same arguments."
                      .formatted(spec.name(), first, host)),
              false);
        }
      }
    }
    Set<String> covered = managers.keySet().stream().map(List::getLast).collect(Collectors.toSet());
    if (sorted.keySet().stream()
        .anyMatch(host -> !covered.contains(requireNonNull(specs.get(host)).name()))) {
      return new ClusterPlan.Blocked<>(noManager(sorted), true);
    }
    return managers.values().stream()
        .map(host ->
            new SwarmServicePlanner(
                    requireNonNull(specs.get(host)),
                    host,
                    (Managed) requireNonNull(states.get(host)),
                    states)
                .plan())
        .filter(plan -> !(plan instanceof ClusterPlan.InSync))
        .findFirst()
        .orElseGet(ClusterPlan.InSync::new);
  }

  /** A node finds a local image only by the ID that the first manager has. */
  @Override
  public List<Diagnostic> warnings(
      Map<HostName, SwarmServiceSpec> specs, Map<HostName, SwarmServiceState> states) {
    Map<List<String>, Map<String, List<HostName>>> hostsById = new LinkedHashMap<>();
    new TreeMap<>(states)
        .forEach((host, state) -> {
          Optional<String> image = requireNonNull(specs.get(host)).imageOfManager();
          if (image.isPresent()
              && state instanceof Managed managed
              && managed.ids().containsKey(SwarmServiceState.IMAGE)) {
            String id = requireNonNull(managed.ids().get(SwarmServiceState.IMAGE));
            hostsById
                .computeIfAbsent(
                    List.of(managed.swarmId(), image.get()), _ -> new LinkedHashMap<>())
                .computeIfAbsent(id, _ -> new ArrayList<>())
                .add(host);
          }
        });
    return hostsById.entrySet().stream()
        .filter(image -> image.getValue().size() > 1)
        .map(image -> otherIds(image.getKey().getLast(), List.copyOf(image.getValue().values())))
        .toList();
  }

  private static Diagnostic otherIds(String image, List<List<HostName>> hostsById) {
    return Diagnostic.warning(
        "Nodes cannot run the image",
        Place.NONE,
        """
        The service gets the ID that %s has on %s. It has another one on %s, so no task starts there.
        Copy the image with docker_image. If it has done so, the nodes have different image stores: give all the same value of features.containerd-snapshotter in daemon.json.\
        """
            .formatted(
                image,
                HostName.join(hostsById.getFirst()),
                HostName.join(hostsById.stream().skip(1).flatMap(List::stream).toList())));
  }

  private static Diagnostic noManager(SortedMap<HostName, SwarmServiceState> states) {
    StringBuilder hosts = new StringBuilder();
    states.forEach((host, state) ->
        hosts.append(
            "\n    %s %s"
                .formatted(
                    host,
                    switch (state) {
                      case SwarmServiceState.Unavailable _ -> "does not run docker";
                      case SwarmServiceState.NoManager(String reason) -> reason;
                      case Managed _ -> "declares another service";
                    })));
    return Diagnostic.error(
        "No manager was reached",
        "Only a manager of a swarm that has a leader can manage a service:%s\nRun the task on a manager. The module docker_swarm founds and repairs a swarm."
            .formatted(hosts));
  }

  @Override
  public Map<String, Value> result(
      HostName host, SwarmServiceSpec spec, SwarmServiceState state, List<Change> changes) {
    List<String> changed =
        changes.stream().map(Change::property).filter(name -> !name.equals("service")).toList();
    Map<String, Value> result = new LinkedHashMap<>();
    result.put("changes", Value.texts(changed));
    result.put("rebuilt", Value.bool(changed.contains("mode")));
    if (state instanceof Managed managed && managed.service().isPresent()) {
      SwarmServiceState.Service service = managed.service().get();
      result.put("service_id", Value.text(service.id()));
      result.put("running_tasks", Value.number(service.running()));
      result.put("swarm_service", ServiceFields.describe(service));
    }
    return result;
  }

  @Override
  public List<Resource> observed(SwarmServiceSpec spec) {
    return spec.imageOfManager().stream().map(HostInputs::image).toList();
  }

  @Override
  public Footprint outputs(SwarmServiceSpec spec) {
    return Footprint.NONE.manages(Resource.of("swarm service", spec.name()), spec.state());
  }
}
