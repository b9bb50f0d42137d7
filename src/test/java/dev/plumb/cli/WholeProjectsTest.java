package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Command lines, settings and idioms of whole Ansible projects. */
class WholeProjectsTest {
  private final Project project;

  WholeProjectsTest(@TempDir Path directory) {
    project = new Project(directory);
    project.variables.put("HOME", project.path("home"));
  }

  private String run(int status, String tasks, String... options) {
    assertThat(project.run("ansible-playbook", tasks, options))
        .as(project::output)
        .isEqualTo(status);
    return project.output();
  }

  @Test
  void namesCallbacksAndNeverCallsAnEmptyRunInSync() {
    project.write("ansible.cfg", "[defaults]\ncallback_plugins = hooks\n");
    project.write("hooks/label.py", "");
    project.write("roles/a/callback_plugins/audit.py", "");
    project.write("roles/a/tasks/main.yml", "- ping:");

    assertThat(run(0, "- import_role: {name: a}", "-t", "site"))
        .contains(
            "hooks has label.py",
            "has audit.py",
            "The tag \"site\" selects no task",
            "1 host had no task")
        .doesNotContain("in sync");
  }

  @Test
  void takesOneLineForSettingsThatChangeNoHost() {
    project.write(
        "ansible.cfg",
        "[defaults]\ngathering = smart\nvault_id_match = yes\nstdout_callback = json\ncallbacks_enabled = timer\njinja2_extensions = jinja2.ext.do\n");

    assertThat(run(0, "- ping:", "--syntax-check"))
        .isEqualTo(
            "Of Ansible's settings, plumb ignores vault_id_match, the callback timer, the callback json.\nNo errors found.\n");
  }

  @Test
  void fillsThePlaceholdersOfAnsibleManaged() throws IOException {
    project.write(
        "ansible.cfg",
        "[defaults]\nansible_managed = {file} of %Y for {{{{ inventory_hostname }}}}\n");
    Files.setLastModifiedTime(
        Path.of(project.write("a.j2", "{{ ansible_managed }}")),
        FileTime.fromMillis(1_000_000_000_000L));

    assertThat(
            run(0, "- debug: {msg: \"{{ lookup('template', 'a.j2') }}, {{ ansible_managed }}\"}"))
        .contains("a.j2 of 2001 for localhost, {file} of %Y for localhost");
  }

  @ParameterizedTest
  @CsvSource({"greet,greet.yml", "greet.yml,greet.yml", "sub.greet,sub/greet.yaml"})
  void runsAPlaybookOfACollectionWithItsRoles(String name, String file) {
    project.write("ansible.cfg", "[defaults]\ncollections_path = c\n");
    project.write(
        "c/ansible_collections/acme/store/playbooks/" + file, "- {hosts: localhost, roles: [own]}");
    project.write(
        "c/ansible_collections/acme/store/roles/own/tasks/main.yml", "- debug: {msg: greeting}");

    assertThat(project.plumb("ansible-playbook", "acme.store." + name))
        .as(project::output)
        .isZero();
    assertThat(project.output()).contains("greeting");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--syntax-check", "--list-tasks", "--list-hosts", "--list-tags"})
  void asksForNoPasswordWithoutAConnection(String option) {
    project.write("ansible.cfg", "[privilege_escalation]\nbecome_ask_pass = true\n");

    assertThat(run(0, "- ping:", option, "-k")).doesNotContain("password");
  }

  @Test
  void usesTheShellOfTheSettings() {
    project.write("ansible.cfg", "[defaults]\nexecutable = /bin/bash\n");

    assertThat(
            run(
                0,
                """
                - {shell: {_raw_params: echo $0}, register: a}
                - {shell: echo $0, register: b, args: {executable: /bin/sh}}
                - {shell: echo $0, register: c, vars: {ansible_shell_executable: /bin/sh}}
                - debug: {msg: "{{ a.stdout }} {{ b.stdout }} {{ c.stdout }}"}
                """))
        .contains("/bin/bash /bin/sh /bin/sh");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"null|0", "\"{{ none }}\"|0", "\"{{ omit }}\"|2", "\"{{ other }}\"|2"})
  void takesNullButNotOmitAsAnEmptyRequiredString(String key, int status) {
    assertThat(
            run(
                status,
                "- {authorized_key: {user: %s, path: %s, manage_dir: false, key: %s}, vars: {other: '{{ omit }}'}}"
                    .formatted(System.getProperty("user.name"), project.path("keys"), key)))
        .contains("changed=0");
  }

