package dev.plumb.builtin.net;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A process that serves the web, as web-servers.sh describes it.
 *
 * @param root the directory below which it sees its files
 * @param isSeen whether the user may see its sockets
 * @param lines each has its keyword first
 */
record WebServer(
    String program, String root, boolean isSeen, boolean isContained, List<List<String>> lines) {

  Stream<List<String>> all(String keyword) {
    return lines.stream()
        .filter(words -> words.getFirst().equals(keyword))
        .map(words -> words.subList(1, words.size()));
  }

  boolean isDeaf() {
    return isSeen && Stream.concat(all("socket"), all("unix")).findAny().isEmpty();
  }

  private Stream<String> option(String name) {
    List<String> words = all("word").flatMap(List::stream).toList();
    return IntStream.range(1, words.size())
        .filter(at -> words.get(at - 1).equals(name))
        .mapToObj(words::get);
  }

  /**
   * @param read the texts of the files so far, by their pattern below {@link #root}
   */
  ServerSettings settings(Map<String, List<String>> read) {
    Function<String, Optional<List<String>>> files =
        pattern -> Optional.ofNullable(read.get(root + pattern));
    return switch (program) {
      case "nginx" -> {
        String main = option("-c").findFirst().orElse("/etc/nginx/nginx.conf");
        yield NginxSettings.of(
            main.startsWith("/") ? main : option("-p").findFirst().orElse("") + "/" + main, files);
      }
      case "haproxy" ->
          HaproxySettings.of(
              option("-f").flatMap(path -> Stream.of(path, path + "/*.cfg")).toList(), files);
      default -> new ServerSettings(sites(), Set.of(), Set.of(), Set.of());
    };
  }

  /** Returns each port, and the virtual hosts that Apache lists for it. */
  private List<VirtualHost> sites() {
    List<VirtualHost> sites = new ArrayList<>();
    for (int port : all("socket").map(words -> Integer.valueOf(words.getFirst())).toList()) {
      Stream.concat(Stream.of(""), all("vhost").flatMap(words -> name(words, port).stream()))
          .forEach(name ->
              sites.add(
                  new VirtualHost(port, name, port == 443 || port == 8443, VirtualHost.ROOT)));
    }
    return sites;
  }

  /** Reads "port 80 namevhost NAME (FILE)", or "*:80 NAME (FILE)" for the only one of a port. */
  private static Optional<String> name(List<String> words, int port) {
    String own = "(%d|\\*)".formatted(port);
    Matcher found =
        Pattern.compile("(?:port %s namevhost|\\S+:%1$s) (?<name>\\S+) \\(.*".formatted(own))
            .matcher(String.join(" ", words));
    return found.matches()
        ? Optional.of(VirtualHost.nameAmong(List.of(found.group("name"))))
        : Optional.empty();
  }
}
