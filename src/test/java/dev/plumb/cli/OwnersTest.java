package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pending handlers, saved states and records of several inventories and playbooks on one host. */
@Tag("slow")
class OwnersTest extends TeamFixture {

  private static final String FIRST_RUN = "\\d{8}-\\d{6}-\\d{3}";

  OwnersTest(@TempDir Path top) {
    super(top);
    at.write(
        "roles/app/tasks/main.yml",
        onHost(
            """
            - {name: settings, copy: {dest: '~${app}.conf', content: '${workers!2}'}, notify: restart}
            - {name: migrate, command: 'test ! -e ~${app}.down', changed_when: false}
            """));
    at.write(
        "roles/app/handlers/main.yml",
        onHost("- {name: restart, command: '~../appctl restart ${app}'}"));
    sh(
        "printf '#!/bin/sh\\ncat ~$2.conf >>~$2.starts' >~../appctl; chmod +x ~../appctl; ln ~../appctl ~../newctl");
    at.write("site.yml", "- {hosts: all, roles: [app]}");
    at.write("plumb.yml", "keep_undo: 5\ninventory: " + at.path("hosts") + "\n");
    at.write("hosts", "one app=blog\n");
    at.write("shop.ini", "one app=shop\n");
    at.write("common.ini", "[all:vars]\n");
    at.write("blog.ini", "one app=blog\n");
    commit();
  }

  /** Returns the number of workers at each start of both applications. */
  private String starts() throws IOException {
    return "shop "
        + Files.readString(top.resolve("h/shop.starts"))
        + ", blog "
        + Files.readString(top.resolve("h/blog.starts"));
  }

  /** Inventories are relative to the directory of the process, so each clone names its own. */
  private Project colleague() {
    Project bob = cloned("");
    bob.write("plumb.yml", "keep_undo: 5\ninventory: " + bob.path("hosts") + "\n");
    return bob;
  }

  private void leavePending(String command) {
    sh("touch ~shop.down");
    plumb(3, command + " --no-safe");
    sh("rm ~shop.down");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true | site.yml -i shop.ini | site.yml
              true | site.yml -i common.ini -i shop.ini | site.yml -i common.ini -i blog.ini
          echo two app=shop >>hosts | site.yml -l two | site.yml -l one
          for a in shop blog; do echo "- {hosts: all, vars: {app: $a}, roles: [app]}" >$a.yml; done | shop.yml | blog.yml
          for a in shop blog; do echo "- {import_playbook: site.yml, vars: {app: $a}}" >$a.yml; done | shop.yml | blog.yml
          """)
  void runsAPendingHandlerOnlyForItsOwner(String layout, String shop, String blog)
      throws IOException {
    sh(layout);
    plumb(0, "apply " + shop);
    plumb(0, "apply " + blog);
    leavePending("apply " + shop + " -e workers=4");
    assertThat(plumb(0, "apply " + blog)).doesNotContain("Warning");
    plumb(0, "apply " + shop + " -e workers=4");
    assertThat(starts()).isEqualTo("shop 24, blog 2");
  }

  @Test
  void keepsTheHandlersOfTwoPlaysApartInAnApplyAndItsUndo() throws IOException {
    String plays =
        "- {hosts: all, vars: {app: blog}, roles: [app]}\n- {hosts: all, vars: {app: shop%s}, roles: [app]}";
    at.write("site.yml", plays.formatted(""));
    plumb(0, "apply site.yml");
    at.write("site.yml", plays.formatted(", workers: 4"));
    leavePending("apply site.yml");
    at.write("site.yml", plays.formatted(", workers: 4, edited: true"));
    plumb(0, "apply site.yml");
    assertThat(starts()).isEqualTo("shop 24, blog 2");
    plumb(0, "undo last");
    assertThat(starts()).isEqualTo("shop 242, blog 2");
  }

  @Test
  void handsAPendingHandlerToARenamedInventory() throws IOException {
    plumb(0, "apply site.yml");
    leavePending("apply site.yml -i shop.ini");
    sh("mv shop.ini store.ini");
    assertThat(plumb(0, "apply site.yml")).contains("Handler pending for another run");
    plumb(0, "apply site.yml -i store.ini");
    assertThat(starts()).isEqualTo("shop 2, blog 2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          - {hosts: all, roles: [app], tasks: [{include_tasks: "${'more'}.yml"}]} | s/appctl/newctl/
          - {hosts: all, name: renamed, roles: [app]} | s/appctl/newctl/
          - {hosts: all, roles: [app]} | s/command/shell/
          """)
  void warnsOfAPendingHandlerThatIsGone(String play, String edit) {
    leavePending("apply site.yml -i shop.ini");
    at.write("site.yml", play);
    at.write("more.yml", "- debug:");
    sh(
        "sed -i s/restart/bounce/ roles/app/*/main.yml; sed -i "
            + edit
            + " roles/app/handlers/main.yml");

    assertThat(plumb(0, "apply site.yml -i shop.ini"))
        .containsOnlyOnce("Pending handler is gone")
        .doesNotContain("bounce");
  }

