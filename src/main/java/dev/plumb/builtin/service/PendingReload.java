package dev.plumb.builtin.service;

import dev.plumb.host.systemd.UnitState;
import dev.plumb.module.internal.Housekeeping;
import dev.plumb.value.RemotePath;
import java.util.stream.Stream;

/**
 * Predicts whether systemd must read its files again once the earlier tasks of a check have run.
 */
final class PendingReload {

  private PendingReload() {}

  static UnitState of(ServiceSpec spec, UnitState found, Housekeeping.Earlier earlier) {
    if (spec.scope() != ManagerScope.SYSTEM) {
      return found;
    }
    boolean isOutdated =
        files(spec)
            .anyMatch(path -> earlier.wouldNeed(Housekeeping.DAEMON_RELOAD, RemotePath.of(path)));
    if (!isOutdated && !earlier.wouldDo(Housekeeping.DAEMON_RELOAD)) {
      return found;
    }
    return switch (found) {
      case UnitState.Manager _ -> new UnitState.Manager(isOutdated);
      case UnitState.Found unit ->
          new UnitState.Found(
              unit.load(),
              unit.active(),
              unit.subState(),
              unit.file(),
              isOutdated,
              unit.runsOnce(),
              unit.changedSinceStart());
      default -> found;
    };
  }

  /** Returns the paths whose change the probe of the task would find. */
  private static Stream<String> files(ServiceSpec spec) {
    if (spec.daemonReload() || spec.unit().isEmpty()) {
      return Stream.of(
          "/etc/systemd/system",
          "/run/systemd/system",
          "/lib/systemd/system",
          "/usr/lib/systemd/system",
          "/etc/systemd/system.conf",
          "/etc/systemd/system.conf.d",
          "/etc/fstab",
          "/etc/crypttab",
          "/etc/init.d",
          "/etc/containers/systemd");
    }
    String unit = spec.unit().get().value();
    return Stream.of("/etc", "/run", "/lib", "/usr/lib")
        .map(top -> top + "/systemd/system/")
        .flatMap(directory ->
            Stream.of(unit, unit.replaceFirst("@.*\\.", "@."))
                .flatMap(name -> Stream.of(directory + name, directory + name + ".d")));
  }
}
