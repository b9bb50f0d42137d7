package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The settings, collections and names around the tasks of an Ansible project. */
class LargeAnsibleProjectsTest {

  private static final String SHOP = "collections/ansible_collections/acme/shop/";

  private final Project project;

  LargeAnsibleProjectsTest(@TempDir Path directory) {
    project = new Project(directory);
    project.variables.put("HOME", project.path("home"));
  }

  private String run(int status, String tasks, String... options) {
    String[] words =
        Stream.concat(Stream.of("--ansible"), Stream.of(options)).toArray(String[]::new);
    assertThat(project.run("apply", tasks, words)).as(project::output).isEqualTo(status);
    return project.output();
  }

  @Test
  void takesActionGroupsFromTheCollectionAndReplacesOuterDefaults() {
    project.write(
        SHOP + "meta/runtime.yml",
        "action_groups: {all: [{metadata: {extend_group: [inner]}}], inner: [ansible.builtin.debug]}");

    assertThat(
            run(
                0,
                """
                - debug:
                  module_defaults: {group/acme.shop.all: {msg: of the group}}
                - module_defaults: {debug: {msg: outer}}
                  block: [{debug: {}, module_defaults: {debug: {}}}]
                """))
        .contains("of the group", "Hello world!")
        .doesNotContain("outer");
  }

  @Test
  void appliesTagsThatTheItemOfAnIncludeNames() {
    project.write("roles/web/tasks/main.yml", "- debug: {msg: in web}");
    project.write("roles/db/tasks/main.yml", "- debug: {msg: in db}");
    project.write("more.yml", "- debug: {msg: 'file of {{ item }}'}");
    String tasks =
        """
        - {include_role: {name: "{{ item }}", apply: {tags: "{{ item }}"}}, loop: [web, db], tags: always}
        - {include_tasks: {file: more.yml, apply: {tags: [more, "{{ item }}"]}}, loop: [web, db], tags: always}
        """;

    assertThat(run(0, tasks)).contains("in web", "in db", "file of web", "file of db");
    assertThat(run(0, tasks, "--tags", "db"))
        .contains("in db", "file of db")
        .doesNotContain("in web", "file of web");
    assertThat(run(0, tasks, "--skip-tags", "more")).contains("in db").doesNotContain("file of");
  }

  @Test
  void findsARoleRelativeToTheWorkingDirectory() {
    project.write("elsewhere/web/tasks/main.yml", "- debug: {msg: in web}");
    Path name = Path.of("").toAbsolutePath().relativize(project.file("elsewhere/web"));
    // From a playbook near the root, the same name would lead to the role too.
    String site =
        project.write(
            "a/b/c/d/e/f/g/h/site.yml",
            "- {hosts: all, gather_facts: false, roles: [" + name + "]}");

    assertThat(project.plumb("check", site, "-i", "localhost,", "-c", "local")).isEqualTo(5);
    assertThat(project.plumb("check", site, "-i", "localhost,", "-c", "local", "--ansible"))
        .as(project::output)
        .isZero();
    assertThat(project.output()).contains("in web");
  }

  @Test
  void knowsTheGroupOfACollectionThatIsNotInstalled() {
    assertThat(
            run(
                3,
                "- {postgresql_db: {name: a}, module_defaults: {group/community.postgresql.all: {login_port: wrong}}}"))
        .contains("\"wrong\"");
  }

  @Test
  void doesNotReplaceTheNamesakeOfAModule() {
    project.write(SHOP + "plugins/modules/ping.py", "");
    project.write("library/ping", "#!/bin/sh\necho '{\"ping\": \"own\"}'\n");

    assertThat(run(5, "- {ping: {}, collections: [acme.shop]}")).contains("acme.shop.ping");
    run(
        0,
        """
        - {ping: {}, register: own}
        - {ansible.builtin.ping: {}, register: usual}
        - assert: {that: own.ping == 'own' and usual.ping == 'pong'}
        """,
        "--ansible-plugins");
  }

  @Test
  void findsTheNamedSettingsAndAddsOptionsToThem() {
    project.write("home/own.cfg", "[DEFAULT]\nskip = a\n[tags]\n");
    project.variables.put("ANSIBLE_CONFIG", "~/own.cfg");

    run(0, "- {fail: {}, tags: a}\n- {fail: {}, tags: b}", "--skip-tags", "b");
  }

