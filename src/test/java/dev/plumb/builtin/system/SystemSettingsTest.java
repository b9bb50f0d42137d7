package dev.plumb.builtin.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.system.AlternativesModule.Alternative;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The modules timezone, modprobe and alternatives. */
class SystemSettingsTest {

  private final ModuleHarness<TimezoneModule.Spec, TimezoneModule.State> timezone =
      ModuleHarness.of(new TimezoneModule());
  private final ModuleHarness<ModprobeModule.Spec, ModprobeModule.State> modprobe =
      ModuleHarness.of(new ModprobeModule()).withReadOnly("/bin/sh");
  private final ModuleHarness<AlternativesModule.Spec, AlternativesModule.State> alternatives =
      ModuleHarness.of(new AlternativesModule())
          .withReadOnly("update-alternatives")
          .withReadOnly("/bin/sh");

  @Test
  void comparesListsOfPortsAsTheKernelPrintsThem() {
    assertThat(SysctlKey.decimal("80,3002,3001,3003-3004"))
        .isEqualTo(SysctlKey.decimal("80,3001-3004"))
        .isNotEqualTo(SysctlKey.decimal("80,3001-3005"));
  }

  @Test
  void setsTheTimeZone() {
    timezone
        .plan("name: Europe/Berlin", inUtc(true))
        .needs(
            """
            time zone: Etc/UTC -> Europe/Berlin
              run ln -s /usr/share/zoneinfo/Europe/Berlin /etc/localtime
            /etc/timezone: Etc/UTC -> Europe/Berlin
              write /etc/timezone
                |Europe/Berlin
            """);
    timezone.rejects(
        "name: ../../x",
        "Invalid arguments: The module timezone must have a \"name\" such as \"Europe/Berlin\", but"
            + " was given \"../../x\".");
  }

  private static TimezoneModule.State inUtc(boolean hasTimedated) {
    return new TimezoneModule.State(
        "Etc/UTC", "Etc/UTC", true, TimezoneModule.Clock.UTC, hasTimedated);
  }

  @Test
  void setsTheTimeZoneOfAnsibleContentAsTimedatectlDoes() {
    timezone
        .inAnsibleContent()
        .plan("name: Europe/Berlin", inUtc(true))
        .needs(
            """
            time zone: Etc/UTC -> Europe/Berlin
              run ln -s ../usr/share/zoneinfo/Europe/Berlin /etc/localtime
            """);
    timezone
        .plan("name: CET", inUtc(false))
        .needs(
            """
            time zone: Etc/UTC -> CET
              run ln -s /usr/share/zoneinfo/CET /etc/localtime
            /etc/timezone: Etc/UTC -> CET
              write /etc/timezone
                |CET
            """);
  }

  @Test
  void setsTheTimeOfTheHardwareClock() {
    timezone.plan("hwclock: UTC", inUtc(true)).isInSync();
    timezone
        .plan("rtc: local", inUtc(true))
        .needs("hardware clock: UTC -> local\n  run timedatectl set-local-rtc yes");
    timezone
        .plan("{name: Etc/UTC, hwclock: local}", inUtc(false))
        .needs("hardware clock: UTC -> local\n  run hwclock --systohc --localtime");
  }

  @Test
  void loadsAndUnloadsKernelModules() {
    modprobe
        .plan("{name: dummy, params: numdummies=2}", new ModprobeModule.State(false, "", ""))
        .needs(
            """
            loaded: no -> yes
              run modprobe -- dummy numdummies=2
            """);
    modprobe
        .plan("{name: dummy, state: absent}", new ModprobeModule.State(true, "", ""))
        .needs(
            """
            loaded: yes -> no
              run modprobe -r -- dummy
            """);
  }

  @Test
  void loadsKernelModulesAtBoot() {
    modprobe
        .plan(
            "{name: dummy, params: numdummies=2, persistent: present}",
            new ModprobeModule.State(true, "", ""))
        .needs(
            """
            options at boot: none -> options dummy numdummies=2
              write /etc/modprobe.d/dummy.conf
                |options dummy numdummies=2
            loaded at boot: none -> dummy
              write /etc/modules-load.d/dummy.conf
                |dummy
            """);
    modprobe
        .plan("{name: dummy, persistent: absent}", new ModprobeModule.State(true, "dummy\n", ""))
        .needs(
            """
            loaded at boot: dummy -> none
              run rm -f /etc/modules-load.d/dummy.conf
            """);
  }

