package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Prune and undo in a project that several people rename, split and merge with git. */
@Tag("slow")
class TeamTest extends TeamFixture {
  private static final String FOOTPRINT =
      "footprint: [{writes: '${path}'}, {link: '${path}.link', to: '${path}'}]\n";

  TeamTest(@TempDir Path top) {
    super(top);
  }

  @Test
  void keepsKeysThatAnotherModuleNowDeclares() {
    String key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5";
    sh("touch ~keys");
    apply(
        "lineinfile: {path: ~keys, line: %sone a}".formatted(key),
        "blockinfile: {path: ~keys, block: %stwo b}".formatted(key));
    apply(
        "{authorized_key: {user: %s, path: ~keys, manage_dir: false, key: '%s${item}'}, loop: [one a, two b]}"
            .formatted(System.getProperty("user.name"), key));
    assertThat(prune()).contains("a task declares some of its lines", "changed=0");
    plumb(0, "check site.yml");
  }

  @ParameterizedTest
  @ValueSource(strings = {"site.yml", "other.yml"})
  void restoresWhatATaskNeedsAndRemovesTheRest(String playbook) {
    at.write("modules/note.yml", NOTE);
    apply("a", "b", "c", "d", "e");
    apply("a");
    at.write(playbook, play("all", "a", "{name: my note, note: {path: ~c}}"));
    assertThat(prune()).contains("the task \"my note\" needs the file ~c");
    assertThat(files()).containsExactlyInAnyOrder("a", "c");
    assertThat(prune()).contains("\"my note\" needs it", "changed=0");
    plumb(0, "undo last");
    assertThat(files()).hasSize(5);
  }

  @Test
  void runsNoHandlerForARestoredThing() {
    String handler = onHost("  handlers: [{name: reload, command: touch ~reloaded}]\n");
    String validation = "{command: test -e ~b, changed_when: false, check_mode: false}";
    at.write("site.yml", play("all", "{copy: {dest: ~b, content: x}, notify: reload}") + handler);
    plumb(0, "apply site.yml");
    at.write(
        "site.yml",
        play("all", "{copy: {dest: ~a, content: x}, notify: reload}", validation) + handler);
    plumb(0, "apply site.yml");
    sh("rm ~reloaded");
    assertThat(plumb(0, "prune site.yml -y --keep-undo 0")).contains("Leftover restored");
    assertThat(files()).containsExactlyInAnyOrder("a", "b");
    plumb(0, "check site.yml");
  }

  @Test
  void prunesAndUndoesTheFootprintOfAYamlModule() {
    at.write("modules/note.yml", NOTE + FOOTPRINT);
    declare("note: {path: ~n}", "fail: {}");
    assertThat(plumb(3, "apply site.yml --undo-on-failure")).contains("one is undone.");
    assertThat(files()).isEmpty();
    apply("a", "note: {path: ~n}");
    assertThat(apply("a")).contains("2 leftovers are no longer declared");
    prune();
    assertThat(files()).containsExactly("a");
  }

  @Test
  void keepsWhatASplitOffPlaybookDeclares() {
    apply("a", "b", "c");
    at.write("playbooks/web.yml", play("web", "b"));
    at.write("teardown.yml", play("web", "file: {path: ~c, state: absent}"));
    at.write(
        "deploy.yml",
        play(
            "'${target}'",
            "{command: touch ~ran, changed_when: false, check_mode: false}",
            "copy: {dest: '~v/${version}', content: x}"));
    declare("a");
    assertThat(prune()).contains("playbooks/web.yml declares it");
    assertThat(files()).containsExactlyInAnyOrder("a", "b");
  }

  @Test
  void removesOnlyByNameBesideAnUnreadablePlaybook() {
    apply("a", "b");
    at.write("web.yml", "- hosts: all\n  tasks: [\n");
    declare("a");
    assertThat(prune()).contains("web.yml may declare it, but cannot be checked");
    assertThat(files()).contains("b");
  }

