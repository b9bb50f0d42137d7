package dev.plumb.builtin.cluster.preflight;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a host has found out by sending packets.
 *
 * @param rounds the number of further probes that it has answered
 * @param closed the errors of connections, by "ADDRESS PORT"
 * @param routed the addresses that it reaches through a router
 * @param lostSizes the size of packets that get lost while small ones pass, by address
 * @param sources the errors of sources, by their {@linkplain SourceChecks kind and name}
 * @param strayDatagrams its count of datagrams to ports without a socket, at first and after each
 *     UDP port's trial; negative if it is unknown
 * @param untested why it could not send to the other hosts
 */
record AccessResults(
    int rounds,
    Map<String, String> closed,
    List<String> routed,
    Map<String, String> lostSizes,
    Map<String, String> sources,
    List<Long> strayDatagrams,
    Optional<String> untested) {

  static final AccessResults NONE =
      new AccessResults(0, Map.of(), List.of(), Map.of(), Map.of(), List.of(), Optional.empty());

  AccessResults nextRound() {
    return new AccessResults(
        rounds + 1, closed, routed, lostSizes, sources, strayDatagrams, untested);
  }

  AccessResults withSources(Map<String, String> errors) {
    return new AccessResults(rounds, closed, routed, lostSizes, errors, strayDatagrams, untested);
  }

  AccessResults withCount(long count) {
    List<Long> counts = new ArrayList<>(strayDatagrams);
    counts.add(count);
    return new AccessResults(
        rounds, closed, routed, lostSizes, sources, List.copyOf(counts), untested);
  }

  AccessResults failed(String why) {
    return new AccessResults(
        rounds, closed, routed, lostSizes, sources, strayDatagrams, Optional.of(why));
  }
}