  @Test
  void namesTheFailedRunOfARetryThatHasChangedMore() throws IOException {
    at.write(
        "site.yml",
        onHost(
            "- {hosts: all, roles: [app], tasks: [{copy: {dest: '~${app}.last', content: '${workers!2}'}}]}"));
    plumb(0, "apply site.yml");
    plumb(0, "apply site.yml -i shop.ini");
    leavePending("apply site.yml -i shop.ini -e workers=4");
    plumb(0, "apply site.yml -e workers=3");
    plumb(0, "apply site.yml -i shop.ini -e workers=4");
    assertThat(plumb(0, "undo last -i " + at.path("hosts"))).doesNotContain("Warning");

    String out = plumb(0, "undo last -i shop.ini");

    assertThat(out).containsOnlyOnce("plumb undo ");
    assertThat(plumb(0, "undo -i shop.ini " + out.replaceFirst("(?s).*plumb undo (\\S+).*", "$1")))
        .doesNotContain("Warning");
    assertThat(starts()).isEqualTo("shop 242, blog 232");
  }

  @ParameterizedTest
  @CsvSource({"people.yml site.yml, site.yml", "site.yml, people.yml site.yml"})
  void prunesWhatAPlaybookHasMadeBesideAnother(String then, String now) {
    at.write("people.yml", play("all", "key"));
    declare("a", "b");
    plumb(0, "apply " + then);
    declare("a");

    assertThat(plumb(0, "apply --prune " + now)).doesNotContain("stays");

    assertThat(files()).containsExactlyInAnyOrder("a", "key");
  }

  @Test
  void handsAPendingHandlerToARenamedOneAndWarnsIfNoneDoesTheSame() throws IOException {
    plumb(0, "apply site.yml");
    leavePending("apply site.yml -i shop.ini");
    sh(
        "sed -i s/restart/bounce/ roles/app/*/main.yml; sed -i s/appctl/newctl/ roles/app/handlers/main.yml");
    assertThat(plumb(0, "apply site.yml -i shop.ini"))
        .contains("Pending handler is gone", "restart");

    sh("sed -i s/newctl/appctl/ roles/app/handlers/main.yml");
    assertThat(plumb(0, "apply site.yml")).doesNotContain("bounce", "Warning");
    plumb(0, "apply site.yml -i shop.ini");

    assertThat(starts()).isEqualTo("shop 2, blog 2");
    plumb(0, "check site.yml -i shop.ini");
  }

  @Test
  void runsAHandlerThatAReleaseHasLeftPending() throws IOException {
    plumb(0, "apply site.yml");
    sh(
        "cp "
            + Path.of("src/test/resources/released/0.4.0/handlers").toAbsolutePath()
            + "/* "
            + STATE
            + "/handlers/");
    plumb(0, "apply site.yml");
    plumb(0, "apply site.yml");
    assertThat(top.resolve("h/blog.starts")).hasContent("22");
  }

