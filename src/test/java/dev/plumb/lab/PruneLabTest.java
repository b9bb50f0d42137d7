package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a prune must leave as it is on a real host, and what it removes in one command. */
@OnTheLab
@NewHosts("node2")
class PruneLabTest {

  private static final String HOST = "node2";
  private static final String KEY =
      "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIDZQuPeGe5yUisSPwzhoaX1mAulbzMmb5jGrzsApAGK";

  @TempDir Path folder;

  private static String on(String script) {
    return LabHosts.output(HOST, script);
  }

  private void declare(String places, String rest) throws IOException {
    Files.writeString(
        folder.resolve("site.yml"),
        "- hosts: %s\n  vars: {plumb_exclusive: %s}\n%s".formatted(HOST, places, rest.indent(2)));
  }

  private String plumb(int status, String command, String... options) {
    return LabHosts.plumb(
            Stream.concat(
                    Stream.of(command, folder.resolve("site.yml").toString()), Stream.of(options))
                .toArray(String[]::new))
        .endedWith(status)
        .out();
  }

  private static String server(String name, String program) {
    return """
    tasks:
      - {name: unit, copy: {dest: /etc/systemd/system/%1$s.service, content: "[Service]\\nExecStart=%2$s\\n[Install]\\nWantedBy=multi-user.target\\n"}}
      - {name: service, systemd: {name: %1$s, state: started, enabled: true, daemon_reload: true}}
    """
        .formatted(name, program);
  }

  @Test
  @Tag("gate")
  void renamesAUnitThatHoldsAPortAndBringsItBack() throws IOException {
    String program = "systemd-socket-activate --accept --listen=127.0.0.1:8472 true";
    String state =
        "systemctl is-active prune-shop prune-store; cd /etc/systemd/system; echo prune-* */prune-*";
    declare("null", server("prune-shop", program));
    plumb(0, "apply");
    String before = on(state);

    declare("null", server("prune-store", program));
    assertThat(plumb(3, "apply", "--undo-on-failure"))
        .contains("no longer declares /etc/systemd/system/prune-shop.service");
    declare("null", server("prune-store", "false"));
    plumb(3, "apply", "--safe", "--prune");
    assertThat(on(state + "; systemctl reset-failed"))
        .startsWith("active")
        .endsWith(before.lines().toList().getLast());

    declare(
        "null",
        server("prune-store", program)
            .replace("  - {name: service", "  - command: 'false'\n  - {name: service"));
    assertThat(plumb(3, "apply", "--prune")).doesNotContain("prune (item");
    assertThat(on("rm /etc/systemd/system/prune-store.service; " + state)).isEqualTo(before);
    declare("null", server("prune-store", "sh -c 'sleep 2; exit 1'"));
    assertThat(plumb(6, "apply", "--prune")).contains("Leftover restored");
    assertThat(on("systemctl reset-failed; " + state)).isEqualTo(before);

    declare("null", server("prune-store", program));
    plumb(0, "apply", "--safe", "--prune", "--keep-undo", "1");
    assertThat(on(state))
        .isEqualTo(
            "inactive\nactive\nprune-store.service multi-user.target.wants/prune-store.service");
    LabHosts.plumb("undo", "last", "--limit", HOST).endedWith(0);
    assertThat(on(state)).isEqualTo(before);
  }

