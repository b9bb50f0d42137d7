package dev.plumb.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.Cli;
import dev.plumb.json.JsonReader;
import dev.plumb.process.TestEnvironments;
import dev.plumb.value.Value;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class LintCommandTest {

  @TempDir private Path folder;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  private void write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    Files.writeString(folder.resolve(name), text);
  }

  private int lint(String... words) {
    PrintStream stream = new PrintStream(out, true, StandardCharsets.UTF_8);
    String[] args = new String[words.length + 2];
    args[0] = "lint";
    args[1] = folder.resolve("site.yml").toString();
    System.arraycopy(words, 0, args, 2, words.length);
    return new Cli(TestEnvironments.of(stream, stream, false, Map.of(), folder, Optional.empty()))
        .run(args);
  }

  private String told() {
    return out.toString(StandardCharsets.UTF_8).replace(folder + "/", "");
  }

  @Test
  void reportsEveryWarning() throws IOException {
    write(
        "site.yml",
        """
        - hosts: all
          vars:
            port: 80
            unused: 1
            role_var: play
            r: 1
            db_password: hunter2
          roles: [web]
          tasks:
            - command: echo
              register: r
            - copy: {dest: /etc/a, content: "${port} ${r} ${db_password} ${.now}"}
            - file: {path: /etc/b, state: directory}
            - file: {path: /etc/c, state: absent}
            - template: {src: t.ftl, dest: /etc/t, mode: "0644"}
              notify: restart
          handlers:
            - name: restart
              command: echo
            - name: never
              command: echo
        """);
    write("roles/web/vars/main.yml", "role_var: role\n");
    write("roles/web/tasks/main.yml", "- debug: {msg: \"${role_var}\"}\n");
    write("templates/t.ftl", "made\n  at ${.now}\n");
    assertThat(lint("--format", "github")).isZero();
    assertThat(told().lines().map(line -> line.replaceFirst("(title=[^:]*)::.*", "$1")))
        .containsExactly(
            "::warning file=site.yml,line=4,col=5,title=Unused definition [unused]",
            "::warning file=site.yml,line=5,col=5,title=Shadowed variable [shadowed-variable]",
            "::warning file=site.yml,line=6,col=5,title=Shadowed variable [shadowed-variable]",
            "::warning file=site.yml,line=7,col=5,title=Secret in plain text [literal-secret]",
            "::warning file=site.yml,line=10,col=7,title=Command runs every time [no-changed-when]",
            "::warning file=site.yml,line=12,col=7,title=Missing mode [missing-mode]",
            "::warning file=site.yml,line=12,col=37,title=Template changes on every run"
                + " [unstable-template]",
            "::warning file=site.yml,line=13,col=7,title=Missing mode [missing-mode]",
            "::warning file=site.yml,line=20,col=7,title=Unused definition [unused]",
            "::warning file=templates/t.ftl,line=2,col=6,title=Template changes on every run"
                + " [unstable-template]");
  }

  @Test
  void reportsErrorsWithStatus5() throws IOException {
    write("site.yml", "- hosts: all\n  tasks:\n    - copy: {dst: /a, mode: '0644'}\n");
    assertThat(lint("--format", "github")).isEqualTo(5);
    assertThat(told())
        .contains("::error file=site.yml,line=3,col=14,title=Unknown argument::The module copy")
        .contains("%0ADid you mean \"dest\"?");
  }

  @Test
  void reportsArgumentsThatContradictEachOther() throws IOException {
    write("site.yml", "- hosts: all\n  tasks:\n    - copy: {dest: /a, mode: '0644'}\n");
    assertThat(lint("--format", "github")).isEqualTo(5);
    assertThat(told())
        .isEqualTo(
            "::error file=site.yml,line=3,col=7,title=Invalid arguments::The module copy needs"
                + " either \"src\" or \"content\".\n");
  }

  @Test
  void acceptsImagesWhoseDockerfileIsInADirectory() throws IOException {
    write("files/app/Dockerfile", "FROM scratch\n");
    write(
        "site.yml",
        """
        - hosts: all
          tasks:
            - docker_image: {name: 'a:1', source: build, build: {path: app}}
        """);
    assertThat(lint()).as(told()).isZero();
  }

  @Test
  void ignoresFilesThatNoIncludeCanName() throws IOException {
    write(
        "site.yml",
        "- hosts: all\n  vars: {a: 1, b: 2}\n  tasks:\n    - include_tasks: \"${a}.yml\"\n");
    write("1.yml", "- debug: {msg: \"${b}\"}\n");
    write("notes.txt", "{{ name }} ${.now}\n");
    assertThat(lint()).isZero();
    assertThat(told()).isEqualTo("No problems found.\n");
  }

  @Test
  void printsJson() throws IOException {
    write("site.yml", "- hosts: all\n  vars: {x: 1}\n  tasks: []\n");
    assertThat(lint("--format", "json", "--strict")).isEqualTo(5);
    Value.Items found = (Value.Items) JsonReader.read(told()).orElseThrow();
    assertThat(found.list()).hasSize(1);
    assertThat(found.list().getFirst())
        .hasToString(
            "{severity: warning, rule: unused, summary: Unused definition, file: site.yml, line: 2,"
                + " column: 10, context: , detail: No playbook, role or template uses \"x\". Remove"
                + " it, or correct its name.}");
  }

  @Test
  void checksTheInventory() throws IOException {
    write("site.yml", "- hosts: etdc\n  tasks: []\n");
    write("hosts.ini", "[etcd]\nnode0\n");
    assertThat(lint("-i", folder.resolve("hosts.ini").toString())).isEqualTo(5);
    assertThat(told()).contains("Error: No host matches", "site.yml:1:10");
  }

  @Test
  void checksThePlaybooksForEachHost() throws IOException {
    write(
        "site.yml",
        """
        - hosts: all
          vars_prompt: [{name: asked}]
          tasks:
            - debug: {msg: "${colour} ${asked}"}
            - debug: {msg: "${given}"}
            - template: {src: missing.ftl, dest: /srv/a, mode: "0644"}
            - copy: {src: "${inventory_hostname}.conf", dest: /srv/b, mode: "0644"}
        """);
    write("files/a.conf", "");
    write("files/b.conf", "");
    write("hosts.ini", "a colour=red\nb\nc colour=red\n");
    assertThat(lint("-i", folder.resolve("hosts.ini").toString(), "-e", "given=1")).isEqualTo(5);
    assertThat(told())
        .contains(
            "variable \"colour\"",
            "for host b",
            "no file \"missing.ftl\"",
            "no file \"c.conf\"",
            "3 errors");
  }

  @Test
  void reportsUnsupportedConnections() throws IOException {
    write("site.yml", "- hosts: b\n  connection: winrm\n  tasks: []\n");
    write("hosts.ini", "a\nb ansible_become_method=ksu\n[all:vars]\nansible_ssh_args=-W a:1\n");
    assertThat(lint("-i", folder.resolve("hosts.ini").toString(), "--format", "github"))
        .isEqualTo(5);
    assertThat(told().lines().map(line -> line.replaceFirst("(title=[^:]*)::.*", "$1")))
        .containsExactly(
            "::error file=hosts.ini,line=2,col=3,title=Invalid connection variable",
            "::error file=hosts.ini,line=4,col=18,title=Unsupported ssh option",
            "::error file=site.yml,line=2,col=15,title=Invalid connection variable");
  }

  static Stream<Path> playbooks() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("playbooks"))) {
      return files.filter(file -> file.toString().endsWith(".yml")).sorted().toList().stream();
    }
  }

  @ParameterizedTest
  @MethodSource("playbooks")
  void acceptsTheShippedPlaybooks(Path playbook) {
    PrintStream stream = new PrintStream(out, true, StandardCharsets.UTF_8);
    int status =
        new Cli(
                TestEnvironments.of(
                    stream,
                    stream,
                    false,
                    Map.of(),
                    Path.of("").toAbsolutePath(),
                    Optional.empty()))
            .run("lint", playbook.toString(), "--strict");
    assertThat(told()).isEqualTo("No problems found.\n");
    assertThat(status).isZero();
  }

  @Test
  void ignoresWhatIsKnownOnlyDuringARun() throws IOException {
    write("more-a.yml", "- debug: {msg: \"${used}\"}\n  notify: reload\n");
    write(
        "site.yml",
        """
        - hosts: all
          vars: {used: 1}
          tasks:
            - add_host: {name: b, groups: fresh}
            - include_tasks: more-${inventory_hostname}.yml
          handlers:
            - name: reload
              debug: {msg: x}
        - hosts: fresh
          tasks: []
        """);

    assertThat(lint("-i", "a,", "--strict")).as(this::told).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          apt-get -y install nginx             | apt
          /usr/bin/apt-get update              | apt
          dnf install nginx                    | package
          systemctl --now enable nginx         | service
          tar xzf /tmp/app.tgz                 | unarchive
          curl -fsSL -o /tmp/app URL           | get_url
          sed -i s/a/b/ /etc/app               | replace
          docker run --detach app              | docker_container
          hostname web1                        | hostname
          mount                                |
          hostname -f                          |
          systemctl is-active nginx            |
          systemctl list-units --state enabled |
          git log                              |
          curl http://localhost/health         |
          docker ps                            |
          makedir                              |
          rm-old-files                         |
          """)
  void namesTheModuleThatReplacesACommand(String command, @Nullable String module)
      throws IOException {
    write(
        "site.yml",
        "- hosts: all\n  tasks:\n    - command: %s\n      changed_when: false".formatted(command));

    lint();

    if (module == null) {
      assertThat(told()).isEqualTo("No problems found.\n");
    } else {
      assertThat(told())
          .contains("Command instead of module [command-instead-of-module]", "plumb doc " + module);
    }
  }

  @Test
  void findsCommandsThatNothingGuards() throws IOException {
    write(
        "site.yml",
        """
        - hosts: all
          tasks:
            - shell: test -e /a || /srv/a
            - command: {argv: [test, -e, /srv/b]}
              register: b
              changed_when: false
              failed_when: false
            - command: /srv/b
              when: b.rc != 0
            - shell: grep 'a|b' /etc/x || true
              args: {creates: /c}
            - shell: grep b /etc/x | /srv/b
              args: {creates: /c}
              ignore_errors: true
            - script: a.sh
              notify: c
          handlers:
            - name: c
              command: /srv/c
        """);
    write("a.sh", "#!/bin/sh\n");

    lint("--format", "github");

    assertThat(told().lines().map(line -> line.replaceFirst("]::.*", "]")))
        .containsExactly(
            "::warning file=site.yml,line=3,col=7,title=Command runs every time [no-changed-when]",
            "::warning file=site.yml,line=15,col=7,title=Command runs every time"
                + " [no-changed-when]");
  }

  @Test
  void skipsRulesByCommentAndSetting() throws IOException {
    write(
        "site.yml",
        """
        - hosts: all
          vars:
            a: 1 # noqa: unused, missing-mode
            b: 1
          tasks:
            - name: newest # noqa: fqcn[action-core] package-latest -- on purpose
              apt:
                name: [a, b]
                state: latest
            - apt: {name: c, state: latest}
            - command: /srv/c # noqa: no-changed-when
        """);
    write("plumb.yml", "skip_rules: [unused]\n");

    lint("--format", "github");

    assertThat(told()).startsWith("::warning file=site.yml,line=10,col=7,").hasLineCount(1);
  }

  @Test
  void runsNoCommandOfAnsibleContent(@TempDir Path elsewhere) throws IOException {
    String touch = "\"{{ lookup('pipe', 'touch " + elsewhere.resolve("ran") + "') }}\"";

    write("site.yml", "- hosts: all # noqa: own-rule\n  tasks: [debug: {msg: " + touch + "}]\n");
    assertThat(lint("-i", "web,", "--ansible")).as(this::told).isZero();
    assertThat(told()).doesNotContain("not checked");
    write("site.yml", "- hosts: " + touch + "\n");
    assertThat(lint("-i", "web,", "--ansible")).as(this::told).isZero();
    assertThat(told()).contains("Tasks not checked for hosts");

    assertThat(elsewhere).isEmptyDirectory();
  }

  @Test
  void reportsUnknownRules() throws IOException {
    write("site.yml", "- hosts: all # noqa: unused misssing-mode\n  tasks: []\n");

    assertThat(lint("--format", "github")).isEqualTo(5);
    assertThat(told())
        .startsWith(
            "::error file=site.yml,line=1,col=29,title=Unknown rule::There is no rule"
                + " \"misssing-mode\".")
        .endsWith("%0ADid you mean \"missing-mode\"?\n");

    out.reset();
    write("plumb.yml", "skip_rules: [unusd, latest]\n");
    assertThat(lint()).isEqualTo(5);
    assertThat(told()).contains("There is no rule \"unusd\".", "There is no rule \"latest\".");
  }

  @Test
  void warnsAboutADecimalModeOfAnsibleContent() throws IOException {
    write("site.yml", "- hosts: all\n  tasks: [file: {path: /srv/a, mode: 644}]\n");

    assertThat(lint("--ansible")).isZero();
    assertThat(told()).contains("The number 644 sets the mode 1204.", "1 warning");
  }

  @Test
  void takesNoFilterForAPipeAndNoSwitchForASecret() throws IOException {
    write(
        "site.yml",
        """
        - hosts: all
          tasks:
            - {shell: "make -j{{ jobs | default(1) }}", changed_when: false}
            - user: {name: app, update_password: on_create}
        """);

    assertThat(lint("--ansible", "--strict")).as(this::told).isZero();
  }

  @Test
  void namesTheTaskOfAnUnknownModuleOnce() throws IOException {
    write("site.yml", "- hosts: all\n  tasks: [{name: a, no_such: {}}]\n");

    lint("--ansible");

    assertThat(told()).containsOnlyOnce("in task");
  }
}
