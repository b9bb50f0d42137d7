package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Additions to a directory. {@code TeamLabTest} has those to accounts, groups, keys and crontabs.
 */
@Tag("slow")
class ExclusivePlacesTest extends TeamFixture {

  private static final String SITE = "{name: site, copy: {dest: ~d/site, content: x}}";

  ExclusivePlacesTest(@TempDir Path top) {
    super(top);
    sh("mkdir ~d");
    at.write(
        "group_vars/all.yml", onHost("plumb_exclusive: {directories: [~d], except: ['*/kept*']}"));
  }

  private String[] entries() {
    return top.resolve("h/d").toFile().list();
  }

  @Test
  void reportsRemovesAndRestoresWhatNoTaskDeclares() {
    apply(SITE);
    sh(
        "mkdir -p ~outside ~d/sub/deep ~d/mixed; cd ~d; touch ~outside/file kept mixed/kept; echo a >'-rf x'; echo b >'new\nline'; echo c >sub/deep/file; ln -s ~outside link; touch -d '3 days ago' old");

    assertThat(plumb(2, "check site.yml --drift-only --report prometheus=~metrics"))
        .contains(
            "file ~d/-rf x",
            "file ~d/new\\nline",
            "link ~d/link",
            "directory ~d/sub",
            "3 days old -> absent (drift)",
            "except: [")
        .doesNotContain("kept", "mixed", "outside", "d/site");
    assertThat(top.resolve("h/metrics")).content().contains("undeclared");
    assertThat(plumb(0, "apply site.yml")).contains("7 things are undeclared");

    assertThat(plumb(0, "apply site.yml --prune --format json"))
        .containsOnlyOnce("\"exit_status\"");
    assertThat(entries()).containsExactlyInAnyOrder("site", "kept", "mixed");
    assertThat(top.resolve("h/outside/file")).exists();
    plumb(0, "check site.yml");

    plumb(0, "undo last");
    assertThat(top.resolve("h/d/new\nline")).hasContent("b");
    assertThat(top.resolve("h/d/sub/deep/file")).hasContent("c");
    assertThat(top.resolve("h/d/link")).isSymbolicLink();
  }

  @Test
  void tellsAnAdditionFromTheEntriesOfAnArchive() {
    sh(
        "mkdir -p ~tree/d/sub; touch ~tree/d/site ~tree/d/sub/file; tar -C ~tree -cf ~tree.tar ./d/site ./d/sub/file");
    apply("unarchive: {src: ~tree.tar, dest: ~., remote_src: true}");
    sh("touch ~d/hand ~d/sub/hand");

    assertThat(plumb(2, "check site.yml"))
        .contains("file ~d/hand", "file ~d/sub/hand")
        .doesNotContain("d/site", "sub/file", "stays");
    plumb(0, "apply site.yml --prune");

    assertThat(entries()).containsExactlyInAnyOrder("site", "sub");
    plumb(0, "check site.yml");
  }

