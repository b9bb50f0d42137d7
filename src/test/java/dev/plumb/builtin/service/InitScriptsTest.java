package dev.plumb.builtin.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.change.Plan.CheckVerdict;
import dev.plumb.host.init.InitSystem;
import dev.plumb.host.systemd.UnitState;
import dev.plumb.host.systemd.UnitState.InitScript;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Services of hosts without systemd. {@code programs/init.yml} runs the real programs. */
class InitScriptsTest {

  private static final InitScript NO_STATUS =
      new InitScript(InitSystem.SYSVINIT, "unknown: Usage: start|stop", false);

  private final ModuleHarness<ServiceSpec, ServiceFound> service =
      ModuleHarness.of(new ServiceModule());

  private ModuleHarness.Planned<ServiceFound> plan(String yaml, UnitState unit) {
    return service.plan(yaml, new ServiceFound(unit));
  }

  private Reading<UnitState> read(String printed) {
    return service
        .module()
        .probeWithoutResult(service.read("{name: cron}"))
        .read(List.of(Exec.Exited.of(127, "", "no systemctl"), Exec.Exited.of(0, printed, "")))
        .map(ServiceFound::unit);
  }

  @Test
  void readsTheScriptOfAHostWithoutSystemd() {
    assertThat(read("openrc\nenabled\ncrashed\n"))
        .isEqualTo(Reading.of(new InitScript(InitSystem.OPENRC, "crashed", true)));
    assertThat(read("sysvinit\n")).isEqualTo(Reading.of(new UnitState.NotFound()));
    assertThat(read("")).isEqualTo(Reading.of(new UnitState.NoSystemd("no systemctl")));
  }

  @Test
  void enablesBeforeItStarts() {
    plan(
            "{name: cron.service, state: started, enabled: true}",
            new InitScript(InitSystem.SYSVINIT, "stopped", false))
        .needs(
            """
            enabled: no -> yes
              run update-rc.d cron defaults
              run update-rc.d cron enable
            state: stopped -> running
              run service cron start
              wait until cron is running
            """);
  }

  @Test
  void restartsAServiceThatCrashed() {
    plan(
            "{name: cron, state: started, enabled: false, runlevel: boot}",
            new InitScript(InitSystem.OPENRC, "crashed", true))
        .needs(
            """
            enabled: yes -> no
              run rc-update del cron boot
            state: crashed -> running
              run rc-service cron restart
              wait until cron is running
            """);
  }

  @Test
  void doesNotReadAnUnknownStateAsStopped() {
    plan("{name: a, state: stopped}", NO_STATUS).isBlocked("State of the service is unknown");
  }

  @Test
  void restartsAServiceWhoseStateIsUnknown() {
    plan("{name: a, state: restarted}", NO_STATUS)
        .acts(CheckVerdict.CHANGES, "state: unknown -> restarted\n  run service a restart\n");
  }

  @Test
  void refusesWhatNeedsSystemd() {
    for (String argument : List.of("masked: true", "restart_when_newer: [/etc/a]")) {
      plan("{name: a, " + argument + "}", NO_STATUS).isBlocked("Host is not run by systemd");
    }
  }
}