  @Test
  void removesTheFileThatAccompaniesAMarkerOfARelease() throws IOException {
    plumb(0, "apply site.yml");
    leavePending("apply site.yml -i shop.ini");
    String companion = STATE + "/handlers/restart.df3bfff4e417";
    sh("test ! -e " + companion + " && printf ' owned' >" + companion);
    plumb(0, "apply site.yml");
    plumb(0, "apply site.yml -i shop.ini");
    sh("test ! -e " + companion);
    assertThat(starts()).isEqualTo("shop 2, blog 2");
  }

  /** Ann has applied the blog, and Bob the shop twice. */
  private void deployAsColleague(String options) {
    plumb(0, "apply site.yml -e workers=3");
    Project ann = at;
    at = colleague();
    plumb(0, "apply site.yml " + options);
    plumb(0, "apply site.yml -e workers=4 " + options);
    at = ann;
  }

  @ParameterizedTest
  @ValueSource(strings = {"-i shop.ini", "-e app=shop", "-i shop.ini -i common.ini"})
  void undoesAColleaguesRunWithItsInventoryAndVariables(String options) throws IOException {
    deployAsColleague(options);
    plumb(0, "undo last");
    assertThat(starts()).isEqualTo("shop 242, blog 3");
  }

  @Test
  void refusesAnUndoWithAnotherInventoryOrWithoutASecret() throws IOException {
    at.write(
        "roles/app/handlers/main.yml",
        onHost(
            "- {name: restart, command: '~../appctl restart ${app}', environment: {TOKEN: '${api_token!}'}}"));
    commit();
    deployAsColleague("-i shop.ini -e api_token=Wq7value");
    String id =
        Pattern.compile(FIRST_RUN)
            .matcher(plumb(0, "undo --list"))
            .results()
            .findFirst()
            .orElseThrow()
            .group();
    assertThat(plumb(6, "undo " + id + " -i " + at.path("hosts")))
        .contains("The run had the inventory shop.ini");
    assertThat(plumb(6, "undo last")).contains("Variable missing", "api_token");
    assertThat(top.resolve("h/shop.conf")).hasContent("4");
    sh("! grep -r Wq7value " + STATE + "/undo/*/owner");
    plumb(0, "undo last -e api_token=Wq7value");
    assertThat(starts()).isEqualTo("shop 242, blog 3");
  }

  @Test
  void findsTheInventoryOfAnOlderPlumbsRunInTheRecord() {
    deployAsColleague("-i shop.ini");
    sh("rm " + STATE + "/undo/*/owner");
    assertThat(plumb(6, "undo last")).contains("The run had the inventory shop.ini");
    plumb(0, "undo last -i shop.ini");
    assertThat(top.resolve("h/shop.starts")).hasContent("242");
  }

  @Test
  void logsInWithTheVariablesBesideThePlaybook() {
    at.write("hosts", "one app=blog ansible_host=127.0.0.1 ansible_port=1\n");
    at.write("host_vars/one.yml", "ansible_connection: local");
    commit();
    plumb(0, "apply site.yml");
    plumb(0, "apply site.yml -e workers=4");
    String id =
        Pattern.compile(FIRST_RUN)
            .matcher(plumb(0, "undo --list"))
            .results()
            .findFirst()
            .orElseThrow()
            .group();
    at = colleague();
    assertThat(at.plumb("undo", id)).as(at::output).isZero();
    assertThat(top.resolve("h/blog.starts")).hasContent("242");
  }

  @Test
  void undoesTheLastRunWhileAnotherHostIsDown() {
    plumb(0, "apply site.yml");
    plumb(0, "apply site.yml -e workers=4");
    sh(
        "rm -r .plumb; echo two ansible_connection=ssh ansible_host=127.0.0.1 ansible_port=1 >>hosts");
    assertThat(plumb(0, "undo last")).contains("do not answer: two");
    assertThat(top.resolve("h/blog.starts")).hasContent("242");
  }

