package dev.plumb.builtin.net;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a web server's files say.
 *
 * @param others the ports that speak another protocol, or expect a proxy
 * @param setups see {@link dev.plumb.module.internal.WebAnswers}
 * @param missing the patterns of the files that are yet to be read
 */
record ServerSettings(
    List<VirtualHost> sites, Set<Integer> others, Set<String> setups, Set<String> missing) {

  /** Returns the port at the end of an address. */
  static Optional<Integer> port(String address) {
    return Optional.of(address.replaceFirst(".*[:@]", ""))
        .filter(text -> text.matches("\\d{1,5}"))
        .map(Integer::valueOf);
  }
}
