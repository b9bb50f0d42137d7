package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.output;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The script that stops the Mesos agent of a host that leaves, with a unit that only sleeps. */
@OnTheLab(hosts = "node0", packages = "docker.io")
@Tag("long")
class FormerAgentLabTest {

  @Test
  void keepsTheAgentUntilItCanListItsContainers() throws IOException {
    String script =
        Files.readString(Path.of("playbooks/roles/mesos_agent/modules/mesos_former_agent.sh"));
    output(
        "node0",
        """
        printf '[Service]\\nExecStart=/bin/sleep 1d\\n' >/etc/systemd/system/mesos-agent.service
        systemctl start docker mesos-agent
        """);

    LabHosts.on("node0", "export DOCKER_HOST=unix:///run/none.sock\n" + script).endedWith(1);
    LabHosts.on("node0", "systemctl is-active mesos-agent").endedWith(0);

    LabHosts.on("node0", script).endedWith(0);
    LabHosts.on("node0", "systemctl is-active mesos-agent").endedWith(3);
  }
}
