package dev.plumb.builtin.docker.container;

import dev.plumb.change.Plan;
import dev.plumb.host.docker.DockerInspection;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Maintains a docker container, and replaces it only if its configuration must change. */
public final class DockerContainerModule implements TaskModule<ContainerSpec, ContainerState> {

  @Override
  public ModuleInfo<ContainerSpec> info() {
    return ModuleInfo.of(
        "docker_container",
        ContainerSpec.class,
        "Maintains a docker container: running, stopped or absent. It is replaced only if a"
            + " declared field differs or the declared image changed; the change names the field."
            + " What the task does not declare is not compared.");
  }

  @Override
  public Footprint footprint(ContainerSpec spec) {
    return Footprint.NONE.with(
        ResourceUse.of(
                Resource.of("container", spec.name()), spec.state() != ContainerSpec.State.ABSENT)
            .with("arguments", spec));
  }

  @Override
  public Probe<ContainerState> probe(ContainerSpec spec) {
    List<String> names = new ArrayList<>(List.of(spec.name()));
    spec.networkMode()
        .filter(mode -> mode.startsWith(ContainerFields.SHARED))
        .ifPresent(mode -> names.add(mode.substring(ContainerFields.SHARED.length())));
    Probe<DockerInspection> container = DockerInspection.probe("container", names);
    return spec.state() == ContainerSpec.State.ABSENT || spec.imageName().isEmpty()
        ? container.map(
            look -> ContainerState.of(names, look, new DockerInspection.Shown(Map.of())))
        : container.and(
            DockerInspection.probe("image", spec.imageName().stream().toList()),
            (look, image) -> ContainerState.of(names, look, image));
  }

  @Override
  public Plan<ContainerState> plan(ContainerSpec spec, ContainerState found) {
    return switch (found) {
      case ContainerState.Unavailable(DockerInspection why) ->
          Plan.blocked(DockerInspection.explain(why));
      case ContainerState.Absent absent -> new ContainerPlanner(spec).plan(absent);
      case ContainerState.Present present -> new ContainerPlanner(spec).plan(present);
    };
  }

  @Override
  public Map<String, Value> result(ContainerSpec spec, ContainerState found, List<Exec> ran) {
    return found instanceof ContainerState.Present present
        ? Map.of(
            "container",
            Value.map(
                Map.of(
                    "Image",
                    Value.text(present.imageId()),
                    "Config",
                    Value.object("Image", present.imageName()),
                    "State",
                    Value.map(
                        Map.of(
                            "Running", Value.bool(present.running()),
                            "Health", Value.text(present.health()))))))
        : Map.of();
  }
}
