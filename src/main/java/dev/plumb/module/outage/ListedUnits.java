package dev.plumb.module.outage;

import static dev.plumb.module.outage.ServiceList.number;
import static dev.plumb.module.outage.ServiceList.time;

import dev.plumb.module.outage.ServiceStatus.Kind;
import dev.plumb.module.outage.ServiceStatus.State;
import dev.plumb.module.outage.ServiceStatus.Trait;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the units of one manager from the output of {@code services.sh}. */
final class ListedUnits {

  /** They come and go with people. */
  private static final Pattern LOGIN =
      Pattern.compile("(user|user-runtime-dir)@.*|.*getty[@.].*|autovt@.*");

  private final ServiceList.Sections output;
  private final String user;
  private final Map<String, Shown> described = new HashMap<>();
  private final Map<String, ServiceStatus> services = new HashMap<>();

  private ListedUnits(ServiceList.Sections output, String user) {
    this.output = output;
    this.user = user;
  }

  static Collection<ServiceStatus> of(ServiceList.Sections output, String user) {
    ListedUnits units = new ListedUnits(output, user);
    output.lines("@units").forEach(units::addListed);
    Stream.of(String.join("\n", output.lines("@details")).split("\n\n")).forEach(units::read);
    units.described.forEach(units::addDescribed);
    units.services.keySet().removeIf(LOGIN.asMatchPredicate());
    return units.services.values();
  }

  private void addListed(String line) {
    // Some versions mark failed units even with --plain.
    String[] words = line.replaceFirst("^\\s*[*●]?\\s+", "").split(" +");
    if (words.length >= 4) {
      State state = state(words[1], words[2], words[0].endsWith(".service") ? words[3] : "");
      services.put(words[0], ServiceStatus.of(Kind.UNIT, words[0], user, state));
    }
  }

  private static State state(String load, String active, String sub) {
    return switch (active) {
      case "active", "reloading", "refreshing" ->
          sub.isEmpty() || sub.equals("exited") ? State.ACTIVE : State.RUNNING;
      case "failed", "inactive" ->
          load.equals("not-found") || load.equals("masked")
              ? State.REMOVED
              : active.equals("failed") ? State.FAILED : State.STOPPED;
      default -> sub.startsWith("auto-restart") ? State.RESTARTING : State.BUSY;
    };
  }

  private void read(String block) {
    Map<String, String> properties = new HashMap<>();
    block
        .lines()
        .map(line -> line.split("=", 2))
        .filter(pair -> pair.length == 2)
        .forEach(pair ->
            // A timer has a line for each of its times.
            properties.merge(
                pair[0], pair[1], (one, next) -> pair[0].startsWith("Timers") ? one + next : next));
    Shown unit = new Shown(properties);
    described.put(unit.get("Id"), unit);
  }

  private void addDescribed(String name, Shown unit) {
    if (!name.endsWith(".service")) {
      return;
    }
    if (servesOneConnection(name, unit)) {
      services.remove(name);
      return;
    }
    Set<Trait> traits = EnumSet.noneOf(Trait.class);
    if (triggers(unit, ".timer").anyMatch(timer -> timer.filter(Shown::firesOnce).isEmpty())) {
      traits.add(Trait.TIMED);
    }
    if (output.note(name, "ended").isPresent()) {
      traits.add(Trait.CYCLING);
    }
    output.note(name, "failed").ifPresent(_ -> traits.add(Trait.HAS_FAILED));
    output.note(name, "cycled").ifPresent(_ -> traits.add(Trait.CYCLED));
    output.note(name, "unread").ifPresent(_ -> traits.add(Trait.OUTDATED));
    Optional<String> reload = output.note(name, "reload");
    reload.ifPresent(_ -> traits.add(Trait.RELOADS_LATER));
    services.put(name, unit.service(user, traits, reload.orElse("").strip()));
  }

  private boolean servesOneConnection(String name, Shown unit) {
    // systemd numbers such instances, and their socket may be gone.
    return name.contains("@")
        && !unit.isEnabled()
        && triggers(unit, ".socket")
            .anyMatch(socket ->
                socket
                    .map(found -> found.get("Accept").equals("yes"))
                    .orElse(name.matches(".*@\\d+([-.].*)")));
  }

