package dev.plumb.builtin.net;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the sites in the files of HAProxy. */
final class HaproxySettings {

  private static final Set<String> SECTIONS =
      Set.of("global", "defaults", "frontend", "listen", "backend", "peers", "log-forward");
  private static final Set<String> ROUTES =
      Set.of("acl", "use_backend", "default_backend", "http-request", "disabled");

  private HaproxySettings() {}

  /**
   * @param patterns those of its files
   * @param files returns the texts that a pattern matches, if they have been read
   */
  static ServerSettings of(List<String> patterns, Function<String, Optional<List<String>>> files) {
    List<List<List<String>>> sections = new ArrayList<>();
    patterns.stream()
        .flatMap(pattern -> files.apply(pattern).orElse(List.of()).stream())
        .flatMap(String::lines)
        .map(line -> List.of(line.replaceFirst("#.*", "").strip().split("\\s+")))
        .forEach(words -> {
          if (sections.isEmpty() || SECTIONS.contains(words.getFirst())) {
            sections.add(new ArrayList<>());
          }
          sections.getLast().add(words);
        });
    int backends =
        sections.stream().mapToInt(each -> (int) lines(each, "server").count()).max().orElse(0);
    Map<String, Integer> paths = Map.of("/", VirtualHost.requestsFor(backends));
    Map<String, String> defaults = new HashMap<>();
    String usual = "";
    List<VirtualHost> sites = new ArrayList<>();
    Set<Integer> others = new HashSet<>();
    for (List<List<String>> section : sections) {
      List<String> head = section.getFirst();
      String inherited =
          head.contains("from")
              ? defaults.getOrDefault(head.getLast(), "")
              : head.getFirst().matches("frontend|listen") ? usual : "";
      String mode = lines(section, "mode").map(List::getLast).findFirst().orElse(inherited);
      if (head.getFirst().equals("defaults")) {
        usual = mode;
        defaults.put(head.get(Math.min(1, head.size() - 1)), mode);
      }
      for (List<String> bind : lines(section, "bind").filter(words -> words.size() > 1).toList()) {
        for (int port :
            Stream.of(bind.get(1).split(","))
                .flatMap(each -> ServerSettings.port(each).stream())
                .toList()) {
          if (mode.equals("http") && !bind.contains("accept-proxy")) {
            sites.add(new VirtualHost(port, "", bind.contains("ssl"), paths));
          } else {
            others.add(port);
          }
        }
      }
    }
    return new ServerSettings(
        sites,
        others,
        Set.of(
            "haproxy="
                + sections.stream()
                    .flatMap(List::stream)
                    .flatMap(HaproxySettings::route)
                    .toList()
                    .hashCode()),
        patterns.stream()
            .filter(pattern -> files.apply(pattern).isEmpty())
            .collect(Collectors.toSet()));
  }

  private static Stream<List<String>> lines(List<List<String>> section, String keyword) {
    return section.stream().filter(words -> words.getFirst().equals(keyword));
  }

  /** Of a server, only whether it is switched off belongs to the routes. */
  private static Stream<String> route(List<String> words) {
    String line = String.join(" ", words);
    return words.getFirst().matches("(default-)?server.*")
        ? Stream.of(line.matches(".* (disabled|backup|weight 0).*") ? "off" : "on")
        : Stream.of(line).filter(_ -> ROUTES.contains(words.getFirst()));
  }
}
