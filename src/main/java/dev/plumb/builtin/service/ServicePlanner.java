package dev.plumb.builtin.service;

import dev.plumb.builtin.service.ServiceSpec.State;
import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.LogHeading;
import dev.plumb.host.systemd.ActiveState;
import dev.plumb.host.systemd.LoadState;
import dev.plumb.host.systemd.UnitFileState;
import dev.plumb.host.systemd.UnitName;
import dev.plumb.host.systemd.UnitState;
import dev.plumb.module.internal.ChangeWords;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans for a unit that systemd knows. Made for one plan. */
final class ServicePlanner {

  /** systemd's own limit for a start is 90 s; a unit with a longer one fails late. */
  private static final Duration START_TIMEOUT = Duration.ofSeconds(100);

  private static final ShellScript LAUNCH =
      ShellScript.of(ServicePlanner.class, "unit-launch.sh")
          .with("LOG_HEADING", LogHeading.END_OF_LOG.text());
  private static final ShellScript REQUEST =
      ShellScript.of(ServicePlanner.class, "unit-request.sh")
          .with("LOG_HEADING", LogHeading.END_OF_LOG.text());
  private static final ShellScript ENABLE = ShellScript.of(ServicePlanner.class, "unit-enable.sh");

  private final ServiceSpec spec;
  private final UnitName unit;
  private final UnitState.Found found;
  private final boolean masked;
  private final List<Change> changes = new ArrayList<>();
  private boolean isAction;

  ServicePlanner(ServiceSpec spec, UnitState.Found found) {
    this.spec = spec;
    this.unit = spec.unit().orElseThrow();
    this.found = found;
    this.masked = spec.masked().orElse(found.masked());
  }

  Plan<UnitState> plan() {
    Optional<Diagnostic> obstacle = obstacle();
    if (obstacle.isPresent()) {
      return Plan.blocked(obstacle.get());
    }
    planReload();
    int reloads = changes.size();
    // systemctl neither enables nor disables a masked unit.
    if (!masked) {
      planMask();
    }
    // Enabling goes before starting: a host that reboots half way then comes up as asked.
    int beforeEnabling = changes.size();
    planEnabled();
    if (masked) {
      planMask();
    }
    int beforeRunning = changes.size();
    Optional<Plan<UnitState>> waits = planRunning();
    if (spec.enabled().equals(Optional.of(false))
        && changes.size() > beforeRunning
        && !found.masked()) {
      // Disabling removes the aliases of a unit, and the task may use one.
      changes.add(beforeEnabling, changes.removeLast());
    }
    if (waits.isPresent()) {
      return waits.get();
    }
    return isAction
        ? new Plan.Action<>(changes, Plan.CheckVerdict.dueIf(beforeRunning > reloads))
        : Plan.of(changes, expected());
  }

  private boolean wantsToRun() {
    return spec.state().filter(s -> s != State.STOPPED).isPresent();
  }

  private Optional<Diagnostic> obstacle() {
    boolean wantsMore = wantsToRun() || spec.enabled().orElse(false);
    if (masked && wantsMore) {
      return Optional.of(
          Diagnostic.error(
              "Unit is masked",
              unit
                  + " is masked: it can be neither started nor enabled. To lift that, set"
                  + " \"masked: false\"."));
    }
    boolean broken = found.load() == LoadState.BAD_SETTING || found.load() == LoadState.ERROR;
    if (broken && wantsMore && !found.needsReload()) {
      return Optional.of(
          Diagnostic.error(
              "Unit cannot be loaded",
              "systemd cannot read the files of %s. To see why, run on the host:\n    systemd-analyze verify %s"
                  .formatted(unit, unit)));
    }
    if (spec.enabled().isPresent() && !found.masked() && !broken) {
      return enablingObstacle(spec.enabled().get());
    }
    return Optional.empty();
  }

