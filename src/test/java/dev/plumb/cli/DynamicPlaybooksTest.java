package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.lab.MethodCalls;
import dev.plumb.process.TestEnvironments;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Hosts, groups and tasks that are not known before a run has begun; on hosts that are this one.
 */
class DynamicPlaybooksTest {

  @TempDir private Path folder;

  @BeforeEach
  void threeHosts() throws IOException {
    write(
        "hosts.yml",
        """
        all:
          vars: {ansible_connection: local}
          hosts: {a: {kind: red}, b: {kind: blue}, c: {kind: red}}
          children:
            old: {hosts: {a: }, vars: {colour: green}}
        """);
  }

  private void write(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private String plumb(String command, String playbook, String... more) throws IOException {
    write("site.yml", playbook);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
    List<String> words = new ArrayList<>(List.of(command, folder.resolve("site.yml").toString()));
    words.addAll(List.of("-i", folder.resolve("hosts.yml").toString(), "-v", "-f", "1"));
    // Tests of other checkouts may change this machine as well.
    words.addAll(List.of("--lock-timeout", "600"));
    words.addAll(List.of(more));
    int status =
        new Cli(TestEnvironments.of(out, out, false, Map.of(), folder, Optional.empty()))
            .run(words.toArray(String[]::new));
    return bytes.toString(StandardCharsets.UTF_8) + "status " + status + "\n";
  }

  /** The messages of the tasks named {@code debug}, host by host. */
  private static List<String> said(String told) {
    List<String> said = new ArrayList<>();
    List<String> hosts = List.of();
    for (String line : told.lines().toList()) {
      if (line.contains("[debug ")) {
        hosts = List.of(line.split(" {2,}")[1].split(", "));
      } else {
        hosts.forEach(host -> said.add(host + ": " + line.strip()));
        hosts = List.of();
      }
    }
    return said;
  }

  @Test
  void includesAndImportsTemplates() throws IOException {
    write(
        "templates/site.ftl",
        """
        <#import '/lib.ftl' as lib>
        <#list names as name>
        <#include '/line.ftl'>
        </#list>
        <@lib.greet "you"/>
        ${lib.version}
        """);
    write("templates/line.ftl", "- ${name} ${kind}\n");
    write("templates/lib.ftl", "<#assign version = 3><#macro greet who>hello ${who}\n</#macro>");
    write("templates/wrong.ftl", "<#include '/bad.ftl'>");
    write("templates/bad.ftl", "a\n${nothing_here}\n");
    String told =
        plumb(
            "apply",
            """
            - hosts: a
              vars: {names: [x, y]}
              tasks:
                - template: {src: site.ftl, dest: "${playbook_dir}/out"}
                - debug: {msg: "${file(playbook_dir + '/out')?replace('\\n', '|')}"}
                - {template: {src: wrong.ftl, dest: /nowhere}, ignore_errors: true}
            """);

    assertThat(said(told)).containsExactly("a: - x red|- y red|hello you|3");
    assertThat(told)
        .contains("There is no variable \"nothing_here\"")
        .contains("The error is in line 2 of the included template bad.ftl.");
  }

  @Test
  void rendersHostVarsOnceWhileNoVariableChanges() throws IOException {
    String told =
        plumb(
            "check",
            """
            - hosts: a
              tasks:
                - debug: {msg: "${hostvars.b.kind}${pipe('echo rendered >>count')}"}
            """);

    assertThat(said(told)).containsExactly("a: blue");
    assertThat(Files.readAllLines(folder.resolve("count"))).containsExactly("rendered");
  }

  @Test
  void rendersHostVarsAgainAfterAHandlerOfAnotherHostHasSetOne() throws IOException {
    String told =
        plumb(
            "apply",
            """
            - hosts: b
              tasks:
                - {assert: {that: true, quiet: true}, changed_when: true, notify: repaint}
              handlers:
                - {name: repaint, set_fact: {kind: green}}
            - hosts: a
              tasks:
                - debug: {msg: "${hostvars.b.kind}"}
            """);

    assertThat(said(told)).endsWith("a: green");
  }

  /** Files of the control machine are read when the task runs, as in Ansible. */
  @Test
  void readsLocalFilesAsEarlierTasksLeaveThem() throws IOException {
    write("old.txt", "old");
    String playbook =
        """
        - hosts: a
          vars: {folder: "${playbook_dir}"}
          tasks:
            - shell: "cd ${folder} && echo made >made.txt && echo new >old.txt"
            - debug: {msg: "${file(folder + '/made.txt')} ${file(folder + '/old.txt')}"}
            - copy: {src: made.txt, dest: "${folder}/copy.txt"}
            - shell: "cd ${folder} && echo newer >made.txt"
            - copy: {src: made.txt, dest: "${folder}/copy.txt"}
            - debug: {msg: "${pipe('cat ' + folder + '/copy.txt')}"}
        """;

    assertThat(plumb("check", playbook)).endsWith("status 2\n");
    String told = plumb("apply", playbook);

    assertThat(said(told)).containsExactly("a: made new", "a: newer");
    assertThat(told).endsWith("status 0\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"apply", "check"})
  void addsHostsForLaterPlays(String command) throws IOException {
    String told =
        plumb(
            command,
            """
            - hosts: all
              tasks:
                - add_host: {name: "new${item}", groups: [fresh, old], number: "${item}"}
                  loop: [1, 2]
                - debug:
                    msg: "${groups['fresh']?join(' ')} ${hostvars.new1.group_names?join(' ')}"
                  run_once: true
            - hosts: fresh
              tasks:
                - debug: {msg: "${number} ${colour} ${group_names?join(' ')}"}
            """);

    assertThat(said(told))
        .containsExactly(
            "a: new1 new2 fresh old", "new1: 1 green fresh old", "new2: 2 green fresh old");
    assertThat(told).endsWith("status 0\n");
  }

  @Test
  void addsAHostWithThePortOfItsName() throws IOException {
    String out =
        plumb(
            "apply",
            """
            - hosts: a
              tasks:
                - add_host: {name: "e:2222", groups: fresh}
                - debug: {msg: "${groups['fresh']?join(' ')} ${hostvars.e.ansible_port}"}
            """);

    assertThat(said(out)).containsExactly("a: e 2222");
  }

  @Test
  void rendersVariablesOfOtherHostsWithTheirOwn() throws IOException {
    write(
        "group_vars/all.yml",
        "{url: 'http://${kind}.${nested.port}', nested: {port: '${80 + 1}'}}");

    String told =
        plumb(
            "apply",
            """
            - hosts: a
              gather_facts: false
              vars: {kind: play}
              tasks:
                - debug:
                    msg: "${hostvars.b.url} ${hostvars['c']['url']} ${to_json(hostvars.b.nested)}"
                - debug: {msg: "${item.url}"}
                  loop: "${[hostvars.b]}"
            """);

    assertThat(said(told))
        .containsExactly("a: http://blue.81 http://red.81 {\"port\": 81}", "a: http://blue.81");
  }

  @Test
  void readsWhatAnEarlierPlaySetOnAnotherHost() throws IOException {
    String told =
        plumb(
            "apply",
            """
            - hosts: b
              gather_facts: false
              tasks:
                - command: echo token
                  register: join
                - set_fact: {join_command: "join ${join.stdout}"}
            - hosts: a
              gather_facts: false
              tasks:
                - debug: {msg: "${hostvars['b'].join_command} ${hostvars.b.join.stdout}"}
            """);

    assertThat(said(told)).containsExactly("a: join token token");
  }

  @Test
  void knowsVariablesOfLocalhostThatNoInventoryLists() throws IOException {
    String told =
        plumb(
            "apply",
            """
            - hosts: localhost
              gather_facts: false
              tasks:
                - set_fact: {version: 7}
            - hosts: a
              gather_facts: false
              tasks:
                - debug: {msg: "${hostvars['localhost'].version} ${hostvars?size}"}
            """);

    assertThat(said(told)).containsExactly("a: 7 3");
  }

  @Test
  void leavesAloneAnAddedHostWithInvalidVariables() throws IOException {
    String told =
        plumb(
            "check",
            """
            - hosts: a
              tasks:
                - add_host: {name: bad, groups: fresh, ansible_port: 70000}
                - add_host: {name: good, groups: fresh}
            - hosts: fresh
              tasks:
                - command: "true"
                  changed_when: false
                  check_mode: false
            """);

    assertThat(told)
        .contains("\"ansible_port\" must be an integer from 1 to 65535, but is \"70000\".")
        .containsPattern("bad +: .* unreachable=1")
        .containsPattern("good +: ok=1 .* failed=0\n")
        .endsWith("status 4\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ansible_port: 70000 | "ansible_port" must be an integer from 1 to 65535, but is "70000".
          ansible_port: -1 | "ansible_port" must be an integer from 1 to 65535, but is "-1".
          ansible_timeout: 9999999 | "ansible_ssh_timeout" must be an integer from 1 to 86400
          ansible_connection: winrm | value of "ansible_connection": "winrm". It must be ssh, local, chroot, docker, nspawn or podman.
          ansible_connection: sssh | value of "ansible_connection": "sssh". It must be ssh
          ansible_host: "" | "ansible_host" must be a name or an address, but is "".
          ansible_host: "-oProxyCommand=x" | "ansible_host" must be a name or an address
          ansible_ssh_common_args: -o CanonicalizeHostname=yes | plumb does not support "canonicalizehostname yes".
          ansible_become_method: ksu | value of "ansible_become_method": "ksu"
          ansible_become_flags: -x;y | value of "ansible_become_flags": "-x;y"
          ansible_become_exe: a;b | value of "ansible_become_exe": "a;b"
          """)
  void refusesInvalidVariablesBeforeTheRun(String variable, String problem) throws IOException {
    write("hosts.yml", "all: {hosts: {d: {" + variable + "}}}\n");

    assertThat(plumb("check", "- {hosts: all, tasks: [{debug: {msg: hi}}]}\n"))
        .contains(problem)
        .endsWith("status 5\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ansible_connection: ansible.builtin.local",
        "ansible_connection: local, ansible_become_exe: 'sudo su -', ansible_su_flags: '-s /bin/sh'",
        "ansible_connection: local, ansible_become_method: ansible.builtin.sudo",
        "ansible_connection: local, ansible_ssh_common_args: '-C -o ControlPersist=60s'",
        "ansible_connection: local, ansible_become_flags: '-H -S -n', ansible_pipelining: true"
      })
  void acceptsVariablesThatAskForNothingElse(String variables) throws IOException {
    write("hosts.yml", "all: {hosts: {d: {" + variables + "}}}\n");

    assertThat(plumb("check", "- {hosts: all, tasks: [{debug: {msg: hi}}]}\n"))
        .endsWith("status 0\n");
  }

  @Test
  void groupsHostsByWhatTheyAre() throws IOException {
    String told =
        plumb(
            "check",
            """
            - hosts: all
              tasks:
                - group_by: {key: "kind_${kind}"}
            - hosts: kind_red
              tasks:
                - debug: {msg: red}
            - hosts: kind_green
              tasks:
                - debug: {msg: nobody says it}
            """);

    assertThat(said(told)).containsExactly("a: red", "c: red");
    assertThat(told).endsWith("status 0\n");
  }

  @Test
  void readsTheInventoryAgainAndKeepsWhatWasAdded() throws IOException {
    String told =
        plumb(
            "apply",
            """
            - hosts: a
              tasks:
                - add_host: {name: d, groups: fresh}
                - copy:
                    dest: %s
                    mode: "0644"
                    content: |
                      all:
                        vars: {ansible_connection: local}
                        hosts: {a: , e: }
                - meta: refresh_inventory
            - hosts: all
              tasks:
                - debug: {msg: here}
            """
                .formatted(folder.resolve("hosts.yml")));

    assertThat(said(told)).containsExactly("a: here", "e: here", "d: here");
  }

  @Test
  void respectsTheLimit() throws IOException {
    String told =
        plumb(
            "apply",
            """
            - hosts: a
              tasks:
                - add_host: {name: d}
            - hosts: all
              tasks:
                - debug: {msg: here}
            """,
            "--limit",
            "a:b");

    assertThat(said(told)).containsExactly("a: here", "b: here");
  }

  @Test
  void keepsWhatIncludedTasksRegister() throws IOException {
    write("more-red.yml", "- command: echo ${word}\n  register: answer\n  changed_when: false\n");
    write("more-blue.yml", "- set_fact: {answer: {stdout: blue}}\n");
    String told =
        plumb(
            "apply",
            """
            - hosts: all
              tasks:
                - include_tasks: more-${kind}.yml
                  vars: {word: "${inventory_hostname} is red"}
                - debug: {msg: "${answer.stdout}"}
            """);

    assertThat(said(told)).containsExactly("a: a is red", "b: blue", "c: c is red");
  }

  @Test
  void includesForEachItemOnlyWhereItsConditionHolds() throws IOException {
    write("one.yml", "- debug: {msg: \"${item} of ${group_names?join('')}\"}\n");
    String told =
        plumb(
            "apply",
            """
            - hosts: all
              tasks:
                - include_tasks: one.yml
                  loop: [x, y]
                  when: kind == 'red' && item != 'x' || inventory_hostname == 'a'
            """);

    assertThat(said(told)).containsExactly("a: x of old", "a: y of old", "c: y of ungrouped");
  }

  @Test
  void runsHandlersOfIncludedRolesAndOfThePlayForIncludedTasks() throws IOException {
    write("roles/web/tasks/main.yml", "- command: \"true\"\n  notify: [restart web, tell all]\n");
    write("roles/web/handlers/main.yml", "- name: restart web\n  debug: {msg: restarted}\n");
    String told =
        plumb(
            "apply",
            """
            - hosts: a
              tasks:
                - include_role: {name: "${item}"}
                  loop: [web, web]
              handlers:
                - name: tell all
                  debug: {msg: told}
            """);

    assertThat(said(told)).containsExactly("a: told", "a: restarted");
  }

  @Test
  void failsTheTaskWhenItsIncludeIsInvalid() throws IOException {
    write("wrong.yml", "- debug: {mesg: x}\n");
    String told =
        plumb(
            "apply",
            """
            - hosts: a
              tasks:
                - command: echo wrong
                  register: which
                - include_tasks: ${which.stdout}.yml
            """);

    assertThat(told).contains("Error: Unknown argument", "wrong.yml:1:11", "Did you mean \"msg\"?");
    assertThat(told).endsWith("status 3\n");
  }

  @Test
  void reportsAnUnknownIncludeInACheck() throws IOException {
    String told =
        plumb(
            "check",
            """
            - hosts: a
              tasks:
                - command: echo wrong
                  register: which
                - include_tasks: ${which.stdout}.yml
                - debug: {msg: "${set_by_what_is_included}"}
            """);

    assertThat(told).contains("unknown       a  ").endsWith("status 2\n");
  }

  @Test
  void readsEncryptedVariablesWhenTheyAreIncluded() throws IOException {
    write("pw", "the vault's");
    write("vars/a.yml", "token: token-0815\n");
    PrintStream none = new PrintStream(PrintStream.nullOutputStream());
    new Cli(TestEnvironments.of(none, none, false, Map.of(), folder, Optional.empty()))
        .run(
            "vault",
            "encrypt",
            folder.resolve("vars/a.yml").toString(),
            "--vault-password-file",
            folder.resolve("pw").toString());
    String told =
        plumb(
            "apply",
            """
            - hosts: a
              tasks:
                - include_vars: vars/${inventory_hostname}.yml
                - debug: {msg: "${token} has ${token?length} letters"}
            """,
            "--vault-password-file",
            folder.resolve("pw").toString());

    assertThat(said(told)).containsExactly("a: ******** has 10 letters");
  }

  @Test
  void validatesTheArgumentsOfARole() throws IOException {
    write("roles/web/tasks/main.yml", "- debug: {msg: \"${http_port}\"}\n");
    write(
        "roles/web/meta/argument_specs.yml",
        """
        argument_specs:
          main:
            short_description: A server.
            options:
              http_port: {type: int, required: true, description: 'Not a template: ${x}'}
              users: {type: list, elements: dict, options: {name: {required: true}}}
              kind: {choices: [red, blue]}
        """);
    String told =
        plumb(
            "apply",
            """
            - hosts: a
              roles:
                - {role: web, http_port: "80", users: [{name: ann}]}
            """);

    assertThat(said(told)).containsExactly("a: 80");
    assertThat(told).contains("validate the arguments of role web").endsWith("status 0\n");
  }

  @Test
  void resumesWithTheHostsNotAttempted() throws IOException {
    String rolling =
        """
        - hosts: all
          serial: 1
          tasks:
            - fail: {msg: not yet}
              when: inventory_hostname == 'b' && !(mended??)
            - debug: {msg: done}
        """;
    String told = plumb("apply", rolling);

    assertThat(told)
        .contains("Not attempted because other hosts failed: c\n", "--limit @.plumb/retry\n")
        .endsWith("status 3\n");

    String again = plumb("apply", rolling, "--limit", "@.plumb/retry", "-e", "mended=true");

    assertThat(said(again)).containsExactly("b: done", "c: done");
    assertThat(folder.resolve(".plumb/retry")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"ansible_ssh_retries: 2", "ansible_ssh_extra_args: -o ConnectionAttempts=3"})
  void retriesARefusedConnection(String variable) throws Exception {
    int port;
    try (ServerSocket unused = new ServerSocket(0)) {
      port = unused.getLocalPort();
    }
    write(
        "hosts.yml",
        "all: {hosts: {d: {ansible_host: 127.0.0.1, ansible_port: %d, %s}}}\n"
            .formatted(port, variable));

    long pauses =
        MethodCalls.during(
            "dev.plumb.transport.ssh.RetryPauses::afterConnect",
            () ->
                assertThat(plumb("check", "- {hosts: all, tasks: [{ping: {}}]}\n"))
                    .contains("refused"),
            folder);

    assertThat(pauses).isEqualTo(2);
  }
}
