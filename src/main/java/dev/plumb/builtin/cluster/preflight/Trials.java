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
 * @param sources the errors of sources, by their {@linkplain SourceChecks kind and name}
 * @param strayDatagrams its count of datagrams to ports without a socket, at first and after each
 *     UDP port's trial; negative if it is unknown
 * @param untested why it could not send to the other hosts
 */
record Trials(
    int rounds,
    Map<String, String> closed,
    List<String> routed,
    Map<String, String> sources,
    List<Long> strayDatagrams,
    Optional<String> untested) {

  static final Trials NONE =
      new Trials(0, Map.of(), List.of(), Map.of(), List.of(), Optional.empty());

  Trials nextRound() {
    return new Trials(rounds + 1, closed, routed, sources, strayDatagrams, untested);
  }

  Trials withSources(Map<String, String> errors) {
    return new Trials(rounds, closed, routed, errors, strayDatagrams, untested);
  }

  Trials withCount(long count) {
    List<Long> counts = new ArrayList<>(strayDatagrams);
    counts.add(count);
    return new Trials(rounds, closed, routed, sources, List.copyOf(counts), untested);
  }

  Trials failed(String why) {
    return new Trials(rounds, closed, routed, sources, strayDatagrams, Optional.of(why));
  }
}
