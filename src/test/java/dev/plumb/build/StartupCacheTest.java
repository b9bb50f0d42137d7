package dev.plumb.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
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
  private boolean trains(String... args) throws Exception {
    Files.deleteIfExists(home.resolve("calls"));
    ProcessBuilder launcher =
        new ProcessBuilder(
                Stream.concat(Stream.of("sh", home + "/plumb"), Stream.of(args)).toList())
            .directory(home.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    launcher.environment().put("JAVA_HOME", home + "/jdk");
    assertThat(launcher.start().waitFor()).isZero();
    List<String> calls = Files.readAllLines(home.resolve("calls"));
    assertThat(calls).allMatch(call -> call.contains("-XX:-AOTAdapterCaching"));
    return calls.stream().anyMatch(call -> call.contains("-XX:AOTCacheOutput="));
  }

  @Test
  void passesExportedVariablesOnUnchanged() throws Exception {
    Files.writeString(home.resolve("jdk/bin/java"), "#!/bin/sh\nenv\n");
    ProcessBuilder launcher = new ProcessBuilder("sh", home + "/plumb", "check", "--ansible");
    launcher.environment().put("JAVA_HOME", home + "/jdk");
    // Each word of the launcher, so that a new variable is among them.
    List<String> names =
        Stream.of(Files.readString(Path.of("plumb")).split("\\W+"))
            .filter(word -> word.matches("[a-z][a-z_]*"))
            .distinct()
            .toList();
    names.forEach(name -> launcher.environment().put(name, "exported"));

    List<String> seen = launcher.start().inputReader().lines().toList();

    assertThat(seen).containsAll(names.stream().map(name -> name + "=exported").toList());
  }

  /** Starts plumb and returns the name of the cache that it uses. */
  private String cacheOf(String... args) throws Exception {
    assertThat(trains(args)).isFalse();
    return Files.readString(home.resolve("calls")).replaceAll("(?s).*-XX:AOTCache=\\S*/| .*", "");
  }

  @Test
  void usesASecondCacheForAnsibleContent() throws Exception {
    assertThat(trains("--version")).isTrue();
    assertThat(Files.readAllLines(home.resolve("calls")))
        .anyMatch(call -> call.matches(".*/plumb-ansible.aot.* train --ansible"));
    Files.createFile(home.resolve("plumb.aot"));
    Files.createFile(home.resolve("plumb-ansible.aot"));

    assertThat(cacheOf("check", "site.yml")).isEqualTo("plumb.aot");
    assertThat(cacheOf("check", "site.yml", "--ansible")).isEqualTo("plumb-ansible.aot");
    Files.writeString(home.resolve("plumb.yml"), "ansible: false\n");
    assertThat(cacheOf("check", "site.yml")).isEqualTo("plumb.aot");
    Files.writeString(home.resolve("plumb.yml"), "forks: 5\nansible: [roles/vendor]");
    assertThat(cacheOf("check", "site.yml")).isEqualTo("plumb-ansible.aot");
  }

  @Test
  void trainsAnArchiveWithItsRuntimeAgainForAJarOfTheSameSize() throws Exception {
    Files.move(home.resolve("jdk"), home.resolve("runtime"));
    assertThat(trains("--version")).isTrue();
    assertThat(trains("--version")).isFalse();

    // The launcher sees the time of the last change in seconds.
    Thread.sleep(1100);
    installJar("other");
    assertThat(trains("--version")).isTrue();
  }

  @Test
  void usesTheCacheOfAPackageUntilItsJarHasAnotherSize() throws Exception {
    Files.move(home.resolve("jdk"), home.resolve("runtime"));
    Files.writeString(home.resolve("plumb.aot.for"), "runtime 5\n");
    assertThat(trains("--version")).isFalse();

    installJar("the second");
    assertThat(trains("--version")).isTrue();
    assertThat(home.resolve("plumb.aot.for")).hasContent("runtime 10");
  }

  @Test
  void trainsAgainOnlyForAnotherJarOrJdk() throws Exception {
    assertThat(trains("--version")).isTrue();
    assertThat(trains("--version")).isFalse();

    installJar("the second");
    assertThat(trains("--version")).isTrue();

    installJdk("25.0.4");
    assertThat(trains("--version")).isTrue();
    assertThat(trains("--version")).isFalse();
  }
}