  /** Returns the units of a type that start one; those that were not described are empty. */
  private Stream<Optional<Shown>> triggers(Shown unit, String type) {
    return Stream.of(unit.get("TriggeredBy").split(" "))
        .filter(name -> name.endsWith(type))
        .map(name -> Optional.ofNullable(described.get(name)));
  }

  /** What {@code systemctl show} prints of a unit. */
  private record Shown(Map<String, String> properties) {

    String get(String property) {
      return properties.getOrDefault(property, "");
    }

    boolean isEnabled() {
      return get("UnitFileState").startsWith("enabled");
    }

    /** Returns whether it is a timer that fires once, as after the boot. */
    boolean firesOnce() {
      return get("TimersCalendar").isEmpty() && !get("TimersMonotonic").contains("OnUnit");
    }

    ServiceStatus service(String user, Set<Trait> more, String rejection) {
      State state = state(get("LoadState"), get("ActiveState"), get("SubState"));
      Set<String> names = stems("Id", "Names", "PartOf");
      names.add(ServiceStatus.stem(get("Id")).split("@", 2)[0]);
      String status = get("ExecMainStatus");
      // systemd calls a death by SIGHUP a success, but it was meant as a reload.
      String result =
          get("ExecMainCode").equals("2") && status.equals("1") && state == State.STOPPED
              ? "signal"
              : get("Result");
      return new ServiceStatus(
          Kind.UNIT,
          get("Id"),
          user,
          state == State.STOPPED && number(get("Job")) > 0 ? State.BUSY : state,
          traits(more),
          names,
          stems("Requires", "BindsTo"),
          // ExecMainCode is the si_code of waitid(2): 1 for an exit, 2 and 3 for a signal.
          switch (result) {
            case "success" -> "";
            case "exit-code" -> status.equals("0") ? "exit-code" : "exit status " + status;
            case "signal", "core-dump" -> "signal " + status;
            default -> result;
          },
          result.equals("success")
              || (get("ExecMainCode").equals("1") && status.equals(ServiceList.TERMINATED)),
          (int) number(get("NRestarts")),
          time(get("ExecMainStartTimestamp")),
          time(get("StateChangeTimestamp")),
          get("ReloadResult").matches("success|")
              ? rejection
              : get("ReloadResult") + " " + get("StateChangeTimestamp"),
          Optional.empty(),
          List.of());
    }

    /**
     * Returns whether it is a job that runs again with another unit. With these types, only {@code
     * RemainAfterExit} and a clean end lead to that state.
     */
    private boolean isFinishedHook() {
      return get("Type").matches("simple|exec")
          && get("SubState").equals("exited")
          && !get("PartOf").isEmpty();
    }

    private Set<Trait> traits(Set<Trait> more) {
      Set<Trait> traits = EnumSet.noneOf(Trait.class);
      traits.addAll(more);
      boolean isOnBus = !get("BusName").isEmpty() && !isEnabled();
      Map.of(
              Trait.ONE_SHOT,
              get("Type").equals("oneshot") || isFinishedHook(),
              Trait.ON_DEMAND,
              isOnBus || !get("TriggeredBy").isEmpty(),
              Trait.ENABLED,
              isEnabled(),
              Trait.OUTDATED,
              get("NeedDaemonReload").equals("yes"),
              Trait.TRANSIENT,
              get("Transient").equals("yes"),
              Trait.UNTRIED,
              time(get("ConditionTimestamp")) == 0)
          .forEach((trait, holds) -> {
            if (holds) {
              traits.add(trait);
            }
          });
      return traits;
    }

    private Set<String> stems(String... lists) {
      Set<String> stems = new HashSet<>();
      for (String list : lists) {
        for (String name : get(list).split(" ")) {
          if (name.endsWith(".service")) {
            stems.add(ServiceStatus.stem(name));
          }
        }
      }
      return stems;
    }
  }
}
