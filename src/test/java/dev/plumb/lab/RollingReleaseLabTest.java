package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.output;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client asks HAProxy all the time, which neither checks its servers nor repeats a request. */
@OnTheLab(packages = {"haproxy", "socat"})
@Tag("long")
class RollingReleaseLabTest {

  private static final String BALANCER = "node0";
  private static final String SITE =
      """
      - hosts: node1:node2
        serial: 1
        gather_facts: false
        tasks:
          - file: {path: '/srv/shop/${release}', state: directory}
          - copy: {dest: '/srv/shop/${release}/${page}', content: '${release}'}
          - {file: {path: /srv/shop/current, src: '${release}', state: link}, notify: deploy}
        handlers:
          - {name: take out, command: 'sh /srv/shop/set ${inventory_hostname} drain', delegate_to: node0, listen: deploy, vars: {plumb_kind: repeatable}}
          - {name: restart, service: {name: shop, state: restarted}, listen: deploy}
          - {name: listens, wait_for: {port: 8080}, listen: deploy}
          - {name: answers, uri: {url: 'http://127.0.0.1:8080/page'}, listen: deploy}
          - {name: put back, command: 'sh /srv/shop/set ${inventory_hostname} ready', delegate_to: node0, listen: deploy, vars: {plumb_kind: repeatable}}
      """;

  /** It has no test, so only plumb's own checks can keep a bad release from the client. */
  private static final String DRAINING_TASKS =
      """
      - hosts: node1:node2
        serial: 1
        gather_facts: false
        pre_tasks:
          - {name: drain in haproxy, command: 'sh /srv/shop/set ${inventory_hostname} drain', delegate_to: node0, vars: {plumb_kind: repeatable}}
        tasks:
          - copy: {dest: /srv/shop/current/page, content: '${release}'}
          - copy: {dest: /run/systemd/system/shop.service, content: "[Service]\\nWorkingDirectory=/srv/shop/current\\nExecStart=timeout ${life} python3 -m http.server 8080\\n"}
          - service: {name: shop, state: restarted}
          - wait_for: {port: 8080}
        post_tasks:
          - {name: enable in haproxy, command: 'sh /srv/shop/set ${inventory_hostname} ready', delegate_to: node0, vars: {plumb_kind: repeatable}}
      """;

  @TempDir Path project;

  private static void startServer(String host) {
    output(
        host,
        """
        set -e; mkdir -p /srv/shop/v1; cd /srv/shop; printf v1 >v1/page; ln -s v1 current
        printf '[Service]\\nWorkingDirectory=/srv/shop/current\\nExecStart=python3 -m http.server 8080\\n' >/run/systemd/system/shop.service
        systemctl daemon-reload; systemctl start shop
        curl -fs --retry 30 --retry-delay 1 --retry-connrefused 127.0.0.1:8080/page
        """);
  }

  private static void startBalancerAndClient() {
    output(
        BALANCER,
        """
        set -e; mkdir /srv/shop; cd /srv/shop
        printf '%%s\\n' global 'stats socket /run/shop.sock level admin' 'listen shop' 'mode http' 'retries 0' 'bind 127.0.0.1:80' \\
          'server node1 %s:8080' 'server node2 %s:8080' >/etc/haproxy/haproxy.cfg
        cat >set <<'END'
        echo "set server shop/$1 state $2" | socat - /run/shop.sock
        until echo 'show stat' | socat - /run/shop.sock | grep -q "^shop,$1,0,0,0,"; do sleep 0.1; done
        END
        systemctl restart haproxy
        systemd-run --unit client sh -c 'while sleep 0.05; do curl -fs -m 30 127.0.0.1/page || printf lost; echo; done >/srv/shop/answers'
        """
            .formatted(LabHosts.address("node1"), LabHosts.address("node2")));
  }

  private String plumb(int status, String line) {
    return LabHosts.launch(project, line.split(" ")).endedWith(status).out();
  }

  private static void assertBothServe(String release) {
    assertThat(
            output(
                BALANCER,
                "echo 'show stat' | socat - /run/shop.sock | grep ^shop,node | cut -d, -f18"))
        .isEqualTo("no check\nno check");
    assertThat(output("node1", "curl -s 127.0.0.1:8080/page")).isEqualTo(release);
    assertThat(output("node2", "curl -s 127.0.0.1:8080/page")).isEqualTo(release);
    assertThat(output(BALANCER, "sort -u /srv/shop/answers")).isEqualTo("v1\nv2");
  }

  @Test
  void losesNoRequestDuringAGoodReleaseABadOneAndTheirUndo() throws IOException {
    startServer("node1");
    startServer("node2");
    startBalancerAndClient();
    Files.writeString(project.resolve("site.yml"), SITE);
    Files.writeString(
        project.resolve("plumb.yml"),
        "safe: true\nsettle: auto\nkeep_undo: 5\ninventory: " + LabHosts.inventory());

    assertThat(plumb(0, "apply site.yml -e release=v2 -e page=page")).contains("put back");
    assertBothServe("v2");

    plumb(0, "undo last");
    assertBothServe("v1");

    assertThat(plumb(3, "apply site.yml -e release=v3 -e page=misnamed"))
        .contains("node1 is undone.", "Not attempted because other hosts failed: node2");
    assertBothServe("v1");

    Files.writeString(project.resolve("site.yml"), DRAINING_TASKS);
    Files.writeString(
        project.resolve("health.yml"), "- {hosts: 'node1:node2', tasks: [web_health: ]}");
    Files.writeString(
        project.resolve("plumb.yml"), "\nhealth: health.yml", StandardOpenOption.APPEND);
    plumb(0, "apply site.yml -e release=v2 -e life=1d");
    assertBothServe("v2");

    assertThat(plumb(3, "apply site.yml -e release=v3 -e life=8"))
        .contains("shop.service on node1 went down, and runs again.");
    assertBothServe("v2");
  }
}
