package dev.plumb.tool.savedplan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.Cli;
import dev.plumb.process.TestEnvironments;
import dev.plumb.value.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans on two hosts that are this machine. */
@Tag("slow")
class PlansTest {

  @TempDir Path folder;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  @BeforeEach
  void writeProject() throws IOException {
    write(
        "hosts.yml",
        """
        all:
          vars: {ansible_connection: local, greeting: hello}
          hosts: {a: {}, b: {}}
        """);
    write("secrets.yml", "db_password: sesame-open\n");
    write("message.ftl", "${greeting} from ${inventory_hostname}\n");
    write(
        "site.yml",
        """
        - hosts: all
          tasks:
            - name: message
              template: {src: message.ftl, dest: "%1$s/${inventory_hostname}.txt"}
            - name: secret
              copy: {content: "${db_password}", dest: "%1$s/${inventory_hostname}.key", mode: "0600"}
        """
            .formatted(folder));
  }

  @Test
  void makesExactlyThePlannedChangesOnce() throws IOException {
    assertThat(plan()).isEqualTo(2);
    assertThat(output()).contains("would change", "Plan saved in " + folder + "/plan, digest ");
    assertThat(folder.resolve("a.txt")).doesNotExist();

    assertThat(apply()).isZero();
    assertThat(folder.resolve("a.txt")).hasContent("hello from a");
    assertThat(folder.resolve("b.txt")).hasContent("hello from b");

    assertThat(apply()).isEqualTo(6);
    assertThat(output())
        .endsWith(
            """
            Error: Plan already used

              A plan is applied once. Make a new plan.

            1 error. Nothing was changed on any host.
            """);
  }

  @Test
  void refusesAPlanThatAnotherControlMachineUsed() throws IOException {
    write("once.yml", "- {hosts: all, tasks: [{name: always, command: touch %s/ran}]}");
    write("once.yml", Files.readString(folder.resolve("once.yml")).formatted(folder));
    assertThat(plumb("plan", file("once.yml"), "-i", file("hosts.yml"), "-o", file("plan")))
        .isEqualTo(2);
    assertThat(apply()).isEqualTo(6);
    assertThat(output())
        .contains(
            "Plan with unknown changes",
            "      the task \"always\" on a\n      the task \"always\" on b\n",
            "    --allow-unknown\n");
    assertThat(apply("--allow-unknown")).isZero();
    Files.delete(folder.resolve("ran"));
    try (var used = Files.list(folder.resolve(".plumb/used-plans"))) {
      Files.delete(used.findFirst().orElseThrow());
    }

    assertThat(apply("--allow-unknown")).isEqualTo(6);
    assertThat(output()).contains("      a: Plan already used\n      b: Plan already used\n");
    assertThat(folder.resolve("ran")).doesNotExist();
  }

  @Test
  void changesNothingWhenOneFileOfOneHostWasTouched() throws IOException {
    write("b.txt", "old\n");
    plan();
    write("b.txt", "touched\n");
    assertThat(apply()).isEqualTo(6);
    assertThat(output())
        .endsWith(
            """
            Error: Plan outdated

              Since the plan was made, these have changed:
                  the task "message" on b
              Make a new plan.

            1 error. Nothing was changed on any host.
            """);
    assertThat(folder.resolve("a.txt")).doesNotExist();
  }

  @Test
  void isNoSuccessWhenNothingIsLeftToChange() throws IOException {
    plan();
    for (String host : List.of("a", "b")) {
      write(host + ".txt", "hello from " + host + "\n");
      write(host + ".key", "sesame-open");
      Files.setPosixFilePermissions(
          folder.resolve(host + ".key"), PosixFilePermissions.fromString("rw-------"));
    }
    assertThat(apply()).isEqualTo(6);
    assertThat(output()).contains("the task \"message\" on a: planned changed, now none");
  }

  @Test
  void carriesOutAChangeThatOnlyTheApplyFinds() throws IOException {
    write("a.txt", "one");
    write(
        "site.yml",
        """
        - hosts: a
          tasks:
            - {name: spoil, command: "cp hosts.yml a.txt", notify: afterwards}
            - {name: in sync, copy: {content: one, dest: "%1$s/a.txt"}}
          handlers:
            - {name: afterwards, copy: {content: "", dest: "%1$s/handled"}}
        """
            .formatted(folder));
    plan();
    assertThat(apply("--allow-unknown")).isZero();
    assertThat(output()).contains("not in the plan: a consequence");
    assertThat(folder.resolve("a.txt")).hasContent("one");
    assertThat(folder.resolve("handled")).exists();
  }

