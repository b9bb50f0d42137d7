package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class PruneTest {
  private static final String KEPT = "- copy: {dest: @kept, content: x}\n";
  private static final String SITE = "- name: site\n  copy: {dest: @site, content: x}\n";

  private final Project project;

  PruneTest(@TempDir Path folder) {
    project = new Project(folder);
    project.write("h/old", "old\n");
    // With a pending change, nothing would be removed anyway.
    project.write("h/kept", "x");
  }

  private String at(String text) {
    return text.replace("@", project.path("h") + "/");
  }

  private Path file(String name) {
    return project.file("h/" + name);
  }

  private void expect(int status, int found) {
    assertThat(found).as(project.output()).isEqualTo(status);
  }

  private void run(int status, String command, String tasks, String... options) {
    expect(
        status,
        project.run(
            command,
            at(tasks),
            Stream.concat(Stream.of("--keep-undo", "3"), Stream.of(options))
                .toArray(String[]::new)));
  }

  private void undo(int status, String... options) {
    expect(
        status,
        project.plumb(
            Stream.concat(
                    Stream.of("undo", "last", "-i", "localhost,", "-c", "local"),
                    Stream.of(options))
                .toArray(String[]::new)));
  }

  @Test
  void showsNoSecretInTheNameOfALeftover() {
    run(0, "apply", KEPT + "- copy: {dest: @to-be-hidden, content: x}");

    run(0, "check", KEPT, "-e", "api_token=to-be-hidden", "--report", "jsonl=" + file("events"));

    assertThat(project.output()).contains("file h/********").doesNotContain("to-be-hidden");
    assertThat(file("events")).content().contains("leftovers_found").doesNotContain("to-be-hidden");
  }

  @Test
  void listsRemovesAndBringsBack() {
    run(
        0,
        "apply",
        KEPT
            + SITE
            + "- lineinfile: {path: @old, line: added}\n- file: {path: @a/b, state: directory}");
    run(
        0,
        "check",
        KEPT,
        "--report",
        "json=-",
        "--report",
        "prometheus=" + file("metrics"),
        "--report",
        "html=" + file("page"));
    assertThat(project.output())
        .contains("file h/site", "line added in h/old", "directory h/a\n", "\"leftovers\"");
    assertThat(file("metrics")).content().containsPattern("plumb_host_leftovers.* 4");
    assertThat(file("page")).content().contains("h/a/b");
    run(2, "prune", KEPT, "-C");
    project.typed.add("no");
    run(130, "prune", KEPT);
    assertThat(file("site")).exists();
    run(0, "prune", KEPT, "--yes");
    assertThat(file("").toFile().list())
        .containsExactlyInAnyOrder("old", "kept", "metrics", "page");
    assertThat(file("old")).hasContent("old");
    run(0, "prune", KEPT, "-C");
    run(0, "check", KEPT + SITE, "--drift-only");
    undo(0);
    assertThat(file("old")).hasContent("old\nadded");
    run(2, "prune", KEPT, "-C");
  }

  @Test
  void keepsWhatExistedEvenAfterItsRepair() throws IOException {
    project.write("h/site", "x");
    run(0, "apply", SITE + "- lineinfile: {path: @old, regexp: ^old, line: older}");
    Files.delete(file("site"));
    run(0, "apply", SITE);
    run(0, "prune", KEPT, "-C");
  }

  @Test
  void onlyListsWhatHasChangedUntilItIsForgotten() {
    run(0, "apply", SITE + "- file: {path: @a, state: directory}");
    project.write("h/site", "mine");
    project.write("h/a/mine", "");
    run(0, "prune", KEPT, "-C");
    assertThat(project.output())
        .contains("h/site (stays: it has changed since;", "h/a (stays: it has other content;");
    run(0, "prune", KEPT, "--yes", "--forget", at("@site"));
    run(0, "prune", KEPT, "-C");
    assertThat(project.output()).doesNotContain("h/site");
    assertThat(file("site")).hasContent("mine");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        SITE + "  when: false",
        SITE + "  tags: never",
        "- meta: end_host\n" + SITE,
        "- {command: 'true', register: r}\n" + SITE + "  when: r.rc == 0",
        "- {name: other, copy: {dest: @site, content: y}, when: false}",
        "- {command: 'true', register: r}\n- include_tasks: '${r.stdout}.yml'",
        "- copy: {dest: @same/site, content: x}",
        "- file: {path: @link, src: @site, state: link}"
      })
  void keepsWhatATaskMayStillDeclare(String tasks) throws IOException {
    Files.createSymbolicLink(file("same"), Path.of("."));
    run(0, "apply", SITE);
    Files.createSymbolicLink(file("link"), file("site"));
    run(0, "prune", tasks, "--yes");
    assertThat(file("site")).exists();
  }

  @Test
  void removesNothingAfterAFailure() {
    run(0, "apply", SITE);
    run(3, "prune", "- fail:", "--yes");
    assertThat(file("site")).exists();
  }

  @Test
  void tellsASkippedItemFromARemovedOne() {
    String loop = "- {copy: {dest: '@${item.name}', content: x}, when: item.wanted, loop: [%s]}";
    run(0, "apply", loop.formatted("{name: alice, wanted: true}, {name: bob, wanted: true}"));
    run(0, "prune", loop.formatted("{name: alice, wanted: false}"), "--yes");
    assertThat(file("").toFile().list()).containsExactlyInAnyOrder("old", "kept", "alice");
  }

  @Test
  void leavesAThingToTheLastPlaybookThatDeclaresIt() {
    run(0, "apply", SITE);
    String other = project.write("other.yml", "- hosts: all\n  tasks:\n" + at(SITE).indent(2));
    expect(0, project.plumb("apply", other, "-i", "localhost,", "-c", "local"));
    run(0, "prune", KEPT, "-C");
    run(0, "apply", KEPT);
    project.write("other.yml", "- hosts: all\n  tasks: []\n");
    expect(2, project.plumb("prune", other, "-i", "localhost,", "-c", "local", "-C"));
  }

  @Test
  void keepsWhatALoopOverResultsHasMade() {
    String tasks =
        "- {stat: {path: @key}, register: st}\n- {set_fact: {todo: [key]}, when: '!st.stat.exists'}\n- {copy: {dest: '@${item}', content: x}, loop: '${todo![]}'}";
    run(0, "apply", tasks);
    run(0, "prune", tasks, "-C");
  }

  @Test
  void waitsUntilTheSuccessorIsApplied() {
    run(0, "apply", SITE + "- lineinfile: {path: @old, regexp: ^a=, line: a=1}");
    String edited =
        SITE.replace("@site", "@renamed") + "- lineinfile: {path: @old, regexp: ^a=, line: a=2}";
    run(2, "prune", edited, "-C");
    run(0, "apply", edited);
    run(0, "prune", edited, "--yes");
    assertThat(file("site")).doesNotExist();
    assertThat(file("old")).hasContent("old\na=2");
  }

  @Test
  void cutsNoLineOutOfAFileThatIsDeclaredWhole() {
    String whole = "- copy: {dest: @old, content: \"old\\nadded\\n\"}\n";
    run(0, "apply", "- lineinfile: {path: @old, line: added}");
    run(0, "apply", whole);
    run(0, "prune", KEPT + whole + "  when: false", "-C");
  }

  @Test
  void keepsTheFileOfAForgottenLine() {
    run(0, "apply", "- lineinfile: {path: @new, line: mine, create: true}");
    run(0, "prune", KEPT, "--yes", "--forget", "mine");
    run(0, "prune", KEPT, "--yes");
    assertThat(file("new")).hasContent("mine");
  }

  @Test
  void leavesTheLabelsOfTheOtherLines() {
    String lines = "- {lineinfile: {path: @old, line: '${item}'}, loop: [one, %s]}";
    run(0, "apply", lines.formatted("two"));
    run(0, "apply", lines.formatted("three"));
    run(0, "prune", lines.formatted("three"), "--yes");
    project.write("h/old", "three\n");
    run(2, "check", lines.formatted("three"), "--format", "json");
    assertThat(project.output()).contains("\"origin\" : \"drift\"");
  }

  @Test
  void doubtsUnderALimitOnlyWhatDependsOnOtherHosts() {
    String tasks =
        "- set_fact: {peers: '${ansible_play_hosts}'}\n- set_fact: {own: [%s]}\n- {copy: {dest: '@${inventory_hostname}-${item}', content: x}, loop: '${peers}'}\n- {copy: {dest: '@${inventory_hostname}.${item}', content: x}, loop: '${own}'}";
    run(0, "apply", tasks.formatted("site"), "-i", "a,b");
    run(0, "prune", tasks.formatted(""), "-i", "a,b", "--limit", "a", "--yes");
    assertThat(file("a-b")).exists();
    assertThat(file("a.site")).doesNotExist();
  }

  @Test
  void listsWhatASkippedTaskWithOtherItemsCannotDeclare() {
    String skipped =
        "- {block: [], rescue: [{copy: {dest: '@${item}', content: x}, loop: [other]}]}\n";
    run(0, "apply", KEPT + skipped + "- {copy: {dest: '@${item}', content: x}, loop: [site]}");
    run(0, "check", KEPT + skipped);
    assertThat(project.output()).contains("file h/site\n");
  }

  @Test
  void removesNothingThatAnotherRunAppliesDuringTheQuestion() {
    run(0, "apply", SITE);
    run(0, "apply", KEPT);
    Project other = new Project(project.file(""));
    project.atPrompt =
        () -> assertThat(other.run("apply", at(KEPT + SITE))).as(other::output).isZero();
    project.typed.add("yes");

    run(6, "prune", KEPT);

    assertThat(project.output()).contains("Applied meanwhile");
    assertThat(file("site")).exists();
  }

  @Test
  void restoresAllAndFailsIfATaskStaysBroken() {
    String health =
        "- {name: health, shell: 'cd @; test -e site || touch crashed; test ! -e crashed', changed_when: false, check_mode: false}";
    run(0, "apply", SITE + "- copy: {dest: @unused, content: x}");

    run(3, "prune", KEPT + health, "--yes");

    assertThat(project.output()).contains("Check differs after the prune", "the task \"health\"");
    assertThat(file("").toFile().list()).contains("crashed", "site", "unused");
  }
}
