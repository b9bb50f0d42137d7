package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.plumb.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the reviewer of a pull request reads, and what the reviewed plan may do. */
@Tag("slow")
class ReviewTest {

  private final Project project;

  ReviewTest(@TempDir Path folder) {
    project = new Project(folder);
  }

  private String run(int status, String command, String tasks, String... options) {
    assertThat(project.run(command, tasks.replace("~", project.path("") + "/"), options))
        .as(project::output)
        .isEqualTo(status);
    return project.output();
  }

  private String plan(String tasks) {
    return run(2, "plan", tasks, "-o", project.path("plan"), "--format", "markdown");
  }

  private String apply(int status) {
    assertThat(project.plumb("apply", "--plan", project.path("plan"), "--allow-declared"))
        .as(project::output)
        .isEqualTo(status);
    return project.output();
  }

  @Test
  void ordersTheReportAndListsLeftovers() {
    run(0, "apply", "- {name: leaver, copy: {dest: ~leaver, content: x}}");
    project.write("old", "");
    assertThat(
            run(
                2,
                "check",
                "- command: echo hello\n- copy: {dest: ~new, content: x}\n- file: {path: ~old, state: absent}",
                "--format",
                "markdown"))
        .containsSubsequence(
            "# plumb check: 1 host would change; 1 leftover",
            "site.yml</code>, inventory <code>localhost,</code>",
            "## Restarts and removals",
            "## Changes\n\n<details open>",
            "## Leftovers",
            "file leaver",
            "## Unknown until applied\n\n<details>",
            "command:\n  cmd: echo hello\nnot run");
  }

  @ParameterizedTest
  @ValueSource(strings = {"markdown", "json", "junit", "html", "github", "gitlab", "sarif"})
  void reportsAnInvalidPlaybook(String format) {
    run(5, "check", "- coppy: {}", "--report", format + "=report");
    assertThat(project.file("report")).content().contains("coppy", "site.yml");
  }

  @Test
  void appliesUnknownTasksWithTheArgumentsThatItShows() {
    assertThat(
            plan(
                "- {command: echo a, register: first}\n- {command: touch ~made, when: first.stdout == 'a'}\n- debug: {var: first}"))
        .contains("cmd: touch made");
    apply(0);
    assertThat(project.file("made")).exists();
  }

  @Test
  void refusesUnknownArgumentsBeforeAnyChange() {
    plan(
        "- {command: touch ~first, register: first}\n- {name: second, command: 'echo ${first.stdout}'}");
    assertThat(apply(6)).contains("Arguments not in the plan", "\"second\"");
    assertThat(project.file("first")).doesNotExist();
  }

  @Test
  void refusesOtherArgumentsBehindAnUnknownCondition() {
    project.variables.put("TEXT", "aaa");
    plan(
        "- {command: echo a, register: first}\n- {copy: {dest: ~made, content: \"${env('TEXT')}\"}, when: first.stdout == 'a'}");
    project.variables.put("TEXT", "bbb");
    apply(6);
    assertThat(project.file("made")).doesNotExist();
  }

