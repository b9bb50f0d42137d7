package dev.plumb.builtin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.module.Arg;
import dev.plumb.value.Canonical;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The digests of built-in records that the table of stored shapes lacks. */
class NewArgumentsTest {

  private record Spec(
      @Arg(doc = "The name.", example = "a") String name,
      @Arg(doc = "The owner.", example = "b") Optional<String> owner,
      @Arg(doc = "Whether to force.", example = "true") boolean force) {}

  private record State(String name, Optional<String> owner) {}

  @Test
  void writesOnlyTheArgumentsThatAreSet() {
    assertThat(Canonical.text(new Spec("a", Optional.empty(), false))).isEqualTo("Spec(name=1:a)");
    assertThat(Canonical.text(new Spec("a", Optional.of("b"), true)))
        .isEqualTo("Spec(name=1:a,owner=1:b,force=4:true)");
  }

  @Test
  void writesStatesByPosition() {
    assertThat(Canonical.text(new State("a", Optional.empty()))).isEqualTo("State(1:a,none)");
  }
}
