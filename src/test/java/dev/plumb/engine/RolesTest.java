package dev.plumb.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.plumb.diagnostic.BadInputException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What playbooks take from other files, run. */
class RolesTest {

  @TempDir Path folder;

  private EngineFixture run;

  @BeforeEach
  void oneHost() {
    run = new EngineFixture(folder);
    run.host("node");
  }

  private void role(String name, String dependencies) {
    run.file("roles/" + name + "/tasks/main.yml", "- debug: {msg: '" + name + " ${v!}'}\n");
    run.file("roles/" + name + "/meta/main.yml", "dependencies: " + dependencies + "\n");
  }

  @Test
  void runsTheRolesThatARoleDependsOnFirstAndOnce() {
    role("base", "[]");
    role("net", "[base]");
    role("etcd", "[{role: base}, {role: net, v: x}, {role: net, v: y}]");

    run.apply("- hosts: all\n  roles: [etcd, base]\n");

    assertThat(run.messages()).containsExactly("base", "net x", "net y", "etcd");
  }

  @Test
  void reportsCyclesOfRoleDependencies() {
    role("a", "[b]");
    role("b", "[c]");
    role("c", "[b]");

    assertThatThrownBy(() -> run.apply("- hosts: all\n  roles: [a]\n"))
        .isInstanceOf(BadInputException.class)
        .hasMessageContaining("Role dependency cycle")
        .hasMessageContaining("This role depends on itself. The cycle is:\n    b\n    c\n    b");
  }

  @Test
  void findFilesThatAreNamedFromTheirDirectory() {
    run.file(
        "roles/r/tasks/main.yml", "- include_vars: vars/a.yml\n- include_tasks: tasks/b.yml\n");
    run.file("roles/r/vars/a.yml", "a: 1\n");
    run.file("roles/r/tasks/b.yml", "- debug: {msg: 'a=${a}'}\n");

    run.apply("- hosts: all\n  roles: [r]\n");

    assertThat(run.messages()).last().isEqualTo("a=1");
  }

  @Test
  void includesTasksAndRolesWithTheirCondition() {
    role("r", "[]");
    run.file("more.yml", "- debug: {msg: 'more ${v!}'}\n");

    run.apply(
        """
        - hosts: all
          tasks:
            - include_tasks: more.yml
              vars: {v: x}
            - ansible.builtin.include_tasks: {file: more.yml}
              when: false
            - include_role: {name: r}
            - import_role: {name: r}
              vars: {v: y}
        """);

    assertThat(run.messages())
        .containsExactly("more x", "the condition false does not hold", "r y", "r y");
  }

  @Test
  void takesAnotherFileOfTasksOfARole() {
    run.file("roles/r/defaults/main.yml", "v: default\n");
    run.file("roles/r/tasks/main.yml", "- debug: {msg: main}\n");
    run.file("roles/r/tasks/absent.yml", "- debug: {msg: 'absent ${v}'}\n");

    run.apply(
        """
        - hosts: all
          tasks:
            - import_role: {name: r, tasks_from: absent}
        """);

    assertThat(run.messages()).containsExactly("absent default");
  }

  @Test
  void importsFilesAndRolesOfComputedNames() {
    run.file("web.yml", "- debug: {msg: tasks}\n");
    run.file("roles/web/tasks/main.yml", "- debug: {msg: role}\n");

    run.apply(
        """
        - hosts: all
          vars: {kind: web}
          tasks:
            - import_tasks: "${kind}.yml"
            - import_role: {name: "${kind}"}
        """);

    assertThat(run.messages()).contains("tasks", "role");
  }

  @Test
  void includesVariablesInOrder() {
    run.file("vars.yml", "v: included\n");

    run.apply(
        """
        - hosts: all
          vars: {v: play}
          tasks:
            - debug: {msg: '${v}'}
            - include_vars: vars.yml
            - debug: {msg: '${v}'}
        """);

    assertThat(run.messages()).containsExactly("play", "", "included");
  }

  @Test
  void takesArgumentsThatATaskDoesNotGiveFromTheDefaultsOfItsModule() {
    run.apply(
        """
        - hosts: all
          module_defaults:
            ansible.builtin.debug: {msg: play}
          tasks:
            - debug: {}
            - debug: {msg: own}
            - block:
                - debug:
              module_defaults: {debug: {msg: block}}
        """);

    assertThat(run.messages()).containsExactly("play", "own", "block");
  }

  @Test
  void seesTheSameFoldersFromEveryFile() {
    run.file("roles/r/tasks/main.yml", "- include_tasks: inner/more.yml\n");
    run.file(
        "roles/r/tasks/inner/more.yml",
        "- {debug: {msg: '${playbook_dir} ${role_path} ${ansible_role_name}'}, changed_when: true, notify: h}\n");
    run.file("roles/r/handlers/main.yml", "- {name: h, debug: {msg: '${playbook_dir}'}}\n");
    run.file("sub/more.yml", "- debug: {msg: '${playbook_dir} ${dir}'}\n");

    run.allowHandlers("node");

    run.check(
        """
        - hosts: all
          vars: {dir: '${playbook_dir}/x'}
          roles: [r]
          tasks:
            - import_tasks: sub/more.yml
        """);

    String here = folder.toString();
    assertThat(run.messages())
        .containsExactly(here + " " + here + "/roles/r r", here + " " + here + "/x", here);
  }

  @Test
  void repeatsARoleThatAllowsDuplicates() {
    role("r", "[]\nallow_duplicates: true");

    run.apply("- hosts: all\n  roles: [r, r]\n");

    assertThat(run.messages()).containsExactly("r", "r");
  }

