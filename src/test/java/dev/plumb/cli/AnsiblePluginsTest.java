package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.plumb.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Modules and plugins of Ansible, on the control machine. */
class AnsiblePluginsTest {

  private static final String[] OPTIONS = {"--ansible", "--ansible-plugins"};

  /** Writes a word to a file. Like many modules, it predicts nothing for the word "blind". */
  private static final String PYTHON_MODULE =
      """
      import os
      from ansible.module_utils.basic import AnsibleModule
      from %s import shout
      module = AnsibleModule({"path": {}, "word": {}}, supports_check_mode=True)
      path, word = module.params["path"], shout(module.params["word"])
      old = open(path).read() if os.path.exists(path) else ""
      if module.check_mode and word == "BLIND":
          module.exit_json(changed=False)
      if word == "BAD":
          module.fail_json(msg="bad word")
      if not module.check_mode:
          open(path, "w").write(word)
      module.exit_json(changed=old != word, diff={"before": old, "after": word}, ansible_facts={"last_word": word})
      """;

  private static final String UTILITY = "def shout(text):\n    return text.upper()\n";

  private Project project;

  @BeforeEach
  void createProject(@TempDir Path folder) {
    project = new Project(folder);
    project.variables.put("HOME", project.path("home"));
  }

  private void requireAnsible() {
    String path = System.getProperty("plumb.ansible", System.getenv("PATH"));
    assumeTrue(
        Stream.of(path.split(":"))
            .anyMatch(folder -> Files.isExecutable(Path.of(folder, "ansible-playbook"))),
        "ansible-playbook is not installed");
    project.variables.put("PATH", path);
  }

  private void succeeds(String command, String tasks) {
    assertThat(project.run(command, tasks, OPTIONS)).as(project::output).isZero();
  }

  @Test
  void passesArgumentsAsEachKindOfModuleExpectsThem() {
    project.write(
        "library/json.sh",
        "#!/bin/sh\n# WANT_JSON\necho noise\nprintf '{\"given\": %s}' \"$(cat \"$1\")\"\n");
    project.write(
        "library/pairs",
        "#!/bin/sh\n. \"$1\"\nprintf '{\"changed\": true, \"length\": %s}' \"${#text}\"\n");
    project.write(
        "roles/a/library/embedded",
        "#!/bin/sh\ncat <<'E'\n{\"given\": <<INCLUDE_ANSIBLE_MODULE_JSON_ARGS>>}\nE\n");
    project.write(
        "roles/a/tasks/main.yml", "- {embedded: {text: '{{ text }}'}, register: embedded}\n");
    project.write(
        "library/broken",
        "#!/bin/sh\necho '{\"failed\": true, \"msg\": \"no\", \"code\": 3}'\nexit 1\n");
    project.write("library/mute", "#!/bin/sh\n");
    project.write("library/ping", "#!/bin/sh\nexit 1\n");

    succeeds(
        "apply",
        """
        - set_fact: {text: "it's\\\\n $a\\nb"}
        - {json: {text: "{{ text }}", left_out: "{{ omit }}"}, register: json}
        - {pairs: {text: "{{ text }}"}, register: pairs}
        - import_role: {name: a}
        - {broken: , register: broken, failed_when: broken.code != 3}
        - {mute: , register: mute, ignore_errors: true}
        - ansible.builtin.ping:
        - assert:
            that:
              - json.given.text == text and 'left_out' not in json.given and json is not changed
              - pairs.length == text | length and pairs is changed
              - embedded.given.text == text
              - broken.msg == 'no' and broken is not failed and mute is failed
        """);
  }

  @Test
  void neverRunsAModuleWithoutCheckModeInACheck() {
    project.write(
        "library/touch",
        "#!/bin/sh\n# WANT_JSON\ntouch %s\necho {}\n".formatted(project.path("ran")));

    assertThat(project.run("check", "- touch:\n", OPTIONS)).isEqualTo(2);
    assertThat(project.output()).contains("unknown", "Ansible's module touch");
    assertThat(project.file("ran")).doesNotExist();
  }

  @Test
  void namesWhatModulesAndActionPluginsNeed() {
    project.write("library/answer", "#!/bin/sh\necho {}\n");
    project.write("action_plugins/local.py", "");

    assertThat(project.run("apply", "- answer:\n", "--ansible")).isNotZero();
    assertThat(project.output()).contains("library/answer", "--ansible-plugins");
    assertThat(project.run("apply", "- local:\n", OPTIONS)).isNotZero();
    assertThat(project.output()).contains("It is an action plugin (action_plugins/local.py)");
  }

