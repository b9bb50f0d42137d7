package dev.plumb.builtin.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The modules locale_gen, capabilities and apache2_module. */
class ProgramSettingsTest {

  private static final String SUPPORTED =
      "de_DE ISO-8859-1\nde_DE.UTF-8 UTF-8\nen_US.UTF-8 UTF-8\n";

  private final ModuleHarness<LocaleGenModule.Spec, LocaleGenModule.State> locale =
      ModuleHarness.of(new LocaleGenModule()).withReadOnly("locale");
  private final ModuleHarness<CapabilitiesModule.Spec, SortedMap<String, String>> capabilities =
      ModuleHarness.of(new CapabilitiesModule()).withReadOnly("getcap");
  private final ModuleHarness<Apache2ModuleModule.Spec, Boolean> apache =
      ModuleHarness.of(new Apache2ModuleModule()).withReadOnly("a2query");

  @Test
  void generatesLocales() {
    locale
        .plan(
            "name: [de_DE.UTF-8, en_US.UTF-8]",
            new LocaleGenModule.State(
                "# de_DE.UTF-8 UTF-8\nen_US.UTF-8 UTF-8\n", SUPPORTED, Set.of("c", "en_us.utf8")))
        .needs(
            """
            listed in /etc/locale.gen: en_US.UTF-8 UTF-8 -> de_DE.UTF-8 UTF-8,en_US.UTF-8 UTF-8
              write /etc/locale.gen
                |de_DE.UTF-8 UTF-8
                |en_US.UTF-8 UTF-8
              run locale-gen
            generated: en_US.UTF-8 -> de_DE.UTF-8,en_US.UTF-8
            """);
    locale
        .plan(
            "{name: en_US.UTF-8, state: absent}",
            new LocaleGenModule.State("en_US.UTF-8 UTF-8\n", SUPPORTED, Set.of("en_us.utf8")))
        .needs(
            """
            listed in /etc/locale.gen: en_US.UTF-8 UTF-8 -> none
              write /etc/locale.gen
                |# en_US.UTF-8 UTF-8
              run locale-gen
            generated: en_US.UTF-8 -> none
            """);
  }

  @Test
  void generatesAListedLocaleThatIsMissing() {
    locale
        .plan(
            "name: de_DE",
            new LocaleGenModule.State("de_DE ISO-8859-1\n", SUPPORTED, Set.of("de_de.utf8")))
        .needs(
            """
            generated: none -> de_DE
              run locale-gen
            """);
    locale
        .plan("name: xx_XX", new LocaleGenModule.State("", SUPPORTED, Set.of()))
        .isBlocked("No such locale")
        .notFixableByEarlierTask();
    locale
        .plan("name: de_DE", new LocaleGenModule.State("", "", Set.of()))
        .isBlocked("Locales cannot be generated")
        .fixableByEarlierTask();
  }

  @Test
  void addsACapabilityToOthers() {
    SortedMap<String, String> found = new TreeMap<>(Map.of("cap_net_admin", "ep"));
    capabilities
        .plan("{path: /usr/bin/x, capability: cap_net_raw+pe}", found)
        .needs(
            """
            capabilities: {cap_net_admin=ep} -> {cap_net_admin=ep, cap_net_raw=ep}
              run setcap cap_net_admin=ep cap_net_raw=ep /usr/bin/x
            """);
    capabilities
        .plan("{path: /usr/bin/x, capability: 'CAP_CHOWN,cap_kill+ep'}", found)
        .needs(
            """
            capabilities: {cap_net_admin=ep} -> {cap_chown=ep, cap_kill=ep, cap_net_admin=ep}
              run setcap cap_chown=ep cap_kill=ep cap_net_admin=ep /usr/bin/x
            """);
    capabilities
        .plan("{path: /usr/bin/x, capability: cap_net_admin=ep, state: absent}", found)
        .needs(
            """
            capabilities: {cap_net_admin=ep} -> {}
              run setcap -r /usr/bin/x
            """);
  }

  /** Both forms are those of versions of libcap. */
  @Test
  void readsCapabilities() {
    var probe = capabilities.module().probe(capabilities.read("{path: /x y, cap: cap_a+ep}"));
    for (String out : List.of("/x y cap_a,cap_b=ep cap_c=i\n", "/x y = cap_a,cap_b+ep cap_c+i\n")) {
      assertThat(probe.read(List.of(Exec.Exited.of(0, out, ""))))
          .isEqualTo(Reading.of(new TreeMap<>(Map.of("cap_a", "ep", "cap_b", "ep", "cap_c", "i"))));
    }
  }

  @Test
  void enablesModulesOfApache() {
    apache
        .plan("{name: rewrite, ignore_configcheck: true}", false)
        .needs(
            """
            enabled: no -> yes
              run a2enmod --quiet rewrite
            """);
    apache
        .plan("{name: mpm_event, state: absent, force: true}", true)
        .needs(
            """
            enabled: yes -> no
              run a2dismod --force --quiet mpm_event
            """);
  }

  @Test
  void leavesTheLocaleOfLibc() {
    locale
        .plan(
            "{name: C.UTF-8, state: absent}",
            new LocaleGenModule.State("", "C.UTF-8 UTF-8\n", Set.of("c.utf8")))
        .isInSync();
  }
}
