package dev.plumb.builtin.docker.image;

import dev.plumb.builtin.docker.DockerClient;
import dev.plumb.builtin.docker.ImageName;
import dev.plumb.change.Change;
import dev.plumb.change.Plan;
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
import dev.plumb.state.Probe;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Pulls an image from its registry, on each host. */
public final class DockerImagePullModule
    implements TaskModule<DockerImagePullModule.Spec, OneImage> {

  /** When to pull. */
  enum Pull {
    ALWAYS,
    NOT_PRESENT
  }

  record Spec(
      @Arg(doc = "The image, with or without a tag.", example = "registry:5000/app") ImageName name,
      @Arg(doc = "The tag, if the name has none.", example = "'1.2'", defaultValue = "latest")
          String tag,
      @Arg(
              doc =
                  "always: in each run, which counts as changed if there was a newer image; a check"
                      + " pulls nothing. not_present: if the host lacks the image.",
              example = "not_present",
              defaultValue = "always")
          Pull pull,
      @Arg(
              doc = "The platform of the image. Default: the host's platform.",
              example = "linux/arm64/v8")
          Optional<String> platform,
      DockerClient.Unused unused,
      DockerClient client)
      implements DockerClient.Owner, FetchesNewest {

    Spec {
      ImageName.checkTag(tag);
      if (!platform.orElse("linux").matches("[a-z0-9]+(/[a-z0-9_]+(/\\w+)?)?")) {
        throw new IllegalArgumentException(
            "must have a \"platform\" such as linux/arm64, but was given \""
                + platform.get()
                + "\"");
      }
    }

    ImageName image() {
      return name.withTag(tag);
    }

    boolean isOnPlatform(String found) {
      return platform.isEmpty()
          || found.equals(platform.get())
          || (found + "/").contains("/" + platform.get() + "/")
          || found.startsWith(platform.get() + "/");
    }
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("docker_image_pull", Spec.class, "Pulls a docker image from its registry.")
        .with(ModuleTrait.COMPARES_STATES);
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE.with(
        ResourceUse.of(Resource.of("image", spec.name() + ":" + spec.tag()), true)
            .with("platform", spec.platform()));
  }

  /** The name may have a tag of its own. */
  @Override
  public Footprint footprint(Spec spec, OneImage found) {
    return footprint(spec)
        .manages(Resource.of("image", spec.name().withTag(spec.tag()).value()), Presence.PRESENT);
  }

  @Override
  public Probe<OneImage> probe(Spec spec) {
    return OneImage.probe(spec.image());
  }

  @Override
  public Plan<OneImage> plan(Spec spec, OneImage image) {
    return image.plan(found -> plan(spec, found));
  }

  private static Plan<OneImage> plan(Spec spec, OneImage.Found found) {
    boolean present = found.id().isPresent() && spec.isOnPlatform(found.platform());
    if (present && spec.pull() == Pull.NOT_PRESENT) {
      return Plan.inSync();
    }
    return new Plan.Action<>(
        List.of(
            Change.of(
                "image",
                found.id().isEmpty() ? "absent" : present ? "present" : found.platform(),
                present ? "newest" : "pulled",
                new CommandBuilder("docker", "pull")
                    .option("--platform", spec.platform())
                    .add("--", spec.image().value())
                    .step())),
        present ? Plan.CheckVerdict.UNKNOWN : Plan.CheckVerdict.DUE);
  }

  @Override
  public Map<String, Value> result(Spec spec, OneImage image, List<Exec> ran) {
    return image.result(spec.image());
  }
}
