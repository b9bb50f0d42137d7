package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Projects of Ansible, unchanged, on the control machine. */
@Tag("slow")
class AnsibleContentTest {

  private static final String PLAY = "- hosts: all\n  gather_facts: false\n";

  private Project project;

  @BeforeEach
  void createProject(@TempDir Path folder) {
    project = new Project(folder);
    project.variables.put("HOME", project.path("home"));
  }

  private int apply(String tasks, String... options) {
    return project.run(
        "apply",
        tasks,
        Stream.concat(Stream.of("--ansible"), Stream.of(options)).toArray(String[]::new));
  }

  private void applies(String tasks, String... options) {
    assertThat(apply(tasks, options)).as(project::output).isZero();
  }

  private int play(String playbook, String... options) {
    List<String> words =
        new ArrayList<>(
            List.of(
                "apply",
                project.write("site.yml", playbook),
                "-c",
                "local",
                "--lock-timeout",
                "600"));
    words.addAll(List.of(options));
    return project.plumb(words.toArray(String[]::new));
  }

  @Test
  void editsIniFilesAsAnsibleDoes() {
    applies(
        """
        - {ini_file: {path: DIR/a.ini, section: s, option: o, value: 1}, check_mode: true, register: checked}
        - ini_file: {path: DIR/a.ini, section: s, option: o, value: 1, exclusive: false, section_has_values: [{option: o, value: 2}]}
        - {ini_file: {path: DIR/a.ini, section: s, option: o, state: absent, exclusive: false}, register: kept}
        - {slurp: {src: DIR/a.ini}, register: file}
        - assert:
            that:
              - checked.msg == 'section and option added' and kept is not changed
              - file.content | b64decode == expected
          vars:
            expected: !!binary CltzXQpvID0gMQpvID0gMgo=
        """
            .replace("DIR", project.path("")));
  }

  @Test
  void givesTheModeToDirectoriesWhenItCopiesOneOfTheHost() {
    project.write("from/sub/file", "text");
    String copy =
        """
        - copy: {src: DIR/from, dest: DIR/new, remote_src: true, mode: "0710", directory_mode: "0701"}
        """;
    applies(
        (copy
                + copy
                + """
                  register: again
                - {stat: {path: "DIR/{{ item }}"}, loop: [new, new/from, from/sub, new/from/sub, from/sub/file, new/from/sub/file], register: found}
                - assert:
                    that: [again is not changed, "modes[:2] == ['0710', '0710']", "modes[2] == modes[3]", "modes[4] == modes[5]"]
                  vars:
                    modes: "{{ found.results | map(attribute='stat.mode') }}"
                """)
            .replace("DIR", project.path("")));
  }

  @Test
  void skipsInACheckWhatNoResultOfACommandCanSelect() {
    String tasks =
        """
        - {command: sleep 0, changed_when: false, register: found}
        - {command: "touch {{ found.stdout }}", changed_when: false}
        - {fail: {msg: reached}, when: "found.rc == 0 and (false or wanted)"}
        - {fail: {msg: reached}, when: "not (found.stdout or not wanted)"}
        """;

    assertThat(project.run("check", tasks, "--ansible", "-e", "{wanted: false}"))
        .as(project::output)
        .isZero();
    assertThat(project.run("check", tasks, "--ansible", "-e", "{wanted: true}")).isEqualTo(2);
  }

  @Test
  void copiesADirectoryWithAContextOnlyToAHostWithoutSelinux() {
    project.write("scripts/one", "text");
    boolean hasSelinux = Files.exists(Path.of("/sys/fs/selinux/enforce"));

    assertThat(
            apply(
                "- copy: {src: scripts/, dest: %s/, setype: lib_t}\n"
                    .formatted(project.path("to"))))
        .as(project::output)
        .isEqualTo(hasSelinux ? 3 : 0);
    assertThat(Files.exists(Path.of(project.path("to/one")))).isEqualTo(!hasSelinux);
  }