  @Test
  void comparesSecretsWithoutSavingThem() throws IOException {
    plan();
    write("secrets.yml", "db_password: sesame-shut\n");
    assertThat(apply()).isEqualTo(6);
    assertThat(output()).contains("Plan outdated", "the variables of the command line\n");
  }

  @Test
  void refusesOtherInputs() throws IOException {
    for (Map.Entry<String, String> input :
        Map.of(
                "site.yml", "the file " + folder + "/site.yml",
                "message.ftl", "the file " + folder + "/message.ftl",
                "hosts.yml", "the inventory variables of a")
            .entrySet()) {
      plan();
      String before = Files.readString(folder.resolve(input.getKey()));
      write(input.getKey(), before.replace("hello", "bye").replace("from", "by") + "# more\n");
      assertThat(apply()).isEqualTo(6);
      assertThat(output()).contains("Plan outdated", "    " + input.getValue() + "\n");
      write(input.getKey(), before);
    }
    plan();
    write("more.yml", "all: {hosts: {c: {ansible_connection: local}}}");
    assertThat(apply("-i", file("more.yml"))).isEqualTo(6);
    assertThat(output()).contains("the groups of the inventory\n");
    assertThat(apply("-e", "greeting=bye")).isEqualTo(6);
    assertThat(output()).contains("the variables of the command line\n");
  }

  @Test
  void refusesOtherHostsTasksAndUsers() {
    plan();
    for (List<String> other :
        List.of(
            List.of("--limit", "a"),
            List.of("--tags", "all"),
            List.of("--become"),
            List.of("--user", "nobody"))) {
      assertThat(apply(other.toArray(String[]::new))).isEqualTo(6);
      assertThat(output()).contains("    the options of the command line\n");
      out.reset();
    }
    assertThat(apply("--private-key", file("key"), "--forks", "1")).isZero();
  }

  /** A task changes an input while the plan is checked again, after the input was read. */
  @ParameterizedTest
  @CsvSource({
    "message.ftl, 'these files have changed: %s/message.ftl', a.txt",
    "hosts.yml, the inventory variables of a, a.txt"
  })
  void refusesInputsThatChangeMeanwhile(String input, String reason, String unchanged)
      throws IOException {
    write(
        "site.yml",
        Files.readString(folder.resolve("site.yml"))
            + "    - {name: spoil, command: sh %s/spoil, check_mode: false, changed_when: false}\n"
                .formatted(folder));
    write("spoil", ":");
    plan();
    write("spoil", "sed -i s/hello/bye/ %1$s/hosts.yml; : %1$s".formatted(folder));
    if (input.equals("message.ftl")) {
      write("spoil", "echo more >>%s/message.ftl".formatted(folder));
    }
    assertThat(apply()).isEqualTo(6);
    assertThat(output()).contains("Plan outdated", reason.formatted(folder));
    assertThat(folder.resolve(unchanged)).doesNotExist();
  }

  @Test
  void isAppliedByOneOfTwoRunsAtOnce() {
    plan();
    CompletableFuture<Integer> other = CompletableFuture.supplyAsync(this::apply);
    assertThat(List.of(apply(), other.join())).containsExactlyInAnyOrder(0, 6);
  }

  @Test
  void acceptsAPlaybookThatCopiesItself() throws IOException {
    write(
        "site.yml",
        "- {hosts: a, tasks: [{copy: {src: %1$s/site.yml, dest: %1$s/copy}}]}".formatted(folder));
    plan();
    assertThat(apply()).isZero();
    assertThat(folder.resolve("copy")).hasSameTextualContentAs(folder.resolve("site.yml"));
  }

  @Test
  void acceptsANewVaultPassword() throws IOException {
    write("old", "old-password");
    write("new", "new-password");
    assertThat(plumb("vault", "encrypt", file("secrets.yml"), "--vault-password-file", file("old")))
        .isZero();
    assertThat(
            plumb(
                "plan",
                file("site.yml"),
                "-i",
                file("hosts.yml"),
                "-e",
                "@" + file("secrets.yml"),
                "--vault-password-file",
                file("old"),
                "-o",
                file("plan")))
        .isEqualTo(2);
    assertThat(
            plumb(
                "vault",
                "rekey",
                file("secrets.yml"),
                "--vault-password-file",
                file("old"),
                "--new-vault-password-file",
                file("new")))
        .isZero();
    assertThat(apply()).isEqualTo(5);
    assertThat(apply("--vault-password-file", file("new"))).isZero();
    assertThat(folder.resolve("a.key")).hasContent("sesame-open");
  }

