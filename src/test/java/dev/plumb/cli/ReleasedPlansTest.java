package dev.plumb.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.remote.StateFolder;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A plan of another version applies if its digests are equal, and is refused otherwise. */
class ReleasedPlansTest {

  private static final String KEY = "the key of the sample plan";
  private static final Path SAMPLES = Path.of("src/test/resources/released").toAbsolutePath();
  private static final Path BASE = Path.of("/tmp/plumb-released-commands");

  private final Project project;
  private final FileChannel lock;

  ReleasedPlansTest(@TempDir Path folder) throws IOException {
    project = new Project(folder);
    project.variables.put("PLUMB_PLAN_KEY", KEY);
    // The plans name their paths, so tests of other checkouts use the same.
    lock =
        FileChannel.open(
            Path.of(BASE + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  @BeforeEach
  void createWhatThePlansFound() throws Exception {
    lock.lock();
    removeFilesAndClaims();
    Files.createDirectory(BASE);
    for (String name : List.of("old", "source", "lines")) {
      chmod(Files.writeString(BASE.resolve(name), "one\n"), "rw-r--r--");
    }
  }

  @AfterEach
  void cleanUp() throws Exception {
    try (lock) {
      removeFilesAndClaims();
    }
  }

  private static void removeFilesAndClaims() throws Exception {
    for (String plan : List.of("commands", "0.2.0/certain", "0.7.0/commands")) {
      String id = Files.readString(Path.of(sample(plan))).split("\"")[5];
      String script = StateFolder.find("/plans") + "rm -rf \"$0\" \"$d/$1.localhost\"";
      assertThat(new ProcessBuilder("sh", "-c", script, BASE.toString(), id).start().waitFor())
          .isZero();
    }
  }

  private static void chmod(Path file, String mode) throws IOException {
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
  }

  private static String sample(String name) {
    return SAMPLES.resolve(name + ".plan").toString();
  }

  private int check(String plan) {
    return project.plumb("apply", "--check", "--plan", plan);
  }

  @Test
  void refusesAPlanThatAReleaseHasUsedWithItsKey() throws Exception {
    project.variables.remove("PLUMB_PLAN_KEY");
    sh("tar -xpf '%s' --no-same-owner".formatted(SAMPLES.resolve("0.7.0/used.tar")));
    String plan = project.path("used.plan");

    assertThat(project.plumb("apply", "--plan", plan)).isEqualTo(6);
    assertThat(project.output()).contains("Plan already used");

    sh(StateFolder.find("") + "rm -r .plumb/used-plans; mkdir -p \"$d\"; cp -r plans \"$d\"");

    assertThat(project.plumb("apply", "--plan", plan, "--lock-timeout", "600")).isEqualTo(6);
    assertThat(project.output()).contains("localhost: Plan already used");
    assertThat(BASE.resolve("new")).doesNotExist();
  }

  private void sh(String script) {
    Project shell = new Project(project.file(""));
    shell.launcher.addAll(List.of("sh", "-c"));
    assertThat(shell.plumb(script)).as(shell::output).isZero();
  }

  @Test
  void appliesAPlanOfFiles() throws IOException {
    assertThat(project.plumb("apply", "--plan", sample("0.7.0/commands"), "--lock-timeout", "600"))
        .as(project::output)
        .isZero();

    assertThat(List.of("one", "two", "hidden"))
        .allMatch(name -> Files.isDirectory(BASE.resolve(name)));
    assertThat(Files.getPosixFilePermissions(BASE.resolve("old")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    assertThat(BASE.resolve("new")).hasContent("one");
    assertThat(BASE.resolve("copied")).hasContent("one");
    assertThat(BASE.resolve("lines")).hasContent("one\ntwo");
  }

  @ParameterizedTest
  @ValueSource(strings = {"commands", "0.2.0/certain"})
  void refusesAPlanWithOtherCommandsBeforeAnyChange(String plan) {
    assertThat(project.plumb("apply", "--allow-unknown", "--plan", sample(plan)))
        .as(project::output)
        .isEqualTo(6);

    assertThat(project.output()).contains("Plan outdated", "Plan again with this version.");
    assertThat(BASE.toFile().list()).containsExactlyInAnyOrder("old", "source", "lines");
  }

  @Test
  void refusesWhatHasChangedOnTheHost() throws IOException {
    chmod(BASE.resolve("old"), "rw-rw-r--");
    Files.writeString(BASE.resolve("source"), "other\n");
    Files.writeString(BASE.resolve("lines"), "other\n");
    chmod(Files.createDirectory(BASE.resolve("two")), "rwxr-x---");

    assertThat(check(sample("0.7.0/commands"))).isEqualTo(6);
    assertThat(
            project.output().lines().filter(line -> line.contains("the task")).map(String::strip))
        .containsExactly(
            "the task \"a copy on the host\" on localhost",
            "the task \"a line\" on localhost",
            "the task \"a mode\" on localhost",
            "the task \"directories\" on localhost",
            "the task \"directories\" on localhost (item two): planned changed, now none");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.1.0", "0.5.0", "0.7.0"})
  void decidesByTheDigestsAlone(String version) throws Exception {
    String plan = unsignedPlanOf(version);

    assertThat(check(signed("equal.plan", plan))).as(project::output).isEqualTo(2);
    assertThat(check(signed("other.plan", plan.replaceFirst("\"changed \\w+\"", "\"changed 0\""))))
        .isEqualTo(6);
    assertThat(project.output())
        .contains("plumb %s made the plan".formatted(version), "Plan again");
  }

  @Test
  void acceptsAnEqualPlanWithoutKeptValues() throws Exception {
    String plan = unsignedPlanOf("0.5.0").replaceFirst(",\"values\":.*", "}");

    assertThat(plan).doesNotContain("nonce");
    assertThat(check(signed("equal.plan", plan))).as(project::output).isEqualTo(2);
  }

  private String unsignedPlanOf(String version) throws IOException {
    project.run(
        "plan",
        "- file: {path: %s/one, state: directory}".formatted(BASE),
        "-o",
        project.path("now.plan"));
    return Files.readString(project.file("now.plan"))
        .replaceFirst("\\{\"hmac_sha256.*\n", "")
        .replaceFirst("\"plumb\":\"[^\"]*\"", "\"plumb\":\"%s\"".formatted(version));
  }

  private String signed(String name, String content) throws Exception {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(KEY.getBytes(UTF_8), "HmacSHA256"));
    String signature = HexFormat.of().formatHex(mac.doFinal(content.getBytes(UTF_8)));
    return project.write(name, content + "{\"hmac_sha256\":\"" + signature + "\"}\n");
  }

  @Test
  void advisesAnUpgradeForAPlanOfANewerVersion() throws Exception {
    String newer = unsignedPlanOf("0.100.0").replaceFirst("\"plumb\":", "\"more\":1,$0");

    assertThat(check(signed("same.plan", newer))).as(project::output).isEqualTo(2);
    assertThat(
            check(
                signed(
                    "digest.plan", newer.replace("\"digests\":{", "\"digests\":{\"more\":\"0\","))))
        .isEqualTo(6);
    assertThat(project.output()).containsOnlyOnce("upgrade plumb");
    assertThat(
            check(
                signed(
                    "option.plan",
                    newer.replace("\"--connection\"", "\"--more\",\"--connection\""))))
        .isNotIn(0, 2);
    assertThat(project.output()).contains("upgrade plumb");
  }
}
