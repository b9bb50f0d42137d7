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

  @Test
  void warnsIfAHandlerCannotBeKept() throws IOException {
    fill(INODES, "{copy: {dest: ~other, content: x}, notify: restart}");
    assertThat(plumb(0, "apply site.yml")).containsOnlyOnce("Pending handler not stored");
    assertThat(top.resolve("h/starts")).hasContent("x");
  }
}
