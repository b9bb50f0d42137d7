package dev.plumb.builtin.selinux;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.host.files.TextFile;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import org.junit.jupiter.api.Test;

class SelinuxModulesTest {

  private final ModuleHarness<SebooleanModule.Spec, SebooleanModule.State> seboolean =
      ModuleHarness.of(new SebooleanModule()).withReadOnly("/bin/sh");
  private final ModuleHarness<SelinuxModule.Spec, SelinuxModule.Found> selinux =
      ModuleHarness.of(new SelinuxModule()).withReadOnly("getenforce");

  @Test
  void setsABoolean() {
    seboolean
        .plan("{name: b, state: true, persistent: true}", new SebooleanModule.State(false, false))
        .needs(
            """
            current: no -> yes
              run setsebool b on
            at boot: no -> yes
              run setsebool -P b on
            """);
    seboolean.plan("{name: b, state: true}", new SebooleanModule.State(true, false)).isInSync();
  }

  @Test
  void readsABoolean() {
    assertThat(SebooleanModule.parse(Exec.Exited.of(0, "on\noff\n", "")))
        .isEqualTo(Reading.of(new SebooleanModule.State(true, false)));
    assertThat(SebooleanModule.parse(Exec.Exited.of(1, "", "getsebool:  SELinux is disabled\n")))
        .isEqualTo(
            Reading.unreadable("The boolean could not be read: getsebool:  SELinux is disabled"));
  }

  private static SelinuxModule.Found found(String running, String text) {
    return new SelinuxModule.Found(running, new TextFile.Present(Bytes.utf8(text)), true);
  }

  @Test
  void setsTheMode() {
    String text = "# x\nSELINUX=enforcing\nSELINUXTYPE=targeted\n";
    selinux
        .plan("{state: permissive, policy: targeted}", found("enforcing", text))
        .needs(
            """
            mode at boot: enforcing targeted -> permissive targeted
              write /etc/selinux/config
                |# x
                |SELINUX=permissive
                |SELINUXTYPE=targeted
            mode: enforcing -> permissive
              run setenforce 0
            """);
    selinux
        .plan("state: disabled", found("disabled", text.replace("enforcing", "disabled")))
        .isInSync();
    selinux
        .plan("state: disabled", new SelinuxModule.Found("disabled", new TextFile.Missing(), true))
        .isBlocked("No configuration of SELinux");
  }

  @Test
  void selectsNoPolicyThatIsMissing() {
    selinux
        .plan(
            "{state: enforcing, policy: mls}",
            new SelinuxModule.Found("disabled", new TextFile.Present(Bytes.EMPTY), false))
        .isBlocked("Policy is not installed");
  }
}