  @Test
  void stopsAtAMistypedPatternIfTheSettingsAskForIt() {
    project.write("ansible.cfg", "[inventory]\nhost_pattern_mismatch = error\n");
    String site = project.write("site.yml", "- {hosts: 'all:!dbb', tasks: [fail: {}]}");

    assertThat(project.plumb("apply", "--ansible", site, "-i", "db,", "-c", "local")).isEqualTo(5);
    assertThat(project.output()).contains("dbb");
  }

  @Test
  void prefersTheVariablesOfThePluginOnlyInAnsibleContent() {
    String hosts =
        project.write(
            "hosts.yml",
            "all: {hosts: {a: {ansible_connection: ssh, ansible_host: 127.0.0.2, ansible_ssh_host: 127.0.0.3, ansible_ssh_args: '-o \"ProxyCommand=touch %s/%%h\"'}}}"
                .formatted(project.path("")));

    run(
        4,
        "- raw: id",
        "-i",
        hosts,
        "-e",
        "{\"ansible_ssh_common_args\": \"{% if false %}a{% endif %}\"}");
    assertThat(project.file("127.0.0.3")).exists();
    assertThat(project.file("127.0.0.2")).doesNotExist();

    assertThat(project.run("apply", "- debug:\n- raw: id", "-i", hosts)).isEqualTo(5);
    assertThat(project.file("127.0.0.2")).doesNotExist();
    assertThat(project.output()).contains("Set only ansible_host.");
  }

  @Test
  void refusesASettingOnlyOfThePluginInUse() {
    project.write("ansible.cfg", "[docker_connection]\nextra_cli_args = --context other\n");

    run(0, "- ping:");
    assertThat(run(5, "- debug:", "-e", "ansible_connection=docker"))
        .contains("ansible_docker_extra_args");
  }

  @Test
  void namesRolesWithTheirCollection() {
    project.write(
        SHOP + "roles/web/tasks/main.yml", "- include_role: {role: common, tasks_from: sub/first}");
    project.write(SHOP + "roles/common/tasks/sub/first.yml", "- import_tasks: second.yml");
    project.write(
        SHOP + "roles/common/tasks/sub/second.yml",
        """
        - debug: {msg: "{{ role_name }} {{ ansible_role_name }} {{ ansible_parent_role_names | first }}"}
          tags: "{{ ansible_parent_role_names | first }}_setup"
        """);

    assertThat(run(0, "- import_role: {role: acme.shop.web}"))
        .contains("common acme.shop.common acme.shop.web");
  }

  @Test
  void choosesARandomNumberBeyond64Bits() {
    assertThat(run(0, "- debug: {msg: \"{{ (10 ** 30) | random(seed='a') }}\"}"))
        .contains("718388420366808185434938784330");
  }

  @Test
  void acceptsTheRemoteThatAnsibleStoresForAPath() {
    Needs.programs("git");
    run(
        0,
        """
        - shell: git init -q a && git -C a -c user.name=a -c user.email=a@example.com commit -q --allow-empty -m a && git clone -q "file://$PWD/a" b
        - {git: {repo: "{{ playbook_dir }}/a", dest: "{{ playbook_dir }}/b"}, register: clone}
        - assert: {that: clone is not changed}
        """);
  }

  @Test
  void announcesEachCertainFailureOnceBeforeACheck() {
    int status =
        project.run(
            "check",
            """
            - debug: {msg: first task}
            - win_ping:
            - win_ping:
            - debug: {msg: '{{ 1 | sparkle }}'}
            - {win_user: {}, when: ansible_os_family | default('') == 'Windows'}
            - {win_copy: {}, ignore_errors: true}
            """,
            "--ansible");

    String output = project.output();
    assertThat(status).as(output).isEqualTo(3);
    assertThat(output.substring(0, output.indexOf("Play \"")))
        .containsOnlyOnce("no module")
        .contains("Certain failure", "no module \"win_ping\"", "no filter \"sparkle\"");
  }

