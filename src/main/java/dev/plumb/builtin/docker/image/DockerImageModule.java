package dev.plumb.builtin.docker.image;

import dev.plumb.change.ClusterPlan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.host.docker.DockerInspection;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.internal.BlockedByHosts;
import dev.plumb.module.internal.Creation;
import dev.plumb.module.internal.HostInputs;
import dev.plumb.module.internal.IndependentHosts;
import dev.plumb.module.internal.Observes;
import dev.plumb.remote.Command;
import dev.plumb.state.Probe;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Maintains a docker image on hosts: created on one of them when its sources changed, and copied
 * from there to the others.
 */
public final class DockerImageModule
    implements BlockedByHosts<ImageSpec, ImageState>,
        Observes<ImageSpec>,
        IndependentHosts,
        Creation.Source<ImageSpec, ImageState> {

  private static final String DIGEST =
      """
      # digest of the files in
      [ -e "$1" ] || exit 0
      cd -- "$1" && files=$(find . -type f -exec sha256sum {} +) || exit 2
      printf '%s\\n' "$files" | sort | sha256sum
      """;

  @Override
  public ModuleInfo<ImageSpec> info() {
    return ModuleInfo.of(
        "docker_image",
        ImageSpec.class,
        "Keeps a docker image identical on all hosts: built on one of them when its context,"
            + " Dockerfile, build arguments or base changed, and copied to the others; or pulled,"
            + " or imported.");
  }

  @Override
  public Probe<ImageState> probe(ImageSpec spec) {
    Probe<ImageState> images =
        DockerInspection.probe("image", spec.inspectedNames())
            .and(
                Probe.output(
                    Command.shell(
                        "# architecture and zstd\nuname -m && { command -v zstd || :; }")),
                ImageState::of);
    if (KeptDockerfile.appliesTo(spec)) {
      return images.and(
          KeptDockerfile.probe(spec),
          (state, text) ->
              state instanceof ImageState.Images found
                  ? new ImageState.Images(
                      found.images(), found.architecture(), "", text, found.hasZstd())
                  : state);
    }
    return spec.hostDirectory()
        .filter(_ -> spec.forceSource())
        .map(directory ->
            images.and(
                Probe.output(Command.shell(DIGEST, directory)),
                (state, digest) ->
                    state instanceof ImageState.Images found
                        ? new ImageState.Images(
                            found.images(), found.architecture(), digest.split(" ")[0])
                        : state))
        .orElse(images);
  }

  @Override
  public ClusterPlan<ImageState> plan(
      Map<HostName, ImageSpec> specs, Map<HostName, ImageState> states) {
    Map<HostName, ImageState.Images> found = new TreeMap<>();
    SortedMap<HostName, DockerInspection> unavailable = new TreeMap<>();
    states.forEach((host, state) -> {
      switch (state) {
        case ImageState.Images images -> found.put(host, images);
        case ImageState.Unavailable(DockerInspection why) -> unavailable.put(host, why);
      }
    });
    if (!unavailable.isEmpty()) {
      return new ClusterPlan.Blocked<>(DockerInspection.explain(unavailable), true);
    }
    if (specs.values().stream().distinct().count() > 1) {
      return new ClusterPlan.Blocked<>(hostsDiffer(), false);
    }
    ImageSpec spec = specs.values().iterator().next();
    return new ImagePlanner(spec, found).plan();
  }

  @Override
  public List<Diagnostic> warnings(
      Map<HostName, ImageSpec> specs, Map<HostName, ImageState> states) {
    ImageSpec spec = specs.values().iterator().next();
    if (!spec.treatsDifference(ImageSpec.Difference.WARN)) {
      return List.of();
    }
    Map<HostName, ImageState.Images> found = new TreeMap<>();
    states.forEach((host, state) -> {
      if (state instanceof ImageState.Images images) {
        found.put(host, images);
      }
    });
    return new ImagePlanner(spec, found).difference().stream().toList();
  }

  @Override
  public List<Creation> creations(ImageSpec spec, ImageState state) {
    if (spec.loadPath().isEmpty() || !(state instanceof ImageState.Images found)) {
      return List.of();
    }
    return List.of(
        Creation.of(
                "The image %s exists already".formatted(spec.image()),
                found.at(spec.image()).isPresent(),
                "Give the new image another tag, or apply the task once with \"state: absent\".")
            .with("load_path", spec.loadPath(), Creation.Found.UNKNOWN));
  }

  private static Diagnostic hostsDiffer() {
    return Diagnostic.error(
        "Hosts declare different images",
        "The arguments of this task differ between hosts, so there is no single image to create."
            + " Remove what differs from the template and the arguments, or write a play for each"
            + " group of hosts.");
  }

  @Override
  public SortedMap<HostName, Diagnostic> obstacles(
      Map<HostName, ImageSpec> specs, Map<HostName, ImageState> states) {
    return BlockedByHosts.among(
        states,
        state ->
            state instanceof ImageState.Unavailable(DockerInspection why)
                ? Optional.of(DockerInspection.explain(why))
                : Optional.empty());
  }

  @Override
  public int rounds(int hosts) {
    return 1;
  }

  @Override
  public Map<String, Value> result(HostName host, ImageSpec spec, ImageState state) {
    return state instanceof ImageState.Images images && images.at(spec.image()).isPresent()
        ? Map.of(
            "image",
            Value.map(
                Map.of(
                    "Id", Value.text(images.at(spec.image()).get().id()),
                    "RepoTags", Value.texts(spec.names()))))
        : Map.of();
  }

  @Override
  public List<Resource> observed(ImageSpec spec) {
    return Stream.concat(spec.baseImages().stream(), spec.names().stream())
        .map(HostInputs::image)
        .toList();
  }

  @Override
  public List<RemotePath> inputs(ImageSpec spec) {
    return spec
        .hostDirectory()
        .filter(path -> spec.forceSource() && path.startsWith("/"))
        .map(RemotePath::of)
        .stream()
        .toList();
  }

  @Override
  public Footprint outputs(ImageSpec spec) {
    return Footprint.NONE.with(
        spec.names().stream().map(name -> ResourceUse.of(HostInputs.image(name), spec.state())));
  }
}
