package dev.plumb.builtin.docker.image;

import dev.plumb.module.internal.ConcurrentSteps;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.remote.StreamSource;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The steps that create, copy and remove images. */
final class ImageSteps {

  private static final ShellScript BUILD =
      ShellScript.of(ImageSteps.class, "image-build.sh").with("$MARK", ImageFingerprint.BASE);

  private static final ShellScript IMPORT = ShellScript.of(ImageSteps.class, "image-import.sh");

  private static final ShellScript SAVE = ShellScript.of(ImageSteps.class, "image-save.sh");

  private ImageSteps() {}

  static Step build(ImageSpec spec, ImageBuild how, Map<String, String> marks) {
    List<String> words = new ArrayList<>();
    List<String> bases = spec.baseImages();
    words.add(Integer.toString(bases.size()));
    words.add(Boolean.toString(how.pull()));
    words.addAll(bases);
    words.addAll(options(spec, how, how.dockerfileName(), marks));
    return new Step.Pipe(
        BUILD.command(words.toArray(String[]::new)).withEnvironment(how.args()),
        new StreamSource.Archive(how.archive()));
  }

  static Step buildOnHost(ImageSpec spec, ImageBuild how, Map<String, String> marks) {
    String directory = how.hostDirectory().orElseThrow();
    String file =
        how.dockerfile().startsWith("/") ? how.dockerfile() : directory + "/" + how.dockerfile();
    return new Step.Run(
        new CommandBuilder("docker", "build")
            .add(options(spec, how, file, marks).toArray(String[]::new))
            .addIf(how.pull(), "--pull")
            .add("--", directory)
            .build()
            .withEnvironment(how.args()));
  }

  private static List<String> options(
      ImageSpec spec, ImageBuild how, String file, Map<String, String> marks) {
    List<String> words = new ArrayList<>();
    words.addAll(List.of("--tag", spec.image(), "--file", file, "--force-rm"));
    how.target().ifPresent(target -> words.addAll(List.of("--target", target)));
    how.network().ifPresent(network -> words.addAll(List.of("--network", network)));
    if (how.nocache()) {
      words.add("--no-cache");
    }
    words.addAll(how.environmentOptions());
    labels(marks, words);
    labels(how.labels(), words);
    // Without a value, docker reads it from its environment, which process lists do not show.
    new TreeMap<>(how.args()).keySet().forEach(name -> words.addAll(List.of("--build-arg", name)));
    return words;
  }

  private static void labels(Map<String, String> labels, List<String> words) {
    new TreeMap<>(labels)
        .forEach((name, value) -> words.addAll(List.of("--label", name + "=" + value)));
  }

  static Step importFrom(ImageSpec spec, RemotePath path, Map<String, String> marks) {
    List<String> words =
        new ArrayList<>(List.of(path.value(), spec.image(), excludePatterns(spec)));
    marks.forEach(
        (name, value) -> words.addAll(List.of("--change", "LABEL " + name + "=" + value)));
    spec.importChanges().forEach(change -> words.addAll(List.of("--change", change)));
    return new Step.Run(IMPORT.command(words.toArray(String[]::new)));
  }

  private static String excludePatterns(ImageSpec spec) {
    StringBuilder patterns = new StringBuilder();
    spec.importExclude()
        .forEach(out -> patterns.append("./").append(out.replaceFirst("^/+", "")).append('\n'));
    return patterns.toString();
  }

  static Step load(RemotePath path) {
    return Step.run("docker", "load", "--input", path.value());
  }

  static Step pull(String image, Optional<String> platform) {
    return ConcurrentSteps.run(
        new CommandBuilder("docker", "pull")
            .option("--platform", platform)
            .add("--", image)
            .build());
  }

  /**
   * Copies the image from another host. A truncated stream has no manifest, so nothing is loaded.
   *
   * @param held ids of images that both hosts have, whose layers are not copied
   * @param zstd whether both hosts have it; it takes a third of gzip's time
   */
  static Step transfer(String image, HostName from, List<String> held, boolean zstd) {
    List<String> words = new ArrayList<>(List.of(image));
    words.addAll(held);
    return ConcurrentSteps.pipe(
        zstd
            ? Command.shell("# docker load with zstd\nzstd -d | docker load")
            : Command.of("docker", "load"),
        from,
        SAVE.with("COMPRESS", zstd ? "zstd" : "gzip").command(words.toArray(String[]::new)));
  }

  static Step tag(String image, String name) {
    return Step.run("docker", "tag", image, name);
  }

  static Step remove(List<String> names, boolean force) {
    List<String> words = new ArrayList<>(List.of("docker", "rmi"));
    if (force) {
      words.add("--force");
    }
    words.add("--");
    words.addAll(names);
    return new Step.Run(Command.of(words));
  }
}