  @Test
  void predictsWithTheCheckModeOfAPythonModuleButAlwaysRunsItInAnApply() {
    requireAnsible();
    String collection = "collections/ansible_collections/acme/tools/";
    project.write(
        collection + "plugins/modules/word.py", PYTHON_MODULE.formatted("..module_utils.words"));
    project.write(collection + "plugins/module_utils/words.py", UTILITY);
    project.write(
        collection + "meta/runtime.yml",
        "plugin_routing: {modules: {old: {redirect: acme.tools.word}}}\n");
    project.write("library/word.py", PYTHON_MODULE.formatted("ansible.module_utils.words"));
    project.write("module_utils/words.py", UTILITY);
    String task = "- acme.tools.old: {path: %s, word: hi}\n".formatted(project.path("a"));

    assertThat(project.run("check", task, "--ansible", "--ansible-plugins", "--diff"))
        .as(project::output)
        .isEqualTo(2);
    assertThat(project.output()).contains("+HI");
    assertThat(project.file("a")).doesNotExist();

    succeeds(
        "apply",
        task
            + """
            - {word: {path: %s, word: blind}, register: blind}
            - assert: {that: [blind is changed, last_word == 'BLIND', ansible_facts.last_word == 'BLIND', "'invocation' not in blind"]}
            """
                .formatted(project.path("b")));
    assertThat(project.file("a")).hasContent("HI");
    assertThat(project.file("b")).hasContent("BLIND");
    succeeds("check", task);
  }

  @Test
  void callsFiltersAndTestsOfTheProjectItsRolesAndCollections() {
    Needs.programs("/usr/bin/python3");
    project.write(
        "filter_plugins/text.py",
        """
        class FilterModule:
            def filters(self):
                return {"shout": lambda text, end="!": print(text) or text.upper() + end, "crash": lambda x: 1 / x}
        """);
    project.write("filter_plugins/other.py", "import no_such_library\n");
    project.write(
        "roles/a/test_plugins/size.py",
        "class TestModule:\n    def tests(self):\n        return {'big': lambda n: n > 9}\n");
    project.write(
        "collections/ansible_collections/acme/tools/plugins/filter/all.py",
        "class FilterModule:\n    def filters(self):\n        return {'keys': dict.keys}\n");
    String tasks =
        """
        - import_role: {name: a}
        - {debug: {msg: "{{ 0 | crash }}"}, register: crashed, ignore_errors: true}
        - assert:
            that:
              - ("hi" | shout(end="?")) == "HI?"
              - ([1, 10] | select("big") | list) == [10]
              - (dict(a=1) | acme.tools.keys) == ["a"]
              - crashed.msg is search("ZeroDivisionError")
        """;

    succeeds("check", tasks);
    assertThat(project.run("check", tasks, "--ansible")).isNotZero();
    assertThat(project.output()).contains("filter_plugins/text.py", "--ansible-plugins");
  }

  @Test
  void callsALookupWithItsOptionsAndTheVariablesThatItReads() {
    requireAnsible();
    project.write("ansible.cfg", "[greet]\nend = ?\n");
    project.variables.put("ANSIBLE_CONFIG", project.path("ansible.cfg"));
    project.write("roles/a/files/note", "");
    project.write(
        "roles/a/lookup_plugins/greet.py",
        """
        from ansible.plugins.lookup import LookupBase
        DOCUMENTATION = '''
        options:
          word: {default: hello, vars: [{name: greet_word}]}
          times: {type: int, default: 1}
          end: {ini: [{section: greet, key: end}]}
        '''
        class LookupModule(LookupBase):
            def run(self, terms, variables=None, **options):
                self.set_options(var_options=variables, direct=options)
                if terms == ["note"]:
                    return [self.find_file_in_search_path(variables, "files", "note")]
                words = self.get_option("word") * self.get_option("times")
                return [words + variables[term] + self.get_option("end") for term in terms]
        """);
    project.write(
        "roles/a/tasks/main.yml",
        """
        - {set_fact: {greeted: "{{ item }}"}, with_greet: [inventory_hostname]}
        - assert:
            that:
              - greeted == "hello" ~ inventory_hostname ~ "?"
              - query("greet", "who", "who", times="2") == ["hihiANN?", "hihiANN?"]
              - lookup("greet", "note") == role_path ~ "/files/note"
              - lookup("greet", "unset", errors="ignore") is none
          vars: {greet_word: hi, who: "{{ 'ann' | upper }}", unread: "{{ 1 / 0 }}"}
        """);

    succeeds("check", "- import_role: {name: a}\n");
    assertThat(project.run("check", "- import_role: {name: a}\n", "--ansible")).isNotZero();
    assertThat(project.output()).contains("lookup_plugins/greet.py", "--ansible-plugins");
  }