  @Test
  void runsKnownQueriesInACheck() {
    project.write("version", "v=7");
    String tasks =
        """
        - {shell: "cat DIR/version | sed s/v=//", changed_when: false, register: found}
        - {command: grep -q v DIR/version, changed_when: tested.rc != 0, register: tested}
        - {command: touch DIR/touched, changed_when: false}
        - assert: {that: "found.stdout == '7'"}
        """
            .replace("DIR", project.path(""));

    assertThat(project.run("check", tasks, "--ansible")).as(project::output).isZero();
    assertThat(Path.of(project.path("touched"))).doesNotExist();

    String pending = "- copy: {content: v=8, dest: %s}\n".formatted(project.path("version"));
    assertThat(project.run("check", pending + tasks.replace("'7'", "'8'"), "--ansible"))
        .as(project::output)
        .isEqualTo(2);
  }

  @Test
  void writesAKeyThatIsListedTwiceOnce() {
    applies(
        """
        - authorized_key:
            user: USER
            path: DIR/keys
            key: "ssh-rsa MY_KEY old\\nssh-rsa MY_KEY new\\nssh-rsa OTHER x"
        - assert:
            that: lookup('file', 'DIR/keys').splitlines() == ['ssh-rsa MY_KEY new', 'ssh-rsa OTHER x']
        """
            .replace("USER", System.getProperty("user.name"))
            .replace("DIR", project.path("")));
  }

  @Test
  void returnsTheNumbersOfAPrivateKeyOnRequest() {
    applies(
        """
        - {openssl_privatekey: {path: DIR/key, size: 1024, return_content: true}, register: made}
        - {openssl_privatekey: {path: DIR/key, size: 1024, passphrase: hunter2}, register: protected}
        - {openssl_privatekey_info: {path: DIR/key, passphrase: hunter2, return_private_key_data: true}, register: key}
        - assert:
            that:
              - made.privatekey.startswith('-----BEGIN RSA PRIVATE') and protected is changed
              - made.fingerprint == protected.fingerprint == key.public_key_fingerprints
              - key.private_data.p * key.private_data.q == key.public_data.modulus
        """
            .replace("DIR", project.path("")));
  }

  @Test
  void rejectsUntrustedInputThatLooksLikeSql() {
    assertThat(apply("- postgresql_schema: {name: 'a; DROP TABLE b', trust_input: false}\n"))
        .isNotZero();
    assertThat(project.output()).contains("looks like SQL");
  }

  @Test
  void takesAnAdditionToTheInventoryForAChange() {
    applies(
        """
        - {add_host: {name: "db:2222", groups: data, tier: 1}, register: first}
        - {add_host: {name: db, groups: data, tier: 1}, register: again}
        - {add_host: {name: db, tier: 2}, register: other}
        - {add_host: {name: "{{ item }}"}, loop: [web, web], register: twice}
        - {add_host: {name: mail}, check_mode: true, register: checked}
        - {pause: {seconds: 1}, register: paused}
        - assert:
            that:
              - first is changed and again is not changed and other is changed and checked is not changed
              - twice.results | map(attribute='changed') == [true, false]
              - first.add_host.host_name == 'db' and first.add_host.host_vars.ansible_ssh_port == 2222
              - paused.stdout is match('Paused for [0-9.]+ seconds')
        """);
  }

  @Test
  void skipsWhatItCannotRunWhereNoHostReachesIt() {
    project.write("broken.yml", "- debug: [\n");

    applies(
        """
        - community.general.pkgng: {name: tree}
          when: false
          register: on_bsd
        - {dnf: {name: "@editors"}, when: 1 > 2}
        - {ping: {no_such_argument: 1}, when: 1 > 2}
        - {debug: {msg: "{{ 1 | no_such_filter }}"}, when: 1 > 2}
        - {include_tasks: broken.yml, when: 1 > 2}
        - {action: "{{ manager }} name=tree", when: 1 > 2}
        - block: [ping: ]
          run_once: "{{ only_known_on_a_host }}"
          when: 1 > 2
        - {ping: , notify: no such handler}
        - {ping: {no_such_argument: "{{ unset | default(omit) }}"}}
        - {set_fact: {greeted: ann}, loop_control: {label: ann}, delay: 1}
        - assert: {that: [on_bsd.skipped, greeted == 'ann']}
        """);
  }

