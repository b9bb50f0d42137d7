package dev.plumb.module.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.change.Change;
import dev.plumb.change.ClusterPlan;
import dev.plumb.change.HostChange;
import dev.plumb.host.systemd.RollingMember;
import dev.plumb.host.systemd.RollingMember.RestartReason;
import dev.plumb.host.systemd.RollingRestart;
import dev.plumb.host.systemd.ServiceState;
import dev.plumb.host.systemd.UnitName;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** {@link RollingRestart} is published, and so cannot use the constants. */
class ChangeWordsTest {

  @Test
  void recognizesTheStartOfAStoppedOrHangingMember() {
    assertThat(changes("inactive", Optional.empty()))
        .hasSize(3)
        .allMatch(ChangeWords::startsDaemon);
    assertThat(changes("active", RestartReason.ifHanging(true)))
        .hasSize(3)
        .allMatch(ChangeWords::startsDaemon);
  }

  @Test
  void takesARestartWithNewSettingsForNoStart() {
    for (RestartReason reason :
        List.of(
            RestartReason.startedBefore(RemotePath.of("/etc/d.conf")),
            new RestartReason("settings", "different", ChangeWords.AS_DECLARED))) {
      assertThat(changes("active", Optional.of(reason)))
          .filteredOn(change -> !ChangeWords.startsDaemon(change))
          .extracting(change -> change.described().after())
          .containsExactly(ChangeWords.RESTARTED);
    }
  }

  /** Plans for a disabled member that does not serve. */
  private static List<Change> changes(String active, Optional<RestartReason> restart) {
    HostName host = new HostName("a");
    RollingMember<String> member =
        new RollingMember<>(
            host,
            new UnitName("d.service"),
            new ServiceState(true, active, false, false, Optional.empty(), Map.of()),
            List.of(),
            restart,
            false,
            false,
            List.of(),
            new Step.Await(Command.of("true"), Duration.ofSeconds(1), Duration.ofSeconds(1)),
            "up");
    return new RollingRestart<>("d", 0, List.of(member), Map.of(host, "down")).plan()
            instanceof ClusterPlan.Needed<String>(var changes, _)
        ? changes.stream().map(HostChange::change).toList()
        : List.of();
  }
}
