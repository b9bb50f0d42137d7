package dev.plumb.builtin.net;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a server's settings say about one of its sites on one port.
 *
 * @param name empty for the port itself
 * @param paths those to ask, with the number of requests that reaches each backend
 */
record VirtualHost(int port, String name, boolean hasTls, Map<String, Integer> paths) {

  static final Map<String, Integer> ROOT = Map.of("/", 1);

  private static final int MAX_REQUESTS = 30;

  /** Visitors and several workers disturb the order in which a balancer takes its backends. */
  static int requestsFor(int backends) {
    return backends < 2 ? 1 : Math.min(3 * backends, MAX_REQUESTS);
  }

  /** Returns the first name that a request can have, or else one that a wildcard matches. */
  static String nameAmong(List<String> names) {
    return Stream.concat(
            names.stream().map(name -> name.replaceFirst("^\\.", "")),
            names.stream()
                .map(name -> name.replaceFirst("^\\*\\.", "www.").replaceFirst("\\.\\*$", ".test")))
        .filter(name -> name.matches("[A-Za-z0-9][-\\w.]*"))
        .map(name -> name.toLowerCase(Locale.ROOT))
        .findFirst()
        .orElse("");
  }
}
