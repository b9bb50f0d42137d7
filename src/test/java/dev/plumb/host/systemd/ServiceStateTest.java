package dev.plumb.host.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceStateTest {

  @ParameterizedTest
  @CsvSource({
    "enabled, true",
    "static, true",
    "alias, true",
    "indirect, true",
    "generated, true",
    "disabled, false",
    "enabled-runtime, false",
    "linked, false",
    "masked, false",
    "'', false"
  })
  void leavesToEnableOnlyWhatSystemdCanEnable(String word, boolean enabled) {
    Exec shown = Exec.Exited.of(0, "LoadState=loaded\nUnitFileState=" + word + "\n", "");

    assertThat(
            ServiceState.probe(UnitName.of("web")).map(ServiceState::enabled).read(List.of(shown)))
        .isEqualTo(Reading.of(enabled));
  }
}