  @Test
  void takesALoopbackAddressForTheControlMachine() {
    String playbook =
        """
        - hosts: 127.0.0.1
          gather_facts: false
          tasks:
            - {set_fact: {reached: true}, delegate_to: 127.0.0.1, delegate_facts: true}
            - assert: {that: hostvars.localhost.reached}
            - debug: {msg: REACHED}
        """;

    assertThat(play(playbook, "--ansible")).as(project::output).isZero();
    assertThat(project.output()).contains("REACHED");
  }

  @Test
  void keepsQuotedAndEscapedSpacesWithinAValue() {
    applies(
        """
        - set_fact: priv=*.*:"A B",C path=/a\\ b one=it's two=it's
        - assert:
            that:
              - priv == '*.*:"A B",C'
              - path == '/a b'
              - one == two
        """);
  }

  @Test
  void startsAVirtualEnvironmentInChdir() {
    applies(
        """
        - pip: {name: tree, virtualenv: env, chdir: "{{ playbook_dir }}", state: absent}
          register: removal
        - assert: {that: "removal.virtualenv == playbook_dir ~ '/env'"}
        """);
  }

  @Test
  void treatsANullArgumentAsAbsentAndRunsNoOutputAsCode() {
    applies(
        """
        - copy: {content: a, dest: "{{ playbook_dir }}/a", owner: "{{ optional }}", group: "{{ blank }}", mode: }
          vars: {optional: "{{ unset | default(omit) }}", blank: }
        - copy: {content: "{% for x in [] %}x{% endfor %}", dest: "{{ playbook_dir }}/empty"}
        - {command: echo 600 + 66, register: sum}
        - debug: {var: "{{ sum.stdout }}"}
        - {debug: {var: "sum.{{ item }}"}, loop: [rc]}
        """);

    assertThat(project.output()).contains("600 + 66", "sum.rc").doesNotContain(": 666");
  }

  @Test
  void failsWhatItCannotRunWhereAHostReachesIt() {
    project.write("broken.yml", "- debug: [\n");

    applies(
        """
        - {no_such_module: , register: module, ignore_errors: true}
        - {ping: {no_such_argument: 1}, register: argument, ignore_errors: true}
        - {ping: , changed_when: true, notify: nobody, register: handler, ignore_errors: true}
        - {ping: , run_once: "{{ unset }}", register: keyword, ignore_errors: true}
        - block: [include_tasks: broken.yml]
          rescue: [set_fact: {first: rescued}]
        - block: [include_tasks: broken.yml]
          rescue: [set_fact: {second: rescued}]
        - assert:
            that:
              - module.msg is match('Unknown module')
              - argument.msg is match('Unknown argument')
              - handler.msg is match('Unknown handler')
              - keyword.msg is match('Invalid keyword value')
              - first == second == 'rescued'
        """);
  }

  @Test
  void refusesAnApplyThatIsCertainToFailAndLintsItAsAWarning() {
    String tasks =
        "- copy: {dest: %s, content: a, mode: '0644'}\n- win_ping:\n"
            .formatted(project.path("made"));

    assertThat(project.run("apply", tasks, "--ansible", "--no-safe")).isEqualTo(5);
    assertThat(project.file("made")).doesNotExist();
    assertThat(project.output())
        .contains("Error: Certain failure", "There is no module \"win_ping\"", "--ansible-plugins");
    assertThat(project.plumb("lint", "--ansible", project.path("site.yml"))).isZero();
    assertThat(project.output()).contains("Warning: Certain failure", "Unknown module");
  }

