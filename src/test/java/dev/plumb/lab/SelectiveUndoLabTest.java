package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.output;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An automatic undo mends what is broken, and nothing else. In tasks and commands, @ stands for the
 * test's directory, and NAME for the beginning of the names of its units.
 */
@OnTheLab(
    hosts = {"node1", "node2"},
    packages = "nginx-light")
class SelectiveUndoLabTest {

  /** A service beside the shop, which release 2 breaks. */
  private static final String AGENT =
      """
      - {copy: {dest: @agent, content: "exec sleep ${(v == '1')?then('1d', 'often')}"}, register: agent}
      - {service: {name: NAME-agent, state: restarted}, when: agent.changed}
      """;

  private static final String RESTART =
      "- {name: restart, service: {name: NAME-shop, state: restarted}}\n";

  private final Path project;
  private final Path site;
  private final String name;

  SelectiveUndoLabTest(@TempDir Path project) {
    this.project = project;
    site = project.resolve("site.yml");
    name = "t" + Integer.toHexString(project.hashCode());
    prepare("node1");
  }

  private void prepare(String host) {
    output(
        host,
        named(
            """
            mkdir @; for each in shop agent; do
              printf '[Service]\\nExecStart=/bin/sh @%s\\n[Install]\\nWantedBy=multi-user.target' $each >/etc/systemd/system/NAME-$each.service
            done; systemctl daemon-reload
            """));
  }

  private String named(String text) {
    return text.replace("@", "/srv/NAME/").replace("NAME", name);
  }

  private String sh(String line) {
    return output("node1", named(line));
  }

  private String state(String unit) {
    return sh("systemctl show --value -p ActiveState NAME-" + unit);
  }

  private void declare(String tasks, String handlers) throws IOException {
    Files.writeString(
        site,
        named(
            "- hosts: all\n  serial: 1\n  gather_facts: false\n  tasks:\n"
                + tasks.indent(2)
                + (handlers.isEmpty() ? "" : "  handlers:\n" + handlers.indent(2))));
  }

  private String plumb(int status, String... words) {
    return LabHosts.plumb(words).endedWith(status).out();
  }

  private String apply(int status, int release, String... more) {
    return plumb(
        status,
        Stream.concat(
                Stream.of(
                    "apply", site.toString(), "--safe", "--keep-undo=3", "-e", "v=" + release),
                more.length == 0 ? Stream.of("--limit=node1", "--settle=1") : Stream.of(more))
            .toArray(String[]::new));
  }

  @Test
  void runsNoMigrationAgainWithTheFormerCode() throws IOException {
    declare(
        """
        - copy: {dest: @shop, content: "test ${v} = 1 && exec sleep 1d"}
          notify: [update the schema, restart]
        """,
        "- {name: update the schema, shell: 'cut -c6 @shop >>@migrations'}\n" + RESTART);
    apply(0, 1);

    apply(3, 2);

    assertThat(sh("xargs <@migrations")).isEqualTo("1 2");
    assertThat(state("shop")).isEqualTo("active");
  }

  @Test
  @Tag("gate")
  void mendsOneServiceAndKeepsTheReleaseOfAnotherAndARevocation() throws IOException {
    sh("useradd -m NAME");
    declare(
        """
        - {copy: {dest: @shop, content: "exec sleep ${v}d"}, register: code, notify: restart}
        - {name: migrate, shell: 'echo ${v} >@schema', when: code.changed}
        - meta: flush_handlers
        - authorized_key:
            user: NAME
            key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl
            state: ${(v == '1')?then('present', 'absent')}
        """
            + AGENT,
        RESTART);
    apply(0, 1);

    String shown = apply(3, 2);

    assertThat(state("agent")).as(shown).isEqualTo("active");
    assertThat(sh("xargs -0 </proc/$(systemctl show --value -p MainPID NAME-shop)/cmdline"))
        .as(shown)
        .isEqualTo("sleep 2d");
    assertThat(sh("cat /home/NAME/.ssh/authorized_keys")).isEmpty();
  }

  @Test
  void keepsARevocationIfNothingElseStays() throws IOException {

    declare(
        """
        - file: {path: /etc/sudoers.d/NAME, state: "${(v == '1')?then('touch', 'absent')}", mode: '0440'}
        """
            + AGENT,
        "");
    apply(0, 1);

    apply(3, 2);

    assertThat(state("agent")).isEqualTo("active");
    sh("test ! -e /etc/sudoers.d/NAME");
  }