  @Test
  void usesNoKeyThatAnotherUserCanKnow() throws IOException {
    plan();
    Files.setPosixFilePermissions(
        folder.resolve(".plumb"), PosixFilePermissions.fromString("rwxrwxrwx"));
    assertThat(apply()).isEqualTo(5);
    assertThat(output()).contains("Key of plans not usable", "chmod o-w", PlanKey.VARIABLE);
  }

  @Test
  void refusesAnAlteredPlan() throws IOException {
    plan();
    String saved = Files.readString(folder.resolve("plan"));
    write("plan", saved.replace("would", "will").replace("hello from a", "hello from z"));
    assertThat(apply()).isEqualTo(6);
    assertThat(output()).contains("Plan altered");
    write("plan", saved);
    Files.delete(folder.resolve(PlanKey.FILE));
    assertThat(apply()).isEqualTo(6);
    assertThat(output()).contains("Plan cannot be verified", PlanKey.VARIABLE);
    assertThat(plumb("plan", "show", file("plan"))).isZero();
    assertThat(output()).contains("Warning: Plan not verified");
    write("plan", "{\"plumb_plan\":1}\n{}\n");
    assertThat(plumb("plan", "show", file("plan"))).isEqualTo(6);
  }

  @Test
  void refusesAPlanThatIsNotTheApprovedOne() throws IOException {
    plan();
    String digest = output().replaceFirst("(?s).*digest (\\w+)\n.*", "$1");
    assertThat(apply("--approve", "0".repeat(64))).isEqualTo(6);
    assertThat(output()).contains("Plan not approved", digest);
    assertThat(apply("--approve", digest)).isZero();
  }