  @Test
  void isUnknownWhereATaskWritesTheWholePlaceWithoutAList() {
    sh("mkdir ~tree; touch ~tree/site; tar -C ~tree -cf ~tree.tar site");
    apply("unarchive: {src: ~tree.tar, dest: ~d, remote_src: true, creates: ~d/site}");
    plumb(0, "check site.yml");
    sh("touch ~d/hand");

    assertThat(plumb(2, "check site.yml")).contains("1 host unknown", "without naming its files");
    plumb(0, "prune site.yml -y");
    assertThat(entries()).contains("hand");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[{command: mktemp, register: made}, {copy: {dest: '${made.stdout}', content: x}}]",
        "[{command: echo x, register: made}, {include_tasks: '${made.stdout}.yml'}]",
        "[{copy: {dest: ~d/hand, content: x}, when: false}]",
        "[{unarchive: {src: ~tree.tar, dest: ~d, remote_src: true, creates: ~d/site}}]",
        "[{nothing: {}}]"
      })
  void isNotInSyncWithAnAdditionThatAnotherPlaybookOnlyMayDeclare(String tasks) {
    apply(SITE);
    at.write("deploy.yml", onHost("- {hosts: all, tasks: " + tasks + "}\n"));
    plumb(0, "check site.yml");
    sh("touch ~d/hand");

    assertThat(plumb(2, "check site.yml")).contains("1 host unknown", "~d/hand: ", "deploy.yml");
  }

  @Test
  void findsAnAdditionAlthoughAnotherPlaybookWritesAnotherNameSomewhere() {
    apply(SITE);
    at.write(
        "deploy.yml",
        """
        - hosts: all
          tasks:
            - {command: mktemp -d, register: made}
            - copy: {dest: "${made.stdout}/app.tgz", content: x}
        """);
    sh("touch ~d/hand");

    assertThat(plumb(2, "check site.yml")).contains("(drift)");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "copy: {src: tree/, dest: ~d/}",
        "copy: {src: tree/made, dest: ~d}",
        "lineinfile: {path: ~d/made, line: x, create: true}",
        "command: {cmd: touch ~d/made, creates: ~d/made}",
        "unarchive: {src: tree.tar, dest: ~d}",
        "{copy: {dest: ~d/made, content: x, backup: true}}",
        "{block: [{stat: {path: ~d/made}, register: st}, {copy: {dest: ~d/made, content: x}, when: '!st.stat.exists'}]}"
      })
  void takesWhatAnyModuleKeepsForDeclared(String task) {
    at.write("files/tree/made", "x");
    sh("tar -C files/tree -cf files/tree.tar made; echo former >~d/made");

    apply(task);

    assertThat(plumb(0, "check site.yml")).doesNotContain("ndeclared");
  }

  @Test
  void claimsNothingThatTheRestOfTheProjectMayDeclare() {
    at.write("other.yml", play("all", "{copy: {dest: ~d/other, content: x}}"));
    at.write("shop.ini", "one stage=shop\n");
    sh("printf x >~d/other; printf x >~d/shop");
    apply("copy: {dest: '~d/${stage!\"blog\"}', content: x}");
    plumb(0, "apply site.yml -i shop.ini");
    assertThat(plumb(0, "check site.yml")).doesNotContain("ndeclared");

    sh("touch ~d/added");
    plumb(0, "check site.yml --tags tagged");
    plumb(5, "apply site.yml --tags tagged --prune");
    at.write(
        "site.yml",
        play(
            "all",
            "{command: echo added, register: name}",
            "copy: {dest: '~d/${name.stdout}', content: ''}"));
    assertThat(plumb(2, "check site.yml")).contains("may declare it").doesNotContain("(drift)");
    plumb(0, "prune site.yml -y");
    assertThat(entries()).contains("added", "other", "shop");
  }

  @Test
  void keepsWhatANewerCommitDeclaresAlthoughItExistedBefore() {
    sh("printf x >~d/old");
    apply(SITE);
    Project behind = cloned("");
    apply(SITE, "copy: {dest: ~d/old, content: x}");

    at = behind;
    assertThat(plumb(0, "apply site.yml --prune")).contains("this clone lacks its commit");

    assertThat(entries()).contains("old");
  }

  @Test
  void restoresWhatATaskNeedsAndRunsTheHandlersOfTheDirectory() {
    at.write(
        "site.yml",
        play(
                "all",
                "{copy: {dest: ~d/site, content: x}, notify: reload}",
                "{shell: 'cd ~d; test -e needed', changed_when: false, check_mode: false}")
            + onHost("  handlers: [{name: reload, shell: 'ls ~d >~seen'}]\n"));
    sh("touch ~d/needed ~d/added");

    assertThat(plumb(0, "apply site.yml --prune")).contains("Leftover restored");

    assertThat(top.resolve("h/seen")).hasContent("needed\nsite");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{directories: [/etc/]}",
        "{directories: [/]}",
        "{directories: [/var/lib/docker/volumes]}",
        "{directories: [etc]}",
        "{directory: [/srv/x]}",
        "[/srv/x]"
      })
  void refusesAnInvalidVariableBeforeItConnects(String value) {
    at.write("group_vars/all.yml", "plumb_exclusive: " + value);
    declare("a");

    assertThat(plumb(5, "apply site.yml")).contains("Invalid variable", "group_vars/all.yml:1");

    assertThat(files()).containsExactly("d");
  }

  @Test
  void followsNoLinkInPlaceOfTheDirectory() {
    sh("mv ~d ~real; ln -s real ~d; touch ~real/file");
    apply("a");

    assertThat(plumb(2, "check site.yml")).contains("symbolic link");
    plumb(6, "prune site.yml -y");

    assertThat(top.resolve("h/real/file")).exists();
  }

  @Test
  void costsNoRoundTripOnAHostInSync() {
    apply(SITE);
    long with = roundTrips();
    sh("rm -r group_vars");

    assertThat(with).isEqualTo(roundTrips()).isPositive();
  }

  private long roundTrips() {
    return plumb(0, "check site.yml -vv --keep-runs 0")
        .lines()
        .filter(line -> line.contains("] round trip, "))
        .count();
  }

  @Test
  void listsTheUsualPlacesWithoutAnyStatus() {
    sh("rm -r group_vars");
    apply("a");

    assertThat(plumb(0, "check site.yml --undeclared"))
        .contains("plumb_exclusive:")
        .contains("accounts: true\n");
  }

  @Test
  void takesAVariableThatATaskSetsAndNoneThatOnlyMayBeSet() {
    sh("mv group_vars/all.yml places.yml; touch ~d/added");
    at.write("empty.yml", "{}");
    apply(
        "{command: echo empty, register: name, changed_when: false}",
        "include_vars: '${name.stdout}.yml'",
        "a");
    at.plumb("check", at.path("site.yml"), "-c", "local");
    assertThat(at.output()).doesNotContain("ndeclared");

    apply("include_vars: places.yml", "a");
    assertThat(plumb(2, "check site.yml")).contains("file ~d/added");
  }

  @Test
  void savesACopyWithoutKeepUndo() {
    sh("sed -i /keep_undo/d plumb.yml");
    apply(SITE);
    sh("echo only >~d/hand");

    plumb(0, "apply site.yml --safe --prune");
    assertThat(entries()).containsExactly("site");

    plumb(0, "undo last");
    assertThat(top.resolve("h/d/hand")).hasContent("only");
  }

  @Test
  void keepsWhatExceedsTheLimitOfARunUntilItIsNamed() {
    apply(SITE);
    sh("cd ~d; mkdir sub; truncate -s 110M sub/dump; touch small");

    assertThat(plumb(2, "check site.yml"))
        .contains("undeclared, stays", "a run saves at most 100 MiB");
    plumb(0, "apply site.yml --prune");
    assertThat(entries()).containsExactlyInAnyOrder("site", "sub");

    plumb(0, "apply site.yml --prune --also ~d/sub/dump");
    assertThat(entries()).containsExactly("site");
  }

  @Test
  void removesNothingIfTheCopyFailsAfterAll() {
    apply(SITE);
    sh("echo only >~d/hand; mv %1$s/undo ~undo; ln -s ~undo %1$s/undo".formatted(STATE));
    try {
      assertThat(plumb(3, "prune site.yml -y")).contains("No copy could be saved");
    } finally {
      sh("rm %1$s/undo; mv ~undo %1$s/undo".formatted(STATE));
    }

    assertThat(top.resolve("h/d/hand")).hasContent("only");
  }

  @Test
  void takesALinkToADeclaredFileForDeclared() {
    apply("copy: {dest: ~available, content: x}", "copy: {dest: ~dropped, content: x}");
    sh(
        "cd ~d; touch ~other; ln -s ../available relative; ln -s ~available absolute; ln -s ~other other; ln -s .. parent; ln -s ~dropped dropped");
    apply("copy: {dest: ~available, content: x}");

    prune();

    assertThat(entries()).containsExactlyInAnyOrder("relative", "absolute");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "directories: '~d, ~e'",
        "directories: [~D]",
        "authorized_keys: [all]",
        "authorized_keys: 'root, daemon'",
        "crontabs: [Root]",
        "groups: [Sudo]"
      })
  void warnsOfAPlaceThatMatchesNothing(String places) {
    apply(SITE);
    at.write("group_vars/all.yml", onHost("plumb_exclusive: {" + places + "}"));

    assertThat(plumb(0, "check site.yml")).contains("Place matches nothing", "all.yml");
  }

  @Test
  void acceptsAMissingPlaceThatIsUsualOrThatATaskMakes() {
    at.write(
        "group_vars/all.yml", onHost("plumb_exclusive: {directories: [~new, /etc/httpd/conf.d]}"));
    declare("file: {path: ~new, state: directory}");

    assertThat(plumb(2, "check site.yml") + plumb(0, "apply site.yml")).doesNotContain("Warning");
  }

  @Test
  void suggestsAVariableWithWhichNothingIsDrift() {
    Needs.root();
    apply(SITE);
    sh("cd ~d; touch kept \"it's\" '${x}' '<#if>' '{{ x }}' '*' 'two\nlines'");

    String variable =
        plumb(2, "check site.yml --undeclared").split("(?m)^(?= +plumb_exclusive:)")[1];
    at.write(
        "group_vars/all.yml",
        onHost(variable.stripIndent().replace("~d", "\0").replace("~", "?").replace("\0", "~d")));

    assertThat(variable).contains("authorized_keys: ['*']", "crontabs: ['*', /etc/crontab]");
    plumb(0, "check site.yml");
    sh("touch ~d/later");
    assertThat(plumb(2, "check site.yml")).contains("~d/later");
  }

  @Test
  void hidesOnlyTheItemOfAHiddenTask() {
    sh("touch ~keys");
    apply("a", "page", "{lineinfile: {path: ~keys, line: a line}, no_log: true}");
    apply("a");

    assertThat(prune()).contains("prune (item ~page)");
  }
}