  @Test
  void keepsADenialOfSshdWithItsPendingHandler() throws IOException {
    declare(
        """
        - {copy: {dest: /etc/ssh/sshd_config.d/NAME.conf, content: 'DenyUsers user${v}'}, notify: load}
        - copy: {dest: @page, content: '${v}'}
        - {fail: {}, when: v == '2'}
        """,
        "- {name: load, service: {name: ssh, state: reloaded}}");
    apply(0, 1);

    apply(3, 2);

    assertThat(sh("cat @page /etc/ssh/sshd_config.d/NAME.conf")).isEqualTo("1DenyUsers user2");
    sh("grep -rq load /var/lib/plumb/handlers || ls /var/lib/plumb/handlers/* | grep load");
  }

  @Test
  void keepsABanOfThePacketFilterAfterAnUnrelatedFailure() throws IOException {
    declare("- iptables: {chain: INPUT, source: 192.0.2.7, jump: DROP}\n- fail: {}", "");

    String shown = apply(3, 1);

    assertThat(sh("iptables -S INPUT")).as(shown).contains("192.0.2.7");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"copy: {src: @mirror, dest: @copy, remote_src: true}", "command: test -e @mirror"})
  void keepsABanThatAHandlerHasLoaded(String failing) throws IOException {
    declare(
        """
        - copy: {dest: @rules, content: "*raw\\n:PREROUTING ACCEPT\\n-A PREROUTING -s 192.0.2.${v} -j DROP\\nCOMMIT\\n"}
          notify: load
        - meta: flush_handlers
        - %s
        """
            .formatted(failing),
        "- {name: load, command: iptables-restore @rules}");
    sh("touch @mirror");
    apply(0, 1);
    sh("rm @mirror");

    String shown = apply(3, 2);

    assertThat(sh("iptables -t raw -S")).as(shown).contains("192.0.2.2");
  }

  @Test
  void mendsOneOfTheServicesOfALoop() throws IOException {
    declare(
        """
        - {shell: 'echo ${v} >>@deploys'}
        - copy: {dest: '@${item}', content: "exec sleep ${(item + v == 'agent2')?then('often', v + 'd')}"}
          loop: [shop, agent]
          notify: restart
        """,
        "- {name: restart, service: {name: 'NAME-${item}', state: restarted}, loop: [shop, agent]}");
    apply(0, 1);

    String shown = apply(3, 2);

    assertThat(state("agent")).as(shown).isEqualTo("active");
    assertThat(sh("cat @shop")).as(shown).isEqualTo("exec sleep 2d");
  }

  @Test
  void keepsARotatedPasswordAfterAnUnrelatedFailure() throws IOException {
    declare(
        """
        - {copy: {dest: @env, content: 'word${v}'}, notify: set the password}
        - meta: flush_handlers
        - copy: {src: @banner1, dest: @motd, remote_src: true}
        """,
        "- {name: set the password, shell: 'printf word${v} >@accepted'}");
    sh("touch @banner1");
    apply(0, 1);
    sh("rm @banner1");

    apply(3, 2);

    sh("cmp @env @accepted");
  }

  @Test
  void sparesABanAStopAndANewServiceAfterAFailedTest() throws IOException {
    sh("echo 'exec sleep 1d' | tee @shop >@agent; systemctl start NAME-shop");
    declare(
        """
        - copy: {dest: @page, content: 'page${v}'}
        - when: v == '2'
          block:
            - iptables: {chain: INPUT, source: 192.0.2.8, jump: DROP}
            - service: {name: NAME-shop, state: stopped}
            - service: {name: NAME-agent, state: started}
        - {command: grep -q page1 @page, changed_when: false}
        """,
        "");
    apply(0, 1);

    String shown = apply(3, 2);

    assertThat(sh("cat @page; iptables -S INPUT")).as(shown).contains("page1", "192.0.2.8");
    assertThat(state("shop") + " " + state("agent")).as(shown).isEqualTo("inactive active");
  }

  @Test
  void sparesABanAndADirectoryThatHaveTheNameOfTheBrokenService() throws IOException {
    declare(
        """
        - file: {path: '/srv/NAME-agent/spool${v}', state: directory}
        - copy: {dest: /srv/NAME-agent/rules, content: "*raw\\n:PREROUTING ACCEPT\\n-A PREROUTING -s 192.0.2.1${v} -j DROP\\nCOMMIT\\n"}
          notify: load
        - {copy: {dest: @shop, content: 'cd /srv/NAME-agent/spool${v}; exec sleep 1d'}, notify: restart}
        - meta: flush_handlers
        """
            + AGENT,
        "- {name: load, command: iptables-restore /srv/NAME-agent/rules}\n" + RESTART);
    apply(0, 1);

    String shown = apply(3, 2);

    assertThat(state("agent")).as(shown).isEqualTo("active");
    assertThat(sh("ls /srv/NAME-agent; iptables -t raw -S"))
        .as(shown)
        .contains("spool2", "192.0.2.12");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{}", "{plumb_kind: permanent}"})
  void restoresBadCodeButNotThePasswordOfARotation(String variables) throws IOException {
    declare(
        """
        - {copy: {dest: @env, content: 'word${v}'}, notify: [set the password, restart]}
        - {copy: {dest: @shop, content: "test ${v} = 1 && cmp @env @accepted && exec sleep 1d"}, notify: restart}
        """,
        "- {name: set the password, shell: 'printf word${v} >@accepted', vars: "
            + variables
            + "}\n"
            + RESTART);
    apply(0, 1);

    String shown = apply(3, 2);

    assertThat(state("shop")).as(shown).isEqualTo("active");
  }

  @Test
  @Tag("gate")
  void leavesAServiceStoppedBehindItsProxy() throws IOException {
    sh(
        """
        echo 'server { listen 81; location / { proxy_pass http://127.0.0.1:82; } }' >/etc/nginx/conf.d/shop.conf
        echo 'events {} pid @pid; http { server { listen 82; return 200; } }' >@conf
        echo 'exec nginx -c @conf -g "daemon off;"' >@shop; systemctl enable --now NAME-shop; systemctl restart nginx
        curl -fs --retry 20 --retry-all-errors --retry-delay 1 127.0.0.1:81
        """);
    declare("- service: {name: NAME-shop, state: stopped, enabled: false}", "");
    Files.writeString(project.resolve("plumb.yml"), "health: health.yml");
    Files.writeString(project.resolve("health.yml"), "- {hosts: all, tasks: [web_health: {}]}");
    String inventory = LabHosts.inventory().toString();

    LabHosts.launch(project, "apply", "site.yml", "--safe", "--limit=node1", "-i", inventory)
        .endedWith(0);

    assertThat(state("shop")).isEqualTo("inactive");
  }

  @Test
  @Tag("gate")
  void returnsAHostToItsBalancerOnlyAfterTheVerdict() throws IOException {
    prepare("node2");
    declare(
        """
        - copy: {dest: @shop, content: "test ${v} = 1 && exec sleep 1d; sleep 3; ls @pool >@at-death; exit 1"}
          notify: release
        """,
        """
        - {name: a, listen: release, command: 'rm -f @pool/${inventory_hostname}', delegate_to: node1}
        - {name: b, listen: release, service: {name: NAME-shop, state: restarted}}
        - {name: c, listen: release, command: 'touch @pool/${inventory_hostname}', delegate_to: node1}
        - {name: d, listen: release, command: logger deployed, delegate_to: node1}
        """);
    sh("mkdir @pool");
    apply(0, 1, "--limit=node1,node2", "--settle=0");

    String shown = apply(3, 2, "--limit=node1,node2", "--settle=auto");

    assertThat(sh("cat @at-death")).as(shown).isEqualTo("node2");
  }

  @Test
  void undoesARollingServiceAndAsksItsFormerQuestion() throws IOException {
    declare(
        """
        - copy:
            dest: /etc/systemd/system/NAME-new.service
            content: "[Service]\\nExecStart=systemd-socket-activate --accept --listen=848${v} true\\n"
          notify: restart
        """,
        """
        - name: restart
          rolling_service:
            name: NAME-new
            restart_when_newer: [/etc/systemd/system/NAME-new.service]
            patience: 10
            serves: [bash, -c, ':>/dev/tcp/127.0.0.1/848${v}']
        """);
    apply(0, 1);
    plumb(0, "undo", "last", "--limit=node1");
    assertThat(state("new")).isEqualTo("inactive");

    apply(0, 1);
    apply(0, 2);
    plumb(0, "undo", "last", "--limit=node1");

    sh("bash -c ':>/dev/tcp/127.0.0.1/8481'");
  }

  @Test
  void reachesTheCorrectionOfARollingServiceThatIsDown() throws IOException {
    sh(
        """
        mkdir /etc/systemd/system/NAME-shop.service.d; echo 'exec sleep 1d' >@shop; echo bad >@settings
        printf '[Unit]\\nStartLimitIntervalSec=0\\n[Service]\\nExecStartPre=/bin/grep -q good @settings' >/etc/systemd/system/NAME-shop.service.d/a.conf
        systemctl daemon-reload; systemctl enable NAME-shop; ! systemctl start NAME-shop
        """);
    declare(
        """
        - rolling_service: {name: NAME-shop, patience: 5}
        - {copy: {dest: @settings, content: good}, notify: restart}
        """,
        RESTART);

    apply(0, 1);

    assertThat(state("shop")).isEqualTo("active");
  }
}
