package dev.plumb.builtin.net;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the sites in the files of nginx. */
final class NginxSettings {

  private static final int MAX_INCLUDE_DEPTH = 6;
  private static final int MAX_INCLUDES = 20_000;
  private static final int MAX_LOCATIONS = 10;
  private static final Set<String> PASSES =
      Set.of("proxy_pass", "fastcgi_pass", "uwsgi_pass", "scgi_pass");

  private final String directory;
  private final Function<String, Optional<List<String>>> files;
  private final Map<String, List<NginxDirective>> parsed = new HashMap<>();
  private final Set<String> missing = new LinkedHashSet<>();
  private final Map<String, NginxDirective> upstreams = new HashMap<>();
  private int includes;

  private NginxSettings(String main, Function<String, Optional<List<String>>> files) {
    this.directory = main.substring(0, main.lastIndexOf('/') + 1);
    this.files = files;
  }

  /**
   * @param files returns the texts that a pattern matches, if they have been read
   */
  static ServerSettings of(String main, Function<String, Optional<List<String>>> files) {
    NginxSettings settings = new NginxSettings(main, files);
    return settings.of(new NginxDirective(List.of(), settings.included(main, 0)));
  }

  private List<NginxDirective> included(String name, int depth) {
    String pattern = name.startsWith("/") || depth == 0 ? name : directory + name;
    // These have no sites, and would cost a further round.
    if (depth > MAX_INCLUDE_DEPTH
        || ++includes > MAX_INCLUDES
        || name.matches("(.*/)?(mime\\.types|[a-z]+_params)")) {
      return List.of();
    }
    Optional<List<String>> texts = files.apply(pattern);
    if (texts.isEmpty()) {
      missing.add(pattern);
      return List.of();
    }
    return expanded(
        parsed.computeIfAbsent(
            pattern,
            _ ->
                texts.get().stream().flatMap(text -> NginxDirective.parse(text).stream()).toList()),
        depth);
  }

  private List<NginxDirective> expanded(List<NginxDirective> block, int depth) {
    return block.stream()
        .flatMap(each ->
            each.name().equals("include") && each.arguments().size() == 1
                ? included(each.arguments().getFirst(), depth + 1).stream()
                : Stream.of(new NginxDirective(each.words(), expanded(each.block(), depth))))
        .toList();
  }

  private ServerSettings of(NginxDirective top) {
    top.all("http")
        .flatMap(http -> http.all("upstream"))
        .forEach(each -> upstreams.put(String.join("", each.arguments()), each));
    List<NginxDirective> servers = top.all("http").flatMap(http -> http.all("server")).toList();
    Set<Integer> secure = ports(servers, "ssl");
    List<VirtualHost> sites = new ArrayList<>();
    for (NginxDirective server : servers) {
      String name = name(server);
      // Without root, nginx takes the second one.
      Set<Integer> ports =
          server.all("listen").findAny().isEmpty()
              ? Set.of(80, 8000)
              : ports(List.of(server), "listen");
      Map<String, Integer> paths = paths(server);
      ports.forEach(port -> sites.add(new VirtualHost(port, name, secure.contains(port), paths)));
    }
    Set<Integer> others = new HashSet<>(ports(servers, "proxy_protocol"));
    others.addAll(
        ports(
            Stream.concat(top.all("stream"), top.all("mail"))
                .flatMap(each -> each.all("server"))
                .toList(),
            "listen"));
    Set<String> roots =
        top.below()
            .filter(each -> each.name().matches("root|alias") && each.arguments().size() == 1)
            .map(each -> "root=" + each.arguments().getFirst())
            .collect(Collectors.toSet());
    Stream<String> routes = servers.stream().flatMap(this::routes);
    return new ServerSettings(
        sites, others, Stream.concat(roots.stream(), routes).collect(Collectors.toSet()), missing);
  }

  private static String name(NginxDirective server) {
    return VirtualHost.nameAmong(
        server.all("server_name").flatMap(each -> each.arguments().stream()).toList());
  }

  /** Returns a setup for each way from a server to an application, with the backends behind it. */
  private Stream<String> routes(NginxDirective server) {
    return server
        .below()
        .filter(each -> PASSES.contains(each.name()))
        .map(pass ->
            "route=%s %d"
                .formatted(name(server), Objects.hash(pass, upstreams.get(upstreamOf(pass)))));
  }

  private static String upstreamOf(NginxDirective pass) {
    return String.join("", pass.arguments())
        .replaceFirst("^\\w+://", "")
        .replaceFirst("[/$].*", "");
  }

  private int backendsOf(String upstream) {
    return Optional.ofNullable(upstreams.get(upstream))
        .map(block -> block.all("server").mapToInt(NginxSettings::weight).sum())
        .orElse(1);
  }

  private static int weight(NginxDirective server) {
    return server.arguments().stream()
        .filter(word -> word.matches("weight=\\d{1,3}"))
        .mapToInt(word -> Integer.parseInt(word.substring("weight=".length())))
        .findFirst()
        .orElse(1);
  }

  /** Returns the TCP ports of the directives "listen" that have a word. */
  private static Set<Integer> ports(List<NginxDirective> servers, String word) {
    return servers.stream()
        .flatMap(server -> server.all("listen"))
        .filter(each ->
            each.words().contains(word)
                && Collections.disjoint(each.words(), List.of("quic", "udp")))
        .flatMap(each -> each.arguments().stream().limit(1))
        .filter(address -> !address.startsWith("unix:"))
        .map(address -> ServerSettings.port(address).orElse(80))
        .collect(Collectors.toSet());
  }

  private Map<String, Integer> paths(NginxDirective server) {
    Map<String, Integer> paths = new LinkedHashMap<>(VirtualHost.ROOT);
    for (NginxDirective location :
        server.below().filter(each -> each.name().equals("location")).toList()) {
      // An expression or a named location may be what serves the first page.
      String path = String.join("", location.arguments()).replaceFirst("^(=|\\^~)", "");
      boolean isPlain = path.matches("/[-\\w./~]*");
      if (location.all("internal").findAny().isEmpty()
          && (!isPlain || paths.size() <= MAX_LOCATIONS)) {
        location.block().stream()
            .filter(each -> PASSES.contains(each.name()))
            .map(NginxSettings::upstreamOf)
            .forEach(upstream ->
                paths.merge(
                    isPlain ? path : "/",
                    VirtualHost.requestsFor(backendsOf(upstream)),
                    Math::max));
      }
    }
    return paths;
  }
}