  @Test
  void hasAnsiblesValues() {
    project.write("empty.yml", "---\n# nothing: yet\n");
    project.write(
        "roles/store/tasks/main.yml",
        "- include_vars: \"{{ 'debian' }}.yml\"\n- assert: {that: base_port == 1}\n");
    project.write("roles/store/tasks/debian.yml", "- ping:\n");
    project.write("roles/store/vars/debian.yml", "home: /srv\nhome: /srv/store\nmy-name: a\n");
    project.write(
        "roles/store/meta/main.yml",
        "dependencies: [{src: 'https://example.com/base.git', version: 1}]\n");
    project.write("roles/base/defaults/main.yml", "base_port: 1\n");

    applies(
        """
        - include_vars: empty.yml
        - include_role: {name: store}
        - set_fact: {word: "true", place: "a\\/b", time: 1:30, raw: !unsafe ["{{ x }}"], shell: "${HOME}"}
        - getent: {database: passwd, key: root}
        - {command: no-such-program, register: missing, failed_when: missing.rc != 2}
        - {shell: no-such-program, register: missing, failed_when: missing.rc != 127}
        - {command: {argv: [printenv, A]}, environment: {A: yes}, register: word_a, failed_when: word_a.stdout != 'True'}
        - {command: {argv: [echo, no]}, register: word_b, failed_when: word_b.stdout != 'False'}
        - {debug: , with_items: single, register: one}
        - {debug: , with_random_choice: [only], register: looked_up}
        - assert:
            that:
              - home == '/srv/store'
              - word is string and place == 'a/b' and time == 90 and raw[0] | length == 7
              - shell | length == 7
              - getent_passwd.root[1] == '0'
              - one.results[0].item == 'single' and looked_up.results[0].item == 'only'
              - ansible_version.full is version('2.20', '>=')
              - extra == 2
        """,
        "-e",
        "extra={{ 1 + 1 }}");
  }

  @Test
  void runsTheJinja2ThatConvertCannotTranslate() {
    project.write("templates/base.j2", "top\n{% block body %}{% endblock %}\n");
    project.write(
        "templates/child.j2",
        """
        {% extends "base.j2" %}
        {% block body %}
        {% filter indent(2, true) %}
        inner
        {% endfilter %}
        {% endblock %}
        """);

    applies(
        """
        - template: {src: "{{ 'child' }}.j2", dest: %s, mode: "0644"}
        - vars:
            backend:
            shelves: [{name: top, books: [a, b]}, {name: empty}]
          assert:
            that:
              - backend != 'fancy'
              - shelves | json_query('[*].books[]') == ['a', 'b']
              - lookup('subelements', shelves, 'books', dict(skip_missing=true), wantlist=true) | length == 2
              - dict(zone=1, area=2) | to_nice_yaml(indent=2, width=160, sort_keys=false) is match('zone')
              - ('/srv/shop'.lstrip('/').rsplit('/', 1)[1].ljust(5)) == 'shop '
              - ('phrase' | password_hash('sha512')).startswith('$6$')
        """
            .formatted(project.path("made")));

    assertThat(project.file("made")).content().startsWith("top\n  inner\n");
  }

  @Test
  void takesOptionsOutOfACommandLine() {
    applies(
        """
        - {shell: "chdir={{ '/' ~ 'usr' }} echo $PWD 'chdir=a' b=c creates='/no such file'", register: out}
        - {command: "false creates=/ ", args: {chdir: /}}
        - assert: {that: out.stdout == '/usr chdir=a b=c'}
        """);
  }

  @Test
  void leavesOutAKeywordThatIsOmitted() {
    applies(
        """
        - {command: echo ran, check_mode: "{{ dry | default(omit) }}", register: alone}
        - command: echo ran
          diff: "{{ omit }}"
          check_mode: "{{ true }}"
          register: beside
        - assert: {that: [alone.stdout == 'ran', beside is skipped]}
        """);
  }

