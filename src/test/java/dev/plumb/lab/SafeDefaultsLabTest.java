package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.output;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an apply without settings and options does for a host, also a poor one. */
@OnTheLab(withDefaults = true)
@NewHosts(value = "node0", packages = "nginx-light")
class SafeDefaultsLabTest {

  private static final String USER =
      """
      set -e; useradd -m -p '*' ops; install -d -o ops -m 700 /home/ops/.ssh
      install -o ops -m 600 /root/.ssh/authorized_keys /home/ops/.ssh
      """;

  @TempDir Path project;

  private String apply(int status, String tasks, String... options) {
    return LabHosts.apply(project, "node0", tasks, options).endedWith(status).out();
  }

  @Test
  void stopsATypoAndUndoesADyingServiceAndARejectedReload() {
    output(
        "node0",
        """
        set -e; echo 'exec sleep 1d' >/srv/shop; echo good >/srv/conf
        printf '[Service]\\nExecStart=sh /srv/shop\\nExecReload=grep -q good /srv/conf\\n' >/run/systemd/system/shop.service
        systemctl start nginx shop
        """);
    String change = "- copy: {dest: %s, content: '%s'}\n- service: {name: %s, state: %s}";

    apply(
        3,
        change.formatted(
            "/etc/nginx/conf.d/a.conf", "server { gzip on return 200; }", "nginx", "restarted"));
    apply(3, change.formatted("/srv/shop", "sleep 1; exit 1", "shop", "restarted"));
    assertThat(apply(3, change.formatted("/srv/conf", "typo", "shop", "reloaded")))
        .contains("rejected its reload")
        .doesNotContain("is down", "service down", "went down");

    output(
        "node0",
        "nginx -t && curl -f 127.0.0.1 && grep 1d /srv/shop && grep good /srv/conf && systemctl is-active shop");
  }

  @Test
  void takesBackAModeThatEndsTheLogin() {
    output("node0", USER + "echo 'ops ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/ops");

    apply(
        3,
        "- file: {path: /home/ops/.ssh, state: directory, mode: '0600'}",
        "-b",
        "-e",
        "ansible_user=ops");

    output("ops@node0", "true");
  }

  @Test
  void worksWithoutRoot() {
    output("node0", USER + "systemctl start nginx");
    String tasks = "- copy: {dest: /home/ops/conf, content: a}\n- command: 'true'";

    assertThat(apply(0, tasks, "-e", "ansible_user=ops")).doesNotContain("Warning");
  }

  @Test
  void namesOnceWhatAHostWithoutProgramsLacks() {
    output(
        "node0",
        "systemctl start nginx; rm /usr/bin/curl /usr/bin/timeout /usr/bin/ip /usr/bin/systemctl; mv /run/systemd/system /run/units");

    String out =
        apply(0, "- copy: {dest: /etc/conf, content: a}\n- command: 'true'\n- command: 'true'");

    assertThat(out).containsOnlyOnce("Warning").containsOnlyOnce("was not asked");
  }

  @Test
  void appliesOnANearlyFullDisk() {
    output(
        "node0",
        """
        set -e; mkdir -p /var/lib/plumb; mount -t tmpfs -o size=64k,mode=700 tmpfs /var/lib/plumb
        head -c 200000 /dev/urandom | tee /srv/one >/srv/two
        """);

    String out = apply(0, "- {copy: {dest: '/srv/${item}', content: new}, loop: [one, two]}");

    assertThat(out.split("Warning", -1)).as(out).hasSizeLessThan(3);
    assertThat(output("node0", "cat /srv/one /srv/two")).isEqualTo("newnew");
  }
}
