package dev.plumb.builtin.pkg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.pkg.DpkgDivertModule.Diversion;
import dev.plumb.module.ModuleHarness;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DpkgDivertModuleTest {

  private final ModuleHarness<DpkgDivertModule.Spec, Optional<Diversion>> divert =
      ModuleHarness.of(new DpkgDivertModule()).withReadOnly("dpkg-divert");

  @Test
  void readsTheList() {
    String list =
        """
        diversion of /bin/sh to /bin/sh.distrib by dash
        local diversion of /etc/a to /etc/a b
        """;
    assertThat(DpkgDivertModule.parse("/bin/sh", list))
        .contains(new Diversion("/bin/sh.distrib", "dash"));
    assertThat(DpkgDivertModule.parse("/etc/a", list)).contains(new Diversion("/etc/a b", "LOCAL"));
    assertThat(DpkgDivertModule.parse("/etc/b", list)).isEmpty();
  }

  @Test
  void addsAndReplaces() {
    divert
        .plan("{path: /etc/a, rename: true}", Optional.empty())
        .needs(
            """
            diversion: absent -> /etc/a.distrib
              run dpkg-divert --rename --local --divert /etc/a.distrib --add /etc/a
            """);
    Optional<Diversion> other = Optional.of(new Diversion("/etc/a.distrib", "screen"));
    divert.plan("{path: /etc/a, holder: screen}", other).isInSync();
    divert
        .plan("{path: /etc/a}", other)
        .isBlocked("File has another diversion")
        .notFixableByEarlierTask();
    divert
        .plan("{path: /etc/a, force: true}", other)
        .needs(
            """
            diversion: /etc/a.distrib -> /etc/a.distrib
              run dpkg-divert --no-rename --remove /etc/a
              run dpkg-divert --no-rename --local --divert /etc/a.distrib --add /etc/a
            """);
    divert
        .plan("{path: /etc/a, state: absent}", other)
        .needs(
            "diversion: /etc/a.distrib -> absent\n  run dpkg-divert --no-rename --remove /etc/a\n");
  }

  @Test
  void replacesADiversionWithoutForceInAnsibleContent() {
    divert
        .inAnsibleContent()
        .plan("{path: /etc/a}", Optional.of(new Diversion("/etc/a.distrib", "screen")))
        .needs(
            """
            diversion: /etc/a.distrib -> /etc/a.distrib
              run dpkg-divert --no-rename --remove /etc/a
              run dpkg-divert --no-rename --local --divert /etc/a.distrib --add /etc/a
            """);
  }
}