  @Test
  void hidesDeclaredSecrets() {
    assertThat(
            plan(
                "- {command: echo hunter22, no_log: true}\n- {command: echo hunter44, diff: false}\n- {command: 'echo ${db_password}', vars: {db_password: hunter33}}"))
        .doesNotContain("hunter");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "${['a']?map(x -> same(first.stdout))?join('')}",
        "${same(['a']?filter(x -> x == first.stdout))?size}",
        "<@show x=first.stdout/>"
      })
  void defersAnArgumentThatIsUnknown(String use) {
    project.write(
        "text.ftl", "<#function same x><#return x></#function><#macro show x>${x}</#macro>" + use);
    String tasks = "- {command: echo a, register: first}\n- template: {src: text.ftl, dest: ~text}";
    assertThat(run(2, "check", tasks)).contains("unknown=2");
    run(0, "apply", tasks);
  }

  @Test
  void warnsOnlyOfRandomValuesWithoutASeed() {
    String play =
        "- {hosts: all, tasks: [{name: job, cron: {name: job, minute: \"${%s}\", job: /bin/true}}]}";
    project.plumb(
        "lint", project.write("site.yml", play.formatted("random(60, 0, 1, inventory_hostname)")));
    assertThat(project.output()).doesNotContain("unstable-template");
    project.plumb("lint", project.write("site.yml", play.formatted("random([1, 2, 3, 4])")));
    assertThat(project.output()).contains("unstable-template");
  }

  @Test
  void readsTheSettingsAfterTheFirstLineOfGitLabsRecipe() throws IOException {
    project.write("plumb.yml", "inventory: one,");
    String site = project.write("site.yml", "- {hosts: all, tasks: []}");
    Project shell = new Project(project.file(""));
    shell.launcher.addAll(List.of("sh", "-ec"));
    shell.plumb("chmod -R a+w .");
    assertThat(project.plumb("check", site, "--list-hosts")).isEqualTo(5);
    shell.plumb(
        Files.readAllLines(Path.of("docs/ci/gitlab.yml")).stream()
            .filter(line -> line.startsWith("    - "))
            .findFirst()
            .orElseThrow()
            .substring(6));
    assertThat(project.plumb("check", site, "--list-hosts")).as(project::output).isZero();
  }

  @Test
  void trustsTheOwnFilesOfAUserWithoutAName() throws IOException {
    Needs.root();
    project.write("plumb.yml", "inventory: one,");
    project.write("site.yml", "- {hosts: all, tasks: []}");
    Files.setAttribute(project.file("plumb.yml"), "unix:uid", 54_321);
    // The capability lets it read the classes, wherever they are.
    project.launcher.addAll(
        List.of(
            "setpriv",
            "--reuid=54321",
            "--inh-caps=+dac_read_search",
            "--ambient-caps=+dac_read_search",
            "--securebits=+no_setuid_fixup",
            System.getProperty("java.home") + "/bin/java",
            "-XX:-UsePerfData",
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName()));
    assertThat(project.plumb("check", "site.yml", "--list-hosts")).as(project::output).isZero();
  }

  @Test
  void comparesTheRequirementsThatAFileIncludes() {
    assumeTrue(project.run("apply", "- command: pip3 --version") == 0, "pip3 is not installed");
    project.write("all.txt", "-r parts/base.txt # shared\r\n");
    project.write("parts/base.txt", "pip");
    String task = "- pip: {requirements: ~all.txt}";
    run(0, "check", task);
    project.write("new.txt", "pip>=999");
    assertThat(run(2, "check", "- copy: {dest: ~parts/base.txt, src: new.txt}\n" + task))
        .contains("ok=0");
  }

  @Test
  void showsTheArgumentsOfEachChange() {
    assertThat(
            plan(
                "- {command: install -d -m 0777 ~data, args: {creates: ~data}}\n- copy: {dest: ~new, content: once, mode: '0666'}"))
        .contains("cmd: install -d -m 0777 data", "mode: 0666")
        .doesNotContain("content: once");
  }

  @Test
  void leavesCredentialsOutOfTheArguments() {
    assertThat(
            plan(
                "- get_url: {url: 'http://127.0.0.1:1/a', dest: ~a, headers: {Job: walrus}}\n- {command: 'mount -o user=a,password=walrus', args: {creates: ~b}}"))
        .contains("headers: [Job]", "user=a,password=********")
        .doesNotContain("walrus");
  }

  @Test
  void keepsTheNameOfATaskAsText() {
    assertThat(
            run(
                2,
                "check",
                "- {name: __init__.py, set_fact: {seen: true}, changed_when: true}",
                "--format",
                "markdown"))
        .contains("\n<p><b>localhost</b> changed: __init__.py");
  }

  @Test
  void appliesOnlyWhatOtherPlansHaveShown() throws IOException {
    String files =
        "- {name: files, copy: {dest: '~${item}', content: %s}, loop: [%s]}\n- command: 'true'";
    String[] apply = {
      "apply",
      "--plan",
      project.path("plan"),
      "--allow-declared",
      "--reviewed",
      project.path("reviewed")
    };
    plan(files.formatted("x", "a"));
    assertThat(project.plumb(apply)).isEqualTo(6);
    Files.move(project.file("plan"), Files.createDirectory(project.file("reviewed")).resolve("1"));
    plan(files.formatted("x", "b"));
    Files.move(project.file("plan"), project.file("reviewed/2"));
    plan(files.formatted("y", "a, b"));
    project.write(
        "reviewed/forged", Files.readString(project.file("plan")).replaceFirst("\"id\":\"", "$0x"));
    assertThat(project.plumb(apply)).isEqualTo(6);
    assertThat(project.output())
        .contains("Changes not reviewed", "(item a)", "forged does not count");
    assertThat(project.file("a")).doesNotExist();
    plan(files.formatted("x", "a, b"));
    assertThat(project.plumb(apply)).as(project::output).isZero();
    assertThat(project.file("b")).hasContent("x");
  }
}
