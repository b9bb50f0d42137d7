package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.project.ansible.AnsibleSurface;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AnsiblePlaybookTest {
  private final Project project;

  AnsiblePlaybookTest(@TempDir Path directory) {
    project = new Project(directory);
    project.variables.put("HOME", project.path("home"));
  }

  private String run(int status, String tasks, String... options) {
    assertThat(project.run("ansible-playbook", tasks, options))
        .as(project::output)
        .isEqualTo(status);
    return project.output();
  }

  private static List<String> names(String owner) throws IOException {
    return AnsibleSurface.withEffect().stream()
        .filter(entry -> entry.owner().equals(owner))
        .flatMap(entry -> entry.words().stream())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ansible-playbook", "apply", "check"})
  void hasAnsiblesOptions(String command) throws IOException {
    var spec = Cli.parse(List.of(command, "site.yml")).commandSpec();

    assertThat(names("options"))
        .isNotEmpty()
        .filteredOn(name -> spec.findOption(name) == null)
        .isSubsetOf(
            command.equals("ansible-playbook") ? List.of() : List.of("--version", "-C", "--check"));
  }

  @Test
  void lacksOnlyTheMagicVariablesThatTheManualNames() throws IOException {
    String documented =
        Files.readAllLines(Path.of("docs/reference/ansible-reference.md")).stream()
            .filter(line -> line.startsWith("- Ansible always defines"))
            .findFirst()
            .orElseThrow()
            .replaceAll(".*:|[`,]", "");
    project.write(
        "roles/a/tasks/main.yml",
        "- debug: {msg: \"missing:%s.\"}"
            .formatted(
                names("variables").stream()
                    .map(name -> "{{ '' if N is defined else ' N' }}".replace("N", name))
                    .collect(Collectors.joining())));

    assertThat(
            run(0, "- import_role: {name: a}", "-i", project.write("hosts", "here"), "-l", "here"))
        .contains("missing:" + documented);
  }

  @Test
  void printsAnsiblesRecap() {
    assertThat(
            run(
                2,
                """
                - {debug: {}, changed_when: true}
                - {debug: {}, when: false}
                - meta: flush_handlers
                - {fail: {}, ignore_errors: true}
                - {block: [fail: {}], rescue: [debug: {}]}
                - fail:
                """))
        .containsOnlyOnce("changed=")
        .contains(
            "PLAY RECAP ***",
            "localhost                  : ok=3    changed=1    unreachable=0    failed=1    skipped=1    rescued=1    ignored=1");
  }

  @Test
  void endsWithAnsiblesStatuses() {
    run(0, "- copy: {dest: '{{ playbook_dir }}/new', content: a}", "--che");
    assertThat(project.file("new")).doesNotExist();
    run(4, "- [");
    run(4, "- win_ping:", "--syntax-check");
    run(2, "- ping:", "--no-such-option");
    run(1, "- ping:", project.path("missing.yml"));
    assertThat(project.plumb("ansible-playbook", "--version")).isZero();
  }

  @Test
  void letsOptionsOverrideSettingsButNotVariables() {
    project.variables.put("ANSIBLE_SSH_EXTRA_ARGS", "-4");
    project.write("more/answer", "#!/bin/sh\necho {}\n");

    assertThat(
            run(
                0,
                "- answer:\n- debug: {msg: '{{ ansible_ssh_extra_args }}, {{ ansible_become_method }}, {{ a }}'}",
                "--ssh-extra-args",
                "-i key",
                "--ssh-common-args=-C",
                "--become-method=su",
                "-M",
                "more",
                "-e",
                "a=1",
                "-e",
                "ansible_become_method=doas",
                "--become-pass-file",
                project.write("password", "sesame\n")))
        .contains("-i key, doas, 1");
  }
}
