package dev.plumb.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the launcher builds. Scripts that only record their calls stand in for Maven and Java. */
class LauncherTest {

  @TempDir Path home;

  @ParameterizedTest
  @CsvSource({"true, 1", "touch src/main/edited, 2"})
  void buildsAgainIfASourceWasEditedDuringTheBuild(String meanwhile, int builds) throws Exception {
    Files.createDirectories(home.resolve("src/main"));
    Files.createFile(home.resolve("pom.xml"));
    Files.copy(Path.of("plumb"), home.resolve("plumb"));
    script("runtime/bin/java", "true");
    script("mvn", "echo >>builds; sleep 0.1; " + meanwhile + "; : >target/plumb-0.jar");

    Process twice =
        new ProcessBuilder("sh", "-c", "PATH=$PWD:$PATH; sh plumb && sh plumb")
            .directory(home.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();

    assertThat(twice.waitFor()).isZero();
    assertThat(Files.readAllLines(home.resolve("builds"))).hasSize(builds);
  }

  private void script(String name, String text) throws IOException {
    Path path = home.resolve(name);
    Files.createDirectories(path.getParent());
    Files.writeString(path, "#!/bin/sh\n" + text + "\n");
    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
  }
}
