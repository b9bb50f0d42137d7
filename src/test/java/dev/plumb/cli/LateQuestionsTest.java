package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.process.TestEnvironments;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run sends ahead what the last run could ask only after its first request. */
class LateQuestionsTest {

  /** Each task needs the result of the one before it. */
  private static final String CHAIN =
      """
      - stat: {path: DIR/start}
        register: first
      - stat: {path: "DIR/${first.stat.exists?c}"}
        register: second
      - slurp: {src: "DIR/${second.stat.exists?c}.txt"}
        register: third
      - debug: {msg: "found ${b64decode(third.content)}"}
      """;

  @TempDir private Path folder;

  @BeforeEach
  void files() throws IOException {
    Files.writeString(folder.resolve("true.txt"), "yes");
    Files.writeString(folder.resolve("false.txt"), "no");
  }

  private String run(String command, String tasks, String... options) throws IOException {
    Path playbook = folder.resolve("site.yml");
    Files.writeString(
        playbook, "- hosts: all\n  tasks:\n" + tasks.replace("DIR", folder.toString()).indent(4));
    List<String> words =
        new ArrayList<>(
            List.of(command, playbook.toString(), "-i", "here,", "-c", "local", "--profile"));
    // Tests of other checkouts may change this machine as well.
    words.addAll(List.of("--lock-timeout", "600"));
    words.addAll(List.of(options));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
    Map<String, String> variables = Map.of("XDG_CACHE_HOME", folder.resolve("cache").toString());
    int status =
        new Cli(TestEnvironments.of(out, out, false, variables, folder, Optional.empty()))
            .run(words.toArray(String[]::new));
    String output = bytes.toString(StandardCharsets.UTF_8);
    assertThat(status).as(output).isZero();
    return output;
  }

  private Path stored() throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("cache/plumb/questions"))) {
      return files.findFirst().orElseThrow();
    }
  }

  @Test
  void needsOneRoundTripFromTheSecondRunOn() throws IOException {
    assertThat(run("check", CHAIN)).contains("found no", ", 3 round trips");

    Files.writeString(folder.resolve("false.txt"), "fresh");

    assertThat(run("check", CHAIN)).contains("found fresh", ", 1 round trip\n");
    assertThat(run("check", CHAIN, "-vv"))
        .contains("no round trip: probes that were sent ahead for \"slurp\"", ", 1 round trip\n");
    assertThat(run("check", CHAIN, "--keep-runs", "0")).contains(", 3 round trips");
  }

  @Test
  void asksAgainIfTheGuessIsWrong() throws IOException {
    run("check", CHAIN);
    Files.createFile(folder.resolve("false"));

    assertThat(run("check", CHAIN)).contains("found yes", ", 2 round trips");
  }

  @Test
  void usesNoAnswerFromBeforeAStep() throws IOException {
    run("check", CHAIN);
    String changing = CHAIN.replace("- slurp", "- shell: printf changed >DIR/false.txt\n- slurp");

    assertThat(run("apply", changing)).contains("found changed");
  }

  @Test
  void asksAgainForEachRetry() throws IOException {
    String waiting =
        """
        - stat: {path: DIR/start}
          register: first
        - command: "touch DIR/${first.stat.exists?c}"
          changed_when: false
          check_mode: false
        - stat: {path: "DIR/${first.stat.exists?c}"}
          register: second
          until: second.stat.exists
          retries: 1
          delay: 0
        """;
    run("apply", waiting);
    Files.delete(folder.resolve("false"));

    assertThat(run("apply", waiting)).contains("failed=0");
  }

  @Test
  void storesNoCommandOfThePlaybookAndNoSecret() throws IOException {
    String more =
        """
        - command: "touch DIR/Command-${first.stat.exists?c}"
          changed_when: false
          check_mode: false
        - stat: {path: "DIR/Hidden-${first.stat.exists?c}"}
          no_log: true
        - stat: {path: "DIR/Environment-${first.stat.exists?c}"}
          environment: {A: b}
        - stat: {path: "DIR/${db_password}-${first.stat.exists?c}"}
        """;

    run("check", CHAIN + more, "-e", "db_password=Plant01");

    assertThat(Files.readString(stored(), StandardCharsets.ISO_8859_1))
        .contains("false.txt")
        .doesNotContain("Command-", "Hidden-", "Environment-", "Plant01");
    assertThat(Files.getPosixFilePermissions(stored()))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void ignoresAFileThatIsDamagedOrThatOthersCanWrite() throws IOException {
    run("check", CHAIN);
    String content = Files.readString(stored(), StandardCharsets.ISO_8859_1);
    Files.writeString(
        stored(), content.replace("false.txt", "false.txu"), StandardCharsets.ISO_8859_1);

    assertThat(run("check", CHAIN, "-vv"))
        .contains("found no", ", 3 round trips")
        .doesNotContain("false.txu");

    Files.setPosixFilePermissions(stored(), PosixFilePermissions.fromString("rw-rw-rw-"));

    assertThat(run("check", CHAIN)).contains("found no", ", 3 round trips");
  }

  @Test
  void sendsAheadTheProbesThatDependOnFacts() throws IOException {
    String tasks = "- stat: {path: \"DIR/${ansible_system}\"}\n";

    assertThat(run("check", tasks)).contains(", 2 round trips");
    assertThat(run("check", tasks)).contains(", 1 round trip\n");
  }
}
