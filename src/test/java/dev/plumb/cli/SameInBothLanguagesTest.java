package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What plumb's own playbooks do as Ansible content does, or refuse. */
class SameInBothLanguagesTest {

  private Project project;

  @BeforeEach
  void createProject(@TempDir Path folder) {
    project = new Project(folder);
  }

  @Test
  void keepsAQuotedStringButReadsAComputedOneAsABoolean() {
    passes(
        """
        - set_fact:
            quoted: "true"
            single: 'False'
            computed: <#if 1 == 1>true<#else>false</#if>
        - assert: {that: 'quoted?is_string && single == "False" && computed?is_boolean'}
        """);
  }

  @Test
  void addsACacheableVariableToTheFacts() {
    passes(
        """
        - set_fact: {colour: red, cacheable: true}
        - assert: {that: ansible_facts.colour == "red"}
        """);
  }

  @Test
  void returnsIncludedVariablesAndPrefersThoseInTheVarsOfARole() {
    project.write("roles/web/vars/more.yml", "port: 80\n");
    project.write("roles/web/tasks/more.yml", "port: 81\n");
    project.write(
        "roles/web/tasks/main.yml",
        """
        - {include_vars: more.yml, register: read}
        - include_vars: "${item}"
          loop: [more.yml]
        - assert: {that: [read.ansible_facts.port == 80, port == 80]}
        - assert: {that: 'ansible_role_names?seq_contains("web") && !role_names??'}
        """);

    passes("- import_role: {name: web}\n");
  }

  @Test
  void describesTheStateBeforeAChange() {
    project.write("text", "a\na\nb\n");

    passes(
        """
        - lineinfile: {path: "${playbook_dir}/text", line: a, state: absent}
          register: removal
        - assert: {that: removal.found == 2}
        """);
  }

  @Test
  void returnsThePredictionOfATaskThatOnlyChecks() {
    passes(
        """
        - copy: {dest: "${playbook_dir}/made", content: a, mode: '0640'}
          check_mode: true
          register: copy
        - assert: {that: [copy.changed, copy.mode == "0640"]}
        """);
    assertThat(project.file("made")).doesNotExist();
  }

  @Test
  void followsThePlaysChoiceOfLocalFacts() {
    project.write("facts/site.fact", "{\"rack\": 7}");

    plays(
        """
        - hosts: localhost
          fact_path: ${playbook_dir}/facts
          tasks:
            - assert: {that: ansible_local.site.rack == 7}
            - setup: {fact_path: "${playbook_dir}/facts", gather_subset: '!local'}
              register: again
            - assert: {that: "!again.ansible_facts.ansible_local??"}
        """);
  }

  @Test
  void validatesThePlaysVariablesAndTheirRelations() {
    project.write(
        "site.meta.yml",
        """
        argument_specs:
          web:
            options:
              tls:
                type: dict
                options: {key: {}, certificate: {}}
                required_together: [[key, certificate]]
        """);
    String site =
        project.write(
            "site.yml",
            "- {name: web, hosts: localhost, validate_argspec: true, vars: {tls: {key: a}}}\n");

    assertThat(project.plumb("apply", site)).as(project.output()).isEqualTo(5);
    assertThat(project.output()).contains("key", "certificate", "together");
  }

  @Test
  void needsNoInventoryIfAPlayAddsTheHosts() {
    plays(
        """
        - hosts: localhost
          tasks:
            - add_host: {name: added, groups: new, ansible_connection: local}
        - hosts: new
          tasks:
            - debug: {msg: "on ${inventory_hostname}"}
        """);
    assertThat(project.output()).contains("on added");
  }

  @Test
  void endsThePlayForAHostThatTheInventoryHasLost() {
    String inventory =
        project.write("hosts", "a ansible_connection=local\nb ansible_connection=local\n");

    plays(
        """
        - hosts: all
          tasks:
            - lineinfile: {path: "${playbook_dir}/hosts", regexp: ^b, state: absent}
              run_once: true
            - meta: refresh_inventory
            - assert: {that: inventory_hostname == "a"}
        """,
        "-i",
        inventory);
  }

