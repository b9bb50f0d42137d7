package dev.plumb.fleet;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.fleet.key.FleetKey;
import dev.plumb.fleet.key.FleetMember;
import dev.plumb.fleet.key.RunKey;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The workers that get a run: only those whose keys the submitter has listed. */
record Recipients(Bus bus, FleetMember member, Set<String> trusted) {

  /** The user's file with the keys of workers that may read runs. */
  private static final String WORKERS = "fleet.workers";

  static Recipients of(Bus bus, FleetMember member) {
    // A worker of the same user has the same rights.
    Set<String> trusted = new HashSet<>(FleetKey.listed(member.file(Worker.KEY + ".pub")));
    trusted.addAll(FleetKey.listed(member.file(WORKERS)));
    return new Recipients(bus, member, trusted);
  }

  /** Returns the key of a run for each worker, by the worker's public key. */
  Map<String, Value> keys(RunKey key) {
    return trusted.stream()
        .collect(Collectors.toMap(each -> each, each -> Value.text(key.forWorker(each))));
  }

  /**
   * Requires workers for a segment.
   *
   * @throws BadInputException if a zone has none, or one that is not trusted
   */
  void require(Segment segment, Project project) {
    Map<String, List<HostName>> zones = project.zones(project.hosts(segment));
    if (segment.undivided().isPresent() && zones.size() > 1) {
      throw new BadInputException(
          "Play in several zones",
          project.plays().get(segment.first()).place(),
          "One process must run a play on all its hosts, because %s, and they are in the zones %s."
              .formatted(segment.undivided().get(), String.join(", ", zones.keySet())));
    }
    zones.keySet().forEach(this::require);
  }

  /**
   * Returns the public keys of a zone's workers, by their signs of life.
   *
   * @throws BadInputException if the zone has none, or one that is not trusted
   */
  Map<String, String> require(String zone) {
    Map<String, String> keys = new TreeMap<>();
    bus.described("worker." + zone + ".*")
        .forEach((name, worker) -> keys.put(name, trustedKey(worker)));
    if (keys.isEmpty()) {
      throw new BadInputException(
          "No worker",
          "No worker is running for the zone \"%s\". Start one:\n    plumb worker --fleet %s --zone %s --allow FILE"
              .formatted(zone, member.url(), zone));
    }
    return keys;
  }

  private String trustedKey(Value.Entries worker) {
    Value name = worker.get("name").orElse(Value.text(""));
    String version = worker.get("version").map(Value::toString).orElse("");
    if (!version.equals(member.version())) {
      throw new BadInputException(
          "Worker of another version",
          "The worker %s has plumb %s, but this is %s. Install the same version on both."
              .formatted(name, version, member.version()));
    }
    String publicKey = worker.get("key").map(Value::toString).orElse("");
    if (!trusted.contains(publicKey)) {
      throw new BadInputException(
          "Unknown worker",
          """
          The worker %s would get the files and passwords of the run, but its key is not in the file %s.
          If the file ~/.config/plumb/worker.key.pub of its machine has this key, add it:
              %s\
          """
              .formatted(name, member.file(WORKERS), publicKey));
    }
    return publicKey;
  }
}
