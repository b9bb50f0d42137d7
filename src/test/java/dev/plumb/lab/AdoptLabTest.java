package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Undeclared units, accounts, members, keys and jobs become tasks. */
@OnTheLab(withDefaults = true)
@NewHosts({"node1", "node2"})
@Tag("gate")
class AdoptLabTest {

  private static final String SITE =
      """
      - hosts: node1,node2
        vars: {ansible_user: deploy}
        become: true
        gather_facts: false
        tasks:
          - group: {name: docker}
      """;

  private static final String ADD =
      """
      groupadd kept-team; useradd -mu 1500 -s /bin/bash -c 'Kept {{ x }}' -G docker,kept-team -p '$6$salt$abcdefghijklmnopqrstuvwxyz' kept
      install -dm 700 -o kept -g kept ~kept/.ssh; install -m 600 -o kept -g kept /dev/null ~kept/.ssh/authorized_keys
      echo 'from="10.0.0.1",no-pty ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIDZQuPeGe5yUisSPwzhoaX1mAulbzMmb5jGrzsApAGKb kept@laptop' >~kept/.ssh/authorized_keys
      printf '%s\\n' '5 4 * * * echo kept ${HOME} {{ y }}' '#Ansible: named' '@daily echo kept' | crontab -u kept -
      echo '0 3 * * * root echo kept' >>/etc/crontab
      echo 'kept ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/kept; chmod 440 /etc/sudoers.d/kept
      cd /etc/systemd/system; mkdir kept.service.d; printf '[Service]\\nNice=1\\n' >kept.service.d/nice.conf
      printf '[Service]\\nExecStart=/bin/sleep 1d\\n[Install]\\nWantedBy=multi-user.target\\n' | tee kept-off.service >kept.service
      systemctl daemon-reload; systemctl enable --now kept
      """;

  private static final String STATE =
      """
      getent passwd kept; id -Gn kept | xargs -n1 | sort; cat ~kept/.ssh/authorized_keys; crontab -u kept -l; grep kept /etc/crontab
      for file in /etc/sudoers.d/kept /etc/systemd/system/kept*.service /etc/systemd/system/kept*/*; do stat -c '%n %a %U' $file; cat $file; done
      systemctl is-enabled kept kept-off; systemctl is-active kept kept-off; true
      """;

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"--no-lookahead", "--ansible"})
  void bringsAdditionsToAnotherHost(String option) throws IOException {
    Path site = Files.writeString(folder.resolve("site.yml"), SITE);
    plumb(0, "apply", option);
    LabHosts.output("node1", ADD);
    String state = LabHosts.output("node1", STATE);

    assertThat(plumb(6, "adopt", option, "-l", "node1", "kept@laptop"))
        .contains("It needs the account kept, which is undeclared too.");
    assertThat(plumb(2, "adopt", option, "-l", "node1", "-C", "user kept"))
        .containsPattern("A new host lacks .*kept in docker")
        .containsPattern("A new host lacks .*kept@laptop");
    assertThat(plumb(0, "adopt", option, "-l", "node1", "*kept*", "/etc/sudoers.d/kept"))
        .contains("would also run on node2.", "Passwords are not adopted", "Adopted 10 of 10")
        .doesNotContain("abcdefghij");
    Files.writeString(site, "- import_playbook: adopted-node1.yml\n", StandardOpenOption.APPEND);

    assertThat(plumb(0, "check", option, "-l", "node1", "--undeclared"))
        .doesNotContainPattern("undeclared .*kept");
    assertThat(LabHosts.output("node1", STATE)).isEqualTo(state);
    plumb(0, "apply", option);
    assertThat(LabHosts.output("node2", STATE)).isEqualTo(state);
  }

  @Test
  void namesWhatAUnitAndAJobNeedUntilItIsAdopted() throws IOException {
    Files.writeString(folder.resolve("site.yml"), SITE);
    LabHosts.output(
        "node1",
        """
        useradd -r shop; echo PAUSE=1 >/etc/default/shop; install /dev/null /usr/local/bin/shop; install /dev/null /usr/local/bin/tidy
        printf '[Service]\\nUser=shop\\nGroup=www-data\\nEnvironmentFile=/etc/default/shop\\nExecStartPre=/bin/sleep 1\\nExecStart=/usr/local/bin/shop\\n' >/etc/systemd/system/shop.service
        echo '0 3 * * * root tidy /missing; /usr/sbin/sshd -t' >/etc/cron.d/tidy
        """);
    List<String> words =
        new ArrayList<>(
            List.of("-l", "node1", "-C", "/etc/systemd/system/shop.service", "/etc/cron.d/tidy"));
    List<String> needed =
        List.of("user shop", "/etc/default/shop", "/usr/local/bin/shop", "/usr/local/bin/tidy");

    assertThat(plumb(2, "adopt", words.toArray(String[]::new)))
        .contains(needed.stream().map("missing      "::concat).toList())
        .contains("No task names the package openssh-server", "Would adopt 2 of 6")
        .containsOnlyOnce("No task names");
    words.addAll(needed);
    assertThat(plumb(2, "adopt", words.toArray(String[]::new)))
        .contains("does not look at packages", "Would adopt 6 of 6");
  }

  private String plumb(int status, String command, String... words) {
    return LabHosts.plumb(
            Stream.concat(
                    Stream.of(command, folder.resolve("site.yml").toString()), Stream.of(words))
                .toArray(String[]::new))
        .endedWith(status)
        .out();
  }
}
