package dev.plumb.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.InProcess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InitCommandTest {

  @TempDir Path folder;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  @Test
  void writesAValidProjectWithAllProtections() {
    Path project = folder.resolve("my cluster");

    assertThat(plumb("init", "--cluster", project.toString())).as(output()).isZero();

    assertThat(project.resolve("inventory/hosts.yml"))
        .content()
        .contains(
            "jupyter_authentication: true",
            "cluster_firewall: true",
            "etcd_tls: true",
            "mesos_authentication: true",
            "cluster_allow_public: false");
    assertThat(project.resolve("inventory/lab.yml")).doesNotExist();
    assertThat(project.resolve("plumb.yml")).content().contains("inventory: inventory/hosts.yml");
    assertThat(project.resolve("templates/jupyter/Dockerfile.ftl")).exists();
    assertThat(
            plumb(
                "up", project.resolve("playbooks/cluster.yml").toString(), "-C", "--syntax-check"))
        .as(output())
        .isZero();
  }

  @Test
  void writesNothingIfOneOfItsFilesExists() throws IOException {
    Files.writeString(folder.resolve("plumb.yml"), "forks: 3\n");

    assertThat(plumb("init", "--cluster", folder.toString())).isEqualTo(5);

    assertThat(output()).contains("Project exists", folder.resolve("plumb.yml").toString());
    assertThat(folder.resolve("plumb.yml")).hasContent("forks: 3\n");
    assertThat(folder.resolve("playbooks")).doesNotExist();
  }

  @Test
  void reportsADirectoryThatCannotBeWritten() throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "");

    assertThat(plumb("init", "--cluster", file.toString())).isEqualTo(5);

    assertThat(output()).contains("Project not written");
  }

  private int plumb(String... args) {
    return InProcess.run(new PrintStream(out, true, StandardCharsets.UTF_8), args);
  }

  private String output() {
    return out.toString(StandardCharsets.UTF_8);
  }
}
