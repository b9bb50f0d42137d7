package dev.plumb.protect.outage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.diagnostic.Place;
import dev.plumb.module.outage.ServiceComparison;
import dev.plumb.module.outage.ServiceList;
import dev.plumb.module.outage.ServiceStatus;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import dev.plumb.value.Secret;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DownServiceTest {

  @ParameterizedTest
  @CsvSource({
    "false, false, Its log ends with",
    "true, false, Its log is hidden",
    "false, true, Its log is hidden"
  })
  void showsNoSecretOfALog(boolean isHidden, boolean hasHiddenContent, String expected) {
    Redaction redaction = new Redaction();
    redaction.register(Secret.of("hunter2 swordfish"));
    HostName host = new HostName("web");
    ServiceStatus unit =
        ServiceList.parse(
                "@host 1 0 a\n@units\napp.service loaded failed failed\n@system running\n")
            .orElseThrow()
            .services()
            .values()
            .iterator()
            .next();
    TaskEffect task =
        new TaskEffect(
            host,
            "task",
            Place.NONE,
            isHidden,
            true,
            false,
            "",
            List.of(),
            List.of(),
            Set.of(),
            Set.of(),
            List.of());
    // The report cuts the last line within the secret.
    String log = "bad word swordfish\033\n" + "x ".repeat(148) + "hunter2";

    DownService down =
        new DownService(
            host,
            new ServiceComparison.Verdict.Down(unit, "has failed", true, false),
            List.of(task),
            log,
            hasHiddenContent);

    assertThat(down.outage(true, redaction::apply, redaction::applyByWord).problem().detail())
        .contains(expected)
        .doesNotContain("hunt", "sword", "\033");
  }
}
