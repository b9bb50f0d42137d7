package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster project that uses the playbooks of the installed plumb. */
@Tag("process")
class LinkedProjectTest {

  @TempDir private Path project;
  @TempDir private Path installations;

  private Project user = new Project(Path.of(""));

  @Test
  void hasOnlyItsSettings() throws IOException {
    assertThat(plumb(Path.of("").toAbsolutePath(), "init", "--cluster", "--linked")).isZero();

    try (Stream<Path> files = Files.walk(project)) {
      assertThat(files.filter(file -> !Files.isDirectory(file) || Files.isSymbolicLink(file)))
          .hasSizeBetween(4, 8);
    }
    assertThat(plumb(Path.of("").toAbsolutePath(), "lint", "--strict", "site.yml"))
        .as(this::output)
        .isZero();
  }

  @Test
  void followsThePlumbThatRunsAndPrefersItsOwnTemplates() throws IOException {
    Path first = installation("first");
    Path second = installation("second");
    assertThat(plumb(first, "init", "--cluster", "--linked")).as(this::output).isZero();

    assertThat(up(first)).contains("role of first", "template of first");
    assertThat(up(second)).contains("role of second", "template of second");

    write(project, "templates/part.ftl", "my template");
    assertThat(up(second)).contains("role of second", "my template");
  }

  @Test
  void givesTheVariablesBesideItsSiteToTheOtherPlaybooks() throws IOException {
    Path home = installation("first");
    assertThat(plumb(home, "init", "--cluster", "--linked")).as(this::output).isZero();
    write(project, "group_vars/all.yml", "backup_dir: /srv/large\n");

    plumb(home, "vars", "node0", "backup_dir", "--playbook", "playbooks/cluster.yml");

    assertThat(output()).contains("/srv/large");
  }

  @Test
  void keepsTheSettingsOfACopiedProject() throws IOException {
    Path home = installation("first");
    write(project, "inventory/hosts.yml", "# mine\n");
    Files.createDirectory(project.resolve("playbooks"));

    assertThat(plumb(home, "init", "--cluster", "--linked")).isEqualTo(5);
    assertThat(output()).contains("first move its directories playbooks and templates away");

    Files.delete(project.resolve("playbooks"));
    write(project, "site.yml", "- import_playbook: playbooks/cluster.yml # mine\n");
    assertThat(plumb(home, "init", "--cluster", "--linked")).as(this::output).isZero();
    assertThat(project.resolve("inventory/hosts.yml")).hasContent("# mine\n");
    assertThat(project.resolve("site.yml")).content().contains("mine");
    assertThat(up(home)).contains("role of first");
  }

  private Path installation(String name) throws IOException {
    Path home = installations.resolve(name);
    write(home, "playbooks/cluster.yml", "- {hosts: all, gather_facts: false, roles: [part]}\n");
    write(
        home,
        "playbooks/roles/part/tasks/main.yml",
        "- debug: {msg: role of %s}\n- template: {src: part.ftl, dest: '%s/out'}\n"
            .formatted(name, home));
    write(home, "templates/part.ftl", "template of " + name);
    return home;
  }

  private String up(Path home) {
    assertThat(plumb(home, "up", "-C", "-D", "-i", "localhost,", "-c", "local"))
        .as(this::output)
        .isEqualTo(2);
    return output();
  }

  private static void write(Path folder, String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).resolveSibling(""));
    Files.writeString(folder.resolve(name), text);
  }

  /** A process, because relative paths are those of its working directory. */
  private int plumb(Path home, String... words) {
    user = new Project(project);
    user.launcher.addAll(
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-Dplumb.home=" + home,
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName()));
    return user.plumb(words);
  }

  private String output() {
    return user.output();
  }
}
