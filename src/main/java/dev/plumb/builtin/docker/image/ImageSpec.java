package dev.plumb.builtin.docker.image;

import dev.plumb.builtin.docker.DockerClient;
import dev.plumb.builtin.docker.ImageName;
import dev.plumb.diagnostic.Unsupported;
import dev.plumb.module.Arg;
import dev.plumb.module.ManagedPart;
import dev.plumb.module.Presence;
import dev.plumb.module.internal.Creation;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The arguments of module {@code docker_image}. */
record ImageSpec(
    @Arg(doc = "The name of the image, with or without a tag.", example = "app") ImageName name,
    @Arg(doc = "The tag, if the name has none.", example = "'1.2'", defaultValue = "latest")
        String tag,
    @Arg(
            doc = "present: the image exists. absent: none of its names exists.",
            example = "present",
            defaultValue = "present")
        Presence state,
    @Arg(
            doc =
                "The source of the image. build, import and load run on one host, and the others"
                    + " copy the image from there; pull runs on each host; local only checks.",
            example = "pull")
        Optional<Source> source,
    @Arg(doc = "For source: build. The build.", example = "{path: app}") Optional<ImageBuild> build,
    @Arg(
            doc =
                "For source: import. A tar file on the host, or a directory with a root file"
                    + " system, without file systems mounted in it. Imported again only when these"
                    + " arguments change.",
            example = "/srv/rootfs.tar")
        Optional<RemotePath> importPath,
    @Arg(
            doc = "Paths below the directory to exclude, with wildcards.",
            example = "[/root/.ssh, '/var/log/*']")
        List<String> importExclude,
    @Arg(
            doc = "Dockerfile instructions to apply to the imported image.",
            example = "['CMD [\"/bin/bash\"]']")
        List<String> importChanges,
    @Arg(
            doc =
                "For source: load. A file on the host, written by docker save, with this image."
                    + Creation.DOC,
            example = "/srv/app.tar")
        Optional<RemotePath> loadPath,
    @Arg(
            doc = "Additional names of the image. They are moved from other images.",
            example = "[app:stable, registry:5000/app:1.2]",
            aliases = "tags")
        List<ImageName> repository,
    @Arg(doc = "For state: absent. Whether to remove it even if stopped containers use it.")
        boolean forceAbsent,
    @Arg(
            doc =
                "Whether a context on the host is built again when its files have changed. Other builds and imports always follow their sources.")
        boolean forceSource,
    @Arg(
            doc =
                "Whether to move an additional name that another image has (default: true; in Ansible content, false).",
            example = "false",
            ansibleDefault = "false")
        Optional<Boolean> forceTag,
    @Arg(
            doc = "For source: pull. The platform of a missing image.",
            example = "{platform: linux/arm64}")
        Optional<Pull> pull,
    @Arg(
            doc =
                "For source: pull. What to do if hosts of one architecture have different images of this name. With copy, each host gets the image that most of them have, also in place of a pull (default: ignore).",
            example = "warn")
        Optional<Difference> whenHostsDiffer,
    DockerClient.Unused unused,
    DockerClient client)
    implements DockerClient.Owner, ManagedPart.Source, StatesEffects {

  /** The argument {@code pull}. */
  record Pull(@Arg(doc = "The platform.", example = "linux/arm64") Optional<String> platform) {}

  enum Difference {
    IGNORE,
    WARN,
    COPY
  }

  enum Source {
    BUILD,
    PULL,
    IMPORT,
    LOAD,
    LOCAL
  }

  ImageSpec {
    ImageName.checkTag(tag);
    if (state == Presence.PRESENT) {
      Source from =
          source.orElseThrow(() ->
              new IllegalArgumentException(
                  "must have a \"source\": build, pull, import, load or local"));
      require(from == Source.BUILD, build.isPresent(), "build");
      require(from == Source.IMPORT, importPath.isPresent(), "import_path");
      require(from == Source.LOAD, loadPath.isPresent(), "load_path");
      if (forceSource && (from == Source.PULL || from == Source.LOAD)) {
        throw Unsupported.limit(
            "\"force_source\" with pull or load; the module docker_image_pull gets the newest version in each run");
      }
      if (name.value().contains("@") && from != Source.PULL && from != Source.LOCAL) {
        throw new IllegalArgumentException(
            "must have a \"name\" without a digest, which only images from a registry have");
      }
    }
    build.filter(how -> how.hostDirectory().isEmpty()).ifPresent(ImageBuild::dockerfileText);
  }

  private static void require(boolean wanted, boolean given, String arg) {
    if (wanted != given) {
      throw new IllegalArgumentException(
          "must have \"" + arg + "\" with the source that it belongs to, and only then");
    }
  }

  /** Returns the image's own name with its tag. */
  String image() {
    return name.withTag(tag).value();
  }

  /** Returns the additional names with tags. */
  List<String> additionalNames() {
    return repository.stream()
        .map(other -> other.withTag(tag).value())
        .filter(other -> !other.equals(image()))
        .distinct()
        .toList();
  }

  List<String> names() {
    return Stream.concat(Stream.of(image()), additionalNames().stream()).toList();
  }

  /** Returns whether a pulled tag is handled so. A name with a digest cannot differ. */
  boolean treatsDifference(Difference how) {
    return state == Presence.PRESENT
        && source.equals(Optional.of(Source.PULL))
        && whenHostsDiffer.equals(Optional.of(how))
        && !name.value().contains("@");
  }

  Optional<String> hostDirectory() {
    return build.filter(_ -> state == Presence.PRESENT).flatMap(ImageBuild::hostDirectory);
  }

  /** Returns the base images of the build. */
  List<String> baseImages() {
    return build
        .filter(how -> state == Presence.PRESENT && how.hostDirectory().isEmpty())
        .map(how -> DockerfileParser.bases(how.dockerfileText(), how.args()))
        .orElse(List.of());
  }

  /** Returns the names of all images to inspect. */
  List<String> inspectedNames() {
    LinkedHashSet<String> all = new LinkedHashSet<>(names());
    all.addAll(baseImages());
    return new ArrayList<>(all);
  }

  @Override
  public List<ManagedPart> managed() {
    return List.of(ManagedPart.whole("image", name + ":" + tag));
  }

  @Override
  public void stateEffects(StatedEffects effects) {
    effects.removesIf(state == Presence.ABSENT, "image " + image());
  }
}