  @Test
  void appliesWhatNoHostIsCertainToFail() {
    run(
        0,
        """
        - {win_user: {}, when: ansible_os_family | default('') == 'Windows'}
        - {win_ping: {}, tags: windows}
        - {win_copy: {}, ignore_errors: true}
        - {block: [win_ping: {}], rescue: [ping: {}]}
        - {command: 'true', register: ran}
        - {meta: end_host, when: ran.rc == 0}
        - win_ping:
        """,
        "--skip-tags",
        "windows");
  }

  @Test
  void startsAnApplyWhoseCertainFailureIsMeant() {
    assertThat(run(3, "- debug: {msg: first task}\n- win_ping: # noqa: certain-failure\n"))
        .contains("Play \"");
  }

  @Test
  void refusesAnApplyWithoutThePlaybooksVarsPlugins() {
    project.write("vars_plugins/secrets.py", "");

    assertThat(run(5, "- ping:"))
        .contains("Error: Variables of Ansible not read", "--ansible-plugins");
  }

  @Test
  void appliesAPlayThatAnIncludeEndsBeforeAnUnknownModule() {
    project.write("end.yml", "- meta: end_host\n");

    run(
        0,
        """
        - {command: echo end, register: ran}
        - include_tasks: "{{ ran.stdout }}.yml"
        - win_ping:
        """);
  }

  @Test
  void refusesAnApplyWithASettingThatGivesVariablesOtherValues() {
    project.write("ansible.cfg", "[defaults]\nplaybook_vars_root = bottom\n");

    assertThat(run(5, "- ping:")).contains("Error: Setting of Ansible", "playbook_vars_root");
    assertThat(project.run("check", "- ping:", "--ansible")).as(project::output).isZero();
    assertThat(project.output()).contains("Warning: Setting of Ansible");
  }

  @Test
  void keepsAVariableBesideAFactIfFactsAreNotInjected() {
    project.write("ansible.cfg", "[defaults]\ninject_facts_as_vars = no\n");
    project.write("group_vars/all.yml", "packages: own\n");

    String output =
        run(
            0,
            """
            - package_facts:
            - assert: {that: [packages == "own", ansible_facts.packages is defined]}
            """);

    assertThat(output).doesNotContain("Warning");
  }

  @Test
  void keepsFactsInAnsiblesCache() {
    project.write(
        "ansible.cfg", "[defaults]\nfact_caching = jsonfile\nfact_caching_connection = cache\n");
    project.write("cache/other", "{\"ansible_system\": \"Old\", \"ansible_host\": \"planted\"}");
    project.write("cache/localhost", "{\"ansible_system\": \"Old\"}");
    String gather =
        project.write(
            "gather.yml",
            "- {hosts: all, tasks: [{set_fact: {colour: red, cacheable: true}}, {assert: {that: hostvars.localhost.ansible_system == 'Linux'}}]}");
    assertThat(project.plumb("ansible-playbook", gather, "-i", "localhost,", "-c", "local"))
        .as(project::output)
        .isZero();

    assertThat(
            run(
                0,
                "- debug: {msg: '{{ colour }} {{ ansible_facts.system }} {{ hostvars.other.ansible_system }} {{ hostvars.other.ansible_host | d(0) }}'}",
                "--ansible-plugins",
                "-i",
                "localhost,other",
                "-l",
                "localhost"))
        .contains("red Linux Old 0")
        .doesNotContain("Warning");
    run(0, "- assert: {that: colour is undefined}", "--ansible-plugins", "--flush-cache");
    run(0, "- assert: {that: ansible_system is undefined}", "--ansible-plugins");
  }

  @Test
  void findsFilesInTheRoleThatIncludesAnother() {
    project.write("roles/outer/tasks/main.yml", "- include_role: {name: inner}");
    project.write("roles/outer/templates/a.j2", "outer");
    project.write("roles/outer/vars/more.yml", "word: outer");
    project.write("templates/a.j2", "playbook");
    project.write(
        "roles/inner/tasks/main.yml",
        """
        - template: {src: a.j2, dest: "{{ playbook_dir }}/made"}
        - include_vars: more.yml
        - assert: {that: "lookup('template', 'a.j2') == word"}
        """);

    run(0, "- import_role: {name: outer}");
    assertThat(project.file("made")).hasContent("outer");
  }