  @Test
  void readsAnInventoryPluginThatBuildsOnAnotherSource() {
    requireAnsible();
    project.write("inventory/1-hosts.ini", "a kind=web again='{{ kind }}'\n");
    project.write(
        "inventory/2-groups.yml",
        "plugin: ansible.builtin.constructed\nkeyed_groups: [{key: kind, prefix: kind}]\n");
    String task = "- assert: {that: [group_names | first == 'kind_web', again == 'web']}\n";

    assertThat(project.run("check", task, "--ansible", "-i", project.path("inventory")))
        .isEqualTo(5);
    assertThat(project.output()).contains("--ansible-plugins");
    assertThat(
            project.run(
                "check", task, "--ansible", "--ansible-plugins", "-i", project.path("inventory")))
        .as(project::output)
        .isZero();
  }

  @Test
  void findsTheFileOfALookupThroughTheLoader() {
    requireAnsible();
    project.write("roles/a/templates/t", "");
    project.write(
        "roles/a/lookup_plugins/source.py",
        """
        from ansible.plugins.lookup import LookupBase
        class LookupModule(LookupBase):
            def run(self, terms, variables):
                return [self._loader.path_dwim_relative(variables["role_path"], "templates", terms[0])]
        """);
    project.write(
        "roles/a/tasks/main.yml",
        "- assert: {that: \"lookup('source', 't') == role_path + '/templates/t'\"}");

    succeeds("check", "- import_role: {name: a}");
  }

  @Test
  @Tag("process")
  void runsAnActionPluginThatRendersAndCopies() {
    requireAnsible();
    project.write(
        "action_plugins/stamp.py",
        """
        from ansible import template
        from ansible.plugins.action import ActionBase
        class ActionModule(ActionBase):
            def run(self, tmp=None, task_vars=None):
                text = getattr(template, "trust_as_template", str)("{{ ports[80] }} {{ raw }} {{ hostvars.localhost.inventory_hostname }}")
                task = self._task.copy()
                task.args["content"] = self._templar.template(text)
                parts = task, self._connection, self._play_context, self._loader, self._templar, self._shared_loader_obj
                return self._shared_loader_obj.action_loader.get("copy", *parts).run(task_vars=task_vars)
        """);
    String task =
        "- {stamp: {dest: '{{ playbook_dir }}/out'}, vars: {ports: {80: http}, raw: !unsafe '{{ 1 }}', ansible_python_interpreter: /usr/bin/python3}}";

    assertThat(project.run("check", task, OPTIONS)).as(project::output).isEqualTo(2);
    assertThat(project.output()).contains("changed=1");
    assertThat(project.file("out")).doesNotExist();
    succeeds("apply", task);
    assertThat(project.file("out")).hasContent("http {{ 1 }} localhost");
    succeeds("check", task);
  }

  @Test
  @Tag("process")
  void runsNoActionPluginWithoutCheckModeInACheck() {
    requireAnsible();
    project.write(
        "action_plugins/blunt.py",
        """
        from ansible.plugins.action import ActionBase
        class ActionModule(ActionBase):
            _supports_check_mode = True
            def run(self, tmp=None, task_vars=None):
                return self._low_level_execute_command("touch ran; exit 3")
        """);

    assertThat(project.run("check", "- blunt:", OPTIONS)).as(project::output).isEqualTo(2);
    assertThat(project.file("ran")).doesNotExist();
    succeeds("apply", "- {blunt: {}, register: it, failed_when: it.rc != 3}");
    assertThat(project.file("ran")).exists();
  }

