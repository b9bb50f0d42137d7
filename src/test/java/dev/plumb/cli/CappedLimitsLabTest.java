package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The tests of limits with the real launcher: each command gets 20 s of CPU time, and a refusal 400
 * MB. It needs the packaged jar and GNU time, but no lab host.
 */
@Tag("lab")
@Tag("long")
class CappedLimitsLabTest extends LimitsTest {

  private static final String PEAK = "peak-memory";

  @Override
  List<String> launcher(Path directory) {
    String plumb = Path.of("plumb").toAbsolutePath().toString();
    String peak = directory.resolve(PEAK).toString();
    return List.of("/usr/bin/time", "-f", "%M", "-o", peak, "prlimit", "--cpu=20", plumb);
  }

  @Override
  void assertRefusalWasCheap(Path directory) {
    try {
      long kilobytes = Long.parseLong(Files.readAllLines(directory.resolve(PEAK)).getLast());
      assertThat(kilobytes / 1024).as("peak memory in MB").isLessThan(400);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** It needs the launcher's heap. */
  @Test
  void limitsTheContentOfAVault() throws IOException {
    String password = project.write("password", "secret");
    String[] encrypt = {"vault", "encrypt", "data", "--vault-password-file", password};

    assertWorks(withSize("data", 100 << 20, encrypt));
    assertWorks(project.plumb("vault", "decrypt", "data", "--vault-password-file", password));
    assertRefused(withSize("data", (100 << 20) + 1, encrypt), "100 MiB");
  }
}