  @Test
  void refusesTheLastRunWhileOneOfItsHostsIsDown() {
    sh("echo two app=shop >>hosts");
    plumb(0, "apply site.yml");
    at.write(
        "hosts",
        "one app=blog\ntwo ansible_connection=ssh ansible_host=127.0.0.1 ansible_port=1\n");
    assertThat(plumb(4, "undo last")).contains("nothing was undone");
  }

  @Test
  void listsTheRunsOfItsProjectWithTheirChanges() {
    Project other = new Project(top.resolve("other"));
    assertThat(
            other.plumb(
                "apply",
                other.write("else.yml", play("all", "foreign")),
                "-i",
                "one,",
                "-c",
                "local",
                "--keep-undo",
                "2"))
        .isZero();
    apply("a", "b");
    apply("a");
    prune();
    assertThat(plumb(0, "undo --list"))
        .contains(
            "the prune with hosts changed ~b\n",
            "the apply with hosts changed ~a, ~b\n",
            "Runs of other projects")
        .doesNotContain("else.yml");
  }

  @Test
  void keepsAThingUntilTheLastInventoryDropsIt() {
    String task = "{copy: {dest: '~${item}', content: x}, loop: '${names}'}";
    at.write("hosts", "one names=\"['blog','shared']\"");
    at.write("shop.ini", "two names=\"['shop']\"\none names=\"['shared']\"");
    declare(task);
    plumb(0, "apply site.yml -i shop.ini");
    assertThat(plumb(0, "apply site.yml")).doesNotContain("leftover");
    at.write("hosts", "one names=\"['blog']\"");
    assertThat(apply(task) + prune()).doesNotContain("leftover");
    at.write("shop.ini", "two names=\"['shop']\"\none names=[]");
    plumb(0, "prune site.yml -y -i shop.ini");
    assertThat(files()).containsExactlyInAnyOrder("blog", "shop");
  }

  @Test
  void keepsTheThingsOfAnInventoryThatWasRenamed() {
    plumb(0, "apply site.yml -i shop.ini");
    plumb(0, "apply site.yml");
    sh("mv shop.ini store.ini");
    commit();
    assertThat(prune()).contains("with the inventory shop.ini, which this checkout lacks");
    assertThat(files()).contains("shop.conf");
    plumb(0, "apply site.yml -i store.ini");
    assertThat(prune()).doesNotContain("leftover");
  }

