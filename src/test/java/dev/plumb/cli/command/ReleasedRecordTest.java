package dev.plumb.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The records that released versions wrote for the sample playbook. */
class ReleasedRecordTest {
  private static final Path RELEASED = Path.of("src/test/resources/released");
  private static final List<String> FILES = List.of("applied", "applied.1", "managed");

  @TempDir Path root;

  @ParameterizedTest
  @CsvSource({
    "0.2.0/applied, applied",
    "0.3.0/site.managed, managed",
    "0.4.0/site.managed, managed",
    "0.5.0/site.managed, managed",
    "0.6.0/site.managed, managed"
  })
  void labelDriftBeforeAndAfterTheirMigration(String sample, String name) throws IOException {
    LocalCheckout released = new LocalCheckout(root.resolve("released"));
    Files.copy(RELEASED.resolve("site.yml"), released.directory().resolve("site.yml"));
    LocalCheckout other = new LocalCheckout(root.resolve("other"));
    other.declare("copy: {dest: " + root + "/file, content: a}");
    move(Files.createDirectories(LocalCheckout.STATE), root);
    try {
      Files.copy(RELEASED.resolve(sample), LocalCheckout.STATE.resolve(name));
      assertOnlyDrift(released);

      assertThat(other.run("apply")).isZero();

      assertOnlyDrift(released);
      assertThat(LocalCheckout.STATE.resolve("applied")).content().doesNotContain("\n");
    } finally {
      move(root, LocalCheckout.STATE);
    }
  }

  @Test
  void showNoDriftOfWhatTheirVersionDidNotManage() throws IOException {
    Needs.programs("ssh-keygen");
    LocalCheckout released = new LocalCheckout(root.resolve("released"));
    Files.copy(RELEASED.resolve("0.2.0/keypair.yml"), released.directory().resolve("site.yml"));
    move(Files.createDirectories(LocalCheckout.STATE), root);
    try {
      // Without --ansible, the public key gets the mode that it got from that version.
      assertThat(released.run("apply")).as(released::output).isZero();
      move(LocalCheckout.STATE, released.directory());
      Files.copy(RELEASED.resolve("0.2.0/keypair.applied"), LocalCheckout.STATE.resolve("applied"));

      assertThat(released.run("check", "--ansible")).isEqualTo(2);
      assertThat(released.output()).contains("mode of the public key: 0644 -> 0600 (pending)");
    } finally {
      move(root, LocalCheckout.STATE);
      for (String name : List.of("id", "id.pub", "")) {
        Files.deleteIfExists(Path.of("/tmp/plumb-released-keys", name));
      }
    }
  }

  private static void assertOnlyDrift(LocalCheckout checkout) {
    assertThat(checkout.run("check")).isEqualTo(2);
    assertThat(checkout.output().lines().filter(line -> line.contains(" -> ")))
        .isNotEmpty()
        .allMatch(line -> line.endsWith("(drift)"));
  }

  private static void move(Path from, Path to) throws IOException {
    for (String name : FILES) {
      Files.deleteIfExists(to.resolve(name));
      if (Files.exists(from.resolve(name))) {
        Files.move(from.resolve(name), to.resolve(name));
      }
    }
  }
}