  @Test
  void rendersKeywordsWithTheVariablesOfAHost() {
    project.write("roles/web/defaults/main.yml", "dry: false\nweb_tags: [web]\n");
    project.write(
        "roles/web/tasks/main.yml",
        """
        - set_fact: {dry: true}
        - copy: {dest: %s, content: a, mode: "0644"}
          check_mode: "{{ dry }}"
          diff: "{{ unset | default(omit) }}"
          run_once: "{{ not dry }}"
          register: copied
        - {fail: , tags: "{{ web_tags }}"}
        - assert: {that: [copied is changed, "'web' in role_names"]}
        """
            .formatted(project.path("made")));

    applies("- import_role: {name: web}\n", "--skip-tags", "web");

    assertThat(project.file("made")).doesNotExist();
  }

  @Test
  void sharesTheVariablesOfRolesWithComputedNamesAsAnsibleDoes() {
    Stream.of("shared", "imported", "hidden")
        .forEach(role -> project.write("roles/" + role + "/defaults/main.yml", role + ": 1\n"));

    applies(
        """
        - set_fact: {names: [shared, imported, hidden]}
        - {include_role: {name: "{{ item }}", public: true}, loop: "{{ names[:1] }}"}
        - import_role: {name: "{{ names[1] }}"}
        - include_role: {name: "{{ names[2] }}"}
        - assert: {that: [shared + imported == 2, hidden is undefined]}
        """);
  }

  @Test
  void selectsIncludedTasksByTheirOwnTags() {
    project.write("inner.yml", "- {name: tagged, ping: , tags: web}\n- {name: plain, fail: }\n");
    project.write("other.yml", "- {name: behind, fail: , tags: web}\n");

    applies(
        """
        - {include_tasks: inner.yml, tags: always}
        - {include_tasks: "{{ 'inner' }}.yml", tags: web}
        - include_tasks: other.yml
        - {import_tasks: "{{ 'inner' }}.yml"}
        """,
        "--tags",
        "web",
        "--format",
        "jsonl");

    assertThat(project.output().lines().filter(line -> line.matches(".*task_ended.*\"tagged\".*")))
        .hasSize(3);
  }

  @Test
  void readsVariablesFilesWhoseNamesDependOnTheHost() {
    project.write("vars/localhost.yml", "a: own\nb: own\n");
    project.write("last.yml", "b: last\n");

    int status =
        play(
            PLAY
                + """
                  gather_subset: [min]
                  vars_files: [["vars/{{ inventory_hostname }}.yml", none.yml], last.yml]
                  tasks: [assert: {that: [a == 'own', b == 'last']}]
                """,
            "--ansible",
            "-i",
            "localhost,");

    assertThat(status).as(project::output).isZero();
  }

  @Test
  void needsAVaultPasswordOrAVariablesFileOnlyWhereItIsUsed() {
    project.write("secrets.yml", "token: !vault |\n  $ANSIBLE_VAULT;1.1;AES256\n  6162\n");

    int status =
        play(
            PLAY
                + """
                  vars_files: [secrets.yml]
                  tasks:
                    - {debug: {msg: "{{ token | default('') }}"}, register: used, ignore_errors: true}
                    - assert: {that: used.msg is search('Vault password missing')}
                - {hosts: "all:!localhost", vars_files: [missing.yml]}
                """,
            "--ansible",
            "-i",
            "localhost,");

    assertThat(status).as(project::output).isZero();
    assertThat(play(PLAY + "  vars_files: [missing.yml]\n", "--ansible", "-i", "localhost,"))
        .isEqualTo(3);
  }

