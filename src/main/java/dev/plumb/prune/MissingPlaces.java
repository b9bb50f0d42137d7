package dev.plumb.prune;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.EngineRun;
import dev.plumb.restore.place.Census;
import dev.plumb.restore.place.Places;
import dev.plumb.value.HostName;
import dev.plumb.value.Samples;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The exclusive places that hosts lack, which may be misspelled. Thread-safe. */
final class MissingPlaces {

  private final Map<HostName, List<Census.Missing>> byHost = new ConcurrentSkipListMap<>();

  void put(HostName host, List<Census.Missing> places) {
    byHost.put(host, places);
  }

  /**
   * Warns of each place that none of its hosts has, unless an apply may still make it.
   *
   * @param variableOf returns where the variable of a host is set
   */
  void warn(EngineRun run, Function<HostName, Place> variableOf) {
    byHost.keySet().stream()
        .collect(Collectors.groupingBy(variableOf, LinkedHashMap::new, Collectors.toList()))
        .forEach((variable, hosts) -> {
          if (!isPending(run, hosts)) {
            onNone(hosts)
                .forEach(
                    place -> run.shared().tasks().events().warn(warning(place, variable, hosts)));
          }
        });
  }

  private static boolean isPending(EngineRun run, List<HostName> hosts) {
    return run.shared().tasks().mode().check()
        && hosts.stream()
            .map(host -> run.host(host).orElseThrow().summary())
            .anyMatch(counts -> counts.changed() + counts.unknown() > 0);
  }

  private List<Census.Missing> onNone(List<HostName> hosts) {
    return byHost.getOrDefault(hosts.getFirst(), List.of()).stream()
        .distinct()
        .filter(place -> !place.isUsual())
        .filter(place ->
            hosts.stream().allMatch(host -> byHost.getOrDefault(host, List.of()).contains(place)))
        .toList();
  }

  private static Diagnostic warning(Census.Missing place, Place variable, List<HostName> hosts) {
    return Diagnostic.warning(
        "Place matches nothing",
        variable,
        "\"%s\" names %s, which is not on %s, so nothing is watched there. %s"
            .formatted(
                Places.VARIABLE,
                place.describe(),
                Samples.of(hosts.stream().map(HostName::value).toList()),
                remedy(place)));
  }

  private static String remedy(Census.Missing place) {
    if (place.name().contains(",")) {
      return "Write several names as a list: [one, two]";
    }
    return place.equals(new Census.Missing(Census.Missing.Kind.USER, "all"))
        ? "For all users, write \"*\"."
        : "Check its spelling.";
  }
}