  @Test
  void hasEmptyFactsUntilTheyAreGathered() {
    String site =
        project.write(
            "site.yml",
            "- {hosts: all, gather_facts: false, tasks: [{setup: {}, when: not ansible_facts}, assert: {that: ansible_facts.system == 'Linux'}]}");

    assertThat(project.plumb("apply", "--ansible", site, "-i", "a,", "-c", "local"))
        .as(project::output)
        .isZero();
  }

  @Test
  void leavesOutTheInventoriesThatTheSettingsIgnore() {
    project.write(
        "ansible.cfg", "[inventory]\nignore_extensions = .old, .ini\nignore_patterns = ^cred\n");
    Stream.of("a.old", "b.ini", "credentials", "kept.txt")
        .forEach(name -> project.write("hosts/" + name, name + "\n"));
    String site =
        project.write(
            "site.yml", "- {hosts: all, tasks: [assert: {that: \"groups.all == ['kept.txt']\"}]}");

    assertThat(
            project.plumb("apply", "--ansible", site, "-i", project.path("hosts"), "-c", "local"))
        .as(project::output)
        .isZero();
  }

  @Test
  void namesVarsPluginsThatDoNotRun() {
    project.write("roles/a/vars_plugins/a.py", "");
    project.write("roles/a/tasks/main.yml", "[]");

    assertThat(run(0, "- import_role: {name: a}")).contains("roles/a/vars_plugins");

    project.write("sub/vars_plugins/a.py", "");
    project.write("sub/p.yml", "- {hosts: all, tasks: []}");
    project.plumb(
        "apply",
        "--ansible",
        project.write("top.yml", "- import_playbook: sub/p.yml"),
        "-i",
        "a,",
        "-c",
        "local");
    assertThat(project.output()).contains("sub/vars_plugins");
    var top = project.write("top.yml", "- import_playbook: sub/p.yml");
    assertThat(project.plumb("lint", "--ansible", "--strict", top, "-i", "a,")).isEqualTo(5);
  }

  @Test
  void givesThePublicKeyItsMode() {
    Needs.programs("ssh-keygen");
    run(
        0,
        """
        - openssh_keypair: &key {path: "{{ playbook_dir }}/key", type: ed25519, mode: "0600"}
        - {file: {path: "{{ playbook_dir }}/key.pub", mode: "0644"}, register: drift}
        - {openssh_keypair: *key, register: repair}
        - {openssh_keypair: *key, register: again}
        - assert: {that: drift is changed and repair is changed and again is not changed}
        """);
  }

  @Test
  void givesTheImplicitLocalhostTheVariablesOfAll() {
    project.write(
        "group_vars/all.yml",
        "{a: 1, b: 1, ansible_connection: ssh, ansible_user: nobody, ansible_port: '{{ of_others }}', ansible_ssh_common_args: '{{ of_others }}'}");
    project.write("host_vars/localhost.yml", "b: 2");
    String site =
        project.write(
            "site.yml",
            """
            - hosts: localhost
              tasks:
                - {command: id -un, register: id}
                - assert: {that: a + b == 3 and id.stdout != 'nobody'}
            """);

    assertThat(project.plumb("apply", "--ansible", site, "-i", "a,")).as(project::output).isZero();
  }

  @Test
  void namesTheSelectedPythonInTheFacts() {
    Needs.programs("python3");
    String site =
        project.write(
            "site.yml",
            """
            - hosts: all
              vars: {ansible_python_interpreter: /opt/python}
              tasks:
                - assert: {that: ansible_python.executable == '/opt/python'}
                - setup:
                - assert: {that: ansible_facts.python.executable == '/opt/python'}
            """);

    assertThat(project.plumb("apply", "--ansible", site, "-i", "a,", "-c", "local"))
        .as(project::output)
        .isZero();
  }

  @Test
  void notifiesTheHandlerOfALaterItemAlsoIfItsRoleHasNoTasks() {
    project.write("roles/web/tasks/main.yml", "- {debug: {}, changed_when: true, notify: reload}");
    project.write("roles/common/handlers/main.yml", "- {name: reload, debug: {msg: has reloaded}}");

    assertThat(run(0, "- {include_role: {name: '{{ item }}'}, loop: [web, common]}"))
        .contains("has reloaded");
  }
}