  @Test
  void includesAgainForEqualItems() {
    run.file(
        "t.yml",
        """
        - block:
            - {fail: {msg: no}, when: i == 0}
            - debug: {msg: '${item}'}
          rescue:
            - debug: {msg: rescued}
        """);

    run.apply(
        """
        - hosts: all
          tasks:
            - include_tasks: t.yml
              loop: [1, 1]
              loop_control: {index_var: i}
        """);

    assertThat(run.messages()).endsWith("rescued", "the condition i == 0 does not hold", "1");
  }

  /** Each line as Ansible 2.14 prints it. */
  @Test
  void sharesVariablesOfRolesWithTheRestOfThePlay() {
    String names = "own_a entry_a param_a own_i import_i own_s";
    String vars =
        Stream.of(names.split(" "))
            .map(name -> "${" + name + "!'-'}")
            .collect(Collectors.joining(" ", "${default} ${var} ", ""));
    for (String role : List.of("a", "dep", "b", "i", "s")) {
      run.file("roles/" + role + "/defaults/main.yml", "default: " + role + "\n");
      run.file(
          "roles/" + role + "/vars/main.yml",
          "var: " + role + "\nown_" + role + ": " + role + "\n");
      run.file("roles/" + role + "/tasks/main.yml", "- debug: {msg: \"" + vars + "\"}\n");
    }
    run.file("roles/a/meta/main.yml", "dependencies: [dep]\n");

    run.apply(
        """
        - hosts: all
          pre_tasks:
            - debug: {msg: "VARS"}
          roles:
            - {role: a, param_a: p, vars: {entry_a: e}}
            - b
          tasks:
            - include_role: {name: s}
            - import_role: {name: i}
              vars: {import_i: v}
        """
            .replace("VARS", vars));

    assertThat(run.messages())
        .containsExactly(
            "i i a e - i v -",
            "dep dep a e p i v -",
            "a a a e p i v -",
            "b b a e - i v -",
            "s s a e - i v s",
            "i i a e - i v -");
  }

  @Test
  void readDefaultsFromADirectory() {
    run.file("roles/r/defaults/main/a.yml", "{a: 1, b: 1}\n");
    run.file("roles/r/defaults/main/b.yml", "b: 2\n");
    run.file("roles/r/vars/main/c.yaml", "c: 3\n");
    run.file("roles/r/tasks/main.yml", "- debug: {msg: '${a} ${b} ${c}'}\n");

    run.apply("- {hosts: all, roles: [r]}\n");

    assertThat(run.messages()).containsExactly("1 2 3");
  }

  @Test
  void mayBeBesideThePlaybookOrInACollectionThere() {
    run.file("near/tasks/main.yml", "- debug: {msg: near}\n");
    run.file(
        "collections/ansible_collections/my/things/roles/web/tasks/main.yml",
        "- debug: {msg: web}\n");

    run.apply(
        "- hosts: all\n  roles: [near]\n  tasks:\n    - import_role: {name: my.things.web}\n");

    assertThat(run.messages()).containsExactly("near", "web");
  }

  @Test
  void runADependencyOnceForSeveralIncludes() {
    role("base", "[]");
    role("a", "[base]");
    role("b", "[base]");

    run.apply("- hosts: all\n  tasks: [{include_role: {name: a}}, {include_role: {name: b}}]\n");

    assertThat(run.messages()).containsExactly("base", "a", "b");
  }

  @Test
  void areUsedAsTheImportRequests() {
    role("a", "[]");
    run.file(
        "roles/a/meta/argument_specs.yml",
        "argument_specs: {main: {options: {port: {type: int, required: true}}}}\n");

    run.apply(
        """
        - hosts: all
          tasks:
            - import_role: {name: a, rolespec_validate: false}
            - import_role: {name: a, rolespec_validate: false, allow_duplicates: false}
            - include_role: {name: "${'a'}", rolespec_validate: false}
        """);

    assertThat(run.messages()).containsExactly("a", "", "a");
  }

  @Test
  void registersTheResultOfAnInclude() {
    run.file("more.yml", "- debug: {msg: included}\n");

    run.apply(
        """
        - hosts: all
          gather_facts: false
          tasks:
            - {include_tasks: more.yml, when: missing == 1, register: r, ignore_errors: true}
            - {include_tasks: more.yml, loop: '${missing}', when: false, register: s}
            - {debug: {msg: 'failed ${r.failed?c} ${s.results???c} ${s.skip_reason}'}}
        """);

    assertThat(run.messages())
        .last()
        .isEqualTo("failed true false the condition false does not hold");
  }

  @Test
  void areSearchedInTheCollectionsOfTheirCaller() {
    String roles = "collections/ansible_collections/my/%s/roles/%s/tasks/main.yml";
    run.file(roles.formatted("a", "web"), "- debug: {msg: a}\n");
    run.file(roles.formatted("b", "web"), "- debug: {msg: b}\n");
    run.file(roles.formatted("b", "site"), "- include_role: {name: \"${'web'}\"}\n");
    run.file("roles/web/tasks/main.yml", "- debug: {msg: own}\n");
    run.file("roles/plain/tasks/main.yml", "- import_role: {name: web}\n");
    run.file("roles/listing/meta/main.yml", "{collections: [my.b], dependencies: [web]}\n");

    run.apply(
        """
        - hosts: all
          collections: [community.general, my.a]
          roles: [web, plain, listing, my.b.site]
          tasks:
            - {include_role: {name: site}, collections: my.b}
        """);

    assertThat(run.messages())
        .filteredOn(message -> !message.isEmpty())
        .containsExactly("a", "own", "b", "b", "b");
  }
}
