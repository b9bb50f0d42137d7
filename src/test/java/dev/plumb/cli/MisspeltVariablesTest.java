package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.process.TestEnvironments;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MisspeltVariablesTest {

  @TempDir private Path folder;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @BeforeEach
  void writeProject() throws IOException {
    write(
        "site.yml",
        """
        - hosts: all
          gather_facts: false
          roles: [web]
          tasks:
            - debug: {msg: "${greeting_text!'hello'}"}
            - include_role: {name: late}
            - include_role: {name: "${'computed'}"}
        """);
    write(
        "roles/web/defaults/main.yml",
        "web_port: 80\nweb_http_host: a\nweb_min_size: 1\nweb_disk1: a\nweb_password: ''\n");
    write("roles/web/tasks/main.yml", "- debug: {msg: '${web_port}'}\n");
    write("roles/web/templates/site.ftl", "workers ${web_workers!4}\n");
    write("roles/late/defaults/main.yml", "late_timeout: 1\n");
    write("roles/late/tasks/main.yml", "- debug: {msg: '${late_timeout}'}\n");
    write("roles/computed/defaults/main.yml", "computed_limit: 1\n");
    write("roles/computed/tasks/main.yml", "- debug: {msg: '${computed_limit}'}\n");
    write("hosts", "a ansible_connection=local\nb ansible_connection=local\n");
  }

  @ParameterizedTest
  @CsvSource({
    "web_prot, web_port",
    "web_ports, web_port",
    "webport, web_port",
    "WEB_PORT, web_port",
    "web_pass, web_password",
    "greting_text, greeting_text",
    "web_worker, web_workers",
    "late_timout, late_timeout",
    "computed_limt, computed_limit",
    "ansible_usr, ansible_user"
  })
  void refusesANameThatIsNearAnother(String name, String meant) throws IOException {
    write("group_vars/all.yml", "# A comment on " + name + "\n" + name + ":\n  - 1\n");

    assertThat(plumb("check")).isEqualTo(5);

    assertThat(err.toString(StandardCharsets.UTF_8))
        .startsWith(
            """
            Error: Variable has no effect

              %s/group_vars/all.yml:2:1

              No playbook, role or template uses "%s", so it has no effect.
              Did you mean "%s"?
            """
                .formatted(folder, name, meant));
    assertThat(out.toString(StandardCharsets.UTF_8)).doesNotContain("Warning");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "owner",
        "web_host",
        "web_https_host",
        "web_max_size",
        "web_disk2",
        "web_workers",
        "late_timeout",
        "ansible_ssh_pipelining",
        "ansible_winrm_port"
      })
  void acceptsAnotherName(String name) throws IOException {
    write("group_vars/all.yml", name + ": 1\n");

    assertThat(plumb("check")).isZero();

    assertThat(err.size()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          other.yml                     | - {hosts: all, tasks: [{debug: {var: web_ports}}]}
          roles/other/defaults/main.yml | web_ports: []
          roles/other/tasks/main.yml    | - debug: {msg: "{{ lookup('vars', 'web_' + kind) }}"}
          conf/nginx.conf               | # {{ web_ports }}
          host_vars/a.yml               | all_ports: ${web_ports}
          plumb.yml                     | skip_rules: [misspelt-variable]
          """)
  void acceptsANearNameThatTheProjectUses(String file, String text) throws IOException {
    write("group_vars/all.yml", "web_ports: [1]\n");
    write(file, text + "\n");

    assertThat(plumb("check")).isZero();

    assertThat(err.toString(StandardCharsets.UTF_8)).isEmpty();
  }

  @Test
  void takesNeitherALogNorAnotherInventoryForAUse() throws IOException {
    write("group_vars/all.yml", "web_ports: [1]\n");
    write("staging/group_vars/all.yml", "web_ports: [2]\n");
    plumb("check");
    write("log", err.toString(StandardCharsets.UTF_8));

    plumb("check");

    assertThat(err.toString(StandardCharsets.UTF_8)).contains("Did you mean \"web_port\"?");
  }

  @Test
  void namesAMistakeOfManyHostsOnceWithoutItsValue() throws IOException {
    write("hosts", "a web_pasword=hunter22\nb web_pasword=hunter33\n");

    assertThat(plumb("check", "-c", "local")).isEqualTo(5);

    assertThat(err.toString(StandardCharsets.UTF_8))
        .contains("/hosts:1:3, the first of 2 places")
        .containsOnlyOnce("Error")
        .doesNotContain("hunter");
  }

  @Test
  void checksTheCommandLine() {
    assertThat(plumb("check", "-e", "web_prot=81")).isEqualTo(5);

    assertThat(err.toString(StandardCharsets.UTF_8))
        .contains("--extra-vars", "Did you mean \"web_port\"?");
  }

  @Test
  void failsLint() throws IOException {
    write("roles/web/defaults/main.yml", "web_port: 80\n");
    write("group_vars/all.yml", "web_prot: 81\n");

    assertThat(plumb("lint")).isEqualTo(5);
    assertThat(plumb("lint", "--skip-rule", "misspelt-variable")).isZero();
    assertThat(plumb("lint", "--ansible")).isZero();
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).resolveSibling(""));
    Files.writeString(folder.resolve(name), text);
  }

  private int plumb(String command, String... options) {
    out.reset();
    err.reset();
    return new Cli(
            TestEnvironments.of(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                false,
                Map.of(),
                folder,
                Optional.empty()))
        .run(
            Stream.concat(
                    Stream.of(command, folder + "/site.yml", "-i", folder + "/hosts"),
                    Stream.of(options))
                .toArray(String[]::new));
  }
}
