package dev.plumb.builtin.service;

import dev.plumb.host.systemd.ActiveState;
import dev.plumb.host.systemd.DaemonReload;
import dev.plumb.host.systemd.LoadState;
import dev.plumb.host.systemd.ServiceState;
import dev.plumb.host.systemd.UnitAge;
import dev.plumb.host.systemd.UnitFileState;
import dev.plumb.host.systemd.UnitName;
import dev.plumb.host.systemd.UnitState;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Asks systemd about a unit. */
final class UnitProbe {

  private static final String PROPERTIES =
      "LoadState,ActiveState,SubState,UnitFileState,NeedDaemonReload,Type,RemainAfterExit";

  /**
   * An indirect unit, whose {@code Also=} names others, counts as enabled if one of those is.
   * is-enabled lists their links since systemd 238; it also lists links that are other names.
   */
  private static final String SHOW =
      "# systemctl show\nunit=$2\n"
          + DaemonReload.OF_UNIT
          + """
      [ "$3" ] || exec systemctl show --property="$1" -- "$2"
      shown=$(systemctl show --property="$1" -- "$2") || exit
      printf '%s\n' "$shown"
      if [ "${shown#*UnitFileState=indirect}" != "$shown" ]; then
        systemctl is-enabled --full -- "$2" | grep -Eq '[.](wants|requires|upholds)/' &&
          echo OthersEnabled=yes || echo OthersEnabled=no
      fi
      """;

  /** A missing unit that a reload may create, for example from a new init script. */
  private static final UnitState NOT_GENERATED_YET =
      new UnitState.Found(
          LoadState.NOT_FOUND,
          ActiveState.INACTIVE,
          "dead",
          UnitFileState.DISABLED,
          true,
          false,
          Optional.empty());

  private UnitProbe() {}

  static Probe<UnitState> of(ServiceSpec spec) {
    if (spec.unit().isEmpty()) {
      return Probe.of(
          Command.shell(
              "# systemctl show\n"
                  + DaemonReload.OF_ALL
                  + "systemctl show --property=NeedDaemonReload '*'"),
          UnitProbe::parseManager);
    }
    UnitName unit = spec.unit().get();
    Probe<UnitState> shown =
        Probe.of(
            Command.shell(
                SHOW, PROPERTIES, unit.value(), spec.enabled().isPresent() ? "others" : ""),
            UnitProbe::parse);
    if (spec.daemonReload()) {
      shown =
          shown.and(
              Probe.of(
                  Command.shell("# files of systemd\n" + DaemonReload.OF_ALL),
                  UnitProbe::parseManager),
              (state, manager) ->
                  state instanceof UnitState.NotFound && manager.equals(new UnitState.Manager(true))
                      ? NOT_GENERATED_YET
                      : state);
    }
    if (spec.restartWhenNewer().isEmpty()) {
      return shown;
    }
    return shown.and(
        UnitAge.changedSinceStart(unit, spec.restartWhenNewer()),
        (state, newer) ->
            state instanceof UnitState.Found found ? found.withChangedSinceStart(newer) : state);
  }

  static Reading<UnitState> parseManager(Exec.Exited ended) {
    return ended.succeeded()
        ? Reading.of(
            new UnitState.Manager(ended.out().lines().anyMatch("NeedDaemonReload=yes"::equals)))
        : failed(ended);
  }

  /** Reads an answer of {@code systemctl show --property=... -- UNIT}. */
  static Reading<UnitState> parse(Exec.Exited ended) {
    if (!ended.succeeded()) {
      return failed(ended);
    }
    if (ended.out().isBlank()) {
      // In a chroot, systemctl only prints that it ignores the command.
      return Reading.of(new UnitState.NoSystemd(ended.err().strip()));
    }
    Map<String, String> properties = ServiceState.properties(ended.out());
    try {
      LoadState load = constant(LoadState.class, properties, "LoadState");
      if (load == LoadState.NOT_FOUND) {
        return Reading.of(new UnitState.NotFound());
      }
      String type = properties.getOrDefault("Type", "");
      return Reading.of(
          new UnitState.Found(
              load,
              constant(ActiveState.class, properties, "ActiveState"),
              properties.getOrDefault("SubState", ""),
              fileState(properties),
              "yes".equals(properties.get("NeedDaemonReload")),
              type.equals("oneshot") && "no".equals(properties.get("RemainAfterExit")),
              Optional.empty()));
    } catch (IllegalArgumentException e) {
      return Reading.unreadable(
          "systemctl printed something that plumb does not know: " + e.getMessage());
    }
  }

  private static UnitFileState fileState(Map<String, String> properties) {
    if (properties.getOrDefault("UnitFileState", "").isEmpty()) {
      return UnitFileState.NONE;
    }
    UnitFileState state = constant(UnitFileState.class, properties, "UnitFileState");
    return switch (properties.getOrDefault("OthersEnabled", "")) {
      case "yes" -> UnitFileState.ENABLED;
      case "no" -> UnitFileState.DISABLED;
      default -> state;
    };
  }

  private static Reading<UnitState> failed(Exec.Exited ended) {
    String said = ended.err().strip();
    return ended.status() == 127 || said.contains("not been booted with systemd")
        ? Reading.of(new UnitState.NoSystemd(said))
        : Reading.unreadable(
            "systemctl ended with status " + ended.status() + " and printed:\n    " + said);
  }

  private static <E extends Enum<E>> E constant(
      Class<E> type, Map<String, String> properties, String name) {
    String word = properties.getOrDefault(name, "");
    for (E constant : type.getEnumConstants()) {
      if (constant.name().replace('_', '-').toLowerCase(Locale.ROOT).equals(word)) {
        return constant;
      }
    }
    throw new IllegalArgumentException(name + "=" + word);
  }
}
