package dev.plumb.builtin.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.change.Plan;
import dev.plumb.change.Plan.CheckVerdict;
import dev.plumb.host.systemd.ActiveState;
import dev.plumb.host.systemd.LoadState;
import dev.plumb.host.systemd.UnitFileState;
import dev.plumb.host.systemd.UnitName;
import dev.plumb.host.systemd.UnitState;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ServiceModuleTest {

  private final ModuleHarness<ServiceSpec, ServiceFound> service =
      ModuleHarness.of(new ServiceModule());

  private ModuleHarness.Planned<ServiceFound> plan(String yaml, UnitState unit) {
    return service.plan(yaml, new ServiceFound(unit));
  }

  private static UnitState.Found unit(ActiveState active, UnitFileState file) {
    return new UnitState.Found(
        LoadState.LOADED, active, "dead", file, false, false, Optional.empty());
  }

  private static UnitState.Found outdated(ActiveState active) {
    return new UnitState.Found(
        LoadState.LOADED, active, "dead", UnitFileState.ENABLED, true, false, Optional.empty());
  }

  private static UnitState.Found masked() {
    return new UnitState.Found(
        LoadState.MASKED,
        ActiveState.INACTIVE,
        "dead",
        UnitFileState.MASKED,
        false,
        false,
        Optional.empty());
  }

  private static UnitState.Found newer() {
    return new UnitState.Found(
        LoadState.LOADED,
        ActiveState.ACTIVE,
        "running",
        UnitFileState.ENABLED,
        true,
        false,
        Optional.of(RemotePath.of("/etc/etcd.conf")));
  }

  @Nested
  class Planning {

    @Test
    void leavesAMissingUnitAloneIfItNeedNotExist() {
      for (String wish :
          List.of("state: stopped, enabled: false", "state: restarted", "enabled: true")) {
        plan("{name: old, must_exist: false, %s}".formatted(wish), new UnitState.NotFound())
            .isInSync();
        plan("{name: old, %s}".formatted(wish), new UnitState.NotFound())
            .isBlocked("Unit not found");
      }
    }

    @Test
    void enablesBeforeItStarts() {
      plan(
              "{name: etcd, state: started, enabled: true}",
              unit(ActiveState.INACTIVE, UnitFileState.DISABLED))
          .needs(
              """
              enabled: no -> yes
                run systemctl enable -- etcd.service
              running: no -> yes
                run systemctl start -- etcd.service
              """);
    }

    @Test
    void leavesBootStateAloneWhenNotAsked() {
      plan("{name: etcd, state: started}", unit(ActiveState.ACTIVE, UnitFileState.DISABLED))
          .isInSync();
    }

    @Test
    void resetsFailuresBeforeStarting() {
      plan("{name: etcd, state: started}", unit(ActiveState.FAILED, UnitFileState.ENABLED))
          .needs(
              """
              running: failed -> yes
                run systemctl reset-failed -- etcd.service
                run systemctl start -- etcd.service
              """);
    }

    @Test
    void waitsForAUnitThatIsStarting() {
      plan("{name: etcd, state: started}", unit(ActiveState.ACTIVATING, UnitFileState.ENABLED))
          .waits("wait until systemctl is-active --quiet -- etcd.service");
    }

    @Test
    void acceptsAUnitOfAnsibleContentThatDoesNotKeepRunning() {
      String started = "{name: etcd, state: started}";
      service.inAnsibleContent();

      plan(started, unit(ActiveState.ACTIVATING, UnitFileState.ENABLED)).isInSync();
      assertThat(
              new ServiceModule()
                  .recheck(
                      service.read(started),
                      new ServiceFound(unit(ActiveState.FAILED, UnitFileState.ENABLED))))
          .isEqualTo(Plan.inSync());
    }

    @Test
    void doesNothingForAReloadThatAnsibleContentSwitchesOff() {
      service.inAnsibleContent();

      plan("{daemon_reload: false}", new UnitState.Manager(true)).isInSync();
    }

    @Test
    void waitsAfterItsChanges() {
      plan(
              "{name: etcd, state: started, enabled: true}",
              unit(ActiveState.ACTIVATING, UnitFileState.DISABLED))
          .needs(
              """
              enabled: no -> yes
                run systemctl enable -- etcd.service
              running: activating -> yes
                wait until systemctl is-active --quiet -- etcd.service
              """);
    }

    @ParameterizedTest
    @EnumSource(
        value = ActiveState.class,
        names = {"ACTIVE", "RELOADING", "REFRESHING", "ACTIVATING", "DEACTIVATING", "MAINTENANCE"})
    void stopsWhatIsNotDown(ActiveState active) {
      assertThat(plan("{name: etcd, state: stopped}", unit(active, UnitFileState.ENABLED)).plan())
          .isInstanceOf(dev.plumb.change.Plan.Needed.class);
    }

    @Test
    void treatsAFailedUnitAsStopped() {
      plan("{name: etcd, state: stopped}", unit(ActiveState.FAILED, UnitFileState.ENABLED))
          .isInSync();
    }

    @ParameterizedTest
    @EnumSource(value = UnitFileState.class)
    void findsAnAnswerForEachFileState(UnitFileState file) {
      plan("{name: x, enabled: true}", unit(ActiveState.ACTIVE, file));
      plan("{name: x, enabled: false}", unit(ActiveState.ACTIVE, file));
      plan("{name: x, masked: false, enabled: true}", unit(ActiveState.ACTIVE, file));
    }

    @Test
    void treatsAStaticUnitAsEnabled() {
      plan("{name: dbus, enabled: true}", unit(ActiveState.ACTIVE, UnitFileState.STATIC))
          .isInSync();
    }

    @Test
    void cannotDisableAGeneratedUnit() {
      plan("{name: x, enabled: false}", unit(ActiveState.ACTIVE, UnitFileState.GENERATED))
          .isBlocked("Unit cannot be disabled");
    }

    @Test
    void persistsARuntimeEnablement() {
      plan("{name: x, enabled: true}", unit(ActiveState.ACTIVE, UnitFileState.ENABLED_RUNTIME))
          .needs(
              """
              enabled: no -> yes
                run systemctl enable -- x.service
              """);
    }

    @Test
    void isBlockedByAMask() {
      plan("{name: x, state: started}", masked())
          .isBlocked("Unit is masked")
          .fixableByEarlierTask();
    }

    @Test
    void unmasksFirst() {
      plan("{name: x, state: started, enabled: true, masked: false}", masked())
          .needs(
              """
              masked: yes -> no
                run systemctl unmask -- x.service
              enabled: masked -> yes
                run systemctl enable -- x.service
              running: no -> yes
                run systemctl start -- x.service
              """);
    }

    @Test
    void hasNothingToUnmaskWithoutTheUnit() {
      plan("{name: x, masked: false}", new UnitState.NotFound()).isInSync();
    }

    @Test
    void masksAUnitThatIsNotThere() {
      plan("{name: x, masked: true}", new UnitState.NotFound())
          .needs(
              """
              masked: no -> yes
                run systemctl mask -- x.service
              """);
    }

    @Test
    void reloadsUnitFilesBeforeAStart() {
      plan("{name: etcd, state: started}", outdated(ActiveState.INACTIVE))
          .needs(
              """
              daemon_reload: outdated -> current
                run systemctl daemon-reload
              running: no -> yes
                run systemctl start -- etcd.service
              """);
    }

    @Test
    void reloadsUnitFilesOnRequest() {
      plan("{name: etcd, daemon_reload: true}", outdated(ActiveState.ACTIVE))
          .needs(
              """
              daemon_reload: outdated -> current
                run systemctl daemon-reload
              """);
      plan("{name: etcd, daemon_reload: true}", unit(ActiveState.ACTIVE, UnitFileState.ENABLED))
          .isInSync();
      plan("daemon_reload: true", new UnitState.Manager(false)).isInSync();
    }

    @Test
    void reportsNoChangeForOnlyAReloadInAnsibleContent() {
      service.inAnsibleContent();
      ServiceSpec spec = service.read("{name: etcd, state: started, daemon_reload: true}");
      ServiceFound running = new ServiceFound(outdated(ActiveState.ACTIVE));
      ServiceFound stopped = new ServiceFound(outdated(ActiveState.INACTIVE));

      assertThat(new ServiceModule().result(spec, running, running, List.of()))
          .containsEntry("changed", Value.bool(false));
      assertThat(new ServiceModule().result(spec, stopped, running, List.of()))
          .doesNotContainKey("changed");
    }

    @Test
    void restartsAUnitThatIsOlderThanItsFiles() {
      plan("{name: etcd, state: started, restart_when_newer: [/etc/etcd.conf]}", newer())
          .needs(
              """
              daemon_reload: outdated -> current
                run systemctl daemon-reload
              up to date: started before /etc/etcd.conf changed -> yes
                run systemctl restart -- etcd.service
              """);
    }

    @Test
    void waitsBetweenStoppingAndStarting() {
      plan(
              "{name: etcd, state: restarted, sleep: 5}",
              unit(ActiveState.ACTIVE, UnitFileState.ENABLED))
          .acts(
              CheckVerdict.CHANGES,
              """
              running: yes -> restarted
                run systemctl stop -- etcd.service
                wait until true
                run systemctl start -- etcd.service
              """);
    }

    @Test
    void restartsOnEveryRun() {
      plan("{name: etcd, state: restarted}", unit(ActiveState.ACTIVE, UnitFileState.ENABLED))
          .acts(
              CheckVerdict.CHANGES,
              """
              running: yes -> restarted
                run systemctl restart -- etcd.service
              """);
    }

    @Test
    void startsWhatCannotBeReloadedAsItIsDown() {
      plan("{name: etcd, state: reloaded}", unit(ActiveState.INACTIVE, UnitFileState.ENABLED))
          .acts(
              CheckVerdict.CHANGES,
              """
              running: no -> yes
                run systemctl restart -- etcd.service
              """);
    }

    @Test
    void startsAOneShotUnitOnEveryRun() {
      var oneshot =
          new UnitState.Found(
              LoadState.LOADED,
              ActiveState.INACTIVE,
              "dead",
              UnitFileState.STATIC,
              false,
              true,
              Optional.empty());
      plan("{name: backup, state: started}", oneshot)
          .acts(
              CheckVerdict.CHANGES,
              """
              running: no -> yes
                run systemctl start -- backup.service
              """);
    }

    @Test
    void isBlockedByAUnitThatIsNotThere() {
      plan("{name: etcd, state: stopped}", new UnitState.NotFound())
          .isBlocked("Unit not found")
          .fixableByEarlierTask();
    }
  }

  @Nested
  class Probing {

    private static final String CRON =
        """
        Type=simple
        RemainAfterExit=no
        LoadState=loaded
        ActiveState=active
        SubState=running
        UnitFileState=enabled
        NeedDaemonReload=no
        """;

    @Test
    void readsAUnit() {
      assertThat(UnitProbe.parse(Exec.Exited.of(0, CRON, "")))
          .isEqualTo(
              Reading.of(
                  new UnitState.Found(
                      LoadState.LOADED,
                      ActiveState.ACTIVE,
                      "running",
                      UnitFileState.ENABLED,
                      false,
                      false,
                      Optional.empty())));
    }

    @Test
    void readsAUnitThatIsNotThere() {
      assertThat(
              UnitProbe.parse(
                  Exec.Exited.of(
                      0,
                      "LoadState=not-found\nActiveState=inactive\nSubState=dead\nUnitFileState=\n",
                      "")))
          .isEqualTo(Reading.of(new UnitState.NotFound()));
    }

    @Test
    void readsAUnitThatEnablesOthers() {
      String indirect = CRON.replace("=enabled", "=indirect");
      assertThat(fileState(indirect)).isEqualTo(UnitFileState.INDIRECT);
      assertThat(fileState(indirect + "OthersEnabled=yes\n")).isEqualTo(UnitFileState.ENABLED);
      assertThat(fileState(indirect + "OthersEnabled=no\n")).isEqualTo(UnitFileState.DISABLED);
    }

    private static UnitFileState fileState(String printed) {
      return UnitProbe.parse(Exec.Exited.of(0, printed, ""))
              instanceof Reading.Observed<UnitState>(UnitState.Found found)
          ? found.file()
          : UnitFileState.BAD;
    }

    @Test
    void readsNothingInAChroot() {
      String ignored = "Running in chroot, ignoring command 'show'\n";
      assertThat(UnitProbe.parse(Exec.Exited.of(0, "", ignored)))
          .isEqualTo(Reading.of(new UnitState.NoSystemd(ignored.strip())));
    }

    @Test
    void reportsAnUnknownStateAsUnreadable() {
      assertThat(UnitProbe.parse(Exec.Exited.of(0, CRON.replace("=active", "=pondering"), "")))
          .isEqualTo(
              Reading.unreadable(
                  "systemctl printed something that plumb does not know: ActiveState=pondering"));
    }

    @Test
    void reportsAFailedQueryAsUnreadable() {
      assertThat(UnitProbe.parse(Exec.Exited.of(1, "", "Failed to connect to bus")))
          .isInstanceOf(Reading.Unreadable.class);
    }

    @Test
    void recognizesAHostWithoutSystemd() {
      assertThat(
              UnitProbe.parse(
                  Exec.Exited.of(
                      1,
                      "",
                      "System has not been booted with systemd as init system (PID 1). Can't"
                          + " operate.")))
          .isInstanceOfSatisfying(
              Reading.Observed.class,
              seen -> assertThat(seen.state()).isInstanceOf(UnitState.NoSystemd.class));
    }

    private UnitState compared(String changed, String started) {
      return compared(changed, started, "");
    }

    private UnitState compared(String changed, String started, String digests) {
      var probe =
          new ServiceModule()
              .probeWithoutResult(
                  service.read("{name: cron, restart_when_newer: [/etc/a, /etc/b]}"));
      return probe
                  .map(ServiceFound::unit)
                  .read(
                      List.of(
                          Exec.Exited.of(0, CRON, ""),
                          Exec.Exited.of(0, "t " + started + "\n", ""),
                          Exec.Exited.of(0, changed + " /etc/a\0", ""),
                          Exec.Exited.of(
                              1, "", "stat: cannot statx '/etc/b': No such file or directory\n"),
                          Exec.Exited.of(0, digests, ""),
                          Exec.Exited.of(0, "", "")))
              instanceof Reading.Observed<UnitState>(UnitState state)
          ? state
          : new UnitState.NotFound();
    }

    @ParameterizedTest
    @CsvSource({
      "100.1, /etc/a: OK, false",
      "100.1, /etc/a: FAILED, true",
      "100.1, /etc/b: OK, true",
      "99.0, /etc/a: OK, false",
      "90.0, /etc/a: OK, true"
    })
    void ignoresANewerFileWithTheDigestOfThisStart(String written, String line, boolean restarts) {
      assertThat(compared("200.0", "100000000", written + "\n" + line + "\n"))
          .isInstanceOfSatisfying(
              UnitState.Found.class,
              found -> assertThat(found.changedSinceStart().isPresent()).isEqualTo(restarts));
    }

    @Test
    void comparesTimesWithinASecond() {
      assertThat(compared("1795424609.491718000", "1795424609491717"))
          .isInstanceOfSatisfying(
              UnitState.Found.class,
              found -> assertThat(found.changedSinceStart()).contains(RemotePath.of("/etc/a")));
      assertThat(compared("1795424609.491717000", "1795424609491717"))
          .isInstanceOfSatisfying(
              UnitState.Found.class, found -> assertThat(found.changedSinceStart()).isEmpty());
    }

    @Test
    void namesTheUnitOnTheBus() {
      assertThat(UnitName.of("docker-1.socket").busPath())
          .isEqualTo("/org/freedesktop/systemd1/unit/docker_2d1_2esocket");
    }
  }

  @Nested
  class ReadingArguments {

    @Test
    void completesTheName() {
      assertThat(UnitName.of("etcd")).hasToString("etcd.service");
      assertThat(UnitName.of("getty@tty1")).hasToString("getty@tty1.service");
      assertThat(UnitName.of("docker.socket")).hasToString("docker.socket");
    }

    @Test
    void rejectsAnInvalidUnitName() {
      service.rejects(
          "{name: etcd!, state: started}",
          "Invalid argument: The argument \"name\" must be a unit name such as \"etcd\" or"
              + " \"docker.socket\", but was \"etcd!.service\".");
    }

    @Test
    void acceptsANameAloneToReturnItsStatus() {
      plan("name: etcd", new UnitState.NotFound()).isInSync();
    }
  }
}
