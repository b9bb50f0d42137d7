package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A deploy of a real service whose last task fails. The port of another lab host is the third
 * party.
 */
@OnTheLab
@NewHosts({"node1", "node2"})
@Tag("gate")
class SmokeTestLabTest {

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "command: touch /run/built | wait_for: {port: 8481, timeout: 5} | 8481",
        "user: {name: smoke, comment: '${port}', create_home: false} | wait_for: {port: 8481, timeout: 5} | 8482",
        "command: touch /run/built | {wait_for: {host: NODE1, port: 8483, timeout: 5}, when: '!ansible_check_mode'} | 8482",
        "command: touch /run/built | {command: bash -c ':>/dev/tcp/NODE1/8483', changed_when: false} | 8482"
      })
  void leavesTheReleaseRunningThatTheTableAsksFor(String change, String test, int port) {
    String tasks =
        """
        - name: unit
          copy:
            dest: /run/systemd/system/smoke.service
            content: "[Service]\\nExecStart=systemd-socket-activate --accept --listen=${port} true\\n"
        - %s
        - {name: restart, systemd: {name: smoke, state: restarted, daemon_reload: true}}
        - %s
        """
            .formatted(change, test.replace("NODE1", LabHosts.address("node1")));
    LabHosts.output(
        "node1", "systemd-run -G -u third systemd-socket-activate --accept --listen=8483 true");
    LabHosts.apply(folder, "node2", tasks, "-e", "port=8481").endedWith(0);
    LabHosts.output("node1", "systemctl stop third");

    String shown =
        LabHosts.apply(folder, "node2", tasks, "--safe", "-e", "port=8482").endedWith(3).out();

    assertThat(
            LabHosts.output(
                "node2", "xargs -0 </proc/$(systemctl show --value -p MainPID smoke)/cmdline"))
        .as(shown)
        .contains("--listen=" + port);
  }
}
