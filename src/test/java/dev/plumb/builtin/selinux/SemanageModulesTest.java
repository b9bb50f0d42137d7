package dev.plumb.builtin.selinux;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Modules {@code sefcontext} and {@code seport}, with lines that semanage printed. */
class SemanageModulesTest {

  private static Semanage records(List<String> all, List<String> local) {
    return new Semanage.Records(true, all, local);
  }

  private static Semanage records(String... local) {
    return records(List.of(local), List.of(local));
  }

  @Test
  void readRecords() {
    assertThat(
            Semanage.parse(
                Exec.Exited.of(
                    0, "enabled\nhttp_port_t  tcp  80, 81\nlocal\nhttp_port_t tcp 81\n", "")))
        .isEqualTo(
            Reading.of(
                records(List.of("http_port_t  tcp  80, 81"), List.of("http_port_t tcp 81"))));
    assertThat(Semanage.parse(Exec.Exited.of(127, "enabled\n", "")))
        .isEqualTo(Reading.of(new Semanage.Missing()));
    assertThat(Semanage.parse(Exec.Exited.of(1, "enabled\n", "ValueError: no store\n")))
        .isEqualTo(Reading.unreadable("semanage could not be asked: ValueError: no store"));
  }

  @Nested
  class Sefcontext {

    private static final String TARGET = "{target: '/srv/web(/.*)?', ";
    private static final String RULE =
        "/srv/web(/.*)?                     all files          system_u:object_r:httpd_sys_content_t:s0 ";

    private final ModuleHarness<SefcontextModule.Spec, Semanage> module =
        ModuleHarness.of(new SefcontextModule());

    @Test
    void addsAndChangesARule() {
      module
          .plan(TARGET + "setype: httpd_sys_content_t}", records())
          .needs(
              """
              context: absent -> system_u:httpd_sys_content_t:s0
                run semanage fcontext -a -t httpd_sys_content_t -- /srv/web(/.*)?
              """);
      module.plan(TARGET + "setype: httpd_sys_content_t}", records(RULE)).isInSync();
      module
          .plan(TARGET + "setype: var_t, selevel: 's0:c1', reload: false}", records(RULE))
          .needs(
              """
              context: system_u:httpd_sys_content_t:s0 -> system_u:var_t:s0:c1
                run semanage fcontext -N -m -t var_t -r s0:c1 -- /srv/web(/.*)?
              """);
      module
          .plan(TARGET + "setype: '<<none>>'}", records(RULE))
          .needs(
              """
              context: system_u:httpd_sys_content_t:s0 -> <<None>>
                run semanage fcontext -m -t <<none>> -- /srv/web(/.*)?
              """);
    }

    @Test
    void distinguishesKindsOfFiles() {
      module
          .plan(TARGET + "setype: httpd_sys_content_t, ftype: d}", records(RULE))
          .needs(
              """
              context: absent -> system_u:httpd_sys_content_t:s0
                run semanage fcontext -a -f d -t httpd_sys_content_t -- /srv/web(/.*)?
              """);
    }

    @Test
    void removesALocalRule() {
      module
          .plan(TARGET + "state: absent}", records(RULE))
          .needs(
              """
              context: system_u:httpd_sys_content_t:s0 -> absent
                run semanage fcontext -d -- /srv/web(/.*)?
              """);
      module.plan(TARGET + "state: absent}", records()).isInSync();
      module
          .plan(TARGET + "state: absent}", records(List.of(RULE), List.of()))
          .isBlocked("Rule is part of the policy");
    }

    @Test
    void usesTheContextsOfAnotherPath() {
      module
          .plan("{target: /srv/other, substitute: /srv/web}", records())
          .needs(
              """
              contexts: own -> as /srv/web
                run semanage fcontext -a -e /srv/web -- /srv/other
              """);
      module
          .plan("{target: /srv/other, substitute: /srv/web}", records("/srv/other = /srv/web"))
          .isInSync();
      module
          .plan("{target: /srv/other, state: absent}", records("/srv/other = /srv/web"))
          .needs(
              """
              contexts: as /srv/web -> own
                run semanage fcontext -d -e /srv/web -- /srv/other
              """);
    }

    @Test
    void isBlockedWithoutSelinux() {
      Semanage disabled = new Semanage.Records(false, List.of(), List.of());

      module.plan(TARGET + "setype: var_t}", disabled).isBlocked("SELinux is disabled");
      module
          .plan(TARGET + "setype: var_t}", new Semanage.Missing())
          .isBlocked("semanage is not installed")
          .fixableByEarlierTask();
      assertThat(
              module.plan(TARGET + "setype: var_t, ignore_selinux_state: true}", disabled).plan())
          .isInstanceOf(dev.plumb.change.Plan.Needed.class);
    }

    @Test
    void rejectsWhatSemanageWouldReject() {
      String problem = "Invalid arguments: The module sefcontext ";
      module.rejects(
          "{target: /my dir, setype: var_t}",
          problem + "must have an absolute \"target\" without spaces, but was given \"/my dir\".");
      module.rejects(
          "{target: /x, setype: -x}",
          problem
              + "must have parts of a context such as httpd_sys_content_t, but was given \"-x\".");
    }
  }

  @Nested
  class Seport {

    private final ModuleHarness<SeportModule.Spec, Semanage> module =
        ModuleHarness.of(new SeportModule());

    private static final Semanage FOUND =
        records(
            List.of("http_port_t      tcp      8899, 80, 8800-8810", "ssh_port_t   tcp  22"),
            List.of("http_port_t      tcp      8899, 8800-8810"));

    @Test
    void setsTheTypeOfPorts() {
      module
          .plan("{ports: [8899, 22, 8800-8810, 8000], proto: tcp, setype: http_port_t}", FOUND)
          .needs(
              """
              port 22: ssh_port_t -> http_port_t
                run semanage port -m -t http_port_t -p tcp 22
              port 8000: absent -> http_port_t
                run semanage port -a -t http_port_t -p tcp 8000
              """);
      module.plan("{ports: 80, proto: tcp, setype: http_port_t}", FOUND).isInSync();
    }

    @Test
    void removesPorts() {
      module
          .plan("{ports: [8899, 22], proto: tcp, setype: http_port_t, state: absent}", FOUND)
          .needs(
              """
              port 8899: http_port_t -> absent
                run semanage port -d -p tcp 8899
              """);
      module
          .plan("{ports: 80, proto: tcp, setype: http_port_t, state: absent}", FOUND)
          .isBlocked("Port is part of the policy");
    }

    @Test
    void rejectsOtherWords() {
      module.rejects(
          "{ports: http, proto: tcp, setype: http_port_t}",
          "Invalid arguments: The module seport must have \"ports\" such as 8081 or 9000-9010.");
    }
  }
}
