package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.process.TestEnvironments;
import dev.plumb.tool.lint.Setting;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The settings of a cluster project, without a host. */
@Tag("slow")
class ClusterSettingsTest {

  private static final Path ROLES = Path.of("playbooks/roles").toAbsolutePath();

  @TempDir private Path folder;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  static Stream<Arguments> mistakes() throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/settings/mistakes.txt")).stream()
        .filter(line -> !line.startsWith("#"))
        .map(line -> line.split(" +\\| ", 2))
        .map(parts -> Arguments.of(parts[0], parts[1]));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void namesAMistakeWithItsLineInARun(String word, String setting) throws IOException {
    Path inventory = inventory(setting);
    Files.writeString(
        folder.resolve("site.yml"),
        "- hosts: all\n  gather_facts: false\n  roles: [%s/cluster]\n".formatted(ROLES));

    assertThat(plumb("check", folder + "/site.yml", "-i", inventory.toString())).isEqualTo(5);

    assertThat(output()).contains("Error", "hosts.yml:4:", "\"" + word + "\"");
  }

  @Test
  void namesMisspeltSettingsOfALinkedProject() throws IOException {
    assertThat(plumb("init", "--cluster", folder.toString(), "--linked", "--stack", "swarm"))
        .isZero();
    Path inventory = folder.resolve("inventory/hosts.yml");
    Files.writeString(
        inventory,
        "    backup_shedule: daily\n    jupyter_apt_package: [ffmpeg]\n    backup_retention: 3\n    owner: ann\n",
        StandardOpenOption.APPEND);

    assertThat(plumb("lint", folder + "/site.yml", "-i", inventory.toString(), "--strict"))
        .as(output())
        .isEqualTo(5);

    assertThat(output())
        .contains(
            "\"backup_shedule\", so it has no effect.\n  Did you mean \"backup_schedule\"?",
            "\"jupyter_apt_package\", so it has no effect.\n  Did you mean \"jupyter_apt_packages\"?",
            "\"backup_retention\", so it has no effect. It is none of the settings",
            "2 errors and 1 warning");
  }

  @Test
  void namesEachSettingWithoutOneOfItsLetters() throws IOException {
    assertThat(plumb("init", "--cluster", folder.toString(), "--linked")).isZero();
    Path inventory = folder.resolve("inventory/hosts.yml");
    Set<String> names = Setting.ofRoles(List.of(ROLES.resolve("cluster"))).keySet();
    Random random = new Random(1);
    List<String> slips =
        names.stream()
            .map(name ->
                new StringBuilder(name).deleteCharAt(random.nextInt(name.length() - 1)).toString())
            .filter(slip -> !names.contains(slip))
            .distinct()
            .toList();
    Files.write(
        inventory,
        slips.stream().map(slip -> "    " + slip + ": 1").toList(),
        StandardOpenOption.APPEND);

    plumb("lint", folder + "/site.yml", "-i", inventory.toString());

    assertThat(slips)
        .hasSizeGreaterThan(250)
        .filteredOn(slip -> !output().contains(slip + "\", so it has no effect.\n  Did you mean"))
        .isEmpty();
  }

  @Test
  void acceptsTheSettingsOfANewProject() {
    assertThat(plumb("init", "--cluster", folder.toString())).isZero();

    plumb("lint", folder + "/playbooks/cluster.yml", "-i", folder + "/inventory/hosts.yml");

    assertThat(output()).isEqualTo("No problems found.\n");
  }

  @Test
  void failsTheJobOfTheRecipeOnlyForAMistake() throws IOException {
    assertThat(plumb("init", "--cluster", folder.toString(), "--linked")).isZero();
    Path inventory = folder.resolve("inventory/hosts.yml");
    String[] command =
        Files.readString(Path.of("docs/ci/cluster.yml"))
            .replaceFirst("(?s).*command: (lint [^\\n]*).*", "$1")
            .replace("site.yml", folder + "/site.yml -i " + inventory)
            .split(" ");
    assertThat(plumb(command)).as(output()).isZero();

    Files.writeString(inventory, "    jupyter_cpus: many\n", StandardOpenOption.APPEND);

    assertThat(plumb(command)).isEqualTo(5);
    assertThat(output()).contains("\"jupyter_cpus\" must be a number, but is a string.");
  }

