package dev.plumb.builtin.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.module.ModuleHarness;
import dev.plumb.module.internal.Creation;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccountCreationsTest {

  @ParameterizedTest
  @CsvSource({
    "system, true, 999, SAME",
    "system, true, 1000, DIFFERENT",
    "system, false, 1000, SAME",
    "system, false, 600, UNKNOWN",
    "system, false, 100, DIFFERENT",
    "gid_min, 2000, 2000, SAME",
    "gid_min, 2000, 1999, DIFFERENT",
    "gid_max, 2000, 2000, SAME",
    "gid_max, 2000, 2001, DIFFERENT"
  })
  void judgesByTheIdOnTheHost(String argument, String value, int id, Creation.Found expected) {
    GroupModule.Spec spec =
        ModuleHarness.of(new GroupModule()).read("{name: a, %s: %s}".formatted(argument, value));

    assertThat(AccountCreations.ofGroup(spec, new GroupModule.State.Present(Optional.of(id))))
        .flatMap(Creation::arguments)
        .filteredOn(each -> each.name().equals(argument))
        .map(Creation.Argument::found)
        .containsExactly(expected);
  }
}