  @Test
  void followsAnsibleCfg() {
    project.write(
        "ansible.cfg",
        """
        [defaults]
        inventory\u00a0=\u00a0stage/hosts\u00a0; the comment
        roles_path = ~/shared:vendor
        collections_path: galaxy
        hash_behaviour = merge
        ansible_managed = Ours
        fact_caching = jsonfile
        nocows = 1
        [tags]
        skip = slow,
          manual
        """);
    project.write("stage/hosts", "[web]\nweb1 name_again='{{ inventory_hostname }}'\n");
    project.write("stage/group_vars/all.yml", "site: {a: 1, deep: {x: 1}}\n");
    project.write("stage/group_vars/web.yml", "site: {b: 2, deep: {z: 2}}\n");
    project.write("home/shared/first/defaults/main.yml", "site: {a: 0, c: 3}\n");
    project.write(
        "galaxy/ansible_collections/acme/web/MANIFEST.json",
        "{\"collection_info\": {\"version\": \"1.2.0\"}}");
    project.write("vendor/acme.second/vars/main.yml", "second: 2\n");
    project.write(
        "galaxy/ansible_collections/acme/web/roles/third/vars/main.yml", "third: '{{ 3 }}'\n");

    int status =
        play(
            PLAY
                + """
                  roles: [first, acme.second, acme.web.third]
                  tasks:
                    - {fail: , tags: manual}
                    - assert:
                        that:
                          - "site == {'a': 1, 'b': 2, 'c': 3, 'deep': {'x': 1, 'z': 2}}"
                          - lookup('community.general.collection_version', 'acme.web') == '1.2.0'
                          - lookup('community.general.collection_version', 'acme.db') is none
                          - second + third == 5 and name_again == 'web1' and ansible_managed == 'Ours'
                """,
            "--ansible");

    assertThat(status).as(project::output).isZero();
    assertThat(project.output())
        .contains("ansible.cfg:7:1", "does not follow this value of \"fact_caching\"")
        .doesNotContain("\"nocows\"");
  }

  @Test
  void prefersOptionsThenPlumbYmlThenVariablesThenAnsibleCfg() {
    project.write("ansible.cfg", "[defaults]\ninventory = file\n");
    Stream.of("file", "variable", "setting", "option")
        .forEach(name -> project.write(name, "from_" + name + "\n"));

    project.plumb("inventory", "graph", "--ansible");
    assertThat(project.output()).contains("from_file");
    project.variables.put("ANSIBLE_INVENTORY", "variable");
    project.plumb("inventory", "graph", "--ansible");
    assertThat(project.output()).contains("from_variable").doesNotContain("from_file");
    project.write("plumb.yml", "ansible: true\ninventory: " + project.path("setting") + "\n");
    project.plumb("inventory", "graph");
    assertThat(project.output()).contains("from_setting").doesNotContain("from_variable");
    project.plumb("inventory", "graph", "-i", project.path("option"));
    assertThat(project.output()).contains("from_option").doesNotContain("from_setting");
  }

  @Test
  void refusesAnAnsibleCfgThatOthersCanWrite() throws IOException {
    Path file = Path.of(project.write("ansible.cfg", "[defaults]\n"));
    Files.setPosixFilePermissions(
        file, java.nio.file.attribute.PosixFilePermissions.fromString("rw-rw-rw-"));

    assertThat(apply("- ping:\n")).isEqualTo(5);
    assertThat(project.output()).contains("Unsafe settings", "export ANSIBLE_CONFIG=ansible.cfg");
  }

  @Test
  void namesTheCommandThatInstallsAMissingRequirement() {
    project.write("roles/requirements.yml", "roles:\n  - name: acme.web\n");

    assertThat(
            play(
                PLAY + "  roles: [acme.web, acme.db, acme.tools.backup]\n",
                "--ansible",
                "-i",
                "localhost,"))
        .isEqualTo(5);
    assertThat(project.output())
        .contains(
            "ansible-galaxy install -r roles/requirements.yml",
            "ansible-galaxy role install acme.db",
            "ansible-galaxy collection install acme.tools");
  }

  @Test
  void rendersEachValueInTheLanguageOfItsFile() {
    project.write("plumb.yml", "ansible: [vendor]\nroles_path: [shared]\n");
    project.write("shared/own/vars/main.yml", "own: ${1 + 1}\n");
    project.write("vendor/acme.web/defaults/main.yml", "url: \"{{ host | upper }}:${port}\"\n");
    project.write(
        "vendor/acme.web/tasks/main.yml", "- assert: {that: url is match('A2:..port.$')}\n");

    int status =
        play(
            PLAY
                + """
                  vars: {host: "a${own}"}
                  roles: [own, acme.web]
                  tasks: [assert: {that: "url?starts_with('A2') && own == 2"}]
                """,
            "-i",
            "localhost,");

    assertThat(status).as(project::output).isZero();
  }