  @ParameterizedTest
  @ValueSource(strings = {"site.yml", "people.yml"})
  void prunesAnImportedPlaybookThatWasAlsoAppliedAlone(String playbook) {
    at.write("site.yml", "- import_playbook: people.yml\n");
    at.write("people.yml", play("all", "a", "leaver"));
    plumb(0, "apply site.yml");
    plumb(0, "apply people.yml");
    at.write("people.yml", play("all", "a"));
    plumb(0, "prune -y " + playbook);
    assertThat(files()).containsExactly("a");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "mv site.yml main.yml | main.yml | site.yml, which this checkout lacks",
        "echo two >hosts | site.yml | the host one, which this inventory lacks",
        "git remote set-url origin git@moved.invalid:$PWD | site.yml | under another name"
      })
  void listsAndAdoptsAfterARename(String rename, String playbook, String reason) {
    apply("a", "b");
    declare("a");
    sh(rename);
    commit();
    assertThat(plumb(0, "prune -y " + playbook)).contains("file ~b", reason);
    assertThat(plumb(0, "record " + playbook)).contains("path ~b", reason);
    plumb(0, "record --adopt=site.yml " + playbook);
    plumb(0, "prune -y " + playbook);
    assertThat(files()).containsExactly("a");
  }

  @Test
  void dropsOnlyAVanishedHolder() {
    apply("a", "b");
    plumb(5, "record site.yml --drop one");
    declare("a");
    sh("echo two >hosts");
    plumb(0, "record site.yml --drop one");
    assertThat(prune()).doesNotContain("leftover");
    assertThat(files()).contains("b");
  }

  @Test
  void takesItsRecordsAlongOnceItHasAName() {
    apply("a", "b", "c");
    sh("echo project: p$PWD >>plumb.yml");
    apply("a", "b");
    sh("git remote remove origin");
    declare("a");
    prune();
    assertThat(files()).containsExactly("a");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void endsTheDoubtWithAnApplyOfACleanCommit(boolean squashed) {
    apply("a");
    at.write("site.yml", play("all", "a", "b"));
    if (squashed) {
      sh("git checkout -qb topic; git commit -qam topic");
    }
    plumb(0, "apply site.yml");
    if (squashed) {
      sh("git checkout -q main; git merge -q --squash topic; git branch -qD topic");
    }
    commit();
    at = cloned("");
    plumb(0, "apply site.yml");
    declare("a");
    prune();
    assertThat(files()).containsExactly("a");
  }

  @ParameterizedTest
  @CsvSource({
    "true, this clone lacks its commit",
    "git -C ../ann push -q ../bob main:other, a newer commit",
    "echo >.git/HEAD, git cannot read"
  })
  void keepsWhatALaterCommitHasApplied(String step, String reason) {
    declare("a");
    Project behind = cloned("");
    apply("a", "b");
    at = behind;
    sh(step);
    assertThat(prune()).contains(reason);
    assertThat(files()).contains("b");
  }

  @Test
  void keepsWhatAnUntrackedFileHasDeclared() {
    declare("a", "{copy: {dest: '~${item}', content: x}, loop: '${more![]}'}");
    Project other = cloned("");
    at.write("group_vars/all.yml", "more: [b]");
    plumb(0, "apply site.yml");
    sh("rm -r group_vars");
    at = other;
    assertThat(prune()).contains("uncommitted changes");
    assertThat(files()).contains("b");
  }

  @ParameterizedTest
  @CsvSource({"true, changed=1", "git commit -qm more --allow-empty, this clone is shallow"})
  void knowsOnlyTheParentInAShallowClone(String step, String result) {
    apply("a", "b");
    declare("copy: {dest: ~a, content: edited}");
    sh(step);
    at = cloned("--depth 1");
    assertThat(plumb(0, "apply site.yml")).doesNotContain("Warning");
    assertThat(prune()).contains(result);
  }

  @Test
  void findsAHandlerThatHasMovedIntoARole() {
    String handler = onHost("[{name: reload, shell: ls ~ >~seen}]\n");
    at.write(
        "site.yml",
        play("all", "{copy: {dest: ~b, content: x}, notify: reload}") + "  handlers: " + handler);
    plumb(0, "apply site.yml");
    at.write("roles/web/handlers/main.yml", handler);
    at.write("site.yml", "- {hosts: all, roles: [web]}");
    prune();
    assertThat(top.resolve("h/seen")).hasContent("seen");
  }

  @Test
  void listsWhatAFalseConditionSkips() {
    String task =
        "{name: rule, copy: {dest: '~${item}', content: x}, loop: [ann, dee], when: item != '%s'}";
    apply(task.formatted(""));
    declare(task.formatted("dee"));
    assertThat(plumb(0, "check site.yml"))
        .contains("~dee (stays: the task \"rule\" may declare it, but is skipped");
    plumb(0, "prune site.yml -y --also */d?e");
    assertThat(files()).containsExactly("ann");
  }

  @Test
  void refusesAHostWithPendingChanges() {
    apply("ssl");
    declare("tls");
    assertThat(plumb(2, "prune site.yml -C")).contains("Host has pending changes");
    assertThat(plumb(6, "prune site.yml -y")).contains("Host has pending changes");
    assertThat(files()).containsExactly("ssl");
  }

  @Test
  void refusesAHostWhoseApplyWasUndone() {
    apply("ssl", "{copy: {dest: ~conf, content: ssl}}");
    apply("tls", "{copy: {dest: ~conf, content: tls}}");
    plumb(0, "undo last");
    assertThat(plumb(6, "prune site.yml -y")).contains("Host has pending changes");
    assertThat(files()).containsExactlyInAnyOrder("ssl", "conf");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          ${ansible_date_time.iso8601_micro}; ``
          ${pipe('date +%N')}; ``
          ${stamp.stdout}; ``
          {{ now().isoformat() }} {{ 1000000000 | random }}; ` --ansible`
          {{ 'word' | password_hash('sha512') }}; ` --ansible`
          {{ lookup('password', '/dev/null') }}; ` --ansible`
          {{ stamp.stdout }}; ` --ansible`
          """)
  void prunesAfterAnApplyAlthoughATaskDiffersInEveryRun(String value, String language) {
    String query = "{command: date +%N, register: stamp, changed_when: false, check_mode: false}";
    String varying = "{copy: {dest: ~stamp, content: \"" + value + "\"}}";
    declare(query, varying, "old");
    plumb(0, "apply site.yml" + language);
    declare(query, varying);
    plumb(0, "apply site.yml" + language);

    assertThat(plumb(2, "prune site.yml -C" + language)).doesNotContain("Warning");
    assertThat(plumb(0, "prune site.yml -y" + language)).doesNotContain("Warning");
    assertThat(files()).containsExactly("stamp");
    plumb(0, "prune site.yml -C" + language);
  }

  @Test
  void keepsOnlyTheLatestThingsOfTasksThatMakeNewOnesInEveryRun() {
    String[] release = {
      "{set_fact: {id: \"${pipe('date +%s%N')}\"}}",
      "{file: {path: '~${id}', state: directory}}",
      "{copy: {dest: '~${id}/app', content: x}}"
    };
    apply(release);
    apply(release);
    String latest = Stream.of(files()).sorted().toList().getLast();

    assertThat(plumb(0, "prune site.yml -y -v"))
        .contains("~" + latest + "/app (stays: its task has pending changes");
    prune();
    assertThat(files()).containsExactly(latest);
    assertThat(top.resolve("h/" + latest + "/app")).exists();
  }

  @Test
  void prunesAlthoughAValueChangesBetweenItsChecks() {
    String query =
        "{shell: 'echo >>~runs; sed -n 4= ~runs', register: late, changed_when: false, check_mode: false}";
    String varying = "{copy: {dest: ~stamp, content: '${late.stdout}.'}}";
    apply(query, varying, "a", "b");
    apply(query, varying);

    prune();
    assertThat(files()).containsExactlyInAnyOrder("runs", "stamp");
  }

  @Test
  void prunesAPlayThatTheHostHasLeft() {
    at.write("site.yml", play("all", "a") + play("web", "b"));
    plumb(0, "apply site.yml");
    at.write("hosts", "one\n[web]\n");
    assertThat(prune()).contains("is for other hosts");
    plumb(0, "apply site.yml");
    prune();
    assertThat(files()).containsExactly("a");
  }

  @Test
  void reachesAHostWithoutAnyPlayByTheLimit() {
    at.write("site.yml", play("web", "b"));
    plumb(0, "apply site.yml");
    at.write("hosts", "one\n[web]\n");
    plumb(0, "prune site.yml -y --limit one --also ~*");
    assertThat(files()).isEmpty();
  }

  @Test
  void doubtsOnlyWhatPrecedesAnOlderPlumb() {
    apply("a", "before");
    String state = "d=/var/lib/plumb; [ -O / ] || d=$XDG_STATE_HOME/plumb; ";
    sh(
        state
            + "printf '\\nplumb_applied 1\\ne640fe99689d :path=fc3aa8ba6ecb :content=dbb5bc6a17de\\n' >>$d/applied");
    assertThat(plumb(5, "undo last")).contains("an older plumb");
    apply("a", "after");
    declare("a");
    prune();
    sh(state + "rm $d/managed $d/applied*");
    assertThat(files()).containsExactlyInAnyOrder("a", "before");
  }

  @Test
  void hidesWhatATaskWithNoLogHasMade() {
    apply(
        "a",
        "{cron: {name: dump, user: root, cron_file: ~jobs, job: dump -pWq7value}, no_log: true}");
    declare("a");
    assertThat(plumb(0, "prune site.yml -y -D -vv")).doesNotContain("Wq7value");
    sh("! grep -r Wq7value .plumb ~");
  }

  @Test
  void keepsTheTargetOfALinkThatStays() {
    apply("a", "b", "file: {path: ~link, src: ~b, state: link}");
    declare("a");
    assertThat(plumb(0, "prune site.yml -y --forget ~link")).contains("only together with");
    prune();
    assertThat(top.resolve("h/link")).hasContent("x");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "copy: {dest: '~f${item}', content: x}",
        "lineinfile: {path: ~old, line: 'l${item}'}"
      })
  void removes100LeftoversInAtMost12RoundTrips(String task) {
    sh("touch ~old");
    apply("a", "{%s, loop: %s}".formatted(task, IntStream.range(0, 100).boxed().toList()));
    declare("a");
    // The log also has the requests of the silent checks.
    String log = plumb(0, "prune site.yml -y -vv");
    assertThat(log.lines().filter(line -> line.contains("] round trip, "))).hasSizeBetween(1, 12);
    assertThat(files()).containsExactlyInAnyOrder("a", "old");
    assertThat(top.resolve("h/old")).isEmptyFile();
  }

  @Test
  void undoesPastAdHocCommands() {
    apply("a");
    for (int i = 0; i < 3; i++) {
      plumb(0, "run all -a sync");
    }
    assertThat(plumb(0, "undo --list")).contains("ann/site.yml").doesNotContain("command line");
    assertThat(plumb(0, "undo last"))
        .contains("min ago), on one", "Inventory: hosts", "has saved nothing");
    assertThat(files()).isEmpty();
  }

  @Test
  void refusesToChooseBetweenTwoInventories() {
    at.write("production.ini", "production\n");
    declare("copy: {dest: '~${inventory_hostname}', content: x}");
    plumb(0, "apply site.yml -i production.ini");
    Project ann = at;
    at = cloned("");
    plumb(0, "apply site.yml");
    at = ann;
    assertThat(plumb(5, "undo last")).contains("ambiguous", "ann/site.yml", "bob/site.yml");
    assertThat(files()).hasSize(2);
  }

  @Test
  void repeatsThePasswordFileOfItsRun() {
    sh("umask 077; echo example >../sudo.txt");
    declare("a");
    plumb(0, "apply site.yml --become-password-file ../sudo.txt");
    sh("rm ../sudo.txt");
    assertThat(plumb(5, "undo last")).contains("sudo.txt");
  }

  @Test
  void onlyWarnsOfADirectoryWithForeignContent() {
    apply("a", "file: {path: ~app/lib, state: directory}");
    sh("touch ~app/lib/cache");
    assertThat(plumb(0, "undo last")).contains("Warning: Directory stays");
    assertThat(files()).containsExactly("app");
  }

  @Test
  void namesWhatRemainsAfterAFailure() {
    declare("a", "{name: migrate, command: touch ~schema}", "fail: {}");
    assertThat(plumb(3, "apply site.yml --undo-on-failure"))
        .contains("one is partly undone. What remains: \"migrate\" (command)");
  }

  @Test
  void onlyListsAnArchive() {
    apply("a", "archive: {path: ~a, dest: ~backup.gz}");
    declare("a");
    assertThat(prune()).contains("~backup.gz (stays: plumb does not know its content");
  }

  @Test
  @Tag("process")
  void prunesTheFootprintOfAJarsModule() {
    sh(
        """
        %1$s/bin/javac -proc:none -cp '%2$s' -d ../classes %3$s/java/org/example/*.java
        %1$s/bin/jar cf ../own.jar -C ../classes . -C %3$s/resources .
        echo 'modules: ../own.jar' >>plumb.yml
        """
            .formatted(
                System.getProperty("java.home"),
                Path.of("target/classes").toAbsolutePath(),
                Path.of("examples/module-java/src/main").toAbsolutePath()));
    apply("a", "notice: {target: ~motd, text: hello}");
    declare("a");
    prune();
    assertThat(files()).containsExactly("a");
  }

  @Test
  void keepsWhatAnotherInventoryDeclaresForTheSameHost() {
    at.write("production.ini", "one stage=production\n");
    apply("copy: {dest: '~${stage!\"staging\"}', content: x}");
    plumb(0, "apply site.yml -i production.ini");
    assertThat(prune()).doesNotContain("leftover");
    assertThat(files()).hasSize(2);
  }

  @Test
  void refusesAnUndoAfterACommandForAnotherInventory() {
    sh("echo keep_undo: 2 >plumb.yml; echo s >s.ini; echo p >p.ini");
    declare("copy: {dest: '~${inventory_hostname}', content: x}");
    plumb(0, "apply site.yml -i s.ini");
    plumb(0, "apply site.yml -i p.ini");
    plumb(0, "prune site.yml -y -i s.ini");
    assertThat(plumb(5, "undo last")).contains("ambiguous");
  }

  @Test
  void keepsTheCommitOfWhatASquashedBranchLeftUnchanged() {
    String task = "{name: %s, copy: {dest: ~b, content: x}}";
    apply("a", task.formatted("old"));
    sh("git checkout -qb topic");
    apply("a", task.formatted("new"));
    sh("git checkout -q main; git merge -q --squash topic");
    declare("a");
    prune();
    assertThat(files()).containsExactly("a");
  }

  @Test
  void namesAKeyByItsComment() {
    String task =
        "{authorized_key: {user: %s, path: ~keys, manage_dir: false, key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5one dan}, when: %s}";
    apply(task.formatted(System.getProperty("user.name"), true));
    declare(task.formatted(System.getProperty("user.name"), false));
    plumb(0, "prune site.yml -y --also dan");
    assertThat(top.resolve("h/keys")).isEmptyFile();
  }
}
