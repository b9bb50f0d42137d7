package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.output;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host that a run has locked as another user than the one who logs in. */
@OnTheLab
@NewHosts("node2")
class UnlockLabTest {

  private static final String HOST = "node2";
  private static final String[] DEPLOY = {"-e", "ansible_user=deploy"};
  private static final String CHANGE = "- {command: 'true', become: true}";

  @TempDir Path folder;
  private CompletableFuture<LabHosts.Ran> holder;

  @BeforeEach
  void lock(@TempDir Path other) {
    String task =
        "- {shell: 'touch /run/held; while [ -e /run/held ]; do sleep 0.2; done', become: true}";
    holder = CompletableFuture.supplyAsync(() -> LabHosts.apply(other, HOST, task, DEPLOY));
    output(HOST, "timeout 120 sh -c 'until [ -e /run/held ]; do sleep 0.2; done'");
  }

  @AfterEach
  void release() {
    output(HOST, "rm /run/held");
    holder.join().endedWith(0);
  }

  @Test
  @Tag("gate")
  void removesTheLockOfRootWithoutAnOption() {
    LabHosts.apply(folder, HOST, CHANGE, DEPLOY).endedWith(7);

    LabHosts.plumb("unlock", HOST, DEPLOY[0], DEPLOY[1]).endedWith(0);

    LabHosts.apply(folder, HOST, CHANGE, DEPLOY).endedWith(0);
  }

  @Test
  void explainsWhyItCannot() {
    LabHosts.Ran unlock = LabHosts.plumb("unlock", HOST, "-e", "ansible_user=admin");

    assertThat(unlock.status()).as(unlock.out()).isNotZero();
    assertThat(unlock.out()).contains("password");
  }
}