  private Optional<Diagnostic> enablingObstacle(boolean wanted) {
    String why =
        switch (found.file()) {
          case GENERATED -> wanted ? "" : "a generator makes it at every boot";
          case TRANSIENT -> wanted ? "it is transient and gone after a boot" : "";
          case NONE -> wanted ? "it has no unit file" : "";
          case BAD -> "its unit file cannot be read";
          case STATIC, INDIRECT, ENABLED, ENABLED_RUNTIME, LINKED, LINKED_RUNTIME, ALIAS -> "";
          case DISABLED, MASKED, MASKED_RUNTIME -> "";
        };
    return why.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Diagnostic.error(
                wanted ? "Unit cannot be enabled" : "Unit cannot be disabled",
                "Whether %s starts at boot cannot be chosen: %s. Leave \"enabled\" out."
                    .formatted(unit, why)));
  }

  private boolean restartIsDue() {
    return found.changedSinceStart().isPresent() && found.active().running();
  }

  private void planReload() {
    boolean aboutToRun =
        spec.state().filter(s -> s == State.RESTARTED || s == State.RELOADED).isPresent()
            || (spec.state().filter(s -> s == State.STARTED).isPresent()
                && !found.active().running())
            || restartIsDue();
    // systemd does not see that a generator has new input, as that of Ubuntu's ssh.socket.
    boolean mayBeGenerated =
        unit.toString().endsWith(".socket")
            && spec.state().filter(s -> s == State.RESTARTED).isPresent();
    if (mayBeGenerated
        || (found.needsReload()
            && (spec.daemonReload() || aboutToRun || found.load() == LoadState.NOT_FOUND))) {
      changes.add(ServiceModule.reload(spec));
    }
  }

  private void planMask() {
    if (masked != found.masked()) {
      changes.add(flip("masked", found.masked(), masked ? "mask" : "unmask"));
    }
  }

  private void planEnabled() {
    if (spec.enabled().isEmpty()) {
      return;
    }
    boolean wanted = spec.enabled().get();
    if (found.file().masked()) {
      // What the mask hides cannot be seen; both verbs do nothing when all is as asked.
      if (!masked) {
        changes.add(
            Change.of(ChangeWords.ENABLED, "masked", yesNo(wanted), systemctl(enabling(wanted))));
      }
    } else if (found.file() == UnitFileState.ENABLED_RUNTIME && !wanted) {
      changes.add(
          Change.of(
              ChangeWords.ENABLED,
              "until the next boot",
              ChangeWords.NO,
              new Step.Run(spec.scope().systemctl("disable", "--runtime", "--", unit.value()))));
    } else if (found.file().enabled().filter(is -> is != wanted).isPresent()) {
      changes.add(flip("enabled", !wanted, enabling(wanted)));
    }
  }

  /** Adds what brings the unit up, down or up to date; or a wait, when that is all there is. */
  private Optional<Plan<UnitState>> planRunning() {
    if (restartIsDue() && spec.state().filter(s -> s != State.STARTED).isEmpty()) {
      String why = "started before " + found.changedSinceStart().get() + " changed";
      changes.add(
          Change.of(ChangeWords.UP_TO_DATE, why, ChangeWords.YES, launch("restart"))
              .describedAs("process", why, ChangeWords.RESTARTED));
      return Optional.empty();
    }
    if (spec.state().isEmpty()) {
      return Optional.empty();
    }
    switch (spec.state().get()) {
      case STARTED -> {
        return planStart();
      }
      case STOPPED -> {
        switch (found.active()) {
          case INACTIVE, FAILED -> {}
          case ACTIVE, RELOADING, REFRESHING, ACTIVATING, DEACTIVATING, MAINTENANCE ->
              changes.add(
                  Change.of(ChangeWords.RUNNING, activeWord(), ChangeWords.NO, systemctl("stop")));
        }
      }
      case RESTARTED -> {
        changes.add(Change.of(ChangeWords.RUNNING, activeWord(), ChangeWords.RESTARTED, restart()));
        isAction = true;
      }
      case RELOADED -> {
        changes.add(
            found.active().running()
                ? Change.of(ChangeWords.RUNNING, activeWord(), "reloaded", launch("reload"))
                : Change.of(ChangeWords.RUNNING, activeWord(), ChangeWords.YES, restart()));
        isAction = true;
      }
    }
    return Optional.empty();
  }

  private Optional<Plan<UnitState>> planStart() {
    switch (found.active()) {
      case ACTIVE, RELOADING, REFRESHING -> {}
      case ACTIVATING -> {
        if (!spec.verifiesStart()) {
          break;
        }
        Step.Await up =
            new Step.Await(
                spec.scope().systemctl("is-active", "--quiet", "--", unit.value()),
                START_TIMEOUT,
                Duration.ofSeconds(1));
        if (changes.isEmpty()) {
          return Optional.of(new Plan.Waiting<>(up, startTimedOut()));
        }
        changes.add(Change.of(ChangeWords.RUNNING, activeWord(), ChangeWords.YES, up));
      }
      case INACTIVE, FAILED, DEACTIVATING, MAINTENANCE -> {
        changes.add(Change.of(ChangeWords.RUNNING, activeWord(), ChangeWords.YES, start()));
        // Nothing stays running that a probe could find.
        isAction = found.runsOnce();
      }
    }
    return Optional.empty();
  }

  private Step[] start() {
    // A unit that failed too often refuses to start until that is forgotten.
    return found.active() == ActiveState.FAILED
        ? new Step[] {systemctl("reset-failed"), launch("start")}
        : new Step[] {launch("start")};
  }

  private Step[] restart() {
    if (spec.sleep().isPositive()) {
      return new Step[] {systemctl("stop"), spec.pause(), launch("start")};
    }
    return found.active() == ActiveState.FAILED
        ? new Step[] {systemctl("reset-failed"), launch("restart")}
        : new Step[] {launch("restart")};
  }

  private Diagnostic startTimedOut() {
    return Diagnostic.error(
        "Unit does not come up",
        "%s was still starting (%s) after %d s. To see why, run on the host:\n    journalctl -u %s -n 50"
            .formatted(unit, found.subState(), START_TIMEOUT.toSeconds(), unit));
  }

  private UnitState expected() {
    boolean start = spec.state().filter(s -> s == State.STARTED).isPresent();
    boolean stop =
        spec.state().filter(s -> s == State.STOPPED).isPresent()
            && found.active() != ActiveState.FAILED;
    UnitFileState file = found.file();
    if (masked) {
      file = UnitFileState.MASKED;
    } else if (file.masked() || file.enabled().isPresent()) {
      boolean enabled = spec.enabled().orElseGet(() -> found.file().enabled().orElse(false));
      file = enabled ? UnitFileState.ENABLED : UnitFileState.DISABLED;
    }
    return new UnitState.Found(
        masked ? LoadState.MASKED : LoadState.LOADED,
        start ? ActiveState.ACTIVE : stop ? ActiveState.INACTIVE : found.active(),
        found.subState(),
        file,
        false,
        found.runsOnce(),
        Optional.empty());
  }

  private Change flip(String property, boolean before, String verb) {
    return Change.of(property, yesNo(before), yesNo(!before), systemctl(verb));
  }

  private Step systemctl(String verb) {
    boolean changesFiles = verb.matches("(en|dis)able|(un)?mask");
    String[] words =
        Stream.of(
                verb,
                changesFiles
                    ? (spec.force() ? "--force" : "")
                    : (spec.noBlock() ? "--no-block" : ""),
                "--",
                unit.value())
            .filter(word -> !word.isEmpty())
            .toArray(String[]::new);
    return new Step.Run(
        verb.endsWith("able")
            ? spec.scope().script(ENABLE.text(), words)
            : spec.scope().systemctl(words));
  }

  /** Starts or reloads the unit, and prints its log if that fails. */
  private Step launch(String verb) {
    ShellScript script = spec.verifiesStart() ? LAUNCH : REQUEST;
    return spec.noBlock()
        ? systemctl(verb)
        : new Step.Run(spec.scope().script(script.text(), verb, "--", unit.value()));
  }

  private static String enabling(boolean wanted) {
    return wanted ? "enable" : "disable";
  }

  /** The unit's state as systemd has it, where yes and no would not be enough. */
  private String activeWord() {
    return switch (found.active()) {
      case ACTIVE -> "yes";
      case INACTIVE -> "no";
      case RELOADING, REFRESHING, FAILED, ACTIVATING, DEACTIVATING, MAINTENANCE ->
          found.active().name().toLowerCase(Locale.ROOT);
    };
  }

  static String yesNo(boolean truth) {
    return truth ? "yes" : "no";
  }
}
