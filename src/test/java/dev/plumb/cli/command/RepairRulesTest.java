package dev.plumb.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A repair neither undoes an apply nor deploys an edit. */
@Tag("slow")
class RepairRulesTest {
  @TempDir Path root;
  private LocalCheckout ours;
  private LocalCheckout theirs;
  private Path file;

  @BeforeEach
  void createCheckouts() throws IOException {
    ours = new LocalCheckout(root.resolve("ours"));
    theirs = new LocalCheckout(root.resolve("theirs"));
    file = root.resolve("file");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {file: {path: @, state: "${item}"}, loop: [directory]} | {file: {path: @, state: "${item}"}, loop: [absent]}
          {copy: {dest: @/in/, src: site.yml}} | {file: {path: @, state: absent}}
          {copy: {dest: @, content: a}} | {lineinfile: {path: @, line: b}}
          {lineinfile: {path: @, line: a, create: true}} | {replace: {path: @, regexp: a, replace: b}}
          {lineinfile: {path: @, line: a, create: true}} | {lineinfile: {path: @, regexp: ^a, line: b}}
          {copy: {dest: @, content: a, mode: "0644"}} | {file: {path: @, mode: "0600"}}
          {blockinfile: {path: @, block: a, create: true}} | {blockinfile: {path: @, state: absent}}
          {ini_file: {path: @, section: s, option: o, value: a}} | {ini_file: {path: @, section: s, state: absent}}
          """)
  void leavesWhatAColleagueApplied(String older, String newer) throws Exception {
    apply(ours, older);
    apply(theirs, newer);

    ours.repair();

    assertThat(ours.output()).doesNotContain("Repairing");
    assertThat(ours.run("check")).isEqualTo(2);
    assertThat(theirs.run("check")).isZero();
  }

  @Test
  void callsANewArchivePending() throws Exception {
    shell("mkdir file; echo 1 >v; tar cf ours/a.tar v");
    apply(ours, "unarchive: {src: a.tar, dest: @}");
    shell("echo 22 >v; tar cf ours/a.tar v");

    assertThat(ours.run("check")).isEqualTo(2);
    assertThat(ours.run("check", "--drift-only")).as(ours.output()).isZero();
  }

  @Test
  void callsAnEditedOptionPending() throws Exception {
    Files.writeString(file, "tuned");
    apply(ours, "copy: {dest: @, content: a, force: false}");
    ours.declare("copy: {dest: " + file + ", content: a, force: true}");

    assertThat(ours.run("check")).isEqualTo(2);
    assertThat(ours.run("check", "--drift-only")).as(ours.output()).isZero();
  }

  @Test
  void repairsTheFirstUseOfARole() throws Exception {
    shell("mkdir -p ours/roles/allow/tasks");
    Files.writeString(
        root.resolve("ours/roles/allow/tasks/main.yml"),
        "- lineinfile: {path: " + file + ", line: '${who}', create: true, mode: '0640'}");
    apply(
        ours,
        "{include_role: {name: allow}, vars: {who: ann}}",
        "{include_role: {name: allow}, vars: {who: bob}}");
    Files.writeString(file, "bob\n");

    assertThat(
            ours.run(
                "check",
                "--drift-only",
                "--report",
                "json=" + root + "/json",
                "--report",
                "prometheus=" + root + "/prom"))
        .isEqualTo(2);
    ours.repair();

    assertThat(file).hasContent("bob\nann\n");
    assertThat(root.resolve("json")).content().contains("\"role\"", "\"last_applied\"");
    assertThat(root.resolve("prom")).content().contains("role=\"allow\"");
  }

  @Test
  void leavesTheChangeOfAnApplyThatStillRuns() throws Exception {
    apply(ours, "copy: {dest: @, content: a}");
    theirs.declare(
        "copy: {dest: " + file + ", content: b}",
        "shell: cd " + root + "; touch reached; until [ -e go ]; do sleep 0.1; done");
    Thread apply = Thread.ofPlatform().start(() -> theirs.run("apply"));
    try {
      while (apply.isAlive() && !Files.exists(root.resolve("reached"))) {
        Thread.sleep(20);
      }
      assertThat(ours.run("check")).isEqualTo(2);
      assertThat(ours.output()).contains("(pending)");
    } finally {
      shell("touch go");
      apply.join();
    }
  }

  @Test
  void decidesAgainUnderTheLock() throws Exception {
    apply(ours, "copy: {dest: @, content: a}");
    Files.writeString(file, "hand");
    // The colleague holds the lock until the repair, the second run of the watcher, has its label.
    theirs.declare(
        "shell: cd " + root + "; touch reached; until [ -e go ]; do sleep 0.1; done; sleep 1",
        "copy: {dest: " + file + ", content: b}");
    ours.declare(
        "{shell: 'cd "
            + root
            + "; [ ! -e once ] || touch go; touch once', changed_when: false, check_mode: false}",
        "copy: {dest: " + file + ", content: a}");
    Thread apply = Thread.ofPlatform().start(() -> theirs.run("apply"));
    try {
      while (apply.isAlive() && !Files.exists(root.resolve("reached"))) {
        Thread.sleep(20);
      }
      ours.repair();
    } finally {
      shell("touch go");
      apply.join();
    }

    assertThat(ours.output()).contains("Repairing");
    assertThat(file).hasContent("b");
  }

  @Test
  void doesNotDeployAnEditWhoseApplyFailed() throws Exception {
    apply(ours, "copy: {dest: @, content: a}");
    ours.declare("copy: {dest: " + file + ", content: b, validate: 'ls %s " + root + "/valid'}");
    assertThat(ours.run("apply")).isEqualTo(3);
    shell("touch valid");

    ours.repair();

    assertThat(file).hasContent("a");
  }

  @Test
  void warnsOfACommitThatTheCheckoutLacks() throws Exception {
    String commit = "git -c user.name=t -c user.email=t@example.com commit -q --allow-empty -m t";
    shell("cd ours; git init -q; " + commit + "; cp -r .git ../theirs; cd ../theirs; " + commit);
    apply(ours, "copy: {dest: @, content: a}");
    apply(theirs, "copy: {dest: @, content: b}");
    assertThat(theirs.output()).doesNotContain("Warning");

    for (String command : List.of("check", "apply")) {
      ours.run(command);
      assertThat(ours.output()).contains("Warning: Checkout lacks an applied commit");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"managed", "applied"})
  void repairsNothingFromDamageUntilTheNextApply(String name) throws Exception {
    apply(ours, "copy: {dest: @, content: a}");
    Path record = LocalCheckout.STATE.resolve("managed");
    byte[] intact = Files.readAllBytes(record);
    try {
      shell("echo hand >file; printf junk >>" + record.resolveSibling(name));
      ours.repair();
      assertThat(ours.output()).contains("Warning: Record of applies damaged");
      assertThat(file).hasContent("hand");

      Files.writeString(file, "a");
      assertThat(ours.run("apply")).isZero();
      Files.writeString(file, "hand");
      ours.repair();
      assertThat(file).hasContent("a");
    } finally {
      Files.write(record, intact);
    }
  }

  @Test
  void repairsASecretThatHasASlowDigest() throws Exception {
    apply(ours, "{lineinfile: {path: @, line: hunter2, create: true}, no_log: true}");
    Files.writeString(file, "");

    ours.repair();

    assertThat(file).hasContent("hunter2");
    List<String> lines =
        Files.readAllLines(LocalCheckout.STATE.resolve("managed")).stream()
            .filter(line -> line.contains(file.toString()))
            .toList();
    assertThat(lines).noneMatch(line -> line.contains("hunter2"));
    assertThat(lines.stream().filter(line -> line.contains(" call ")).toList().getLast())
        .containsPattern(" s[0-9a-f]{20} ");
  }

  @Test
  void reportsDriftOfAFileWhoseModeAnotherApplyHasSet() throws Exception {
    apply(ours, "copy: {dest: @, content: a, mode: '0644'}");
    apply(theirs, "file: {path: @, mode: '0600'}");
    assertThat(ours.run("check", "--drift-only")).isZero();

    Files.writeString(file, "hand");

    assertThat(ours.run("check", "--drift-only")).isEqualTo(2);
  }

  private void apply(LocalCheckout checkout, String... tasks) throws IOException {
    checkout.declare(
        Stream.of(tasks).map(task -> task.replace("@", file.toString())).toArray(String[]::new));
    assertThat(checkout.run("apply")).as(checkout.output()).isZero();
  }

  private void shell(String line) throws Exception {
    assertThat(new ProcessBuilder("sh", "-ec", line).directory(root.toFile()).start().waitFor())
        .isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "command: touch @/%s}",
        "command: 'touch @/${v}'}\n  vars: {v: %s}",
        "command: 'touch @/${v}'}\n  pre_tasks: [set_fact: {v: %s}]"
      })
  void runsNoEditedHandler(String handler, @TempDir Path directory) throws Exception {
    LocalCheckout checkout = new LocalCheckout(directory);
    String play =
        ("{copy: {dest: @/file, content: x}, notify: h}\n  handlers:\n    - {name: h, " + handler)
            .replace("@", directory.toString());
    checkout.declare(play.formatted("applied"));
    assertThat(checkout.run("apply")).isZero();
    Files.delete(directory.resolve("file"));

    checkout.declare(play.formatted("edited"));
    checkout.repair();
    assertThat(directory.resolve("edited")).doesNotExist();
    assertThat(checkout.output()).contains("Drift not repaired").doesNotContain("1 host in sync");

    checkout.declare(play.formatted("applied"));
    checkout.repair();
    assertThat(directory.resolve("file")).exists();
  }

  @Test
  void removesWhatIsUndeclaredOnlyWithTheOption(@TempDir Path top) throws Exception {
    LocalCheckout checkout = new LocalCheckout(top.resolve("project"));
    Path added = Files.createFile(Files.createDirectory(top.resolve("jobs")).resolve("added"));
    String places = "{plumb_exclusive: {directories: [" + added.getParent() + "]}}";
    String kept = "copy: {dest: " + top + "/kept, content: x}";
    checkout.declare(kept, "copy: {dest: " + top + "/leftover, content: x}");
    assertThat(checkout.run("apply")).isZero();
    checkout.declare(kept);
    assertThat(checkout.run("apply")).isZero();

    checkout.repair(1, "-e", places);
    assertThat(checkout.output()).contains("with drift").doesNotContain("Repairing");
    assertThat(added).exists();

    checkout.repair(1, "-e", places, "--prune");
    assertThat(added).as(checkout::output).doesNotExist();
    assertThat(top.resolve("leftover")).exists();
  }
}
