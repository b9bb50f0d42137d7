package dev.plumb.builtin.docker.image;

import dev.plumb.builtin.docker.DockerClient;
import dev.plumb.builtin.docker.ImageName;
import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.FileProblems;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.FetchesNewest;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Builds an image from a directory of the host. */
public final class DockerImageBuildModule
    implements TaskModule<DockerImageBuildModule.Spec, DockerImageBuildModule.State> {

  /** When to build an image that exists. */
  enum Rebuild {
    NEVER,
    ALWAYS
  }

  record Spec(
      @Arg(doc = "The image, with or without a tag.", example = "app") ImageName name,
      @Arg(doc = "The tag, if the name has none.", example = "'1.2'", defaultValue = "latest")
          String tag,
      @Arg(doc = "The directory on the host to build from.", example = "/srv/app") RemotePath path,
      @Arg(
              doc = "The Dockerfile, relative to the directory.",
              example = "Dockerfile.prod",
              defaultValue = "Dockerfile")
          String dockerfile,
      @Arg(
              doc =
                  "What happens if the image exists: never keeps it; always builds in each run,"
                      + " which counts as changed if the image is another one.",
              example = "always",
              defaultValue = "never")
          Rebuild rebuild,
      @Arg(
              doc =
                  "Build arguments. docker reads them from its environment. It records arguments of"
                      + " the last stage in the image's history.",
              example = "{VERSION: '1.2'}")
          Map<String, String> args,
      @Arg(doc = "Whether to pull newer base images first.") boolean pull,
      @Arg(doc = "Whether to build without docker's cache.") boolean nocache,
      @Arg(doc = "Images whose layers can be used.", example = "[app:old]")
          List<ImageName> cacheFrom,
      @Arg(doc = "The stage to build. Default: the last one.", example = "production")
          Optional<String> target,
      @Arg(doc = "The network of RUN instructions.", example = "host") Optional<String> network,
      @Arg(doc = "Additional lines of /etc/hosts during the build.", example = "{db: 10.0.0.2}")
          Map<String, String> etcHosts,
      @Arg(doc = "The size of /dev/shm during the build.", example = "128m")
          Optional<String> shmSize,
      @Arg(doc = "The platforms to build for.", example = "[linux/arm64]") List<String> platform,
      @Arg(doc = "Labels of the image.", example = "{team: web}") Map<String, String> labels,
      DockerClient client)
      implements DockerClient.Owner, FetchesNewest {

    Spec {
      ImageName.checkTag(tag);
      ImageBuild.checkNames(args.keySet());
    }

    ImageName image() {
      return name.withTag(tag);
    }

    RemotePath file() {
      return RemotePath.of(
          dockerfile.startsWith("/") ? dockerfile : path.value() + "/" + dockerfile);
    }

    private Step.Run build() {
      CommandBuilder build =
          new CommandBuilder("docker", "build", "--tag", image().value(), "--file", file().value())
              .addIf(pull, "--pull")
              .addIf(nocache, "--no-cache")
              .option("--target", target)
              .option("--network", network)
              .option("--shm-size", shmSize);
      cacheFrom.forEach(image -> build.add("--cache-from", image.value()));
      if (!platform.isEmpty()) {
        build.add("--platform", String.join(",", platform));
      }
      new TreeMap<>(etcHosts).forEach((host, to) -> build.add("--add-host", host + ":" + to));
      new TreeMap<>(labels).forEach((key, value) -> build.add("--label", key + "=" + value));
      // Without a value, docker reads it from its environment, which process lists do not show.
      new TreeMap<>(args).keySet().forEach(name -> build.add("--build-arg", name));
      return new Step.Run(build.add("--", path.value()).build().withEnvironment(args));
    }
  }

  /** The image, and the Dockerfile to build it from. */
  record State(OneImage image, FileEntry dockerfile) {}

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
            "docker_image_build", Spec.class, "Builds a docker image from a directory of the host.")
        .with(ModuleTrait.COMPARES_STATES);
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(
            ResourceUse.of(Resource.of("image", spec.name() + ":" + spec.tag()), true)
                .with("arguments", spec))
        .readsTree(spec.path());
  }

  /** The name may have a tag of its own. */
  @Override
  public Footprint footprint(Spec spec, State found) {
    return footprint(spec)
        .manages(Resource.of("image", spec.name().withTag(spec.tag()).value()), Presence.PRESENT);
  }

  @Override
  public Probe<State> probe(Spec spec) {
    return Probe.combine(
        OneImage.probe(spec.image()),
        FileEntry.probeFollowingLinks(spec.file().value()),
        State::new);
  }

  @Override
  public Plan<State> plan(Spec spec, State state) {
    return state
        .image()
        .plan(found -> {
          if (found.id().isPresent() && spec.rebuild() == Rebuild.NEVER) {
            return Plan.inSync();
          }
          if (!(state.dockerfile() instanceof FileEntry.Regular)) {
            return Plan.blocked(
                FileProblems.missingFile(spec.file(), "docker needs it to build the image."));
          }
          return new Plan.Action<>(
              List.of(
                  Change.of(
                      "image",
                      found.id().isPresent() ? "present" : "absent",
                      "built",
                      spec.build())),
              found.id().isPresent() ? Plan.CheckVerdict.UNKNOWN : Plan.CheckVerdict.DUE);
        })
        .map(image -> new State(image, state.dockerfile()));
  }

  @Override
  public Map<String, Value> result(Spec spec, State state, List<Exec> ran) {
    Map<String, Value> result = new LinkedHashMap<>(state.image().result(spec.image()));
    if (!ran.isEmpty()) {
      result.put("command", Value.texts(spec.build().command().words().stream().skip(1).toList()));
    }
    return result;
  }
}
