package dev.plumb.builtin.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.module.ModuleHarness;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.TestValues;
import dev.plumb.remote.Exec;
import dev.plumb.value.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

class PauseModuleTest {

  private static final PauseModule.None NOTHING = PauseModule.None.NOTHING;

  private final ModuleHarness<PauseModule.Spec, PauseModule.None> pause =
      ModuleHarness.of(new PauseModule());

  @Test
  void waitsForATime() {
    pause.plan("seconds: 5", NOTHING).waits("wait until true");
    pause.plan("{minutes: 1, prompt: Please wait}", NOTHING).waits("wait until true");
    assertThat(pause.module().traits(TestValues.yaml("seconds: 5"))).isEmpty();
  }

  @Test
  void asksOnceForAllHosts() {
    pause.plan("prompt: 'Go on?'", NOTHING).waits("ask: Go on?");
    pause.plan("{}", NOTHING).waits("ask: Press Enter to continue");
    assertThat(pause.module().traits(TestValues.yaml("prompt: x")))
        .containsExactly(ModuleTrait.ASKS_USER);
    assertThat(
            pause
                .module()
                .result(pause.read("prompt: x"), NOTHING, List.of(Exec.Exited.of(0, "yes", ""))))
        .containsEntry("user_input", Value.text("yes"));
  }

  @Test
  void needsOneTime() {
    pause.rejects(
        "{seconds: 1, minutes: 1}",
        "Invalid arguments: The module pause must have \"seconds\" or \"minutes\", not both.");
  }
}
