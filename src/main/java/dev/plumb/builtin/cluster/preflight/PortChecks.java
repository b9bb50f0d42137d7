package dev.plumb.builtin.cluster.preflight;

import dev.plumb.builtin.cluster.preflight.PreflightSpec.Protocol;
import dev.plumb.builtin.cluster.preflight.PreflightSpec.Service;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Tests the ports between the hosts that have answered, without opening one.
 *
 * <p>A TCP port without a program answers with a reset, and a filter does not. A UDP port answers
 * by ICMP, which many filters drop. So the hosts send to one UDP port at a time, and each then
 * reads its kernel's count of datagrams to ports without a socket. Other traffic only raises that
 * count, so it can hide a filter but not feign one.
 */
final class PortChecks {

  private static final ShellScript SEND = ShellScript.of(PortChecks.class, "preflight-send.sh");
  private static final ShellScript COUNT = ShellScript.of(PortChecks.class, "preflight-count.sh");

  private static final int DATAGRAMS = 20;

  /** BIRD ends its session with a neighbour that connects again. */
  private static final int BGP = 179;

  private static final String REMEDY =
      "Let the hosts reach each other there, in the provider's firewall and on the hosts.";

  private record Way(HostName from, HostName to, String address, Protocol protocol, int port) {
    String target() {
      return address + " " + port;
    }
  }

  private final Map<HostName, PreflightSpec> specs;
  private final SortedMap<HostName, ObservedHost> found;
  private final Map<HostName, List<Way>> waysFrom = new TreeMap<>();
  private final Map<HostName, List<Way>> waysTo = new TreeMap<>();

  /** They follow from the specs, so a host that is lost meanwhile does not shift the rounds. */
  private final List<Integer> udpPorts;

  PortChecks(Map<HostName, PreflightSpec> specs, Map<HostName, ObservedHost> found) {
    this.specs = specs;
    this.found = new TreeMap<>(found);
    // The address of any other host may belong to a stranger.
    this.found
        .keySet()
        .removeIf(host -> !spec(host).address().map(is(host, found)::has).orElse(false));
    this.udpPorts =
        specs.values().stream()
            .flatMap(spec -> spec.serves().stream())
            .filter(service -> service.protocol() == Protocol.UDP)
            .map(Service::port)
            .distinct()
            .sorted()
            .toList();
    this.found.forEach((to, is) -> spec(to).serves().forEach(service -> addWays(to, is, service)));
  }

  private static ObservedHost is(HostName host, Map<HostName, ObservedHost> found) {
    return Objects.requireNonNull(found.get(host));
  }

  private PreflightSpec spec(HostName host) {
    return Objects.requireNonNull(specs.get(host));
  }

  private String address(HostName host) {
    return spec(host).address().orElseThrow();
  }

  private void addWays(HostName to, ObservedHost is, Service service) {
    String address = service.address().orElse(address(to));
    boolean testable =
        service.protocol() == Protocol.UDP
            ? !is.belongsToCluster(spec(to))
                && !is.network().listening().contains("udp/" + service.port())
            : service.port() != BGP || !is.network().listening().contains("tcp/" + BGP);
    if (!testable || !is.has(address)) {
      return;
    }
    for (HostName from : found.keySet()) {
      if (!address(from).equals(address(to))
          && !Collections.disjoint(spec(from).groups(), service.clients())
          && !is.network().admitsLater(address(from))) {
        Way way = new Way(from, to, address, service.protocol(), service.port());
        waysFrom.computeIfAbsent(from, _ -> new ArrayList<>()).add(way);
        waysTo.computeIfAbsent(to, _ -> new ArrayList<>()).add(way);
      }
    }
  }

  private static List<Way> ways(Map<HostName, List<Way>> all, HostName host, Protocol protocol) {
    return all.getOrDefault(host, List.of()).stream()
        .filter(way -> way.protocol() == protocol)
        .toList();
  }

  private List<HostName> neighbours(HostName host) {
    return spec(host).withoutRouter().stream()
        .flatMap(group ->
            found.keySet().stream()
                .filter(other -> !other.equals(host) && spec(other).groups().contains(group)))
        .toList();
  }

  /** Returns the number of rounds: the connections, and two for each UDP port. */
  int rounds() {
    return waysTo.keySet().stream().allMatch(host -> ways(waysTo, host, Protocol.UDP).isEmpty())
        ? 1
        : 1 + 2 * udpPorts.size();
  }

  /** Returns the probe of a host's next round. */
  Probe<AccessResults> probe(HostName host, AccessResults before) {
    AccessResults trials = before.nextRound();
    if (!found.containsKey(host)) {
      return Probe.constant(trials);
    }
    if (before.rounds() % 2 == 1) {
      return sendDatagrams(host, trials, udpPorts.get(before.rounds() / 2));
    }
    Probe<AccessResults> first =
        before.rounds() == 0 ? connect(host, trials) : Probe.constant(trials);
    return ways(waysTo, host, Protocol.UDP).isEmpty()
        ? first
        : first.and(
            Probe.of(
                COUNT.command().unshared(),
                ended ->
                    Reading.of(
                        ended.out().strip().matches("\\d{1,18}")
                            ? Long.parseLong(ended.out().strip())
                            : -1L)),
            AccessResults::withCount);
  }

  private Probe<AccessResults> connect(HostName host, AccessResults trials) {
    List<String> words = new ArrayList<>();
    ways(waysFrom, host, Protocol.TCP).forEach(way -> words.add("tcp " + way.target()));
    neighbours(host).forEach(other -> words.add("route " + address(other)));
    sizedWay(host).ifPresent(way -> words.add("size " + way.address()));
    return words.isEmpty()
        ? Probe.constant(trials)
        : Probe.of(send(words).concurrent(), ended -> Reading.of(readConnections(trials, ended)));
  }

