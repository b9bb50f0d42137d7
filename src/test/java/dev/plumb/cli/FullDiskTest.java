package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The state and the lock of plumb share a file system with a log that has filled it. */
class FullDiskTest extends TeamFixture {

  private static final String BLOCKS = "! cat /dev/zero >~disk/logs/app";
  private static final String INODES = "! (cd ~disk/logs && touch $(seq 100))";
  private static final String FREE = "{file: {path: ~disk/logs, state: absent}, notify: restart}";

  private boolean isMounted;

  FullDiskTest(@TempDir Path top) {
    super(top);
  }

  private void fill(String how, String... tasks) throws IOException {
    assumeTrue(
        Files.readString(Path.of("/proc/mounts")).contains(" /run/plumb "),
        "needs the right to mount");
    sh("mkdir ~disk; mount -t tmpfs -o size=1m,nr_inodes=99 small ~disk; cd ~disk; mkdir logs s l");
    sh("mount --bind ~disk/s /var/lib/plumb; mount --bind ~disk/l /run/plumb");
    isMounted = true;
    sh(how);
    at.write(
        "site.yml",
        play("all", tasks) + onHost("  handlers: [{name: restart, shell: echo x >>~starts}]"));
  }

  @AfterEach
  void unmount() {
    if (isMounted) {
      sh("umount -l /run/plumb /var/lib/plumb ~disk");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {BLOCKS, INODES})
  void keepsTheHandlerOfTheTaskThatFreesIt(String how) throws IOException {
    fill(how, FREE, "{command: test -e ~up, changed_when: false}");
    plumb(3, "apply site.yml");
    assertThat(top.resolve("h/disk/logs")).doesNotExist();

    sh("touch ~up");
    plumb(0, "apply site.yml");
    plumb(0, "apply site.yml");
    assertThat(top.resolve("h/starts")).hasContent("x");
  }

  @Test
  void appliesAPlanThatFreesIt() throws IOException {
    fill(INODES + "; umount /run/plumb; mount -t tmpfs -o mode=700 run /run/plumb", FREE);
    plumb(2, "plan site.yml -o ~plan");
    plumb(0, "apply --safe --allow-declared --plan ~plan");
    assertThat(top.resolve("h/starts")).hasContent("x");
  }

  @ParameterizedTest
  @ValueSource(strings = {BLOCKS, INODES})
  void replacesNoFileOfAServiceWithoutACopy(String how) throws IOException {
    sh("echo good >~start");
    fill(how, "{copy: {dest: ~start, content: bad}, notify: restart}");

    assertThat(plumb(3, "apply site.yml --safe"))
        .contains(
            "Change not made", "~start is not replaced: the task notifies a handler", "--no-safe");

    assertThat(top.resolve("h/start")).hasContent("good");
    assertThat(top.resolve("h/starts")).doesNotExist();
    plumb(0, "apply site.yml --no-safe");
    assertThat(top.resolve("h/start")).hasContent("bad");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{copy: {dest: ~old, content: new}}",
        "{copy: {dest: ~missing, content: new}, notify: restart}",
        "{copy: {dest: ~old, content: ''}, notify: restart}",
        "{file: {path: ~old, mode: '0600'}, notify: restart}",
        "{file: {path: ~old, state: absent}, notify: restart}",
        "{synchronize: {src: ~next/, dest: ~app, delete: true}, notify: restart}",
        "{copy: {src: ~same/, dest: ~app, remote_src: true}, notify: restart}",
        FREE + "\n  - {copy: {dest: ~old, content: new}, notify: restart}"
      })
  void letsASafeApplyMakeTheChangesThatNeedNoCopy(String task) throws IOException {
    sh("mkdir ~app ~next ~same; echo old | tee ~old ~app/old ~same/old >~next/new");
    sh("chmod 600 ~same/old; touch ~same/added");
    fill(BLOCKS, task);

    plumb(0, "apply site.yml --safe");

    plumb(0, "check site.yml");
  }

  /** Returns a task whose entries need more than the free rest of the record's last block. */
  private static String settings(int version) {
    return "{copy: {dest: '~${item}.conf', content: v%d}, loop: [a, b, c, d, e, f, g, h, i, j, k, l]}"
        .formatted(version);
  }

  private String onFullDisk(String command) {
    sh(BLOCKS);
    String output = plumb(0, command);
    sh("rm ~disk/logs/app");
    return output;
  }

  @Test
  void prunesWhatEarlierRunsHaveRecorded() throws IOException {
    fill("true");
    apply("ann", "bob", settings(1));
    declare("ann", "bob", settings(2));

    assertThat(onFullDisk("apply site.yml"))
        .containsOnlyOnce("Run not recorded")
        .containsOnlyOnce("Former state not saved");

    assertThat(plumb(0, "undo --list")).doesNotContain("unreadable");
    declare("ann", settings(2));
    assertThat(plumb(0, "apply site.yml --prune")).doesNotContain("Warning");
    assertThat(files()).contains("ann").doesNotContain("bob");
    sh("! ls /var/lib/plumb/lost.*");
  }

  @Test
  void takesNoUnrecordedChangeForDrift() throws IOException {
    fill("true");
    apply(settings(1));
    declare(settings(2));
    onFullDisk("apply site.yml");

    declare(settings(1));

    assertThat(plumb(2, "check site.yml")).doesNotContain("drift", "damaged");
  }

  @Test
  void prunesNothingUntilThePlaybookOfTheLostRunIsAppliedAgain() throws IOException {
    fill("true");
    apply("shared", "own");
    at.write("other.yml", play("all", settings(1), "shared"));
    commit();
    onFullDisk("apply other.yml");
    apply("new");

    assertThat(prune()).contains("other.yml could not be recorded");
    assertThat(files()).contains("shared", "own");

    plumb(0, "apply other.yml");
    prune();
    assertThat(files()).contains("shared").doesNotContain("own");
  }

  @Test
  void takesNothingThatALostRunHasMadeForAnAddition() throws IOException {
    fill("mkdir ~conf");
    at.write("group_vars/all.yml", onHost("plumb_exclusive: {directories: [~conf]}"));
    apply("conf/own");
    at.write("../elsewhere.yml", play("all", settings(1), "conf/other"));
    onFullDisk("apply " + top.resolve("elsewhere.yml"));

    assertThat(prune()).contains("elsewhere.yml could not be recorded");
    assertThat(top.resolve("h/conf/other")).exists();
  }

  @Test
  void readsTheRecordThatAnOlderPlumbHasSetAside() throws IOException {
    fill("true");
    apply("ann", "bob", "eve");
    sh("cd /var/lib/plumb; printf '1a2b call cut' >>managed; mv managed ~aside; true >managed");
    apply("ann", "bob");
    sh("mv ~aside /var/lib/plumb/managed.outdated");

    assertThat(apply("ann", "bob")).doesNotContain("Warning");
    apply("ann");

    assertThat(prune()).contains("~eve", "an older plumb has applied something since");
    assertThat(files()).contains("ann", "eve").doesNotContain("bob");
  }

  @Test
  void warnsIfAHandlerCannotBeKept() throws IOException {
    fill(INODES, "{copy: {dest: ~other, content: x}, notify: restart}");
    assertThat(plumb(0, "apply site.yml")).containsOnlyOnce("Pending handler not stored");
    assertThat(top.resolve("h/starts")).hasContent("x");
  }
}
