package dev.plumb.builtin.cluster.weave;

import dev.plumb.builtin.cluster.weave.WeaveState.DockerUnavailable;
import dev.plumb.builtin.cluster.weave.WeaveState.Down;
import dev.plumb.builtin.cluster.weave.WeaveState.NoProgram;
import dev.plumb.builtin.cluster.weave.WeaveState.Router;
import dev.plumb.builtin.cluster.weave.WeaveState.Silent;
import dev.plumb.builtin.cluster.weave.WeaveState.VersionChange;
import dev.plumb.host.docker.DockerInspection;
import dev.plumb.host.text.JsonView;
import dev.plumb.module.Presence;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.Secret;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Queries the router. */
final class WeaveProbe {

  private static final ShellScript SCRIPT = ShellScript.of(WeaveProbe.class, "weave-probe.sh");

  private WeaveProbe() {}

  static Probe<WeaveState> of(WeaveSpec spec) {
    // Each command starts a container, which takes long on a busy host.
    long seconds = Math.max(60, spec.timeout().toSeconds());
    String state = spec.state() == Presence.ABSENT ? "absent" : "present";
    return Probe.of(
        SCRIPT
            .command(spec.weave().value(), Long.toString(seconds), state)
            .withTimeout(Duration.ofSeconds(4 * seconds))
            .withInput(input(spec)),
        WeaveProbe::read);
  }

  static Bytes input(WeaveSpec spec) {
    return Bytes.utf8(spec.password().map(Secret::reveal).orElse("") + "\n");
  }

  static Reading<WeaveState> read(Exec.Exited ended) {
    String[] sections = ended.out().split("(?m)^=== report\n", 2);
    List<String> lines = sections[0].strip().lines().toList();
    if (lines.contains("no program")) {
      return Reading.of(new NoProgram());
    }
    Optional<DockerInspection> unavailability = DockerInspection.unavailability(ended);
    if (unavailability.isPresent()) {
      return Reading.of(new DockerUnavailable(unavailability.get()));
    }
    List<String> containers = lines.stream().filter(line -> line.startsWith("/")).toList();
    if (!containers.contains("/weave true")) {
      boolean answered =
          ended.err().lines().allMatch(line -> line.matches("(?i).*no such (object|container).*"));
      return answered && !(containers.isEmpty() && ended.err().isEmpty())
          ? Reading.of(new Down(parts(lines)))
          : Reading.unreadable("docker did not list weave's containers: " + ended.err().strip());
    }
    if (lines.contains("no answer")) {
      return Reading.of(new Silent(addressesOfContainers(lines)));
    }
    Optional<JsonView> report =
        sections.length > 1 ? JsonView.parseObject(sections[1]) : Optional.empty();
    if (report.isEmpty()) {
      return Reading.unreadable(
          "weave gave no report of its router. Output:\n    "
              + (ended.out() + ended.err()).strip());
    }
    JsonView router = report.get().object("Router");
    JsonView addresses = report.get().object("IPAM");
    String version = report.get().text("Version");
    // Since Weave 2, the plugin and the proxy are parts of the router.
    boolean oneContainer =
        version.matches("[2-9]\\..*")
            || !report.get().object("Plugin").text("DriverName").isEmpty();
    return Reading.of(
        new Router(
            router.text("NickName"),
            lines.contains("password right"),
            router.isTrue("PeerDiscovery"),
            addresses.text("Range"),
            addresses.text("DefaultSubnet"),
            new TreeSet<>(router.texts("TrustedSubnets")),
            WeaveSpec.withoutPort(router.texts("Targets")),
            lines.stream().anyMatch(line -> line.matches("weave:expose \\S+ \\S+/\\d+.*")),
            addressesOfContainers(lines),
            oneContainer || containers.contains("/weaveplugin true"),
            oneContainer || containers.contains("/weaveproxy true"),
            lines.contains("checks for updates"),
            lines.stream()
                .filter(line -> line.startsWith("version "))
                .map(line -> line.substring("version ".length()))
                .filter(installed -> !installed.equals(version))
                .map(installed -> new VersionChange(version, installed))
                .findFirst()));
  }

  /** Counts in the output of "weave ps". The router's own count includes leaked addresses. */
  private static int addressesOfContainers(List<String> lines) {
    return lines.stream()
        .filter(line -> line.matches("[0-9a-f]{12} \\S+ .*"))
        .mapToInt(line -> line.strip().split(" +", -1).length - 2)
        .sum();
  }

  /** Returns the containers and links that exist. */
  private static Set<String> parts(List<String> lines) {
    return lines.stream()
        .filter(line -> line.startsWith("/") || line.startsWith("link "))
        .map(line -> line.replaceFirst("^/(\\S+) .*", "$1"))
        .collect(Collectors.toSet());
  }
}
