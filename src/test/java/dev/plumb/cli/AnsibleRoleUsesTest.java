package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How often the roles of Ansible content run, and which tasks see their variables and handlers. */
class AnsibleRoleUsesTest {

  private Project project;

  @BeforeEach
  void createRoles(@TempDir Path folder) {
    project = new Project(folder);
    project.variables.put("HOME", project.path("home"));
    for (String role : List.of("a", "b", "c")) {
      project.write("roles/" + role + "/tasks/main.yml", "- " + logging(role));
    }
    project.write("roles/a/defaults/main.yml", "of_a: 1");
    project.write("roles/b/meta/main.yml", "dependencies: [a]");
    project.write("roles/c/meta/main.yml", "dependencies: [a]");
  }

  private static String logging(String text) {
    return "set_fact: {log: \"{{ log | default('') }}" + text + "\"}";
  }

  private void holdsAfter(String keywords, String condition) {
    String site =
        "- {hosts: all, gather_facts: false, %s, post_tasks: [assert: {that: \"%s\"}]}"
            .formatted(keywords, condition);
    assertThat(
            project.plumb(
                "apply",
                project.write("site.yml", site),
                "--ansible",
                "-i",
                "web,",
                "-c",
                "local",
                "--lock-timeout",
                "600"))
        .as(project::output)
        .isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a    | roles: [a, a]
          aa   | roles: [{role: a, x: 1}, {role: a, x: 2}]
          abc  | roles: [{role: b, tags: x}, {role: c, tags: y}]
          abc  | roles: [{role: b, when: 1 == 1}, {role: c, when: 2 == 2}]
          ac   | roles: [{role: b, when: 1 == 2}, c]
          aba  | roles: [{role: a, when: log is defined}, b, {role: a, when: log is defined}, {role: a, when: log is defined}]
          abbc | tasks: [{include_role: {name: b}, loop: [1, 2]}, {include_role: {name: c}, when: 1 == 1}]
          abc  | roles: [a], tasks: [include_role: {name: "{{ 'b' }}"}, import_role: {name: c}]
          aab  | tasks: [include_role: {name: a}, include_role: {name: b}]
          """)
  void runsEqualEntriesOnce(String log, String keywords) {
    holdsAfter(keywords, "log == '" + log + "'");
  }

  @Test
  void repeatsADependencyThatAllowsDuplicates() {
    project.write("roles/a/meta/main.yml", "allow_duplicates: true");

    holdsAfter("roles: [b, c]", "log == 'abac'");
  }

  @Test
  void makesNoEarlyChangeForARepeatedDependency() {
    project.write(
        "roles/a/tasks/main.yml", "- copy: {dest: '{{ playbook_dir }}/{{ x }}', content: a}");
    project.write("roles/b/tasks/main.yml", "[]");

    holdsAfter(
        "roles: [{role: b, x: one, tags: x}, {role: b, x: two, tags: y}]",
        "(playbook_dir ~ '/one') is exists and (playbook_dir ~ '/two') is not exists");
  }

  @Test
  void runsWhatAHandlerOfARepeatedDependencyIncludes() {
    project.write("roles/a/tasks/main.yml", "- {debug: {}, changed_when: true, notify: h}");
    project.write("roles/a/tasks/h.yml", "- " + logging("h"));
    project.write("roles/a/handlers/main.yml", "- {name: h, include_tasks: \"{{ 'h.yml' }}\"}");

    holdsAfter("roles: [{role: b, when: 1 == 1}, {role: c, when: 2 == 2}]", "log == 'bch'");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          unset | true  | roles: [{role: a, vars: {passed: 1}}]
          unset | true  | tasks: [{import_role: {name: a}, vars: {passed: 1}}]
          unset | false | tasks: [import_role: {name: a, public: false}]
          unset | false | tasks: [include_role: {name: a}]
          yes   | false | roles: [b]
          yes   | false | tasks: [import_role: {name: "{{ 'a' }}"}]
          yes   | true  | tasks: [import_role: {name: b, public: true}]
          no    | true  | tasks: [include_role: {name: a}]
          no    | true  | tasks: [{include_role: {name: a}, loop: [1]}]
          """)
  void sharesOnlyTheOwnVariablesOfPublicRoles(String setting, boolean shared, String keywords) {
    if (!setting.equals("unset")) {
      project.variables.put("ANSIBLE_PRIVATE_ROLE_VARS", setting);
    }

    holdsAfter(keywords, "passed is undefined and (of_a is defined) == " + shared);
  }

  @Test
  void runsAHandlerOnceForAllIncludesOfItsRole() {
    project.write("roles/a/tasks/main.yml", "- {debug: {}, changed_when: true, notify: h}");
    project.write("roles/a/handlers/main.yml", "- {name: h, " + logging("h") + "}");

    holdsAfter("tasks: [include_role: {name: a}, include_role: {name: a}]", "log == 'h'");
  }

  @ParameterizedTest
  @CsvSource({
    "topic, a2",
    "a : topic, a1",
    "ns.col.d : topic, a2",
    "ns.col.d : h, a2",
    "d : h, a2"
  })
  void notifiesTheHandlerOfOneRole(String notification, String log) {
    String handler = "- {name: h, listen: topic, %s}";
    project.write("roles/a/handlers/main.yml", handler.replace("%s", logging("1")));
    project.write(
        "collections/ansible_collections/ns/col/roles/d/handlers/main.yml",
        handler.replace("%s", logging("2")));

    holdsAfter(
        "roles: [a, ns.col.d], tasks: [{debug: {}, changed_when: true, notify: '"
            + notification
            + "'}]",
        "log == '" + log + "'");
  }

  @Test
  void onlyWarnsAboutAnUnknownHandlerIfASettingAllowsIt() {
    project.variables.put("ANSIBLE_ERROR_ON_MISSING_HANDLER", "false");

    holdsAfter(
        "vars: {x: topic}, tasks: [{debug: {}, changed_when: true, notify: topic}], handlers: [{listen: '{{ x }}', "
            + logging("h")
            + "}]",
        "log is undefined");
    assertThat(project.output()).contains("Warning: Unknown handler");
  }
}