  @Test
  void hasTheEnvironmentOfTheUserThatThePlayBecomes() {
    Needs.root();
    Needs.programs("sudo");

    plays(
        """
        - hosts: localhost
          become: true
          become_user: daemon
          tasks:
            - assert: {that: [ansible_env.HOME == "/usr/sbin", ansible_facts.env.USER == "daemon"]}
            - assert: {that: ansible_user_dir == "/root"}
        - hosts: localhost
          become: true
          become_user: not-created-yet
          tasks:
            - assert: {that: ansible_system == "Linux"}
        """);
  }

  @Test
  void refusesARelativeVirtualenvBesideChdir() {
    int status =
        project.run(
            "apply",
            """
            - copy: {dest: "${playbook_dir}/made", content: a, mode: '0644'}
            - pip: {name: six, virtualenv: venv, chdir: /srv/app}
            """);

    assertThat(status).as(project.output()).isEqualTo(5);
    assertThat(project.output()).contains("virtualenv: /srv/app/venv", "virtualenv: ~/venv");
    assertThat(project.file("made")).doesNotExist();
  }

  @Test
  void refusesToSynchronizeADirectoryWithoutRecursion() {
    project.write("site/index.html", "a");

    int status =
        project.run(
            "apply", "- synchronize: {src: site/, dest: '${playbook_dir}/out', archive: false}\n");

    assertThat(status).as(project.output()).isEqualTo(5);
    assertThat(project.output()).contains("copies no directory", "recursive: true");
  }

  @Test
  void synchronizesNoLinksAgainstTheTask() throws IOException {
    project.write("site/index.html", "a");
    Files.createSymbolicLink(project.file("site/link"), Path.of("index.html"));

    passes(
        """
        - synchronize: {src: site/, dest: '${playbook_dir}/a', links: false}
        - synchronize: {src: site/, dest: '${playbook_dir}/b', archive: false, recursive: true}
        - synchronize: {src: site/, dest: '${playbook_dir}/c', archive: true}
        """);

    assertThat(project.file("a").toFile().list()).containsExactly("index.html");
    assertThat(project.file("b").toFile().list()).containsExactly("index.html");
    assertThat(project.file("c/link")).isSymbolicLink();
    assertThat(project.output()).doesNotContain("Arguments without effect");
  }

  @Test
  void updatesTheFactsForANewHostName() {
    int status =
        project.run(
            "check",
            """
            - hostname: {name: renamed-in-a-check}
            - debug: {msg: "is ${ansible_hostname}"}
            """);

    assertThat(status).as(project::output).isEqualTo(2);
    assertThat(project.output()).contains("is renamed-in-a-check");
  }

  @ParameterizedTest
  @CsvSource({
    "breaks, 'true', 3",
    "harmless, 'true', 0",
    "breaks, 'false', 0",
    "mpm_event, 'true', 0"
  })
  void failsAModuleOfApacheThatBreaksAValidConfiguration(String name, String isValid, int status)
      throws IOException {
    String enabled = project.path("enabled");
    script("a2query", "test -e " + enabled);
    script("a2enmod", "echo $2 >" + enabled);
    script("apache2ctl", isValid + " && ! grep -qs -e breaks -e mpm " + enabled);
    String task =
        "- {apache2_module: {name: %s}, environment: {PATH: '%s:/usr/bin:/bin'}}"
            .formatted(name, project.path("bin"));

    assertThat(project.run("apply", task, "--no-safe")).as(project::output).isEqualTo(status);
    assertThat(project.file("enabled")).hasContent(name);
  }

  private void script(String name, String line) throws IOException {
    project.program("bin/" + name, ("#!/bin/sh\n" + line + "\n").getBytes(StandardCharsets.UTF_8));
  }

  private void passes(String tasks) {
    assertThat(project.run("apply", tasks)).as(project::output).isZero();
  }

  private void plays(String playbook, String... options) {
    List<String> words = new ArrayList<>(List.of("apply", project.write("site.yml", playbook)));
    words.addAll(List.of(options));
    assertThat(project.plumb(words.toArray(String[]::new))).as(project::output).isZero();
  }
}
