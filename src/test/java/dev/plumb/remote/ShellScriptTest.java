package dev.plumb.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ShellScriptTest {

  private static final ShellScript GREET = ShellScript.of(ShellScriptTest.class, "greet.sh");

  @Test
  void sendsTheTitleAndTheCodeOfAllParts() {
    assertThat(GREET.with("GREETING", "hello").text())
        .isEqualTo(
            """
            # greet
            greet() { echo "$1"; }
            %s
            greet "hello # $1"
            """
                .formatted(ShellScript.of(Cleanup.class, "journal.sh").text().strip()));
  }

  @Test
  void showsTheTitleInsteadOfTheScript() {
    assertThat(GREET.command("you")).hasToString("greet you");
  }

  @Test
  void readsNothingBeforeTheFirstUse() {
    ShellScript missing = ShellScript.of(ShellScriptTest.class, "missing.sh");

    assertThatThrownBy(missing::text).hasMessage("must be a resource: dev/plumb/remote/missing.sh");
  }

  @Test
  void refusesAPlaceholderThatTheScriptLacks() {
    assertThatThrownBy(GREET.with("FAREWELL", "bye")::text)
        .hasMessage("dev/plumb/remote/greet.sh must contain FAREWELL");
  }
}
