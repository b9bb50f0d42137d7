package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A task whose file gets another name. {@code PruneLabTest} has units and nginx. */
@Tag("slow")
class RenameTest extends TeamFixture {

  /** It fails for two files, as a server does for two sites of one name. */
  private static final String RELOAD = "shell: 'test $(ls ~d | wc -l) -le 1 && ls ~d >>~loaded'";

  /** Its validator passes in a check, where nothing has written ~began. */
  private static final String REJECTED =
      "{name: site, copy: {dest: ~d/store, content: x, validate: \"sh -c 'test ! -e ~began' %s\"}, notify: reload}";

  private static final String BEGIN = "{command: touch ~began, changed_when: false}";

  RenameTest(@TempDir Path top) {
    super(top);
    sh("mkdir ~d");
  }

  private static String site(String name) {
    return "{name: site, copy: {dest: ~d/%s, content: x}, notify: reload}".formatted(name);
  }

  private static String sites(String names) {
    return "{name: sites, copy: {dest: '~d/${item}', content: x}, loop: [%s], notify: reload}"
        .formatted(names);
  }

  @Override
  String play(String hosts, String... tasks) {
    return super.play(hosts, tasks) + onHost("  handlers: [{name: reload, " + RELOAD + "}]\n");
  }

  private String[] entries() {
    return top.resolve("h/d").toFile().list();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --safe", " --no-lookahead"})
  void removesTheFormerFileAfterACollisionAndUndoesBoth(String options) {
    apply("a", site("shop"));
    declare("b", site("store"));

    plumb(0, "apply site.yml --prune --forget ~a" + options);
    assertThat(top.resolve("h/loaded")).hasContent("shop\nstore");
    assertThat(plumb(0, "check site.yml")).doesNotContain("leftover");

    plumb(0, "undo last");
    assertThat(entries()).containsExactly("shop");
    plumb(0, "apply site.yml --prune");
    assertThat(entries()).containsExactly("store");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void namesTheFormerFileAndACommandThatWorksAfterAFailure(boolean loops) {
    apply(loops ? sites("shop") : site("shop"));
    declare(loops ? sites("store") : site("store"));

    assertThat(plumb(3, "apply site.yml"))
        .contains("no longer declares ~d/shop", "plumb apply site.yml --connection local --prune");

    plumb(0, "apply site.yml --prune");
    assertThat(entries()).containsExactly("store");
  }

  @Test
  void removesALinkWithItsFile() {
    String link = "{name: link, file: {src: ~%s, dest: ~d/%<s, state: link}, notify: reload}";
    String file = "{name: file, copy: {dest: ~%s, content: x}, notify: reload}";
    apply(file.formatted("shop"), link.formatted("shop"));
    declare(file.formatted("store"), link.formatted("store"));

    plumb(0, "apply site.yml --prune");

    assertThat(files()).containsExactlyInAnyOrder("d", "loaded", "store");
    assertThat(top.resolve("h/loaded")).hasContent("shop\nstore");
  }

  @Test
  void leavesWhatNothingReplacesUntilTheEnd() {
    String kept = "{name: jobs, copy: {dest: '~${item}', content: x}, loop: [%s], notify: reload}";
    String release = "{name: release, file: {path: ~%s, state: directory}, notify: reload}";
    apply(site("shop"), kept.formatted("a, b"), release.formatted("v1"));
    declare(site("shop"), kept.formatted("a"), release.formatted("v2"), "shell: 'ls ~ >>~v2/list'");

    plumb(0, "apply site.yml --prune");

    assertThat(top.resolve("h/v2/list")).content().contains("b\n", "v1\n");
    assertThat(files()).doesNotContain("b", "v1");
  }

  @Test
  void keepsAFormerFileThatAnotherTaskOrPlaybookDeclares() {
    apply(site("shop"));
    at.write("other.yml", play("all", "{copy: {dest: ~d/shop, content: x}}"));
    declare(site("store"));

    plumb(3, "apply site.yml --prune --no-safe");

    assertThat(entries()).containsExactlyInAnyOrder("shop", "store");
  }

  @Test
  void bringsTheFormerFileBackIfItsSuccessorFails() {
    sh("sed -i /keep_undo/s/2/0/ plumb.yml");
    apply(site("shop"));
    declare(BEGIN, REJECTED);

    plumb(3, "apply site.yml --prune");
    assertThat(entries()).containsExactly("shop");

    assertThat(plumb(3, "apply site.yml --prune --no-safe")).contains("Leftover restored");
    assertThat(entries()).containsExactly("shop");
    assertThat(top.resolve("h/loaded")).hasContent("shop");

    declare(site("store"));
    plumb(0, "apply site.yml --prune");
    assertThat(entries()).containsExactly("store");
  }

  @Test
  void bringsBackNothingButTheFormerFile() {
    apply(site("shop"));
    declare("before", BEGIN, REJECTED);

    plumb(3, "apply site.yml --prune --no-safe");

    assertThat(entries()).containsExactly("shop");
    assertThat(files()).contains("before");
    plumb(0, "undo last");
    assertThat(entries()).containsExactly("shop");
    assertThat(files()).doesNotContain("before");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --safe"})
  void bringsTheFormerFileBackOnAHostThatAnothersFailureStops(String options) {
    at.write("hosts", "one\ntwo\n");
    sh("mkdir ~one ~two");
    String site =
        """
        - hosts: all
          any_errors_fatal: true
          handlers: [{name: noted, command: 'true'}]
          tasks:
            - {name: file, copy: {dest: '~${inventory_hostname}/%s', content: x}, notify: noted}
            - {command: '%s', when: inventory_hostname == 'one', changed_when: false}
            - {name: link, file: {src: '~${inventory_hostname}/%1$s', dest: '~d/${inventory_hostname}-%1$s', state: link, force: true}, notify: noted}
        """;
    at.write("site.yml", onHost(site.formatted("shop", "true")));
    plumb(0, "apply site.yml");
    at.write("site.yml", onHost(site.formatted("store", "false")));

    plumb(3, "apply site.yml --prune" + options);

    assertThat(entries()).containsExactlyInAnyOrder("one-shop", "two-shop");
    assertThat(top.resolve("h/d/two-shop")).hasContent("x");
  }

  @Test
  void namesNoLeftoverOfALoopThatHasOnlyLostAnItem() {
    String jobs = "{name: jobs, copy: {dest: '~${item}', content: x}, loop: [%s], notify: reload}";
    apply(jobs.formatted("a, b"));
    declare(jobs.formatted("a"), "command: 'false'");

    assertThat(plumb(3, "apply site.yml")).doesNotContain("may collide");
  }

  @Test
  void checksOnlyOnceBeforeItNamesTheLeftoverOfARejectedFile() {
    String task =
        "{name: site, copy: {dest: ~d/%s, content: x, validate: '%s %%s'}, notify: reload}";
    apply(task.formatted("shop", "true"));
    declare(
        "{shell: 'echo run >>~runs', check_mode: false, changed_when: false}",
        task.formatted("store", "false"));

    assertThat(plumb(3, "apply site.yml --safe")).contains("no longer declares ~d/shop");

    assertThat(top.resolve("h/runs")).hasContent("run");
  }

  @Test
  void showsTheRemovalToTheValidators() {
    String task =
        "{name: site, copy: {dest: ~d/%s, content: x, validate: \"sh -c 'test ! -e ~d/%s' %%s\"}, notify: reload}";
    apply(task.formatted("shop", "store"));
    declare(task.formatted("store", "shop"));

    assertThat(plumb(3, "apply site.yml --safe")).contains("no longer declares ~d/shop");
    plumb(0, "apply site.yml --safe --prune");

    assertThat(entries()).containsExactly("store");
  }

  @Test
  void keepsTheFormerFileIfTheFailureOfTheSuccessorIsIgnored() {
    sh("sed -i /keep_undo/d plumb.yml");
    apply(site("shop"));
    declare(BEGIN, REJECTED.replace("notify: reload", "ignore_errors: true"));

    assertThat(plumb(6, "apply site.yml --prune")).contains("Leftover restored");

    assertThat(entries()).containsExactly("shop");
    assertThat(top.resolve("h/loaded")).hasContent("shop");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --safe"})
  void bringsTheFormerFileBackAfterAnyFailure(String options) {
    apply(site("shop"));
    declare(site("store"), "meta: flush_handlers", "command: touch ~migrated", "command: 'false'");

    assertThat(plumb(3, "apply site.yml --prune" + options)).contains("Leftover restored");

    assertThat(entries()).containsExactly("shop");
    assertThat(top.resolve("h/loaded")).hasContent("shop\nstore\nshop");
  }

  @Test
  void keepsTheFormerFileAsLongAsNothingCollides() {
    String file = "{name: certificate, copy: {dest: ~%s.pem, content: x}, notify: reload}";
    apply(file.formatted("old"));
    declare(file.formatted("new"), "meta: flush_handlers", "command: cp ~old.pem ~seen");

    plumb(0, "apply site.yml --prune");

    assertThat(files()).contains("new.pem", "seen").doesNotContain("old.pem");
  }

  @Test
  void neitherRemovesNorRepeatsAnythingForAFailedCommand() {
    apply(site("shop"));
    declare(site("store"), "shell: 'echo run >>~runs; false'");

    assertThat(plumb(3, "apply site.yml --prune")).doesNotContain("prune (item");

    assertThat(entries()).contains("shop");
    assertThat(top.resolve("h/runs")).hasContent("run");
  }

  @Test
  void repeatsASyntaxTestThatRejectsBothFiles() {
    String test = "{shell: 'test $(ls ~d | wc -l) = 1', changed_when: false}";
    apply(site("shop"), test);
    declare(site("store"), test);

    plumb(0, "apply site.yml --prune --safe");

    assertThat(entries()).containsExactly("store");
    assertThat(top.resolve("h/loaded")).hasContent("shop\nstore");
  }

  @Test
  void keepsTheFileOfARenamedUseOfARoleUntilTheEnd() {
    at.write(
        "roles/app/tasks/main.yml",
        onHost(
            """
            - {shell: 'echo $(ls ~apps) >>~seen', changed_when: false}
            - {name: app, copy: {dest: '~apps/${app}', content: x}, notify: noted}
            """));
    at.write("roles/app/handlers/main.yml", "- {name: noted, command: 'true'}");
    String site = "[{hosts: all, roles: [{role: app, app: blog}, {role: app, app: %s}]}]";
    sh("mkdir ~apps");
    at.write("site.yml", site.formatted("shop"));
    plumb(0, "apply site.yml");
    at.write("site.yml", site.formatted("store"));

    assertThat(plumb(0, "apply site.yml --prune"))
        .containsSubsequence("noted", "prune (item ~apps/shop)");

    assertThat(top.resolve("h/seen")).content().endsWith("blog shop\nblog shop\n");
  }

  @Test
  void keepsTheFileOfADroppedUseOfARoleUntilTheEnd() {
    at.write(
        "roles/app/tasks/main.yml",
        onHost("- {name: app, copy: {dest: '~apps/${app}', content: x}, notify: noted}"));
    at.write("roles/app/handlers/main.yml", "- {name: noted, command: 'true'}");
    String site =
        "[{hosts: all, roles: [{role: app, app: blog}%s], tasks: [shell: 'echo $(ls ~apps) >~seen']}]";
    sh("mkdir ~apps");
    at.write("site.yml", onHost(site.formatted(", {role: app, app: shop}")));
    plumb(0, "apply site.yml");
    at.write("site.yml", onHost(site.formatted("")));

    plumb(0, "apply site.yml --prune");

    assertThat(top.resolve("h/seen")).hasContent("blog shop");
    assertThat(top.resolve("h/apps").toFile().list()).containsExactly("blog");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --safe"})
  void keepsARenameThatHasPassedItsTestBesideAMigration(String options) {
    apply(site("shop"));
    declare(
        "command: touch ~migrated",
        site("store"),
        "meta: flush_handlers",
        "{command: grep store ~loaded, changed_when: false}",
        "command: cp ~mirror ~download");

    assertThat(plumb(3, "apply site.yml --prune" + options)).doesNotContain("Leftover restored");

    assertThat(entries()).containsExactly("store");
  }

  @Test
  void namesAFormerFileThatMayHaveMadeATestFail() {
    apply(site("shop"));
    declare(site("store"), "wait_for: {path: ~page, timeout: 1}");

    assertThat(plumb(3, "apply site.yml --prune")).contains("~d/shop was still on one");
  }

  @Test
  void printsTheUndoIfItCannotTakeARenameBack() {
    apply(site("shop"));
    declare(site("store"), "meta: flush_handlers", "shell: 'touch ~d/other; false'");

    assertThat(plumb(3, "apply site.yml --prune"))
        .containsPattern("take the whole run back:\n +plumb undo [\\d-]+ --partial --limit one\n");
  }
}