  @Test
  void acceptsEachDefaultAsASetting() throws IOException {
    Path vars = Files.createDirectories(folder.resolve("group_vars/all"));
    try (Stream<Path> roles = Files.list(ROLES)) {
      for (Path role : roles.filter(it -> Files.exists(it.resolve("defaults"))).toList()) {
        Files.copy(role.resolve("defaults/main.yml"), vars.resolve(role.getFileName() + ".yml"));
      }
    }

    assertThat(shown("cluster", "stack", "owner: ann")).isEqualTo("\"mesos\"");
    assertThat(output()).doesNotContain("Warning");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jupyter_memory: '2048'",
        "jupyter_version: 7.6",
        "etcd_tls: 'yes'",
        "etcd_packages: etcd",
        "etcd_patience: 2m",
        "jupyter_packages: ${[]}",
        "backup_schedule:",
        "weave_topology: {a: [10.0.0.2]}",
        "calico_ipip: cross-subnet",
        "mesos_agent_package_flags: {}",
        "mesos_master_authentication_flags: {credentials: /etc/own.json}",
        "cluster_name: production",
        "backup_shedule: daily # noqa: misspelt-variable"
      })
  void acceptsWhatWorks(String setting) throws IOException {
    assertThat(shown("cluster", "stack", setting)).isEqualTo("\"mesos\"");
    assertThat(output()).doesNotContain("Warning");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          zookeeper   | zookeeper_all_settings | owner: ann                                        | {"autopurge.purgeInterval":24}
          zookeeper   | zookeeper_all_settings | zookeeper_settings: {maxClientCnxns: 200}         | {"autopurge.purgeInterval":24,"maxClientCnxns":200}
          zookeeper   | zookeeper_all_settings | zookeeper_settings: {autopurge.purgeInterval: 0}  | {"autopurge.purgeInterval":0}
          zookeeper   | zookeeper_all_settings | zookeeper_settings: {}                            | {}
          zookeeper   | zookeeper_all_settings | zookeeper_settings: {a: 1}; zookeeper_default_settings: {} | {"a":1}
          mesos_agent | mesos_agent_more_flags | owner: ann                                        | {"executor_registration_timeout":"5mins"}
          mesos_agent | mesos_agent_more_flags | mesos_agent_flags: {gc_delay: 1days}              | {"executor_registration_timeout":"5mins","gc_delay":"1days"}
          mesos_agent | mesos_agent_more_flags | mesos_agent_flags: {}                             | {}
          docker      | docker_own_settings    | owner: ann                                        | {"log-opts":{"max-size":"10m","max-file":"3"}}
          docker      | docker_own_settings    | container_log_megabytes: 0                        | {}
          docker      | docker_own_settings    | docker_settings: {mtu: 1400}                      | {"mtu":1400,"log-opts":{"max-size":"10m","max-file":"3"}}
          docker      | docker_own_settings    | docker_settings: {log-opts: {max-file: '5'}}      | {"log-opts":{"max-size":"10m","max-file":"5"}}
          docker      | docker_own_settings    | docker_settings: {log-driver: journald}           | {"log-driver":"journald"}
          """)
  void addsAKeyToTheDefaults(String role, String variable, String settings, String expected)
      throws IOException {
    assertThat(shown(role, variable, settings.split("; "))).isEqualTo(expected);
  }

  @Test
  void refusesAKeyThatReplacesAWholeDefault() throws IOException {
    namesAMistakeWithItsLineInARun(
        "mesos_agent_package_flags", "mesos_agent_package_flags: {gc_delay: 1days}");

    assertThat(output())
        .contains(
            "\"mesos_agent_package_flags\" replaces its default as a whole, which drops systemd_enable_support, network_cni_config_dir, network_cni_plugins_dir. To add a key, set \"mesos_agent_flags\" instead.");
  }

  /** Returns a variable as JSON, as a task beside a role sees it whose own tasks are skipped. */
  private String shown(String role, String variable, String... settings) throws IOException {
    Files.createSymbolicLink(folder.resolve("roles"), ROLES);
    Files.createSymbolicLink(folder.resolve("templates"), Path.of("templates").toAbsolutePath());
    Files.writeString(
        folder.resolve("site.yml"),
        """
        - hosts: all
          gather_facts: false
          roles: [%s]
          tasks:
            - debug: {msg: "<<${to_json(%s)}>>"}
              tags: [shown]
        """
            .formatted(role, variable));
    assertThat(
            plumb(
                "check",
                folder + "/site.yml",
                "-i",
                inventory(settings).toString(),
                "--tags",
                "shown"))
        .as(output())
        .isZero();
    return output().replaceFirst("(?s).*<<(.*)>>.*", "$1").replace(" ", "");
  }

  private Path inventory(String... settings) throws IOException {
    List<String> lines =
        new ArrayList<>(List.of("all:", "  hosts: {a: {ansible_connection: local}}", "  vars:"));
    Stream.of(settings).forEach(setting -> lines.add("    " + setting));
    return Files.write(folder.resolve("hosts.yml"), lines);
  }

  private int plumb(String... words) {
    out.reset();
    PrintStream stream = new PrintStream(out, true, StandardCharsets.UTF_8);
    Optional<Path> home = Optional.of(Path.of("").toAbsolutePath());
    return new Cli(TestEnvironments.of(stream, stream, false, Map.of(), folder, home)).run(words);
  }

  private String output() {
    return out.toString(StandardCharsets.UTF_8);
  }
}
