package dev.plumb.builtin.pkg;

import dev.plumb.module.ModuleHarness;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SnapModuleTest {

  private static final SnapModule.Found HOST =
      new SnapModule.Found(
          SnapModule.parse(
              """
              Name   Version  Rev    Tracking       Publisher   Notes
              lxd    5.21.3   33110  5.21/stable    canonical✓  -
              hello  2.10     42     latest/stable  canonical✓  disabled
              """),
          Set.of());

  private final ModuleHarness<SnapModule.Spec, SnapModule.Found> snap =
      ModuleHarness.of(new SnapModule()).withReadOnly("snap");

  @ParameterizedTest
  @ValueSource(strings = {"stable", "5.21", "5.21/stable"})
  void acceptsShortNamesOfAChannel(String channel) {
    snap.plan("{name: lxd, channel: '" + channel + "'}", HOST).isInSync();
  }

  @Test
  void installsEnablesAndSetsOptions() {
    snap.plan("{name: [go, hello], classic: true, state: enabled, options: ['hello:a.b=1']}", HOST)
        .needs(
            """
            go: absent -> installed
              run snap install --classic go
            hello: disabled -> enabled
              run snap enable hello
            hello:a.b: another value -> as declared
              run snap set hello a.b=1
            """);
  }
}