  @Test
  void renamesTheUnitsOfALoopTogether() throws IOException {
    String tasks =
        """
        tasks:
          - name: units
            copy:
              dest: /etc/systemd/system/prune-${item.name}.service
              content: "[Service]\\nExecStart=${item.program!'systemd-socket-activate'} --accept --listen=127.0.0.1:${item.port} true\\n"
            loop: &units [%s]
          - command: "%s"
          - {name: services, systemd: {name: "prune-${item.name}", state: started, daemon_reload: true}, loop: *units}
        """;
    String running =
        "systemctl reset-failed; systemctl list-units --plain --no-legend 'prune-*' | cut -d' ' -f1 | xargs";
    String renamed = "{name: a2, port: 8473}, {name: b2, port: 8474%s}";
    declare("null", tasks.formatted("{name: a, port: 8473}, {name: b, port: 8474}", "true"));
    plumb(0, "apply");

    declare("null", tasks.formatted(renamed.formatted(", program: 'false'"), "true"));
    assertThat(plumb(3, "apply", "--prune")).contains("Leftover restored");
    assertThat(on(running)).isEqualTo("prune-a.service prune-b.service");

    // This leaves the new files beside the running old units.
    declare("null", tasks.formatted(renamed.formatted(""), "false"));
    plumb(3, "apply");
    declare("null", tasks.formatted(renamed.formatted(""), "true"));
    plumb(0, "apply", "--prune");
    assertThat(on(running)).isEqualTo("prune-a2.service prune-b2.service");

    // A unit that the loop has gained stays, whichever of them was meant as the successor.
    String grown =
        renamed.formatted(", program: 'false'").replace("b2", "b3") + ", {name: c, port: 8475}";
    declare("null", tasks.formatted(grown, "true"));
    assertThat(plumb(3, "apply", "--safe", "--prune")).contains("Leftover restored");
    assertThat(on(running)).isEqualTo("prune-a2.service prune-b2.service prune-c.service");
  }

  @Test
  @Tag("gate")
  void keepsARenameWhoseSuccessorItCannotLookFor() throws IOException {
    String program = "systemd-socket-activate --accept --listen=127.0.0.1:8476 true";
    declare("null", server("prune-old", program));
    plumb(0, "apply");
    on(
        "printf '#!/bin/sh\\n[ \"$2\" != --property=ActiveState ] && exec /bin/systemctl \"$@\"\\n' | install /dev/stdin /usr/local/bin/systemctl");
    try {
      declare("null", server("prune-new", program));
      assertThat(plumb(0, "apply", "--prune")).contains("could not look for what replaces it");
    } finally {
      on("rm /usr/local/bin/systemctl");
    }
    assertThat(on("systemctl is-active prune-new")).isEqualTo("active");
  }

  @Test
  @NewHosts(value = "node2", packages = "nginx-light")
  void renamesASiteOfNginx() throws IOException {
    String tasks =
        """
        tasks:
          - apt: {name: nginx-light, update_cache: true, install_recommends: false}
          - {name: site, copy: {dest: /etc/nginx/conf.d/prune-%s.conf, content: 'upstream shop { server 127.0.0.1:8471; }'}}
        """;
    declare("null", tasks.formatted("shop"));
    plumb(0, "apply");
    declare("null", tasks.formatted("store"));

    assertThat(plumb(3, "check", "--validate"))
        .contains("duplicate upstream", "no longer declares /etc/nginx/conf.d/prune-shop.conf");
    plumb(0, "apply", "--safe", "--prune");

    assertThat(on("nginx -qt && ls /etc/nginx/conf.d && systemctl disable -q --now nginx"))
        .isEqualTo("prune-store.conf");
  }

  @Test
  @Tag("gate")
  void removesALeaverWithThePrintedCommand() throws IOException {
    declare(
        "null",
        "tasks: [{user: {name: pruned, groups: [sudo]}}, {authorized_key: {user: pruned, key: "
            + KEY
            + "a}}]");
    plumb(0, "apply");
    declare("null", "tasks: [{file: {path: /srv/prune, state: directory}}]");
    assertThat(plumb(2, "check")).contains("--prune --also 'user pruned'");
    assertThat(plumb(2, "check", "-e", "{plumb_exclusive: {accounts: true, except: [deploy]}}"))
        .contains("--prune --also 'user pruned'");

    assertThat(plumb(0, "apply", "--prune", "--also", "user pruned"))
        .contains("plumb removes no home")
        .doesNotContain("only on request");

    assertThat(on("! getent passwd pruned && cat /home/pruned/.ssh/authorized_keys")).isEmpty();
    assertThat(plumb(0, "check")).doesNotContain("leftover");
  }

