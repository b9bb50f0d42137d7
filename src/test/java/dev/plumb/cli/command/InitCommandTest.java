package dev.plumb.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.InProcess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InitCommandTest {

  @TempDir Path folder;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  @Test
  void writesAValidProjectWithAllProtections() throws IOException {
    Path project = folder.resolve("my cluster");

    assertThat(plumb("init", "--cluster", project.toString())).as(output()).isZero();

    assertThat(Files.readAllLines(project.resolve("inventory/hosts.yml")))
        .filteredOn(line -> line.matches(" {4}\\w+: .*"))
        .map(line -> line.strip().split(":")[0])
        .containsExactly(
            "ansible_user",
            "ansible_become",
            "stack",
            "etcd_cluster_token",
            "base_image",
            "jupyter_version");
    assertThat(project.resolve("inventory/lab.yml")).doesNotExist();
    assertThat(project.resolve("plumb.yml")).content().contains("inventory: inventory/hosts.yml");
    assertThat(project.resolve("templates/jupyter/Dockerfile.ftl")).exists();
    assertThat(
            plumb(
                "up",
                project.resolve("playbooks/cluster.yml").toString(),
                "-i",
                project.resolve("inventory/hosts.yml").toString(),
                "-C",
                "--syntax-check"))
        .as(output())
        .isZero();
  }

  /** {@code -Dplumb.record=true} writes it. */
  @Test
  void writesTheInventoryOfTheCloneButForTheToken() throws IOException {
    assertThat(plumb("init", "--cluster", folder.toString(), "--linked")).isZero();
    Path inventory = Path.of("inventory/hosts.yml");
    String text =
        Files.readString(folder.resolve(inventory))
            .replaceFirst("etcd_cluster_token: .*", "# etcd_cluster_token: a-name-of-your-own");
    if (Boolean.getBoolean("plumb.record")) {
      Files.writeString(inventory, text);
    }

    assertThat(inventory).hasContent(text);
  }

  @Test
  void givesEachProjectItsOwnTokenAndNoDeadLink() throws IOException {
    assertThat(plumb("init", "--cluster", folder + "/a")).isZero();
    assertThat(plumb("init", "--cluster", folder + "/b")).isZero();

    assertThat(Files.readString(folder.resolve("a/inventory/hosts.yml")))
        .isNotEqualTo(Files.readString(folder.resolve("b/inventory/hosts.yml")));
    for (String page : List.of("cluster.md", "cluster-reference.md", "notebook.md")) {
      assertThat(
              Pattern.compile("]\\((?!https?:)([^#)]+)")
                  .matcher(Files.readString(folder.resolve("a").resolve(page)))
                  .results()
                  .map(link -> folder.resolve("a").resolve(link.group(1))))
          .isNotEmpty()
          .allMatch(Files::exists);
    }
    assertThat(folder.resolve("a/cluster.md"))
        .content()
        .contains("](cluster-reference.md#ports)", "](notebook.md)", "](playbooks/README.md)");
  }

  @Test
  void namesAManualThatTheProjectHas() {
    for (String form : List.of("--linked", "--stack=swarm")) {
      Path project = folder.resolve(form.substring(2));
      assertThat(plumb("init", "--cluster", project.toString(), form)).isZero();

      assertThat(
              project.resolve(output().replaceFirst("(?s).*\n(\\S+) there is the manual.*", "$1")))
          .content()
          .startsWith("# The cluster\n");
    }
  }

  @Test
  void writesAProjectThatLintsAndAppliesWithAnAddedRole() throws IOException {
    assertThat(plumb("init", folder.toString())).as(output()).isZero();
    assertThat(plumb("init", folder.toString(), "--role", "web-app")).as(output()).isZero();
    Path site = folder.resolve("site.yml");
    Files.writeString(site, "    - web-app\n", StandardOpenOption.APPEND);
    Files.writeString(
        Files.createDirectory(folder.resolve("group_vars")).resolve("all.yml"),
        "hello_directory: %1$s/one\nweb_app_directory: %1$s/two\n".formatted(folder));
    String hosts = folder.resolve("inventory/hosts.yml").toString();

    assertThat(plumb("lint", "--strict", site.toString(), "-i", hosts)).as(output()).isZero();
    assertThat(InProcess.taskStatuses(folder, "apply").values()).contains("changed");

    assertThat(InProcess.taskStatuses(folder, "check").values()).containsOnly("ok");
    assertThat(folder.resolve("two/app.conf")).content().contains("greeting = Hello");
    assertThat(folder.resolve("plumb.schema.json")).content().contains("plumb playbook");
    assertThat(folder.resolve("roles/web-app/tasks/main.yml"))
        .content()
        .startsWith("# yaml-language-server: $schema=../../../plumb.schema.json\n");
  }

  @Test
  void writesTheInventoryOfASwarm() {
    String hosts = "10.0.0.1, no=10.0.0.2,10.0.0.3,10.0.0.4";

    assertThat(
            plumb(
                "init",
                "--cluster",
                folder.toString(),
                "--hosts",
                hosts,
                "--user",
                "root",
                "--stack",
                "swarm"))
        .as(output())
        .isZero();

    assertThat(output()).contains("1. plumb up -C");
    Path inventory = folder.resolve("inventory/hosts.yml");
    assertThat(inventory)
        .content()
        .contains("    docker:\n      hosts:\n        node0:\n        'no':\n        node2:\n")
        .doesNotContain("mesos", "etcd", "calico");
    assertThat(plumb("inventory", "host", "no", "-i", inventory.toString())).as(output()).isZero();
    assertThat(output().replaceAll("[\" ]", ""))
        .contains(
            "ansible_host:10.0.0.2", "ansible_user:root", "ansible_become:false", "stack:swarm");
  }

  @Test
  void takesAPublicAndAPrivateAddress() {
    String hosts = "203.0.113.7+10.0.0.1,b=alias-of-ssh+10.0.0.2,c.invalid+10.0.0.3";

    assertThat(plumb("init", "--cluster", folder.toString(), "--hosts", hosts, "--stack", "swarm"))
        .as(output())
        .isZero();

    assertThat(output()).contains("1. plumb up -C");
    assertThat(folder.resolve("inventory/hosts.yml"))
        .content()
        .contains(
            "    node0:\n      ansible_host: 203.0.113.7\n      cluster_address: 10.0.0.1\n",
            "    b:\n      ansible_host: alias-of-ssh\n      cluster_address: 10.0.0.2\n",
            "    c.invalid:\n      ansible_host: c.invalid\n      cluster_address: 10.0.0.3\n",
            "swarm_address_pool: 172.28.0.0/16\n");
  }

  @Test
  void namesWhatMesosAndPublicAddressesStillNeed() throws IOException {
    assertThat(plumb("init", "--cluster", folder.toString(), "--hosts", "10.0.0.1,203.0.113.7"))
        .isZero();

    assertThat(output())
        .contains("public addresses: node1.", "mesos_package_file", "calicoctl_checksum");
    assertThat(Files.readAllLines(folder.resolve("playbooks/roles/cluster/defaults/main.yml")))
        .filteredOn(line -> line.startsWith("calicoctl_url: "))
        .singleElement()
        .satisfies(line -> assertThat(output()).contains(line.substring(line.indexOf(' '))));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "10.0.0.1,",
        "10.0.0.256",
        "10.0.1",
        "a=10.0.0.1,A=10.0.0.2",
        "10.0.0.1,b=10.0.0.1",
        "me@10.0.0.1",
        "203.0.113.7+",
        "203.0.113.7+inner",
        "203.0.113.7+127.0.0.1",
        "203.0.113.7+10.0.0.1+10.0.0.2",
        "203.0.113.7+10.0.0.1,203.0.113.7+10.0.0.2",
        "203.0.113.7+10.0.0.1,203.0.113.8+10.0.0.1",
        "localhost"
      })
  void rejectsHostsThatCannotFormACluster(String hosts) {
    assertThat(plumb("init", "--cluster", folder.toString(), "--hosts", hosts)).isEqualTo(5);

    assertThat(output()).contains("The option --hosts");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void keepsAnExistingGitignore() throws IOException {
    Files.writeString(folder.resolve(".gitignore"), "*.log\n");

    assertThat(plumb("init", folder.toString())).isZero();

    assertThat(folder.resolve(".gitignore")).hasContent("*.log\n");
    assertThat(output())
        .contains("Add plumb.schema.json, site.plan and vault-password to your .gitignore.");
  }

  @Test
  void addsNothingToAnExistingRole() throws IOException {
    Path role = Files.createDirectories(folder.resolve("roles/web"));

    assertThat(plumb("init", folder.toString(), "--role", "web")).isEqualTo(5);

    assertThat(output()).contains("Role exists");
    assertThat(role).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "../web", "a b", "1st", "a.b"})
  void rejectsARoleNameThatCannotStartAVariableName(String name) {
    assertThat(plumb("init", folder.toString(), "--role", name)).isEqualTo(5);

    assertThat(output()).contains("The option --role must be a name");
    assertThat(folder).isEmptyDirectory();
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
