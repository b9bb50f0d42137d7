package dev.plumb.fleet;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.fleet.key.FleetMember;
import java.nio.file.Path;
import java.time.InstantSource;

/**
 * A run whose submission was lost, on the machine that continues it.
 *
 * @param plan all its plays as one unit
 * @param folder the project's files
 */
public record LostRun(Unit plan, Path folder) {

  /**
   * Fetches a run.
   *
   * @param bundles where the files of projects are
   * @throws BadInputException if it has ended, or this user may not continue it
   */
  public static LostRun fetch(FleetMember member, String run, Path bundles) {
    try (Bus bus = Broker.connect(member)) {
      SealedUnit plan = SharedRun.find(bus, member, run).plan();
      return new LostRun(
          plan.unit(), new BundleStore(bus, bundles).open(plan, InstantSource.system().instant()));
    }
  }

  /** Returns the path of one of the project's files on this machine. */
  public String file(String path) {
    return folder.resolve(path).toString();
  }

  /** Returns a source of the inventory as this machine knows it: a path, or names of hosts. */
  public String source(String source) {
    return source.contains(",") ? source : file(source);
  }
}
