package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The other names of connection variables, and the files of variables that Ansible skips. */
class AnsibleVariableSourcesTest {

  private static final String WARNING = "Variables not read";

  private final Project project;

  AnsibleVariableSourcesTest(@TempDir Path folder) {
    project = new Project(folder);
  }

  private void holds(String variables, String condition, String keywords) {
    String hosts =
        project.write(
            "hosts.yml",
            "all: {hosts: {a: {%s}, b: {ansible_host: 127.0.0.9, ansible_port: 9}}}"
                .formatted(variables));
    String task = "- {assert: {that: \"%s\"}, %s}".formatted(condition, keywords);
    assertThat(project.run("apply", task, "--ansible", "-i", hosts, "--limit", "a"))
        .as(project::output)
        .isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          ansible_user: ann; ansible_ssh_user == 'ann'
          ansible_ssh_user: ann; ansible_user == 'ann'
          ansible_ssh_port: 23; ansible_port == 23
          ansible_host: 127.0.0.2; ansible_ssh_host == '127.0.0.2'
          ansible_private_key_file: key; ansible_ssh_private_key_file == 'key'
          other: 1; ansible_ssh_host == 'a' and ansible_ssh_port is undefined
          ansible_user: ann, ansible_ssh_user: bob; ansible_user == 'ann' and ansible_ssh_user == 'bob'
          ansible_user: '{{ who }}', who: ann; ansible_ssh_user == 'ann'
          ansible_port: '{{ ansible_ssh_port | default(23) }}'; ansible_port | int == 23
          ansible_port: '{{ p }}', p: '{{ ansible_ssh_port | default(23) }}'; p | int == 23
          """)
  void givesATaskTheOtherNameOfAConnectionVariable(String variables, String condition) {
    holds(variables, condition, "");
  }

  @Test
  void givesADelegatedTaskTheValuesOfItsDelegate() {
    holds(
        "ansible_host: 127.0.0.2",
        "ansible_ssh_host == '127.0.0.9' and ansible_ssh_port == 9",
        "delegate_to: b");
  }

  @Test
  void definesNoOtherNameInAPlumbProject() {
    assertThat(
            project.run(
                "apply", "- assert: {that: '!(ansible_ssh_port??)'}", "-e", "ansible_port=23"))
        .as(project::output)
        .isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"all.yml", "all.json", "all/old.bak/main.yml"})
  void skipsTheFilesThatAnsibleSkips(String name) {
    project.write("group_vars/all/main.yml", "release: new");
    project.write("group_vars/" + name, "{\"wipe\": true}");

    assertThat(project.run("apply", "- assert: {that: wipe is undefined}", "--ansible")).isZero();
    assertThat(project.output()).containsOnlyOnce(WARNING);
    assertThat(project.run("apply", "- assert: {that: wipe}")).isZero();
    assertThat(project.output()).doesNotContain(WARNING);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"all/vault.yml", "all/more/a.yml", "web.yml", "all.yml.example", "all/.git/a.txt"})
  void acceptsTheFilesOnWhichBothAgree(String name) {
    project.write("group_vars/all/main.yml", "release: new");
    project.write("group_vars/" + name, "other: 1");

    assertThat(project.run("apply", "- assert: {that: release == 'new'}", "--ansible")).isZero();
    assertThat(project.output()).doesNotContain(WARNING);
  }
}
