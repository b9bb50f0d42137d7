package dev.plumb.builtin.cluster.preflight;

import dev.plumb.builtin.cluster.preflight.HostNetwork.Link;
import dev.plumb.builtin.cluster.preflight.ObservedHost.PortHolder;
import dev.plumb.builtin.cluster.preflight.PreflightSpec.Creation;
import dev.plumb.builtin.cluster.preflight.PreflightSpec.Download;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.IpNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Probes everything with one script. */
final class PreflightProbe {

  private static final ShellScript SCRIPT =
      ShellScript.of(PreflightProbe.class, "preflight-probe.sh");

  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private PreflightProbe() {}

  static Probe<ObservedHost> of(PreflightSpec spec) {
    List<String> words = new ArrayList<>();
    spec.ports().keySet().forEach(port -> words.addAll(List.of("port", port)));
    spec.packages().keySet().forEach(name -> words.addAll(List.of("package", name)));
    spec.kernel().forEach(name -> words.addAll(List.of("kernel", name)));
    spec.space().keySet().forEach(folder -> words.addAll(List.of("space", folder)));
    spec.conflicts().forEach(name -> words.addAll(List.of("conflict", name)));
    spec.sysctl().keySet().forEach(name -> words.addAll(List.of("sysctl", name)));
    if (spec.packetFilter()) {
      words.add("filters");
    }
    spec.downloads().forEach(file -> words.addAll(words("download", file)));
    spec.fetches().forEach(file -> words.addAll(words("fetch", file)));
    spec.installs().forEach(name -> words.addAll(List.of("program", name)));
    Stream.concat(spec.pulls().stream(), spec.creates().stream().map(Creation::image))
        .distinct()
        .forEach(name -> words.addAll(List.of("image", name)));
    spec.clusterFiles().forEach(path -> words.addAll(List.of("mark", path.value())));
    if (!spec.groups().isEmpty() || !spec.serves().isEmpty() || !spec.ranges().isEmpty()) {
      words.add("network");
    }
    return Probe.of(
        SCRIPT.command(words.toArray(String[]::new)).withTimeout(TIMEOUT).concurrent(),
        PreflightProbe::read);
  }

  private static List<String> words(String keyword, Download file) {
    return List.of(
        keyword,
        file.url(),
        file.dest().value(),
        file.checksum().orElse(""),
        file.holds().orElse(""));
  }

  static Reading<ObservedHost> read(Exec.Exited ended) {
    if (!ended.succeeded()) {
      return Reading.unreadable("The host could not be probed:\n    " + ended.err().strip());
    }
    Map<String, String> one = new TreeMap<>();
    Set<String> addresses = new TreeSet<>();
    List<PortHolder> ports = new ArrayList<>();
    Map<String, String> packages = new TreeMap<>();
    Set<String> lacks = new TreeSet<>();
    Map<String, Long> space = new TreeMap<>();
    Map<String, String> unreachable = new TreeMap<>();
    List<String> conflicts = new ArrayList<>();
    Map<String, String> sysctl = new TreeMap<>();
    List<String> filters = new ArrayList<>();
    List<Link> links = new ArrayList<>();
    Set<String> listening = new TreeSet<>();
    List<IpNetwork> admitted = new ArrayList<>();
    Set<String> missing = new TreeSet<>();
    for (String line : ended.out().lines().toList()) {
      String[] words = line.split(" ", 3);
      String word = words.length > 1 ? words[1] : "";
      String rest = words.length > 2 ? words[2].strip() : "";
      switch (words[0]) {
        case "address" -> addresses.add(word);
        case "port" -> ports.add(parseHolder(word, rest));
        case "package" -> packages.put(word, rest);
        case "lacks" -> lacks.add(word);
        case "space" -> space.put(word, rest.matches("\\d+") ? Long.parseLong(rest) / 1024 : -1L);
        case "unreachable" -> unreachable.put(word, rest);
        case "conflict" -> conflicts.add(word);
        case "sysctl" -> sysctl.put(word, rest);
        case "filter" -> filters.add(rest);
        case "link" -> RangeChecks.parse(rest).ifPresent(at -> links.add(new Link(word, at)));
        case "listens" -> listening.add(word);
        case "admits" -> RangeChecks.parse(word).ifPresent(admitted::add);
        case "missing" -> missing.add(word + " " + rest);
        default -> one.put(words[0], word);
      }
    }
    return HostClock.read(one.getOrDefault("clock", ""), false)
        .map(clock ->
            new ObservedHost(
                one.getOrDefault("hostname", ""),
                clock,
                addresses,
                ports,
                packages,
                lacks,
                space,
                unreachable,
                new HostSystem(
                    one.getOrDefault("distribution", ""),
                    one.getOrDefault("release", ""),
                    one.getOrDefault("architecture", ""),
                    conflicts,
                    sysctl,
                    filters),
                new HostNetwork(links, listening, admitted),
                missing,
                one.containsKey("marked"),
                AccessResults.NONE));
  }

  private static PortHolder parseHolder(String port, String rest) {
    String[] words = rest.split(" ", 3);
    boolean known = words.length > 1 && !words[0].equals("-");
    return new PortHolder(
        port,
        known ? words[0] : "",
        known ? words[1] : "",
        known && words.length > 2 ? words[2] : "");
  }
}
