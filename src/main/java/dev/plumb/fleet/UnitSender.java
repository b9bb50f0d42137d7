package dev.plumb.fleet;

import dev.plumb.fleet.SharedRun.Part;
import dev.plumb.fleet.key.FleetKey;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Divides the hosts of a segment into units and sends these to the workers.
 *
 * @param plan the run as one unit
 * @param submitter signs the units
 */
record UnitSender(Bus bus, Project project, SealedUnit plan, FleetKey submitter) {

  private static final int MAX_HOSTS = 20;

  /** Some units take longer than others. */
  private static final int UNITS_PER_WORKER = 2;

  /** Returns the hosts of each unit. */
  List<Part> divide(Segment segment, List<HostName> hosts) {
    List<Part> parts = new ArrayList<>();
    project
        .zones(hosts)
        .forEach((zone, all) -> {
          int size = segment.undivided().isPresent() ? all.size() : size(zone, all.size());
          for (int from = 0; from < all.size(); from += size) {
            parts.add(new Part(zone, all.subList(from, Math.min(all.size(), from + size))));
          }
        });
    return parts;
  }

  private int size(String zone, int hosts) {
    int units = UNITS_PER_WORKER * Math.max(1, bus.workers(zone));
    return Math.clamp(hosts / units, 1, MAX_HOSTS);
  }

  /** Sends a unit, unless it is still in the queue. */
  void send(Segment segment, int number, Part part) {
    Unit unit = plan.unit().part(number, segment, pattern(segment, part.hosts()));
    byte[] body = new SealedUnit(unit, plan.key(), plan.keys()).body();
    String name = unit.run() + "." + number;
    try {
      bus.publishNew(
          "plumb.unit." + part.zone() + "." + name,
          SealedUnit.headers(body, submitter),
          body,
          name);
    } catch (Bus.RefusedRequestException e) {
      // Then a lost submission has sent it, or the request was repeated.
      if (!e.isConflict()) {
        throw e;
      }
    }
  }

  /** A cluster module must know which hosts the user left out, so the same pattern is better. */
  private String pattern(Segment segment, List<HostName> part) {
    return part.size() == project.hosts(segment).size()
        ? project.limit().orElse("")
        : part.stream().map(HostName::value).collect(Collectors.joining(","));
  }
}