  @Test
  void rendersOnlyTheKeysThatAUserWroteOnceTheyAreValues() {
    assertThat(
            run(
                0,
                """
                - vars: {r: 7, m: {"p{{ r }}": 1}, raw: !unsafe {"u{{ r }}": 1}, text: !unsafe '{"h{{ r }}": 1}'}
                  block:
                    - {debug: {msg: "a {{ item.key }}"}, loop: "{{ m | combine(raw, text | from_yaml, text | from_json) | dict2items }}"}
                    - {debug: {msg: "b {{ item.key }}"}, with_dict: {"q{{ r }}": 1}}
                    - set_fact: {copy: "{{ m }}", names: "{{ m | list }}"}
                    - {debug: {msg: "c {{ item }} {{ names[0] }} {{ m | join }}"}, loop: "{{ copy.keys() | list }}"}
                """))
        .contains("a p7", "a u{{ r }}", "a h{{ r }}", "b q7", "c p7 p7 p{{ r }}", "(item p7)")
        .doesNotContain("h7");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a.yml|[front];first",
        "a.json|first a=1",
        "a,b|first",
        "a.yml|all:; hosts:;  first:"
      })
  void readsAnInventoryByItsContent(String name, String lines) {
    assertThat(
            run(0, "- ping:", "--list-hosts", "-i", project.write(name, lines.replace(';', '\n'))))
        .contains("(1)\n    first\n");
  }

  @Test
  void runsATaskOnItsOwnHostIfTheDelegateIsOmitted() {
    // A delegation to this host would fail without a connection.
    String hosts =
        project.write("hosts", "here\nnull ansible_connection=chroot ansible_host=/nonexistent\n");

    run(
        0,
        "- {command: 'true', delegate_to: '{{ item | default(omit) }}'}\n- {command: 'true', delegate_to: '{{ \"\" }}'}",
        "-i",
        hosts,
        "-l",
        "here");
    assertThat(
            project.run(
                "apply",
                "- {command: 'true', delegate_to: '${other!omit}'}",
                "-i",
                hosts,
                "-l",
                "here"))
        .as(project::output)
        .isZero();
  }

  @Test
  void listsTheRolesOfPublicIncludes() {
    Stream.of("a", "b")
        .forEach(role -> project.write("roles/" + role + "/tasks/main.yml", "- debug:"));

    assertThat(
            run(
                0,
                """
                - {include_role: {name: "{{ item }}", public: "{{ item == 'a' }}"}, loop: [a, b]}
                - debug: {msg: "roles {{ ansible_role_names | join }}."}
                """))
        .contains("roles a.");
  }

  @Test
  void listsWhatItCannotRunInASyntaxCheck() {
    assertThat(
            run(
                0,
                """
                - {synchronize: {src: a, dest: /b, rsync_opts: [--hard-links]}, when: x}
                - {acme.store.gem: {name: a}, when: x}
                """,
                "--syntax-check"))
        .contains(
            "plumb cannot run these tasks",
            "site.yml:4:8: The module synchronize does not support the option",
            "site.yml:5:8: There is no module \"acme.store.gem\".\n");
  }

  @Test
  void inheritsAnOmittedKeyword() {
    assertThat(
            run(
                2,
                """
                - ignore_errors: true
                  block:
                    - {fail: {msg: first}, ignore_errors: "{{ x | default(omit) }}"}
                - command: "true"
                  become: "{{ x | default(omit) }}"
                  become_user: no-such-user
                  become_method: "{{ omit }}"
                  environment: "{{ omit }}"
                  retries: "{{ omit }}"
                - {fail: {msg: "{{ 'second' | upper }}"}, ignore_errors: "{{ omit }}", no_log: "{{ omit }}"}
                """))
        .contains("SECOND", "changed=1", "ignored=1");
  }

  @Test
  void letsAJobOutliveItsLimit() {
    run(
        0,
        """
        - {shell: sleep 2; touch DIR/delayed, async: 1, poll: 0}
        - wait_for: {path: DIR/delayed, timeout: 60}
        """
            .replace("DIR", project.path("")));
  }

  @Test
  void checksTheStatusOfAJobThatHasNothingToDo() {
    run(
        0,
        """
        - {command: "false creates=/", async: 60, poll: 0, register: job}
        - {async_status: {jid: "{{ job.ansible_job_id }}"}, register: status, until: status.finished}
        """,
        "--check");
  }

  @Test
  void predictsTheFactsOfANewHostName() {
    Needs.root();
    assertThat(
            run(
                0,
                """
                - setup:
                - hostname: {name: localhost}
                - debug: {msg: "is {{ ansible_hostname }} {{ ansible_facts.nodename }}"}
                """,
                "--check"))
        .contains("is localhost localhost");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{{ x | default(omit) }}", "${x!omit}"})
  void omitsAHandlerOrAUser(String omitted) {
    String site =
        project.write(
            "site.yml",
            """
            - hosts: all
              gather_facts: false
              handlers: [{name: outer, debug: {msg: inherited}}]
              tasks:
                - {command: "true", notify: "OMIT"}
                - notify: outer
                  become: true
                  become_user: USER
                  block: [{command: "true", notify: "OMIT", become_user: "OMIT"}]
            """
                .replace("OMIT", omitted)
                .replace("USER", System.getProperty("user.name")));

    int status =
        project.plumb(
            omitted.startsWith("$") ? "apply" : "ansible-playbook",
            site,
            "-i",
            "localhost,",
            "-c",
            "local",
            "--lock-timeout",
            "600");

    assertThat(status).as(project::output).isZero();
    assertThat(project.output()).contains("inherited");
  }
}
