package dev.plumb.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When the launcher of an unpacked archive trains. A script records the calls of java. */
class StartupCacheTest {

  @TempDir private Path home;

  @BeforeEach
  void unpack() throws Exception {
    Files.copy(Path.of("plumb"), home.resolve("plumb"));
    Path java = Files.createDirectories(home.resolve("jdk/bin")).resolve("java");
    Files.writeString(java, "#!/bin/sh\necho \"$*\" >>" + home + "/calls\n");
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
    installJdk("25.0.3");
    installJar("first");
  }

  private void installJdk(String version) throws Exception {
    Files.writeString(
        home.resolve("jdk/release"),
        "JAVA_RUNTIME_VERSION=\"%1$s+9\"\nJAVA_VERSION=\"%1$s\"\n".formatted(version));
  }

  private void installJar(String content) throws Exception {
    Path jar = Files.writeString(home.resolve("plumb-1.0.jar"), content);
    Files.setLastModifiedTime(jar, FileTime.fromMillis(0));
  }

  /** Starts plumb and returns whether it trained first. */
  private boolean trains() throws Exception {
    Files.deleteIfExists(home.resolve("calls"));
    ProcessBuilder launcher =
        new ProcessBuilder("sh", home + "/plumb", "--version")
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    launcher.environment().put("JAVA_HOME", home + "/jdk");
    assertThat(launcher.start().waitFor()).isZero();
    List<String> calls = Files.readAllLines(home.resolve("calls"));
    assertThat(calls).allMatch(call -> call.contains("-XX:-AOTAdapterCaching"));
    return calls.stream().anyMatch(call -> call.contains("-XX:AOTCacheOutput="));
  }

  @Test
  void trainsAgainOnlyForAnotherJarOrJdk() throws Exception {
    assertThat(trains()).isTrue();
    assertThat(trains()).isFalse();

    installJar("the second");
    assertThat(trains()).isTrue();

    installJdk("25.0.4");
    assertThat(trains()).isTrue();
    assertThat(trains()).isFalse();
  }
}