  private static final String EDITOR =
      """
      editor - manual mode
        link best version is /usr/bin/vim.basic
        link currently points to /bin/nano
        link editor is /usr/bin/editor
        slave editor.1.gz is /usr/share/man/man1/editor.1.gz
      /bin/nano - priority 40
        slave editor.1.gz: /usr/share/man/man1/nano.1.gz
      /usr/bin/vim.basic - priority 30
      """;

  private static final AlternativesModule.State NANO =
      new AlternativesModule.State(
          false,
          "/bin/nano",
          Map.of("editor", "/usr/bin/editor", "editor.1.gz", "/usr/share/man/man1/editor.1.gz"),
          Map.of("/bin/nano", new Alternative(40, Map.of("editor.1.gz", "/usr/share/nano.1.gz"))));

  @Test
  void readsAlternatives() {
    assertThat(AlternativesModule.parse(Exec.Exited.of(0, EDITOR, "")))
        .isEqualTo(
            Reading.of(
                new AlternativesModule.State(
                    false,
                    "/bin/nano",
                    Map.of(
                        "editor", "/usr/bin/editor",
                        "editor.1.gz", "/usr/share/man/man1/editor.1.gz"),
                    Map.of(
                        "/bin/nano",
                        new Alternative(40, Map.of("editor.1.gz", "/usr/share/man/man1/nano.1.gz")),
                        "/usr/bin/vim.basic",
                        new Alternative(30, Map.of())))));
    assertThat(
            AlternativesModule.parse(
                Exec.Exited.of(2, "", "update-alternatives: error: no alternatives for x\n")))
        .isEqualTo(Reading.of(AlternativesModule.State.NONE));
  }

  @Test
  void addsAnAlternativeBeforeItSelectsAutomatically() {
    alternatives
        .plan("{name: editor, path: /bin/vi, state: auto}", NANO)
        .needs(
            """
            /bin/vi: absent -> priority 50
              run update-alternatives --install /usr/bin/editor editor /bin/vi 50
            automatic: no -> yes
              run update-alternatives --auto editor
            """);
  }

  @Test
  void selectsAnAlternative() {
    alternatives
        .plan("{name: editor, path: /bin/vi, link: /usr/bin/editor}", NANO)
        .needs(
            """
            /bin/vi: absent -> priority 50
              run install and select update-alternatives --install /usr/bin/editor editor /bin/vi 50
            selected: /bin/nano -> /bin/vi
            """);
    alternatives
        .plan("{name: editor, state: auto}", NANO)
        .needs(
            """
            automatic: no -> yes
              run update-alternatives --auto editor
            """);
    alternatives.plan("{name: editor, path: /bin/nano}", NANO).isInSync();
    alternatives
        .plan("{name: x, path: /bin/x}", AlternativesModule.State.NONE)
        .isBlocked("Unknown alternative");
  }

  @Test
  void keepsTheFollowersOfAnAlternativeWhosePriorityChanges() {
    alternatives
        .plan("{name: editor, path: /bin/nano, priority: 90}", NANO)
        .needs(
            """
            /bin/nano: priority 40, editor.1.gz /usr/share/nano.1.gz -> priority 90, editor.1.gz /usr/share/nano.1.gz
              run update-alternatives --install /usr/bin/editor editor /bin/nano 90 --slave /usr/share/man/man1/editor.1.gz editor.1.gz /usr/share/nano.1.gz
            """);
    alternatives
        .plan(
            "{name: editor, path: /bin/nano, subcommands: [{name: ed, path: /bin/n, link: /bin/e}]}",
            NANO)
        .needs(
            """
            /bin/nano: priority 40, editor.1.gz /usr/share/nano.1.gz -> priority 40, ed /bin/n
              run update-alternatives --install /usr/bin/editor editor /bin/nano 40 --slave /bin/e ed /bin/n
            """);
  }

  @Test
  void keepsTheBlacklistOfAKernelModule() {
    ModuleHarness.of(new ModprobeModule())
        .withReadOnly("/bin/sh")
        .plan(
            "{name: usb-storage, state: absent, persistent: absent}",
            new ModprobeModule.State(false, "", "blacklist usb-storage\n"))
        .isInSync();
  }
}
