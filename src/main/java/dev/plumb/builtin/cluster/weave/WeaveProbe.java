package dev.plumb.builtin.cluster.weave;

import dev.plumb.builtin.cluster.weave.WeaveState.DockerUnavailable;
import dev.plumb.builtin.cluster.weave.WeaveState.Down;
import dev.plumb.builtin.cluster.weave.WeaveState.NoProgram;
import dev.plumb.builtin.cluster.weave.WeaveState.Router;
import dev.plumb.host.docker.DockerInspection;
import dev.plumb.host.text.JsonView;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.Secret;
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
    return Probe.of(SCRIPT.command(spec.weave().value()).withInput(input(spec)), WeaveProbe::read);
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
    Optional<JsonView> report =
        sections.length > 1 ? JsonView.parseObject(sections[1]) : Optional.empty();
    if (report.isEmpty()) {
      return Reading.unreadable(
          "weave gave no report of its router. Output:\n    "
              + (ended.out() + ended.err()).strip());
    }
    JsonView router = report.get().object("Router");
    JsonView addresses = report.get().object("IPAM");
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
            (int) addresses.number("ActiveIPs"),
            containers.contains("/weaveplugin true"),
            containers.contains("/weaveproxy true"),
            lines.contains("checks for updates")));
  }

  /** Returns the containers and links that exist. */
  private static Set<String> parts(List<String> lines) {
    return lines.stream()
        .filter(line -> line.startsWith("/") || line.startsWith("link "))
        .map(line -> line.replaceFirst("^/(\\S+) .*", "$1"))
        .collect(Collectors.toSet());
  }
}