  @Test
  void namesAccessFirstAndCountsAThingOnce() {
    at.write("hosts", "one\n");
    String[] directories = {
      "file: {path: ~x, state: directory}", "file: {path: ~y, state: directory}"
    };
    apply(
        "a",
        "b",
        "lineinfile: {path: ~authorized_keys, line: key of bob, create: true}",
        "lineinfile: {path: ~authorized_keys, line: key of ann}",
        directories[0],
        directories[1]);
    at.write("hosts", "one\ntwo\n");
    plumb(0, "apply site.yml");
    sh("touch ~x/data ~y/data");
    declare("a", "lineinfile: {path: ~authorized_keys, line: key of ann}");
    at.write("hosts", "one\n");
    plumb(0, "record site.yml --drop two");
    assertThat(plumb(0, "apply site.yml"))
        .contains(
            "4 leftovers are", "still grants access on one: line key of bob in ~authorized_keys");
    assertThat(plumb(2, "check site.yml"))
        .containsSubsequence("key of bob", "file ~b", "2 more stay, and need no decision")
        .doesNotContain("~x");
    assertThat(plumb(2, "check site.yml -v")).contains("~x (stays: it has other content");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "file: {path: '~r${n?number - 1}', state: absent}",
        "command: 'rm -rf ~r${n?number - 1}'"
      })
  void forgetsWhatItHasDeleted(String deletion) {
    at.write("files/app/program", "x");
    declare("copy: {src: app/, dest: '~r${n}/'}", deletion);
    plumb(0, "apply site.yml -e n=1");
    plumb(0, "apply site.yml -e n=2");
    assertThat(plumb(0, "record site.yml -e n=2")).contains("~r2/program").doesNotContain("~r1");
  }

  @Test
  void undoesThirtyFilesInAFewRoundTrips() {
    apply(
        "{copy: {dest: '~f${item}', content: x}, loop: %s}"
            .formatted(IntStream.range(0, 30).boxed().toList()));
    assertThat(plumb(0, "undo last -vv").lines().filter(line -> line.contains("] round trip, ")))
        .hasSizeBetween(1, 15);
    assertThat(files()).isEmpty();
  }

  @Test
  void takesThePlaybookOfAColleaguesRunAndNoVariableOfItsOwn() {
    Project bob = colleague();
    plumb(0, "apply site.yml -i shop.ini");
    plumb(0, "apply site.yml -i shop.ini -e workers=4");
    at = bob;
    at.write(
        "db.yml",
        play("all", "db") + onHost("  handlers: [{name: restart, command: touch ~wrong}]\n"));
    plumb(0, "undo last");
    assertThat(top.resolve("h/shop.starts")).hasContent("242");

    plumb(0, "apply db.yml -e app=a;b");
    at = new Project(top.resolve("ann"));
    plumb(0, "apply site.yml -e app=a%b");
    at = bob;
    assertThat(plumb(6, "undo last")).contains("Variable missing");
  }

  @Test
  void keepsAndSelectsTheRunsOfEachInventory() {
    at.write("shop.ini", "one app=shop\ntwo app=shop\n");
    plumb(0, "apply site.yml -i shop.ini --limit one");
    assertThat(plumb(6, "undo last -i blog.ini")).contains("no run of this inventory");
    plumb(0, "apply site.yml -i blog.ini");
    plumb(0, "apply site.yml -i blog.ini -e workers=3");
    plumb(0, "apply site.yml -i shop.ini --keep-undo 1 -e workers=4");
    plumb(0, "undo last -i blog.ini");
    assertThat(top.resolve("h/blog.starts")).hasContent("232");
  }

  @Test
  void prunesAKeyOfBothInventoriesAfterARenameOfThePlaybook() {
    String keys =
        "{lineinfile: {path: ~authorized_keys, line: '${item}', create: true}, loop: [%s]}";
    apply(keys.formatted("ann, bob"));
    plumb(0, "apply site.yml -i shop.ini");
    sh("rm site.yml");
    for (String people : List.of("ann, bob", "ann")) {
      at.write("main.yml", play("all", keys.formatted(people)));
      commit();
      plumb(0, "apply main.yml");
      plumb(0, "apply main.yml -i shop.ini");
    }
    plumb(0, "prune main.yml -y");
    assertThat(top.resolve("h/authorized_keys")).hasContent("ann");
  }

  @Test
  void listsWhatBothInventoriesHaveLeftUnderAFormerNameOfTheHost() {
    apply("a", "b");
    plumb(0, "apply site.yml -i shop.ini");
    sh("sed -i s/^one/two/ hosts shop.ini");
    apply("a");
    plumb(0, "apply site.yml -i shop.ini");

    assertThat(prune()).contains("file ~b", "see plumb record");
    assertThat(files()).contains("b");
  }

  @Test
  void adoptsNothingOfARenamedInventoryByItsPlaybook() {
    plumb(0, "apply site.yml");
    plumb(0, "apply site.yml -i shop.ini");
    sh("mv site.yml main.yml; mv shop.ini store.ini");
    commit();
    plumb(0, "apply main.yml");
    plumb(5, "record main.yml --adopt=site.yml");
    plumb(0, "prune main.yml -y");
    assertThat(files()).contains("shop.conf");
  }

  @Test
  void callsNoEarlierRunOfAnotherProjectTheLatest() {
    sh("git remote set-url origin git@git.invalid:other");
    plumb(0, "apply site.yml -i blog.ini");
    sh("rm -rf .git .plumb; git init -q; git remote add origin git@git.invalid:own; touch own");
    commit();
    plumb(0, "apply site.yml -i shop.ini");

    assertThat(plumb(5, "undo last -i blog.ini"))
        .contains("The latest run of this inventory is from another project.");
  }
}
