package dev.plumb.builtin.net;

import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A request to a site on its own host.
 *
 * @param name empty for the port itself
 * @param times how often it is sent
 */
record Visit(
    boolean hasTls, String name, int port, String address, String path, int times, String program) {

  Visit through(String otherAddress, int otherPort) {
    return new Visit(hasTls, name, otherPort, otherAddress, path, times, program);
  }

  Visit of(String otherPath) {
    return new Visit(hasTls, name, port, address, otherPath, times, program);
  }

  /** Returns the arguments of web-health.sh. */
  Stream<String> words() {
    return Stream.of(
        scheme(), name.isEmpty() ? "-" : name, "" + port, address, path, "" + times, program);
  }

  private String scheme() {
    return hasTls ? "https" : "http";
  }

  /** Returns where a redirect leads, if that is one of these sites. */
  Optional<Visit> redirected(String location, List<Visit> sites) {
    try {
      URI to = URI.create(scheme() + "://" + host() + ":" + port + path).resolve(location);
      int toPort = to.getPort() > 0 ? to.getPort() : "https".equals(to.getScheme()) ? 443 : 80;
      String page =
          (to.getRawPath() == null || to.getRawPath().isEmpty() ? "/" : to.getRawPath())
              + (to.getRawQuery() == null ? "" : "?" + to.getRawQuery());
      return sites.stream()
          .filter(site ->
              site.port == toPort
                  && site.host().equalsIgnoreCase(to.getHost())
                  && page.startsWith("/"))
          .filter(site -> page.startsWith(site.path))
          .max(Comparator.comparingInt(site -> site.path.length()))
          .map(site -> site.of(page));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private String host() {
    return name.isEmpty() ? "localhost" : name;
  }
}
