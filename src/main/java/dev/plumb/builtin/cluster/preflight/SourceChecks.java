package dev.plumb.builtin.cluster.preflight;

import dev.plumb.builtin.cluster.preflight.PreflightSpec.Creation;
import dev.plumb.builtin.cluster.preflight.PreflightSpec.Download;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.HostName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tests the sources of what the hosts lack: "apt -", "image NAME", "url URL", "digest URL" and
 * "input URL", which the creation of an image needs.
 */
final class SourceChecks {

  private static final ShellScript SCRIPT =
      ShellScript.of(SourceChecks.class, "preflight-sources.sh");

  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private static final String DOCKER_HUB = "registry-1.docker.io";

  private static final String CHECKSUM = "(md5|sha1|sha256|sha512):\\p{XDigit}+";

  private final Map<HostName, PreflightSpec> specs;
  private final SortedMap<HostName, ObservedHost> found;

  SourceChecks(Map<HostName, PreflightSpec> specs, Map<HostName, ObservedHost> found) {
    this.specs = specs;
    this.found = new TreeMap<>(found);
  }

  private PreflightSpec spec(HostName host) {
    return Objects.requireNonNull(specs.get(host));
  }

  /** Returns the probe for the errors of a host's sources. */
  Probe<Map<String, String>> probe(HostName host, ObservedHost is) {
    PreflightSpec spec = spec(host);
    List<String> words = new ArrayList<>();
    if (spec.installs().stream().anyMatch(name -> is.lacks("program", name))) {
      words.add("apt");
    }
    for (String image : spec.pulls()) {
      if (is.lacks("image", image)) {
        words.addAll(List.of("image", image));
        words.addAll(location(image));
      }
    }
    for (Download file : spec.fetches()) {
      if (is.lacks("file", file.url()) && !isReported(is, file.url())) {
        words.addAll(List.of("url", file.url()));
      }
    }
    for (Download file : spec.downloads().stream().distinct().toList()) {
      String checksum = file.checksum().orElse("").toLowerCase(Locale.ROOT);
      if (spec.checksums() && checksum.matches(CHECKSUM) && isFirstToNeed(host, file.url())) {
        words.addAll(List.of("digest", file.url(), checksum));
      }
    }
    for (Creation creation : spec.creates()) {
      // One host that has the image gives it to the others.
      if (is.lacks("image", creation.image())
          && creators(creation).values().stream()
              .allMatch(one -> one.lacks("image", creation.image()))
          && !isReported(is, creation.input())) {
        words.addAll(List.of("input", creation.input(), creation.lists().orElse("")));
      }
    }
    return words.isEmpty()
        ? Probe.constant(Map.of())
        : Probe.output(
                SCRIPT
                    .command(words.toArray(String[]::new))
                    // The URL of a proxy can have a password.
                    .withEnvironment(Map.of("PLUMB_DOCKER", spec.dockerSettings().orElse("")))
                    .withTimeout(TIMEOUT)
                    .unshared())
            .flatMap(SourceChecks::read);
  }

  private boolean isFirstToNeed(HostName host, String url) {
    return found.entrySet().stream()
        .filter(one -> one.getValue().lacks("download", url))
        .findFirst()
        .filter(first -> first.getKey().equals(host))
        .isPresent();
  }

  /** Returns whether a download from the same server has failed already. */
  private static boolean isReported(ObservedHost is, String url) {
    return url.startsWith("http")
        && is.unreachable().keySet().stream().anyMatch(other -> server(other).equals(server(url)));
  }

  private static String server(String url) {
    return url.replaceFirst("(://[^/]*).*", "$1");
  }

  private SortedMap<HostName, ObservedHost> creators(Creation creation) {
    SortedMap<HostName, ObservedHost> creators = new TreeMap<>(found);
    creators
        .keySet()
        .removeIf(host ->
            spec(host).creates().stream().noneMatch(one -> one.image().equals(creation.image())));
    return creators;
  }

  /** Returns the registry, the repository, and the tag or digest, by docker's rules for names. */
  static List<String> location(String image) {
    String name = image.replaceFirst("@.*", "");
    boolean tagged = name.lastIndexOf(':') > name.lastIndexOf('/');
    String tag = tagged ? name.substring(name.lastIndexOf(':') + 1) : "latest";
    String[] parts = (tagged ? name.substring(0, name.lastIndexOf(':')) : name).split("/", 2);
    boolean hasRegistry = parts.length == 2 && parts[0].matches("localhost|.*[.:].*");
    String repository = hasRegistry ? parts[1] : String.join("/", parts);
    boolean onHub = !hasRegistry || parts[0].matches("(index[.])?docker[.]io");
    return List.of(
        onHub ? DOCKER_HUB : parts[0],
        onHub && !repository.contains("/") ? "library/" + repository : repository,
        image.contains("@") ? image.substring(image.indexOf('@') + 1) : tag);
  }

  /** Each line has the kind and name of a source, a tab, and its error. */
  private static Reading<Map<String, String>> read(String output) {
    Map<String, String> errors = new TreeMap<>();
    for (String line : output.lines().toList()) {
      String[] parts = line.split("\t", 2);
      errors.put(
          parts[0],
          parts[1]
              .strip()
              .replaceAll(" after \\d+ (ms|milliseconds)", "")
              .replaceFirst("[.]$", ""));
    }
    return Reading.of(errors);
  }

  void report(PreflightFindings problems) {
    found.forEach((host, is) ->
        is.trials()
            .sources()
            .forEach((source, error) -> problems.add(host, describe(host, source, error))));
  }

  private String describe(HostName host, String source, String error) {
    String name = source.substring(source.indexOf(' ') + 1);
    return switch (source.substring(0, source.indexOf(' '))) {
      case "apt" ->
          "packages are needed, but \"apt-get update\" fails: %s. Correct apt's sources or its proxy."
              .formatted(error);
      case "image" ->
          ("the image %s is needed but cannot be pulled: %s. Correct its name, log in to its"
                  + " registry, or give dockerd a mirror or a proxy.")
              .formatted(name, error);
      case "url" ->
          "%s is needed but cannot be reached: %s. Make it reachable or set another URL."
              .formatted(name, error);
      case "digest" -> "%s %s. Correct the URL or its checksum.".formatted(name, error);
      default ->
          spec(host).creates().stream()
              .filter(creation -> creation.input().equals(name) && failsOnCreator(creation))
              .findFirst()
              .map(creation ->
                  "the image %s needs %s, which %s.".formatted(creation.image(), name, error))
              .orElse("");
    };
  }

  /** The first host creates an image, and the others copy it. */
  private boolean failsOnCreator(Creation creation) {
    return creators(creation)
        .firstEntry()
        .getValue()
        .trials()
        .sources()
        .containsKey("input " + creation.input());
  }
}
