package dev.plumb.builtin.net;

import dev.plumb.module.internal.Rounds;
import dev.plumb.module.internal.WebAnswers;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The web servers of a host.
 *
 * @param host has the lines that are of no server
 */
record WebServers(List<WebServer> all, WebServer host) {

  private static final int MAX_NAMES = 20;
  private static final ShellScript FIND = ShellScript.of(WebServers.class, "web-servers.sh");
  private static final ShellScript READ = ShellScript.of(WebServers.class, "web-files.sh");
  private static final WebAnswers NOTHING = new WebAnswers(List.of(), Set.of(), Set.of(), Set.of());

  /** Returns the probe that finds them, reads their files, and asks their sites. */
  static Probe<Rounds<WebAnswers>> probe(List<Integer> except) {
    return Probe.output(FIND.command()).map(text -> parse(text).after(Map.of(), except)).unshared();
  }

  static WebServers parse(String output) {
    List<WebServer> all = new ArrayList<>();
    WebServer host = new WebServer("", "", false, false, new ArrayList<>());
    for (List<String> words :
        output.lines().map(line -> List.of(line.strip().split("\\s+"))).toList()) {
      if (words.getFirst().equals("server") && words.size() == 5) {
        all.add(
            new WebServer(
                words.get(1),
                words.get(2).replaceFirst("^-$", ""),
                words.get(3).equals("seen"),
                words.get(4).equals("contained"),
                new ArrayList<>()));
      } else {
        (all.isEmpty() || words.getFirst().matches("published|open|workers") ? host : all.getLast())
            .lines()
            .add(words);
      }
    }
    return new WebServers(all, host);
  }

  private List<List<String>> published() {
    return host.all("published")
        .filter(words ->
            words.size() == 4 && words.get(3).endsWith("/tcp") && !words.getFirst().equals("::"))
        .toList();
  }

  private static boolean isBehind(List<String> port, WebServer server) {
    return server.isContained() && server.all("address").anyMatch(List.of(port.get(2))::equals);
  }

  /** Returns the state once some files are read. */
  Rounds<WebAnswers> after(Map<String, List<String>> read, List<Integer> except) {
    Map<WebServer, ServerSettings> settings = new LinkedHashMap<>();
    all.stream()
        .filter(server ->
            !server.isContained() || published().stream().anyMatch(port -> isBehind(port, server)))
        .forEach(server -> settings.put(server, server.settings(read)));
    List<String> missing =
        settings.entrySet().stream()
            .flatMap(each -> each.getValue().missing().stream().map(each.getKey().root()::concat))
            .distinct()
            .toList();
    if (missing.isEmpty()) {
      return new SiteVisits(visits(settings, except), unasked(settings)).after(Map.of());
    }
    Probe<Rounds<WebAnswers>> next =
        Probe.output(READ.command(missing.toArray(String[]::new)))
            .map(text -> after(with(read, missing, text), except));
    return new Rounds<>(NOTHING, Optional.of(next.unshared()));
  }

  private static Map<String, List<String>> with(
      Map<String, List<String>> read, List<String> patterns, String output) {
    Map<String, List<String>> more = new HashMap<>(read);
    String[] parts = output.split("(?md)^pattern$", -1);
    for (int i = 0; i < patterns.size(); i++) {
      more.put(patterns.get(i), List.of(parts[i + 1].split("(?md)^file$")));
    }
    return more;
  }

  private WebAnswers unasked(Map<WebServer, ServerSettings> settings) {
    Set<String> deaf =
        settings.keySet().stream()
            .map(WebServer::program)
            .collect(Collectors.toCollection(HashSet::new));
    settings.keySet().stream()
        .filter(server -> !server.isDeaf())
        .forEach(server -> deaf.remove(server.program()));
    Set<String> open =
        host.all("open").map(List::getFirst).collect(Collectors.toCollection(HashSet::new));
    published().forEach(port -> open.remove(port.get(1)));
    return new WebAnswers(
        List.of(),
        deaf,
        open,
        Stream.concat(
                settings.values().stream().flatMap(each -> each.setups().stream()),
                host.all("workers").map(words -> "nginx=" + words.getFirst()))
            .collect(Collectors.toSet()));
  }

  private List<Visit> visits(Map<WebServer, ServerSettings> settings, List<Integer> except) {
    List<Visit> visits = new ArrayList<>();
    settings.forEach(
        (server, own) -> visits.addAll(server.isContained() ? List.of() : visits(server, own)));
    for (List<String> port : published()) {
      int outer = Integer.parseInt(port.get(1));
      int inner = Integer.parseInt(port.get(3).replace("/tcp", ""));
      String address = port.getFirst().replace("0.0.0.0", "127.0.0.1");
      List<WebServer> behind =
          settings.keySet().stream().filter(server -> isBehind(port, server)).toList();
      behind.stream()
          .flatMap(server -> visits(server, Objects.requireNonNull(settings.get(server))).stream())
          .filter(visit -> visit.port() == inner)
          .forEach(visit -> visits.add(visit.through(address, outer)));
      if (behind.isEmpty() && inner == 80) {
        visits.add(new Visit(false, "", outer, address, "/", 1, "container"));
      }
    }
    Map<Integer, Set<String>> names = new HashMap<>();
    Set<List<Object>> seen = new HashSet<>();
    List<Visit> chosen = new ArrayList<>();
    visits.sort(Comparator.comparingInt(Visit::port).thenComparing(Visit::name));
    for (Visit visit : visits) {
      Set<String> ofPort = names.computeIfAbsent(visit.port(), _ -> new HashSet<>());
      ofPort.add(visit.name());
      if (!except.contains(visit.port())
          && ofPort.size() <= MAX_NAMES
          && seen.add(List.of(visit.port(), visit.name(), visit.path()))) {
        chosen.add(visit);
      }
    }
    return chosen;
  }

  private static List<Visit> visits(WebServer server, ServerSettings settings) {
    List<Visit> visits = new ArrayList<>();
    for (List<String> socket : server.all("socket").toList()) {
      int port = Integer.parseInt(socket.getFirst());
      settings.sites().stream()
          .filter(site -> site.port() == port && !settings.others().contains(port))
          .forEach(site ->
              site.paths()
                  .forEach((path, times) ->
                      visits.add(
                          new Visit(
                              site.hasTls(),
                              site.name(),
                              port,
                              socket.getLast(),
                              path,
                              times,
                              server.program()))));
    }
    return visits;
  }
}