  @Test
  void namesTheOptionInOneErrorWithoutIt() {
    int status =
        project.run(
            "check",
            "- debug: {msg: '{{ inventory_hostname }}'}\n- {ping: , when: a is defined}\n"
                .repeat(20));

    assertThat(status).isEqualTo(5);
    assertThat(project.output())
        .contains("--ansible", "plumb convert", "1 error in 1 file")
        .hasLineCount(14);
  }

  @Test
  void lintsRolesAndDirectories() {
    project.write(
        "roles/web/tasks/main.yml",
        "- template: {src: \"${kind}.ftl\", dest: /tmp/a, mode: '0644'}\n");
    project.write("roles/web/defaults/main.yml", "kind: plain\n");
    project.write("roles/web/templates/plain.ftl", "a\n");
    project.write("roles/web/README.md", "Set `{{ kind }}`.\n");
    project.write("hosts.yml", "all:\n  hosts:\n    a:\n");
    project.write("site.yml", PLAY + "  roles: [web]\n");

    assertThat(project.plumb("lint", project.path("roles/web"))).isZero();
    assertThat(project.plumb("lint", project.path(""), "-i", "a,")).isZero();
    assertThat(project.output()).isEqualTo("No problems found.\n");

    project.write("roles/web/tasks/debian.yml", "- aptt: {name: a}\n");
    assertThat(project.plumb("lint", project.path(""))).isEqualTo(5);
    assertThat(project.output()).contains("roles/web/tasks/debian.yml:1:3");
  }

  @Test
  void endsOneUseOfARoleAndStillRunsItsHandlers() {
    project.write("roles/a/handlers/main.yml", "- {name: h, include_tasks: \"{{ 'h.yml' }}\"}\n");
    project.write("roles/a/tasks/h.yml", "- set_fact: {handled: true}\n");
    project.write("roles/a/tasks/end.yml", "- {meta: end_role, when: ends}\n");
    project.write("roles/b/tasks/main.yml", "- set_fact: {seen: '{{ seen }}b'}\n");
    project.write(
        "roles/a/tasks/main.yml",
        """
        - {set_fact: {seen: "{{ seen | default('') }}a"}, changed_when: true, notify: h}
        - block: [include_tasks: "{{ 'end.yml' }}"]
          always: [set_fact: {seen: "{{ seen }}!"}]
        - import_role: {name: b}
        """);

    applies(
        """
        - {import_role: {name: a}, vars: {ends: true}}
        - meta: flush_handlers
        - {include_role: {name: a}, vars: {ends: "{{ item }}"}, loop: [true, true, false]}
        - assert: {that: ["seen == 'aaaa!b'", handled]}
        """);
    assertThat(apply("- meta: end_role\n")).isNotZero();
    assertThat(project.output()).contains("No role to end");
  }

  @Test
  void runsTheModuleThatATemplateNames() {
    applies(
        """
        - set_fact: {setter: set_fact, crafted: "set_fact planted=1"}
        - action: "{{ setter }} a={{ item }}"
          loop: [x, y]
          register: looped
        - {action: "ansible.builtin.{{ setter }}", args: {b: 2}}
        - action: {module: "{{ setter | lower }}", c: "{{ b + 1 }}"}
        - {action: "{{ crafted }} d=1", ignore_errors: true}
        - assert: {that: ["[a, b, c] == ['y', 2, 3]", looped.results | length == 2, planted is undefined]}
        """);
  }