  @Test
  void givesAFilterTheContextAndALookupTheLoader() {
    requireAnsible();
    project.write("data.yml", "a: 1");
    project.write(
        "filter_plugins/flags.py",
        """
        import jinja2
        @jinja2.pass_context
        def flag(context, name):
            return context.environment.call_filter("bool", context.get("hostvars")[context["inventory_hostname"]].get(name, "no"))
        class FilterModule:
            def filters(self):
                return {"flag": flag}
        """);
    project.write(
        "lookup_plugins/data.py",
        """
        from ansible.plugins.lookup import LookupBase
        class LookupModule(LookupBase):
            def run(self, terms, variables):
                return [self._loader.load_from_file(terms[0])]
        """);

    succeeds(
        "check",
        """
        - set_fact: {wanted: 'yes'}
        - assert: {that: ["'wanted' | flag", "not 'other' | flag", "lookup('data', 'data.yml').a == 1"]}
        """);
  }

  @Test
  void ordersVarsPluginsAroundTheFilesAndRendersOnlyTrustedValues() {
    requireAnsible();
    String plugin =
        """
        from ansible.plugins.vars import BaseVarsPlugin
        from ansible.utils.unsafe_proxy import wrap_var
        from ansible import template
        trust = getattr(template, "trust_as_template", str)
        class VarsModule(BaseVarsPlugin):
            def get_vars(self, loader, path, entities):
                return %s if entities[0].name == "all" else {"last": type(entities[0]).__name__}
        """;
    project.write(
        "vars_plugins/weak.py",
        plugin.formatted(
            "dict(a=1, b=1, c=1, sum=trust('{{ a + b }}'), data=wrap_var('{{ a }}'), ports={80: None})"));
    project.write(
        "collections/ansible_collections/acme/tools/plugins/vars/strong.py",
        plugin.formatted("dict(c=3)"));
    project.write("group_vars/all.yml", "{b: 2, c: 2}");
    project.write(
        "ansible.cfg", "[defaults]\nvars_plugins_enabled = host_group_vars, acme.tools.strong\n");

    succeeds(
        "apply",
        "- assert: {that: \"[a, b, c, sum, data | length, ports | list, last] == [1, 2, 3, 3, 7, [80], 'Host']\"}\n");
    assertThat(project.output()).doesNotContain("Warning");

    project.write("vars_plugins/weak.py", plugin.formatted("1 / 0"));
    assertThat(project.run("apply", "- ping:\n", OPTIONS)).isEqualTo(5);
    assertThat(project.output()).contains("Vars plugin failed", "ZeroDivisionError");
  }

  @Test
  void followsRedirectsOfUtilitiesAndFiltersAndPassesNull() {
    requireAnsible();
    String collection = "collections/ansible_collections/acme/tools/";
    project.write(
        collection + "meta/runtime.yml",
        "plugin_routing: {module_utils: {old: {redirect: acme.tools.words}}, filter: {former: {redirect: acme.tools.size}}}");
    project.write(collection + "plugins/module_utils/words.py", UTILITY);
    project.write(
        collection + "plugins/filter/a.py",
        "class FilterModule:\n    def filters(self):\n        return {'size': len}\n");
    project.write(
        collection + "plugins/modules/show.py",
        """
        from ansible.module_utils.basic import AnsibleModule
        from ..module_utils.old import shout
        module = AnsibleModule({"a": {"default": 1, "type": "raw"}, "b": {"default": "b"}})
        module.exit_json(seen=[module.params["a"], shout(module.params["b"]), module.ansible_version])
        """);

    succeeds(
        "apply",
        """
        - {acme.tools.show: {a: null, b: "{{ omit }}"}, register: shown}
        - assert: {that: ["shown.seen == [none, 'B', ansible_version.full]", "'ab' | acme.tools.former == 2"]}
        """);
  }

  @Test
  void givesAVarsPluginTheGroupsAndEncryptedFiles() {
    requireAnsible();
    String password = "--vault-password-file=" + project.write("password", "open sesame");
    assertThat(
            project.plumb(
                "vault",
                "encrypt",
                password,
                project.write("stage.yml", "prod: {word: swordfish, small: 1.0e-7}")))
        .isZero();
    project.write(
        "vars_plugins/a.py",
        """
        from ansible.plugins.vars import BaseVarsPlugin
        class VarsModule(BaseVarsPlugin):
            def get_vars(self, loader, path, entities):
                own = entities[0]
                return loader.load_from_file("stage.yml")[own.vars["stage"]] if getattr(own, "depth", 0) == 2 else {}
        """);
    String hosts =
        project.write("hosts", "[web]\na\n[zone:children]\nweb\n[web:vars]\nstage=prod\n");
    String site =
        project.write(
            "site.yml",
            "- {hosts: all, tasks: [debug: {var: word}, assert: {that: word | length == 9 and small < 1}]}");

    assertThat(
            project.plumb(
                "apply",
                "--ansible",
                "--ansible-plugins",
                password,
                site,
                "-i",
                hosts,
                "-c",
                "local"))
        .as(project::output)
        .isZero();
    assertThat(project.output()).doesNotContain("swordfish");
  }

