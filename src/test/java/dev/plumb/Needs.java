package dev.plumb;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Skips a test that needs what this machine lacks. The test command counts skips by these reasons,
 * and the gate compares them with {@code .ci/expected-skips}.
 */
public final class Needs {

  private Needs() {}

  /** Requires programs, each by its name on the PATH or by its absolute path. */
  public static void programs(String... programs) {
    for (String program : programs) {
      assumeTrue(isInstalled(program), Path.of(program).getFileName() + " is not installed");
    }
  }

  private static boolean isInstalled(String program) {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
        .anyMatch(directory -> Files.isExecutable(Path.of(directory).resolve(program)));
  }

  public static void root() {
    assumeTrue(System.getProperty("user.name").equals("root"), "needs root");
  }

  /** Requires what root lacks in an ordinary container. */
  public static void mounts() {
    root();
    assumeTrue(
        succeeds("unshare", "--mount", "--pid", "--fork", "--mount-proc", "true"),
        "needs the right to mount");
  }

  private static boolean succeeds(String... command) {
    try {
      ProcessBuilder builder =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD);
      return builder.start().onExit().join().exitValue() == 0;
    } catch (IOException _) {
      return false;
    }
  }
}