  @Test
  void readsLocalFactsFromTheDirectoryOfThePlay() {
    project.write("facts/shop.fact", "{\"port\": 81}");

    assertThat(
            play(
                """
                - hosts: all
                  fact_path: "{{ playbook_dir }}/facts"
                  tasks: [assert: {that: [ansible_local.shop.port == 81, ansible_system == 'Linux']}]
                """,
                "--ansible",
                "-i",
                "localhost,"))
        .as(project::output)
        .isZero();
  }

  @Test
  void validatesTheArgumentsOfAPlayAsAnsibleConvertsThem() {
    project.write(
        "site.meta.yml",
        """
        argument_specs:
          shop:
            options:
              label: {type: str, required: true, context: {team: web}}
              zones: {type: list, choices: "{{ ['a', 'b'] }}"}
              login:
                type: dict
                mutually_exclusive: [[key, password]]
                required_if: [[user, root, [port]]]
                options: {key: {}, password: {aliases: [pass]}, user: {}, port: {type: int}}
        """);
    String play = PLAY + "  name: shop\n  validate_argspec: true\n  vars: %s\n";

    assertThat(
            play(
                play.formatted("{label: [1], zones: 'a,b', login: {pass: x, port: 22.0}}"),
                "--ansible",
                "-i",
                "localhost,"))
        .as(project::output)
        .isZero();
    Map.of(
            "{key: x, password: y}", "at most one of key, password",
            "{user: root}", "must have port if user is root",
            "{colour: red}", "must not have \"colour\"")
        .forEach((login, error) -> {
          play(play.formatted("{label: a, login: " + login + "}"), "--ansible", "-i", "localhost,");
          assertThat(project.output()).contains(error);
        });
    assertThat(play(PLAY + "  validate_argspec: other\n", "--ansible", "-i", "localhost,"))
        .isEqualTo(5);
    assertThat(project.output()).contains("Argument specification not found", "site.meta.yml");
  }

  @Test
  void looksUpSettings() {
    project.variables.put(
        "ANSIBLE_CONFIG",
        project.write("ansible.cfg", "[defaults]\nforks = 7\nroles_path = a:b\n"));

    applies(
        """
        - {debug: {msg: "{{ lookup('config', 'GALAXY_SERVER') }}"}, register: other, ignore_errors: true}
        - assert:
            that:
              - query('config', 'DEFAULT_FORKS', 'DEFAULT_BECOME', 'DEFAULT_REMOTE_USER') == [7, false, none]
              - lookup('ansible.builtin.config', 'DEFAULT_ROLES_PATH') == [playbook_dir ~ '/a', playbook_dir ~ '/b']
              - other.msg is search('does not know the setting')
        """);
  }

  @Test
  void reportsTheStatusThatAnsibleHasForGuardsAndRequests() throws IOException {
    project.write("setup.sh", "#!/bin/sh\nexit 1\n");
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.start();
    try {
      applies(
          """
          - {script: setup.sh creates=/etc, register: scripted}
          - unarchive: {src: /none.tar, remote_src: true, dest: "{{ playbook_dir }}", creates: /etc}
            register: unpacked
          - {uri: {url: "http://127.0.0.1:%d/", method: POST, status_code: 404}, register: posted}
          - assert: {that: [scripted is skipped, unpacked is skipped, posted is not changed, posted.status == 404]}
          """
              .formatted(server.getAddress().getPort()));
    } finally {
      server.stop(0);
    }
  }

  @Test
  void failsAControlTaskWithAMistake() {
    assertThat(apply("- {meta: end_play, when: unset}\n")).isEqualTo(3);
    assertThat(project.output()).contains("Undefined variable");
  }

  @Test
  void findsNothingInTheHomeOfAnUnknownUser() {
    applies(
        """
        - {stat: {path: ~no-such-user/.profile}, register: profile}
        - assert: {that: not profile.stat.exists}
        """);
  }

  @Test
  void readsTheOldKeywordForTheLoginUser() {
    String site = PLAY + "  user: ann\n  tasks: [assert: {that: ansible_user == 'ann'}]\n";

    assertThat(play(site, "--ansible", "-i", "localhost,")).as(project::output).isZero();
  }
}
