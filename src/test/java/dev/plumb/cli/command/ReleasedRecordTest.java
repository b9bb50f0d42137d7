package dev.plumb.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The records that released versions wrote for the sample playbook. */
class ReleasedRecordTest {
  private static final Path RELEASED = Path.of("src/test/resources/released");
  private static final List<String> FILES = List.of("applied", "applied.1", "managed");

  @TempDir Path root;

  @ParameterizedTest
  @ValueSource(strings = "0.2.0/applied")
  void labelDriftBeforeAndAfterTheirMigration(String sample) throws IOException {
    LocalCheckout released = new LocalCheckout(root.resolve("released"));
    Files.copy(RELEASED.resolve("site.yml"), released.directory().resolve("site.yml"));
    LocalCheckout other = new LocalCheckout(root.resolve("other"));
    other.declare("copy: {dest: " + root + "/file, content: a}");
    move(Files.createDirectories(LocalCheckout.STATE), root);
    try {
      Files.copy(RELEASED.resolve(sample), LocalCheckout.STATE.resolve("applied"));
      assertOnlyDrift(released);

      assertThat(other.run("apply")).isZero();

      assertOnlyDrift(released);
      assertThat(LocalCheckout.STATE.resolve("applied")).content().doesNotContain("\n");
    } finally {
      move(root, LocalCheckout.STATE);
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