  @Test
  void letsAnActionPluginReadBesideAnUndefinedMember() {
    requireAnsible();
    project.write(
        "action_plugins/peek.py",
        """
        from ansible.plugins.action import ActionBase
        class ActionModule(ActionBase):
            def run(self, task_vars):
                return {"seen": [task_vars["svc"]["api"]["port"], self._task.name, self._task.delegate_to]}
        """);

    succeeds(
        "apply",
        """
        - {name: ask, peek: {}, delegate_to: localhost, register: r, vars: {svc: {api: {port: 1}, other: "{{ not_set }}"}}}
        - assert: {that: "r.seen == [1, 'ask', 'localhost']"}
        """);
  }

  @Test
  void givesTheOriginalOnlyWhatTheBuiltInModuleLacks() {
    requireAnsible();
    project.write(
        "collections/ansible_collections/community/crypto/plugins/modules/openssh_keypair.py",
        "#!/bin/sh\n# WANT_JSON\necho '{\"by\": \"original\"}'\n");
    String tasks =
        """
        - openssh_keypair: {path: "{{ playbook_dir }}/key", state: absent, newer: "{{ item or omit }}"}
          loop: [0, 1]
          register: keys
        - assert: {that: ["keys.results[0].by is undefined", "keys.results[1].by == 'original'"]}
        """;

    succeeds("apply", tasks);
    assertThat(project.run("ansible-playbook", tasks, "--syntax-check")).isZero();
    assertThat(project.output()).contains("run with Ansible's modules", "no argument \"newer\"");
    assertThat(project.run("apply", tasks, "--ansible")).isEqualTo(5);
    assertThat(project.output()).contains("use --ansible-plugins");
    assertThat(
            project.run(
                "check", "- authorized_key: {user: nobody, key: '', exclusive: true}", OPTIONS))
        .isEqualTo(3);
    assertThat(project.output()).contains("would remove all keys");
  }

  @Test
  void forksEachCallOfAnActionPluginFromOneProcess() {
    requireAnsible();
    project.write(
        "action_plugins/origin.py",
        """
        import os
        from ansible.plugins.action import ActionBase
        class ActionModule(ActionBase):
            def run(self, tmp=None, task_vars=None):
                os.environ["CALLS"] = os.environ.get("CALLS", "") + "x"
                return {"parent": os.getppid(), "calls": os.environ["CALLS"]}
        """);

    succeeds(
        "apply",
        """
        - {origin: {}, register: a}
        - {origin: {}, register: b}
        - assert: {that: [a.parent == b.parent, a.parent != %d, b.calls == 'x']}
        """
            .formatted(ProcessHandle.current().pid()));
  }

  @Test
  void runsRsyncForAnOptionThatSynchronizeLacks() {
    Needs.programs("rsync");
    requireAnsible();
    project.write("site/a", "");
    String task =
        "- synchronize: {src: site/, dest: '{{ playbook_dir }}/to', rsync_opts: [--hard-links, --chmod=F700]}";
    // src/build/tools.sh unpacks it there.
    String cache =
        System.getenv().getOrDefault("XDG_CACHE_HOME", System.getenv("HOME") + "/.cache");
    project.variables.put("ANSIBLE_COLLECTIONS_PATH", cache + "/plumb-ci");
    assumeTrue(
        project.run("ansible-playbook", "- ansible.posix.at:", "--syntax-check") == 0,
        "needs the collection ansible.posix");

    assertThat(project.run("check", task, OPTIONS)).as(project::output).isEqualTo(2);
    assertThat(project.file("to")).doesNotExist();
    succeeds("apply", task);
    assertThat(project.file("to/a")).isExecutable();
    succeeds("check", task);
  }
}