  /** Returns the way to the next host, if one of both is new: a ring passes each host twice. */
  private Optional<Way> sizedWay(HostName host) {
    List<Way> ways = ways(waysFrom, host, Protocol.TCP);
    return ways.stream()
        .filter(way -> way.to().compareTo(host) > 0)
        .findFirst()
        .or(() -> ways.stream().findFirst())
        .filter(way -> isNew(host) || isNew(way.to()));
  }

  private boolean isNew(HostName host) {
    return !is(host, found).belongsToCluster(spec(host));
  }

  private static AccessResults readConnections(AccessResults trials, Exec.Exited ended) {
    Map<String, String> closed = new TreeMap<>();
    List<String> routed = new ArrayList<>();
    Map<String, String> lost = new TreeMap<>();
    for (String line : ended.out().lines().toList()) {
      String[] words = line.split(" ", 4);
      switch (words[0]) {
        case "closed" -> closed.put(words[1] + " " + words[2], words[3]);
        case "lost" -> lost.put(words[1], words[2]);
        default -> routed.add(words[1]);
      }
    }
    return unlessFailed(
        new AccessResults(
            trials.rounds(), closed, routed, lost, Map.of(), List.of(), Optional.empty()),
        ended);
  }

  private Probe<AccessResults> sendDatagrams(HostName host, AccessResults trials, int port) {
    List<String> words =
        ways(waysFrom, host, Protocol.UDP).stream()
            .filter(way -> way.port() == port)
            .map(way -> "udp " + way.target() + " " + DATAGRAMS)
            .toList();
    return words.isEmpty()
        ? Probe.constant(trials)
        : Probe.of(send(words).unshared(), ended -> Reading.of(unlessFailed(trials, ended)));
  }

  private static Command send(List<String> words) {
    return SEND.command(words.toArray(String[]::new));
  }

  private static AccessResults unlessFailed(AccessResults trials, Exec.Exited ended) {
    return ended.succeeded()
        ? trials
        : trials.failed(ended.err().lines().findFirst().orElse("status " + ended.status()));
  }

  void report(PreflightFindings problems, PreflightFindings warnings) {
    found.forEach((host, is) -> {
      is.trials()
          .untested()
          .ifPresent(
              why -> warnings.add(host, "its ways to the other hosts were not tested: " + why));
      reportConnections(host, problems);
      sizedWay(host).ifPresent(way -> reportSize(way, warnings));
      for (int i = 0; i + 1 < is.trials().strayDatagrams().size(); i++) {
        reportDatagrams(host, is.trials().strayDatagrams(), i, problems);
      }
      List<String> routed = is.trials().routed();
      if (!routed.isEmpty()) {
        problems.add(
            host,
            ("it reaches %s through a router, which drops the packets of containers. Set"
                    + " \"calico_ipip: always\", and allow IP protocol 4 between the hosts. If your"
                    + " routers have routes to the containers, set \"calico_routed: true\" instead.")
                .formatted(String.join(", ", routed)));
      }
    });
  }

  /** Only a warning: a filter may drop large pings and nothing else. */
  private void reportSize(Way way, PreflightFindings warnings) {
    String size = is(way.from(), found).trials().lostSizes().get(way.address());
    if (size != null) {
      warnings.add(
          way.from(),
          ("packets of %s bytes get lost between it and %s (%s), but small ones pass, so transfers"
                  + " can hang. Give the hosts' interfaces the MTU of the provider's network.")
              .formatted(size, way.to(), way.address()));
    }
  }

  private void reportConnections(HostName to, PreflightFindings problems) {
    record Failure(HostName from, String address, String error) {}
    Map<Failure, List<Integer>> ports = new LinkedHashMap<>();
    for (Way way : ways(waysTo, to, Protocol.TCP)) {
      String error = is(way.from(), found).trials().closed().get(way.target());
      if (error != null) {
        ports
            .computeIfAbsent(new Failure(way.from(), way.address(), error), _ -> new ArrayList<>())
            .add(way.port());
      }
    }
    ports.forEach((failure, closed) ->
        problems.add(
            failure.from(),
            "TCP %s %s of %s (%s) cannot be reached: %s. %s"
                .formatted(
                    closed.size() == 1 ? "port" : "ports",
                    closed.stream().sorted().map(String::valueOf).collect(Collectors.joining(", ")),
                    to,
                    failure.address(),
                    failure.error(),
                    REMEDY)));
  }

  /** Returns whether several ports are closed and none is open, which is reported already. */
  private boolean isCutOff(HostName from, HostName to) {
    List<Way> tried =
        ways(waysFrom, from, Protocol.TCP).stream().filter(way -> way.to().equals(to)).toList();
    return tried.size() > 1
        && tried.stream().map(Way::target).allMatch(is(from, found).trials().closed()::containsKey);
  }

  private void reportDatagrams(
      HostName to, List<Long> counts, int index, PreflightFindings problems) {
    int port = udpPorts.get(index);
    List<HostName> senders =
        ways(waysTo, to, Protocol.UDP).stream()
            .filter(way -> way.port() == port)
            .map(Way::from)
            .filter(from -> is(from, found).trials().untested().isEmpty() && !isCutOff(from, to))
            .toList();
    long sent = (long) senders.size() * DATAGRAMS;
    long arrived = counts.get(index + 1) - counts.get(index);
    // A network may lose a few.
    if (counts.get(index) >= 0 && arrived >= 0 && arrived < sent * 3 / 4) {
      problems.add(
          to,
          "its UDP port %d got only %d of %d datagrams from %s. %s"
              .formatted(port, arrived, sent, HostName.join(senders), REMEDY));
    }
  }
}
