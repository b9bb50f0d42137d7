package dev.plumb;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Gives each test an empty state directory on the local host. It touches only the directory that
 * {@code src/build/tests/bin/java} has made for this JVM, never the machine's own.
 */
public final class EmptyStateDirectory implements BeforeAllCallback, AfterEachCallback {

  /** Properties run without JUnit's extensions, and may have left something. */
  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    empty();
  }

  /** Not before a test, whose constructor may already have run plumb. */
  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    empty();
  }

  private static void empty() throws IOException {
    String own = System.getenv("PLUMB_TEST_DIRECTORY");
    if (own == null) {
      return;
    }
    for (String state : List.of("var/lib/plumb", "state/plumb")) {
      for (File entry : Objects.requireNonNullElse(new File(own, state).listFiles(), new File[0])) {
        try {
          // Unlike a removal, this cannot fail because a process of the test still writes.
          Files.move(entry.toPath(), Path.of(own, "used-" + UUID.randomUUID()));
        } catch (NoSuchFileException _) {
          // Such a process has removed it.
        }
      }
    }
  }
}
