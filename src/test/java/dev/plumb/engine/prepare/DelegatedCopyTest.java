package dev.plumb.engine.prepare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.module.Arg;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.ReadOnlyModule;
import dev.plumb.state.Probe;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DelegatedCopyTest {
  record Spec(@Arg(doc = "The host.", example = "a") String peer) {}

  record Foreign() implements ReadOnlyModule<Spec, String> {
    @Override
    public ModuleInfo<Spec> info() {
      return ModuleInfo.of("foreign", Spec.class, "Copies.").with(ModuleTrait.USES_OWN_HOST);
    }

    @Override
    public Probe<String> probe(Spec spec) {
      return Probe.constant("");
    }
  }

  @Test
  void givesAModuleOfAnotherJarOnlyTheArgumentsThatItDeclares() {
    assertThat(
            DelegatedCopy.toHost(new Foreign(), new HostName("web"), _ -> Optional.empty())
                .args()
                .map())
        .isEqualTo(Map.of("peer", Value.text("web")));
  }
}
