package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.transport.ssh.OpenSshServer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A record that has the entries of several hosts of the inventory, with different addresses. */
class SharedMachineTest {
  private final Project project;
  private final OpenSshServer sshd;

  SharedMachineTest(@TempDir Path folder) throws Exception {
    project = new Project(folder);
    sshd = OpenSshServer.start(Files.createDirectory(folder.resolve("sshd")));
    OpenSshServer.keygen(folder, "key", "-t", "ed25519", "-N", "");
    sshd.authorize(Files.readString(folder.resolve("key.pub")).strip());
    project.write(
        "hosts",
        "one ansible_host=127.0.0.1\ntwo ansible_host=localhost\n[all:vars]\nansible_port="
            + sshd.port()
            + "\n");
  }

  @AfterEach
  void stop() {
    sshd.close();
  }

  private String run(String command, String hosts) {
    String site =
        project.write(
            "site.yml",
            "- hosts: all\n  tasks:\n  - copy: {dest: '%s', content: x}\n"
                .formatted(project.path("of-${inventory_hostname}")));
    assertThat(
            project.plumb(
                command,
                site,
                "-i",
                project.path("hosts"),
                "--limit",
                hosts,
                "--host-keys",
                "off",
                "--private-key",
                project.path("key"),
                "--lock-timeout",
                "600"))
        .as(project::output)
        .isZero();
    return project.output();
  }

  @Test
  void listsNothingOfAHostThatOneRunHasFoundOnTheSameMachine() {
    run("apply", "all");
    run("apply", "two");

    assertThat(run("check", "all")).doesNotContain("leftover");
    assertThat(run("check", "two")).doesNotContain("leftover");
  }

  @Test
  void listsWhatAnEarlierHostHasLeftAsOnACopiedDisk() {
    run("apply", "one");
    run("apply", "two");

    assertThat(run("check", "two"))
        .contains("file of-one (stays: it was declared by site.yml for the host one");
  }
}
