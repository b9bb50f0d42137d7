package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.process.TestEnvironments;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tasks as people write them for Ansible 2.14, with the effects that they have there. */
class AnsibleIdiomsTest {

  @TempDir private Path folder;

  private final Map<String, String> environment = new HashMap<>();
  private String hosts = "a: ";
  private String keywords = "";

  private void write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    Files.writeString(folder.resolve(name), text);
  }

  private String apply(String tasks) throws IOException {
    return plumb("apply", tasks);
  }

  /** Runs tasks, in which {@code D/} is the directory of the playbook. */
  private String plumb(String command, String tasks) throws IOException {
    write("hosts.yml", "all: {vars: {ansible_connection: local}, hosts: {%s}}".formatted(hosts));
    write(
        "site.yml",
        "- hosts: all\n"
            + keywords.indent(2)
            + "  tasks:\n"
            + tasks.replace("D/", folder + "/").indent(4));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
    environment.put("HOME", folder.toString());
    int status =
        new Cli(TestEnvironments.of(out, out, false, environment, folder, Optional.empty()))
            .run(
                command,
                folder + "/site.yml",
                "-i",
                folder + "/hosts.yml",
                "-v",
                "--lock-timeout",
                "600");
    return bytes.toString(StandardCharsets.UTF_8) + "status " + status;
  }

  @Test
  void showsEachItemWhatEarlierItemsSet() throws IOException {
    assertThat(
            apply(
                """
                - {set_fact: {all: "${(all![]) + [item]}"}, loop: [1, 2, 3]}
                - {set_fact: {first: "${item}"}, loop: [a, b], when: "!first??"}
                - {set_fact: {"n${item}": "${(n1!0) + ansible_loop.index}"}, loop: [1, 2], loop_control: {extended: true}}
                - {shell: "echo ${item} >>D/ran", register: r, loop: [x, y], when: "!(r.rc)??"}
                - debug: {msg: "is ${all?join('')} ${first} ${n2} ${r.results?size}"}
                """))
        .contains("is 123 a 3 2")
        .endsWith("status 0");
    assertThat(folder.resolve("ran")).hasContent("x");
  }

  @Test
  void registersSkippedOnlyForWhatWasSkipped() throws IOException {
    assertThat(
            apply(
                """
                - {ping: , loop: [1, 2], when: item == 2, register: r}
                - debug: {msg: "ran ${r.results?filter(i -> !i.skipped??)?map(i -> i.item)?join('')} ${r.skipped}"}
                """))
        .contains("ran 2 false");
  }

  @Test
  void knowsInACheckThatAPendingChangeIsNotSkipped() throws IOException {
    String tasks =
        """
        - {copy: {content: a, dest: D/a}, register: r}
        - assert: {that: '!r.skipped??'}
        """;

    assertThat(plumb("check", tasks)).contains("ok=1 changed=1 unknown=0");
  }

  @Test
  void prefersTheVariablesOfAnIncludeToFacts() throws IOException {
    write("inner.yml", "- {debug: {msg: 'got ${a} ${b}.'}, vars: {a: own}}");
    write("outer.yml", "- {include_tasks: inner.yml, loop: [1], vars: {a: nested}}");
    write("role.yml", "- include_role: {name: r}\n  vars: {a: role}");
    write("roles/r/tasks/main.yml", "- import_tasks: ../../../inner.yml");

    assertThat(
            apply(
                """
                - set_fact: {a: fact, b: fact}
                - {include_tasks: inner.yml, vars: {a: passed}}
                - {include_tasks: outer.yml, loop: [item], loop_control: {loop_var: b}}
                - {include_tasks: role.yml, vars: {a: lost, b: kept}}
                - {import_tasks: inner.yml, vars: {a: imported}}
                """))
        .containsSubsequence(
            "got passed fact.", "got nested item.", "got role kept.", "got fact fact.");
  }

  @Test
  void setsFactsThatAreWrittenAsPairs() throws IOException {
    assertThat(apply("- set_fact: a=no b=text\n- debug: {msg: 'got ${truthy(a)} ${b}'}"))
        .contains("got false text");
  }

  @ParameterizedTest
  @ValueSource(strings = {"current/f", "current/../old/f"})
  void doesNotRelyOnPathsThroughALinkThatChanges(String path) throws IOException {
    write("old/f", "x");
    write("other/new/f", "y");
    Files.createSymbolicLink(folder.resolve("current"), folder.resolve("old"));

    assertThat(
            plumb(
                "check",
                "- file: {path: D/current, src: D/other/new, state: link}\n- copy: {content: x, dest: D/"
                    + path
                    + "}"))
        .contains("ok=0 changed=1 unknown=1");
  }

  @Test
  void findsVarsFilesByTemplatesAndAlternatives() throws IOException {
    write("vars/one.yml", "next: two");
    write("two.yml", "a: 2");
    write("last.yml", "b: 3");
    keywords =
        "vars: {first: one}\nvars_files: ['${first}.yml', '${playbook_dir}/${next}.yml', [none.yml, last.yml]]";

    assertThat(apply("- debug: {msg: 'got ${a}${b}'}")).contains("got 23");
  }

  @Test
  void setsATruthValueForItsText() throws IOException {
    assertThat(
            apply(
                "- set_fact: {a: '<#if 1 == 2>true<#else>false</#if>'}\n- {fail: , when: truthy(a)}"))
        .endsWith("status 0");
  }

  @Test
  void treatsAVariableThatNeedsAnUndefinedOneAsUndefined() throws IOException {
    keywords = "vars: {key: '${vault_key}'}";

    assertThat(apply("- {fail: , when: 'key??'}")).endsWith("status 0");
    for (String use : List.of("key?upper_case", "truthy(key)", "[key]?join('')")) {
      assertThat(apply("- debug: {msg: \"${" + use + "}\"}")).contains("no variable \"vault_key\"");
    }
  }

  @Test
  void includesAFileInItself() throws IOException {
    write(
        "count.yml", "- set_fact: {n: '${(n!0) + 1}'}\n- {include_tasks: count.yml, when: n lt 3}");
    write(
        "retry.yml",
        """
        - block: [{set_fact: {n: '${n + 1}'}}, {fail: , when: n lt 6}]
          rescue: [include_tasks: retry.yml]
        """);

    assertThat(
            apply(
                "- include_tasks: count.yml\n- include_tasks: retry.yml\n- debug: {msg: 'got ${n}'}"))
        .contains("got 6")
        .endsWith("status 0");
  }

  @Test
  void registersNothingInASkippedInclude() throws IOException {
    write("f.yml", "- {command: echo hi, register: r}");

    assertThat(
            apply(
                "- include_tasks: f.yml\n- {include_tasks: f.yml, when: false}\n- debug: {msg: 'got ${r.stdout}'}"))
        .contains("got hi");
  }

  @Test
  void evaluatesTheConditionOfAnIncludeWithoutTheVariablesInIt() throws IOException {
    write("roles/r/defaults/main.yml", "x: 1");
    write("roles/r/tasks/main.yml", "- {debug: {msg: 'got ${o!0}'}, vars: {y: 1}}");
    write("outer.yml", "- {include_role: {name: r}, when: o == own, vars: {own: 2}}");

    assertThat(
            apply(
                """
                - {include_role: {name: r}, when: 'x?? || y??'}
                - {include_tasks: outer.yml, loop: [1, 2], loop_control: {loop_var: o}}
                """))
        .containsOnlyOnce("got ")
        .contains("got 2");
  }

  @Test
  void givesHandlersTheItemOfTheirRole() throws IOException {
    write("roles/r/tasks/main.yml", "- {command: 'true', notify: h}");
    write("roles/r/handlers/main.yml", "- {name: h, debug: {msg: 'got ${x}'}}");

    assertThat(apply("- {include_role: {name: r}, vars: {x: '${item}'}, loop: [1, 2]}"))
        .contains("got 2");
  }

  @Test
  void prefersTheFilesOfAnImportedRoleOutsideIt() throws IOException {
    write("roles/r/tasks/main.yml", "- debug: {msg: 'in ${x}'}");
    write("roles/r/vars/main.yml", "x: own");

    assertThat(apply("- {import_role: {name: r}, vars: {x: passed}}\n- debug: {msg: 'after ${x}'}"))
        .contains("in passed", "after own");
  }

  @Test
  void leavesDelegatedFactsOnTheirHosts() throws IOException {
    hosts = "a: , b: , c: ";

    assertThat(
            apply(
                """
                - {set_fact: {z: '${item}'}, delegate_to: '${item}', delegate_facts: true, run_once: true, loop: [a, b]}
                - assert: {that: "(z!'c') == inventory_hostname"}
                """))
        .endsWith("status 0");
  }

  @Test
  void beginsLocalTasksBesideThePlaybook() throws IOException {
    assertThat(apply("- copy: {content: a, dest: idiom-copy}\n- command: touch idiom-command"))
        .endsWith("status 0");
    assertThat(folder.resolve("idiom-copy")).exists();
    assertThat(folder.resolve("idiom-command")).exists();
  }

  @Test
  void resolvesAParentDirectoryOnTheHost() throws IOException {
    write("releases/one/file", "");
    Files.createSymbolicLink(folder.resolve("current"), folder.resolve("releases/one"));

    assertThat(apply("- copy: {content: a, dest: '${playbook_dir}/current/../shared'}"))
        .endsWith("status 0");
    assertThat(folder.resolve("releases/shared")).hasContent("a");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "copy: {content: a, dest: '%s'}",
        "copy: {src: '%s', remote_src: true, dest: D/out}",
        "fetch: {src: '%s', dest: D/out}",
        "copy: {content: a, dest: 'D/below/${name.stdout[0..5]}'}"
      })
  void refusesAParentDirectoryThatAHostNames(String task) throws IOException {
    write("below/file", "");

    assertThat(
            apply(
                "- {command: echo ../out, register: name}\n- "
                    + task.formatted("D/below/${name.stdout}")))
        .contains("without \"..\"");
    assertThat(folder.resolve("out")).doesNotExist();
  }

  @Test
  void expandsTheHomeDirectoryOfTheHost() throws IOException {
    assertThat(
            apply(
                """
                - file: {src: ~/., dest: D/link, state: link}
                - {command: readlink -f D/link, register: target}
                - file: {path: D/link, state: absent}
                - {command: {cmd: pwd -P, chdir: '~'}, register: here}
                - command: {cmd: 'false', creates: $HOME}
                - assert: {that: [here.stdout == target.stdout, here.stdout != playbook_dir]}
                """))
        .endsWith("status 0");
  }

  @Test
  void expandsTheHomeDirectoryOfTheControlMachine() throws IOException {
    write("own/key", "secret");

    assertThat(
            apply(
                """
                - copy: {src: ~/own/key, dest: D/copy}
                - template: {src: ~/own/key, dest: D/rendered}
                - assert: {that: ["file('~/own/key') == 'secret'", "fileglob('~/own/*')?size == 1", "password('~/new') != ''"]}
                """))
        .endsWith("status 0");
    assertThat(folder.resolve("new")).exists();
  }

  @Test
  void keepsTheLinesThatAllHostsAddToOneFile() throws IOException {
    hosts = "a: , b: , c: , d: ";

    assertThat(
            apply(
                "- {lineinfile: {path: D/all, line: '${inventory_hostname}', create: true}, delegate_to: localhost}"))
        .endsWith("status 0");
    assertThat(Files.readAllLines(folder.resolve("all")))
        .containsExactlyInAnyOrder("a", "b", "c", "d");
  }

  @Test
  void keepsFilesThatAnArchiveExcludes() throws IOException {
    write("d/packed", "");
    write("d/kept", "");
    String task =
        "- archive: {path: 'D/d/*', exclude_path: D/d/kept, dest: D/x.tar, format: tar, remove: true}";

    assertThat(apply(task)).endsWith("status 0");
    assertThat(folder.resolve("d").toFile().list()).containsExactly("kept");
    assertThat(plumb("check", task)).endsWith("status 0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"dest: D/d/x.tgz", "dest: D/x.tgz, exclude_path: 'D/*/*/kept'"})
  void refusesToRemoveWhatItDoesNotPack(String arguments) throws IOException {
    write("d/below/kept", "");

    assertThat(apply("- archive: {path: D/d, remove: true, " + arguments + "}"))
        .endsWith("status 3");
    assertThat(folder.resolve("d/below/kept")).exists();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          replace: {regexp: 'n=\\w+', replace: n=Bob}            | n=José | n=Bob
          replace: {regexp: '(?a)n=\\w+', replace: n=Ren}        | n=José | n=René
          replace: {regexp: '(?x) a [ ] b # both', replace: c}   | a b    | c
          lineinfile: {regexp: '^k=1\\s', line: new}             | k=1    | new
          lineinfile: {regexp: '^(k=\\d\\s*)', line: '#\\1', backrefs: true} | k=1 | #k=1
          """)
  void readsRegularExpressionsAsPythonDoes(String task, String before, String after)
      throws IOException {
    write("f", before + "\n");

    assertThat(apply("- " + task.replace("{", "{path: D/f, "))).endsWith("status 0");
    assertThat(Files.readString(folder.resolve("f"))).isEqualTo(after + "\n");
  }

  @Test
  void repeatsAGroupOverALongText() throws IOException {
    write("f", "BEGIN\n" + "abc def\n".repeat(3000) + "END");

    assertThat(
            apply(
                """
                - assert: {that: 'regex_found(file("f"), r"BEGIN(.|\\n)*END")'}
                - replace: {path: D/f, regexp: 'BEGIN(.|\\n)*END', replace: x}
                """))
        .endsWith("status 0");
    assertThat(folder.resolve("f")).hasContent("x");
  }

  @Test
  void keepsBytesThatAreNotUtf8() throws IOException {
    byte[] key = {
      'a',
      (byte) 0xe9,
      (byte) 0xff,
      0,
      (byte) 0xc3,
      (byte) 0xa9,
      (byte) 0xed,
      (byte) 0xb2,
      (byte) 0x80
    };
    Files.write(folder.resolve("key"), key);

    assertThat(
            apply(
                """
                - {slurp: {src: D/key}, register: s}
                - {command: cat D/key, register: c}
                - copy: {content: '${b64decode(s.content)}', dest: D/slurped}
                - copy: {content: '${c.stdout}', dest: D/printed}
                - lineinfile: {path: D/edited, line: '${c.stdout}', create: true}
                - assert: {that: b64encode(c.stdout) == s.content}
                """))
        .endsWith("status 0");
    assertThat(folder.resolve("slurped")).hasBinaryContent(key);
    assertThat(Files.readAllBytes(folder.resolve("edited"))).startsWith(key);
    assertThat(folder.resolve("printed")).hasBinaryContent(key);
  }

  @Test
  void changesFilesWhoseNamesAreNotUtf8() throws IOException {
    assertThat(
            apply(
                """
                - shell: mkdir D/d && touch "D/d/$(printf 'caf\\351')"
                - file: {path: D/d, mode: '0700', recurse: true}
                - {find: {paths: D/d}, register: found}
                - {file: {path: '${item.path}', state: absent}, loop: '${found.files}'}
                """))
        .endsWith("status 0");
    assertThat(folder.resolve("d")).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "password('/dev/null', 12)?length == 12",
        "password('salted') == 'abcdefgh'",
        "regex_replace('a-b', '(?P<x>a)-', r'\\\\g<x>$') == 'a$b'",
        "password('empty')?length == 20",
        "'php${v}-' + v + ' ${v * 2} ${1 / 4}' == 'php8.0-8.0 16 0.25'",
        "sort(['web10', 'web-3', 'a_c', 'B', 'a-b'])?join(' ') == 'a-b a_c B web-3 web10'"
      })
  void evaluatesAsAnsibleDoes(String condition) throws IOException {
    write("salted", "abcdefgh salt=xyz\n");
    write("empty", "");

    assertThat(apply("- {assert: {that: \"%s\"}, vars: {v: 8.0}}".formatted(condition)))
        .endsWith("status 0");
  }

  @Test
  void refusesOptionsInTheNameOfAPasswordFile() throws IOException {
    assertThat(apply("- debug: {msg: \"${password('x length=8')}\"}")).endsWith("status 5");
  }

  @Test
  void doesNotRelyOnFilesOfADirectoryThatIsCreatedAgain() throws IOException {
    write("d/f", "x");

    assertThat(
            plumb(
                "check",
                """
                - file: {path: D/d, state: absent}
                - file: {path: D/d, state: directory}
                - copy: {dest: D/d/f, content: x}
                """))
        .contains("ok=0 changed=1 unknown=2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "file: {src: /bin, dest: D/d, state: link, force: true}",
        "unarchive: {src: D/site.yml, remote_src: true, dest: D/d}",
        "timezone: {name: Nope/Nope}",
        "alternatives: {name: idiom, link: D/link, path: D/missing}"
      })
  void predictsAFailure(String task) throws IOException {
    write("d/f", "");

    assertThat(plumb("check", "- " + task)).endsWith("status 3");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pip: {name: []}",
        "xml: {xmlstring: <a/>, xpath: /a, count: true}",
        "xml: {xmlstring: <a/>, xpath: /a/b, attributes: i}",
        "{assert: {that: item == 'a'}, with_items: '${inventory_hostname}'}",
        "{assert: {that: item == 'k'}, with_items: '${m}', vars: {m: {k: 1}}}",
        "{assert: {that: 'item[1] == 1'}, with_subelements: [{k: {l: [1]}}, l]}",
        "assert: {that: [ansible_version.major == 2, 'play_hosts[0] == inventory_hostname']}",
        "{file: path=D/d, module_defaults: {file: {state: directory}}}",
        "file: {path: D/site.yml, mode: '0o640'}"
      })
  void accepts(String task) throws IOException {
    assertThat(apply("- " + task)).endsWith("status 0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "docker_image_pull: {name: app, tag: 1.0+5}",
        "docker_image: {name: app, source: pull, tag: ' '}",
        "docker_network: {name: n, ipam_config: [10.0.0.0/24]}"
      })
  void rejects(String task) throws IOException {
    assertThat(apply("- " + task)).contains("must ").endsWith("status 5");
  }

  @Test
  void copiesADirectoryWithAPipe() throws IOException {
    write("d/f", "");

    assertThat(
            apply("- command: mkfifo D/d/pipe\n- copy: {src: D/d/, dest: D/e/, remote_src: true}"))
        .endsWith("status 0");
  }

  @Test
  void translatesTheTruthValuesOfPython() throws IOException {
    assertThat(apply("- assert: {that: true == True}")).contains("Write true.");
  }

  @Test
  void refusesAJumpHostInTheSettingsOfAnsible() throws IOException {
    write("ansible.cfg", "[ssh_connection]\n#ssh_args = -J old\nssh_args = -C -J bastion\n");
    assertThat(apply("- ping:")).endsWith("status 0");
    assertThat(apply("- {ping: {}, vars: {ansible_connection: ssh, ansible_host: 127.0.0.1}}"))
        .contains("would bypass this proxy")
        .doesNotEndWith("status 0");

    hosts = "far: {ansible_connection: ssh, ansible_host: 127.0.0.1}";
    assertThat(apply("- ping:")).contains("ansible.cfg:3").endsWith("status 5");

    write("ansible.cfg", "[ssh_connection]\nssh_args = -o ControlPersist=60s\n");
    assertThat(apply("- debug:")).doesNotContain("not supported");

    environment.put("ANSIBLE_SSH_ARGS", "-o ProxyCommand=nc");
    assertThat(apply("- ping:")).contains("ANSIBLE_SSH_ARGS").endsWith("status 5");
  }
}
