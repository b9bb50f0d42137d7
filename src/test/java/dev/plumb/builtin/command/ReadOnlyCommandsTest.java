package dev.plumb.builtin.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadOnlyCommandsTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/usr/sbin/nginx -V 2>&1",
        "set -o errexit; uname -s",
        "find -L /etc/skel -exec basename {} \\;",
        "dpkg-divert --list /bin/sh",
        "openssl dhparam -in /etc/dh.pem -noout -text",
        "systemctl is-active --quiet cron",
        "systemd-analyze calendar \"*-*-* 06:00\"",
        "dpkg-query -f '${Version}' --show cron",
        "awk '$5 < 3071' /etc/ssh/moduli",
        "set -o pipefail\nredis-server --version | awk '{print $3}' | sed 's/v=//'\n",
        "grep -q 'a; rm b' /etc/*.conf >/dev/null || true",
        "ssh -V 2>&1 | sed -r 's/^[^_]*_([0-9]+\\.[0-9]).*/\\1/'",
        "/usr/sbin/sshd -t -f /etc/ssh/sshd_config",
        "logrotate -d -s /var/lib/logrotate/status /etc/logrotate.conf",
        "find /etc/cron.d -type f -name '*.old'",
        "[ -e /etc/motd ] && echo yes"
      })
  void recognizesQueries(String line) {
    assertThat(ReadOnlyCommands.includesLine(line)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rm a",
        "/opt/app/cat a",
        "./deploy --version",
        "deploy.sh --version",
        "nginx -t",
        "deploy --version",
        "dpkg-divert --list --add /bin/sh",
        "openssl dhparam -noout -out /a",
        "ip link set lo down",
        "date 01010000",
        "ss -K",
        "uniq a b",
        "mount -a",
        "cat a > b",
        "cat a >/dev/null/../b",
        "cat a>b",
        "cat a; rm b",
        "cat a\nrm b",
        "cat a & rm b",
        "cat a |& tee b",
        "cat <(rm b)",
        "echo $(rm b)",
        "echo \"`rm b`\"",
        "echo 'a",
        "echo \\'; rm b; echo \\'",
        "echo #'\nrm b\n'",
        "PATH=. cat a",
        "awk '{print > \"b\"}' a",
        "awk 'BEGIN {system(\"rm b\")}'",
        "awk -f program a",
        "sed -i s/a/b/ /etc/motd",
        "sed s/a/b/ /etc/motd -i",
        "sed 's/a/b/w c'",
        "sed 's/a/b/e'",
        "sed 's/a/b\\\\/w c/'",
        "sed 's/[/]/b/w c'",
        "sed s/a -i -e s/b/",
        "find /etc -name a -delete",
        "find /etc -fprint b",
        "logrotate /etc/logrotate.conf",
        "nft list 'ruleset; flush ruleset'",
        "crontab -u root a",
        "sshd -f /etc/other",
        "sort -o b",
        "sort *",
        "hostname other",
        "sysctl a.b=1",
        "systemctl restart cron",
        "systemctl status -H other",
        "dpkg -l --pre-invoke=reboot"
      })
  void doubtsEverythingElse(String line) {
    assertThat(ReadOnlyCommands.includesLine(line)).isFalse();
  }
}
