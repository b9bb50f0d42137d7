package dev.plumb.builtin.docker.compose;

import dev.plumb.builtin.docker.DockerClient;
import dev.plumb.module.Arg;
import dev.plumb.module.internal.FetchesNewest;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** What module {@code docker_compose_v2} is asked for. */
record ComposeSpec(
    @Arg(doc = "The directory on the host with the project's files.", example = "/srv/web")
        Optional<RemotePath> projectSrc,
    @Arg(
            doc = "The name of the project (default: that in its files, or of its directory).",
            example = "web")
        Optional<String> projectName,
    @Arg(
            doc = "The files of the project, in project_src (default: those that compose finds).",
            example = "[compose.yml, production.yml]")
        List<String> files,
    @Arg(
            doc = "The project itself, instead of files.",
            example = "{services: {web: {image: 'nginx:1.27'}}}")
        Optional<Value.Entries> definition,
    @Arg(doc = "Files with environment variables for the project.", example = "[.env, web.env]")
        List<String> envFiles,
    @Arg(doc = "The profiles to enable.", example = "[debug]") List<String> profiles,
    @Arg(
            doc =
                "present: its containers run, with the settings of the files. stopped: they exist,"
                    + " but do not run. restarted: they are started or restarted. absent: containers"
                    + " and networks are removed.",
            example = "present",
            defaultValue = "present")
        State state,
    @Arg(doc = "The services to manage (default: all).", example = "[web]") List<String> services,
    @Arg(doc = "The number of containers of services.", example = "{web: 2}")
        Map<String, String> scale,
    @Arg(
            doc = "Whether to start the services that others need.",
            defaultValue = "true",
            example = "false")
        boolean dependencies,
    @Arg(
            doc = "When to pull images. policy: as declared in the files.",
            example = "always",
            defaultValue = "policy")
        ImagePolicy pull,
    @Arg(
            doc = "When to build images. policy: as declared in the files.",
            example = "always",
            defaultValue = "policy")
        ImagePolicy build,
    @Arg(
            doc = "When to replace containers. auto: when their settings differ.",
            example = "never",
            defaultValue = "auto")
        Recreate recreate,
    @Arg(doc = "Whether to replace the anonymous volumes of replaced containers.")
        boolean renewAnonVolumes,
    @Arg(doc = "Whether to remove containers of services that the files do not have.")
        boolean removeOrphans,
    @Arg(doc = "With state absent: the images to remove, all or local.", example = "local")
        Optional<Images> removeImages,
    @Arg(doc = "With state absent: whether to remove the project's volumes.") boolean removeVolumes,
    @Arg(doc = "The seconds that a container gets to stop.", example = "30")
        Optional<Integer> timeout,
    @Arg(doc = "Whether to wait until the containers run and are healthy.", aliases = "wait")
        boolean awaitStart,
    @Arg(doc = "The most seconds to wait.", example = "60") Optional<Integer> waitTimeout,
    @Arg(
            doc =
                "Whether to confirm the questions of compose 2.32 and newer, such as to replace a volume and lose its data.")
        boolean assumeYes,
    @Arg(doc = "Accepted for Ansible compatibility; ignored: compose reports missing files.")
        boolean checkFilesExisting,
    @Arg(
            doc =
                "With build always: whether only a change of the containers is a change (default: true).",
            example = "false")
        Optional<Boolean> ignoreBuildEvents,
    DockerClient client)
    implements DockerClient.Owner, FetchesNewest, StatesEffects {

  enum State {
    PRESENT,
    STOPPED,
    RESTARTED,
    ABSENT
  }

  enum ImagePolicy {
    POLICY,
    ALWAYS,
    MISSING,
    NEVER
  }

  enum Recreate {
    AUTO,
    ALWAYS,
    NEVER
  }

  enum Images {
    ALL,
    LOCAL
  }

  ComposeSpec {
    if (projectSrc.isPresent() == definition.isPresent()) {
      throw new IllegalArgumentException("needs either \"project_src\" or \"definition\"");
    }
    if (definition.isPresent() && projectName.isEmpty()) {
      throw new IllegalArgumentException("needs \"project_name\" with \"definition\"");
    }
    if (definition.isPresent() && !files.isEmpty()) {
      throw new IllegalArgumentException("takes \"files\" only with \"project_src\"");
    }
    if (build == ImagePolicy.MISSING) {
      throw new IllegalArgumentException("takes \"always\", \"never\" or \"policy\" as \"build\"");
    }
    scale.forEach((service, number) -> {
      if (!number.matches("\\d{1,4}")) {
        throw new IllegalArgumentException(
            "needs integers in \"scale\", but was given \"%s\" for %s".formatted(number, service));
      }
    });
  }

  /** Returns whether only compose itself can find out whether there are changes. */
  boolean alwaysActs() {
    return pull == ImagePolicy.ALWAYS || build == ImagePolicy.ALWAYS || recreate == Recreate.ALWAYS;
  }

  /** Returns the options of each command of compose, which select the project. */
  CommandBuilder project(CommandBuilder command) {
    projectSrc.ifPresent(folder -> command.add("--project-directory", folder.value()));
    projectName.ifPresent(name -> command.add("--project-name", name));
    files.forEach(file -> command.add("--file", inFolder(file)));
    if (definition.isPresent()) {
      command.add("--file", "-");
    }
    envFiles.forEach(file -> command.add("--env-file", inFolder(file)));
    profiles.forEach(profile -> command.add("--profile", profile));
    return command;
  }

  String inFolder(String file) {
    return file.startsWith("/") || projectSrc.isEmpty()
        ? file
        : projectSrc.get().child(file).value();
  }

  /** Returns the options and services of {@code compose up}. */
  List<String> up(boolean starts) {
    CommandBuilder up = new CommandBuilder("up", starts ? "--detach" : "--no-start");
    up.addIf(!dependencies, "--no-deps")
        .addIf(pull != ImagePolicy.POLICY, "--pull", pull.name().toLowerCase(Locale.ROOT))
        .addIf(build == ImagePolicy.ALWAYS, "--build")
        .addIf(build == ImagePolicy.NEVER, "--no-build")
        .addIf(recreate == Recreate.ALWAYS, "--force-recreate")
        .addIf(recreate == Recreate.NEVER, "--no-recreate")
        .addIf(assumeYes, "-y")
        .addIf(renewAnonVolumes, "--renew-anon-volumes")
        .addIf(removeOrphans, "--remove-orphans")
        .option("--timeout", timeout)
        .addIf(starts && awaitStart, "--wait");
    if (starts && awaitStart) {
      up.option("--wait-timeout", waitTimeout);
    }
    scale.forEach((service, number) -> up.add("--scale", service + "=" + number));
    return up.add("--").add(services.toArray(String[]::new)).build().words();
  }

  /** Returns the options of {@code compose down}. */
  List<String> down() {
    return new CommandBuilder("down")
        .addIf(removeOrphans, "--remove-orphans")
        .addIf(removeVolumes, "--volumes")
        .option("--rmi", removeImages.map(images -> images.name().toLowerCase(Locale.ROOT)))
        .option("--timeout", timeout)
        .build()
        .words();
  }

  @Override
  public void stateEffects(StatedEffects effects) {
    ComposeEffects.state(this, effects);
  }
}
