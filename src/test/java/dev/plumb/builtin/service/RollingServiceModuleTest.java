package dev.plumb.builtin.service;

import static dev.plumb.builtin.EffectsOfPlans.effects;
import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.service.RollingServiceModule.Spec;
import dev.plumb.builtin.service.RollingServiceModule.State;
import dev.plumb.host.systemd.ServiceState;
import dev.plumb.module.ClusterHarness;
import dev.plumb.value.RemotePath;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RollingServiceModuleTest {

  private static final String ARGS = "{name: web, serves: [cat, /run/web]}";

  private final ClusterHarness<Spec, State> services =
      ClusterHarness.of(new RollingServiceModule());

  private static State state(String active, boolean outdated, boolean serves) {
    Optional<RemotePath> changed = Optional.of(RemotePath.of("/etc/web")).filter(_ -> outdated);
    return new State(new ServiceState(true, active, true, false, changed, Map.of()), serves);
  }

  @Test
  void restartsOneAtATimeEvenIfNoneServesAtTheNewPort() {
    services
        .scenario()
        .host("a", ARGS, state("active", true, false))
        .host("b", ARGS, state("active", true, false))
        .plan()
        .describes("process: started before /etc/web changed -> restarted")
        .leadsTo(
            """
            a: up to date: started before /etc/web changed -> yes
              run systemctl restart -- web.service
              wait until cat /run/web
            then
            b: up to date: started before /etc/web changed -> yes
              run systemctl restart -- web.service
              wait until cat /run/web
            then
            in sync
            """);
  }

  @Test
  void startsAStoppedServiceBeforeItRestartsAnother() {
    services
        .scenario()
        .host("a", ARGS, state("active", true, true))
        .host("b", "{name: web}", state("inactive", false, false))
        .plan()
        .needs(
            """
            b: running: no -> yes
              run systemctl start -- web.service
            b: serving: no -> yes
              wait until systemctl is-active --quiet -- web.service
            """);
  }

  @Test
  void waitsForOneThatDoesNotServe() {
    services
        .scenario()
        .host("a", ARGS, state("active", false, false))
        .plan()
        .waits("a: wait until cat /run/web");
  }

  @Test
  void isBlockedWithoutItsUnit() {
    ServiceState none =
        new ServiceState(false, "inactive", false, false, Optional.empty(), Map.of());

    services
        .scenario()
        .host("a", ARGS, new State(none, false))
        .plan()
        .isBlocked("Unit not found")
        .fixableByEarlierTask();
  }

  @Test
  void statesARestartButNoStart() {
    Spec spec = services.read(ARGS);

    assertThat(
            effects(
                spec,
                services
                    .scenario()
                    .host("a", ARGS, state("active", true, true))
                    .plan()
                    .rounds()
                    .getFirst()))
        .containsExactly("restarts web");
    assertThat(
            effects(
                spec,
                services
                    .scenario()
                    .host("a", ARGS, state("inactive", false, false))
                    .plan()
                    .rounds()
                    .getFirst()))
        .isEmpty();
  }
}