  @Test
  void keepsSecretsOutOfThePlan() throws IOException {
    write("plan", "an old file that everybody can read");
    plan();
    assertThat(folder.resolve("plan")).content().doesNotContain("sesame-open").contains("secret");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("plan"))))
        .isEqualTo("rw-------");
    assertThat(
            plumb(
                "plan",
                file("site.yml"),
                "-i",
                file("hosts.yml"),
                "-o",
                file("other"),
                "-e",
                "db_password=hunter22"))
        .isEqualTo(5);
    assertThat(output()).contains("Secret in an option").doesNotContain("hunter22");
  }

  @Test
  void showsAPlanInEveryFormat() throws IOException {
    plan();
    String checked = output();
    out.reset();
    assertThat(plumb("plan", "show", file("plan"), "--report", "markdown=" + file("plan.md")))
        .isZero();
    assertThat(checked).startsWith(output());
    assertThat(folder.resolve("plan.md")).content().contains("+hello from a");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{command: touch ran, environment: {A: \"${file('input')}\"}, args: {creates: ran}}",
        "{command: 'true', delegate_to: \"${file('input')}\"}",
        "{command: \"echo ${file('input')}\"}",
        "{command: 'true', register: r}, {copy: {src: input, dest: /no/where}, when: r.rc == 0}",
        "{command: 'true', register: r}, {template: {src: input, dest: /no/where}, when: r.rc == 0}",
        "{command: 'true', register: r}, {script: input, when: r.rc == 0}",
        "{command: 'true', register: r}, {script: 'input ${r.rc}'}",
        "{include_vars: \"${'vars'}.yml\"}, {command: 'true', register: r}, {command: 'echo ${r.rc} ${v}'}"
      })
  void refusesOtherArgumentsOfTheSameTasks(String tasks) throws IOException {
    write("site.yml", "- {hosts: a, tasks: [%s]}".formatted(tasks));
    write("input", "a");
    write("vars.yml", "v: a");
    assertThat(plan()).isEqualTo(2);
    write("input", "b");
    write("vars.yml", "v: b");
    assertThat(apply("--allow-unknown")).as(output()).isEqualTo(6);
    assertThat(output()).contains("Plan outdated");
  }

  @Test
  void runsTheRescueAndTheLoopOfAnUnknownTask() throws IOException {
    write(
        "site.yml",
        """
        - hosts: a
          tasks:
            - {command: echo one two, register: words}
            - block: [{command: "false"}]
              rescue: [{copy: {dest: %1$s/rescued, content: ""}}]
            - {copy: {dest: "%1$s/${item}", content: ""}, loop: "${words.stdout?split(' ')}"}
        """
            .formatted(folder));
    plan();
    assertThat(apply("--allow-unknown")).as(output()).isZero();
    assertThat(List.of("rescued", "one", "two"))
        .allMatch(name -> Files.exists(folder.resolve(name)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{block: [{include_tasks: i.yml, vars: {n: new}}, {command: 'false'}], rescue: [{include_tasks: i.yml, vars: {n: done}}]}",
        "{command: echo done, register: r}, {set_fact: {n: '${r.stdout}'}}, {include_tasks: i.yml}",
        "{set_fact: {n: old}}, {command: 'true', register: r}, {set_fact: {n: done}, when: r.rc == 0}, {include_tasks: i.yml}",
        "{copy: {dest: %1$s/message.ftl, content: a}}, {stat: {path: %1$s/message.ftl}, register: s},"
            + " {include_tasks: i.yml, vars: {n: \"${(s.stat.size == 1)?then('done', 'old')}\"}}"
      })
  void appliesWhatDependsOnEarlierTasks(String tasks) throws IOException {
    write("site.yml", "- {hosts: a, tasks: [%s]}".formatted(tasks.formatted(folder)));
    write("i.yml", "- copy: {dest: %s, content: '${n}'}".formatted(file("result")));
    assertThat(plan()).as(output()).isEqualTo(2);
    assertThat(apply("--allow-unknown")).as(output()).isZero();
    assertThat(folder.resolve("result")).hasContent("done");
  }

  @Test
  void containsNeitherAReplacedSecretNorTheDigestOfOne() throws IOException {
    write("a.key", "the-old-password");
    plan();
    assertThat(folder.resolve("plan"))
        .content()
        .doesNotContain(
            "the-old-password", Bytes.utf8("sesame-open").sha256().hex().substring(0, 12));
  }

  @Test
  void refusesAnOptionThatTheRunUsesAsASecret() throws IOException {
    write(
        "site.yml",
        "- {hosts: a, vars: {api_token: '${x}'}, tasks: [{debug: {msg: '${api_token}'}}]}");
    assertThat(
            plumb(
                "plan",
                file("site.yml"),
                "-i",
                file("hosts.yml"),
                "-o",
                "plan",
                "-e",
                "x=hunter22"))
        .isEqualTo(5);
    assertThat(folder.resolve("plan")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"apply --approve 00", "apply --allow-unknown", "plan -o site.yml", "plan -o -"})
  void refusesOptionsThatHaveNoUse(String words) {
    assertThat(
            plumb(
                (words
                        + " "
                        + file("site.yml")
                        + " -i "
                        + file("hosts.yml")
                        + " -e @"
                        + file("secrets.yml"))
                    .split(" ")))
        .isEqualTo(5);
    assertThat(folder.resolve("a.txt")).doesNotExist();
  }

  @Test
  void showsRemovalsFirst() throws IOException {
    write("old", "");
    write(
        "site.yml",
        Files.readString(folder.resolve("site.yml"))
            + "    - {name: removal, file: {path: %s, state: absent}}\n".formatted(file("old")));
    plan();
    out.reset();
    plumb("plan", "show", file("plan"), "--report", "github=" + file("annotations"));
    assertThat(output()).matches("(?s)An apply:\n    removes \\S*old on 2 hosts \\(a, b\\)\n\n.*");
    assertThat(Files.readAllLines(folder.resolve("annotations")).getFirst()).contains("removal");
  }

  private int plan() {
    return plumb(
        "plan",
        file("site.yml"),
        "-i",
        file("hosts.yml"),
        "-e",
        "@" + file("secrets.yml"),
        "-o",
        file("plan"));
  }

  private int apply(String... more) {
    List<String> words = new ArrayList<>(List.of("apply", "--plan", file("plan")));
    words.addAll(List.of(more));
    return plumb(words.toArray(String[]::new));
  }

  private int plumb(String... args) {
    PrintStream both = new PrintStream(out, true, StandardCharsets.UTF_8);
    return new Cli(TestEnvironments.of(both, both, false, Map.of(), folder, Optional.empty()))
        .run(args);
  }

  private String output() {
    return out.toString(StandardCharsets.UTF_8);
  }

  private String file(String name) {
    return folder.resolve(name).toString();
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
  }
}