  @Test
  @Tag("gate")
  void findsEachFileOfKeysAndKeepsItsOwnerModeAndLink() throws IOException {
    on(
        """
        useradd -mu 4711 pruned && mkdir -p '/srv/prune/with space' && cd /srv/prune
        echo '%1$sa quoted' >'with space/pruned'; echo '%1$sb numbered' >4711; echo '%1$sc matched' >pruned.more
        echo '%1$sd linked' >target; ln -s target pruned.link
        cp /root/.ssh/authorized_keys all
        echo 'AuthorizedKeysFile=.ssh/authorized_keys "/srv/prune/with space/%%u" /srv/prune/%%U /srv/prune/%%u.* /srv/prune/all' >/etc/ssh/sshd_config.d/prune.conf
        """
            .formatted(KEY));
    String state = "stat -c '%U %G %a %N' /srv/prune/*/* /srv/prune/*";
    String before = on(state);
    declare("{authorized_keys: [pruned]}", "tasks: [ping: {}]");

    assertThat(plumb(2, "check"))
        .contains("key quoted", "key numbered", "key matched", "key linked")
        .doesNotContain("/srv/prune/all");
    on("sed -i 's/^Include/#&/' /etc/ssh/sshd_config");
    try {
      assertThat(plumb(2, "check")).as("without the main file's Include").contains("key quoted");
    } finally {
      on("sed -i 's/^#Include/Include/' /etc/ssh/sshd_config");
    }
    plumb(0, "apply", "--prune");

    assertThat(on(state)).isEqualTo(before);
    plumb(0, "check");
  }

  @Test
  @Tag("gate")
  void leavesWhatSnapdAndCloudInitOwn() throws IOException {
    on(
        """
        mkdir -p /var/lib/snapd/snaps /var/lib/cloud/instance && touch /var/lib/snapd/snaps/prune_12.snap && cd /etc/systemd/system
        printf '[Mount]\\nWhat=/var/lib/snapd/snaps/prune_12.snap\\nWhere=/snap/prune/12\\n' >snap-prune-12.mount
        printf '[Unit]\\nX-Snappy=yes\\n[Service]\\nExecStart=/bin/sleep 1d\\n' | tee snap.prune.web.service >snap.prune2.web.service
        echo 'pruned ALL=(ALL) ALL' >/etc/sudoers.d/90-cloud-init-users
        """);
    declare("{directories: [/etc/systemd/system, /etc/sudoers.d]}", "tasks: [ping: {}]");

    assertThat(plumb(2, "check"))
        .contains("snap.prune2.web")
        .doesNotContain("snap.prune.web", "snap-prune", "cloud-init");
  }

  @Test
  @Tag("gate")
  void removesNothingByItsSuggestionButLaterAdditions() throws IOException {
    on(
        "useradd -mG sudo pruned; echo '@daily true <#a> ${b} PASSWORD=0123456789' | crontab -u pruned -");
    declare("null", "tasks: [ping: {}]");
    String variable = plumb(0, "check", "--undeclared").split("(?m)^(?= +plumb_exclusive:)")[1];
    Files.writeString(
        folder.resolve("site.yml"),
        "- hosts: %s\n  tasks: [ping: {}]\n  vars:\n%s".formatted(HOST, variable));
    assertThat(variable).doesNotContain("0123456789");
    assertThat(plumb(0, "apply", "--prune")).doesNotContain("changed  ", "undeclared");

    on(
        """
        echo '0 3 * * * root /bin/true pruned' >>/etc/crontab; echo '@daily /bin/true web' | crontab -u www-data -
        printf '[Service]\\nExecStart=/bin/sleep 1d\\n' >/etc/systemd/system/prune-static.service; systemctl start prune-static
        """);
    assertThat(plumb(2, "check")).contains("true pruned", "true web", "prune-static");
    plumb(0, "apply", "--prune");
    assertThat(on("systemctl is-active prune-static; grep -c run-parts /etc/crontab"))
        .isEqualTo("inactive\n4");
    plumb(0, "check");

    on("touch /etc/cron.allow");
    plumb(0, "check");
  }

  @Test
  @Tag("gate")
  void keepsAnAdditionIfTheDiskHasNoRoomForItsCopy() throws IOException {
    on(
        "mkdir -p /srv/prune /var/lib/plumb/undo && head -c 300k /dev/zero >/srv/prune/hand && mount -t tmpfs -o size=64k,mode=700 full /var/lib/plumb/undo");
    declare("{directories: [/srv/prune]}", "tasks: [ping: {}]");
    try {
      assertThat(plumb(0, "apply", "--prune")).contains("the disk is full");
    } finally {
      on("umount /var/lib/plumb/undo");
    }

    on("test -s /srv/prune/hand");
  }
}
