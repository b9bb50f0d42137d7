package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script of {@code action.yml}, with a program in PATH that prints its arguments. */
@Tag("slow")
class GitHubActionTest {

  @TempDir private Path directory;
  private final Map<String, String> inputs = new HashMap<>();
  private String plumb = "printf '<%s>' \"$@\"";
  private final Map<String, String> variables =
      new HashMap<>(
          Map.of("RUNNER_TEMP", ".", "GITHUB_OUTPUT", "output", "GITHUB_STEP_SUMMARY", "summary"));

  @Test
  void takesAllLinesAndRemovesQuotes() throws Exception {
    assertThat(action("apply site.yml # it's all\r\n  --check \\\n--skip-tags 'a b'\n").out())
        .isEqualTo(
            "<apply><site.yml><--check><--skip-tags><a b><--report><github=-><--report><markdown=./plumb.md>");
  }

  @Test
  void evaluatesNothing() throws Exception {
    assertThat(action("help $HOME \"$(touch a)\" `id` * ~ ; >a").out())
        .isEqualTo("<help><$HOME><$(touch a)><`id`><*><~><;><>a>");
    assertThat(directory.resolve("a")).doesNotExist();
  }

  @Test
  void splitsGeneratedCommandsAsBashDoes() throws Exception {
    Random random = new Random(1);
    for (int i = 0; i < 100; i++) {
      String command =
          random
              .ints(8, 0, 6)
              .mapToObj(n -> "a '\"\\#".substring(n, n + 1))
              .collect(Collectors.joining("", "help ", "z"));
      LabHosts.Ran split = action(command);
      LabHosts.Ran expected = bash("plumb " + command);

      assertThat(split)
          .as(command)
          .isEqualTo(
              expected.succeeded()
                  ? expected
                  : new LabHosts.Ran(
                      5, "::error::The input command has a quote that is not closed.\n"));
    }
  }

  @Test
  void passesOnlyOptionsThatTheCommandHas() throws Exception {
    inputs.put("key", "key");

    assertThat(action("lint site.yml").out()).isEqualTo("<lint><site.yml><--format><github>");
    assertThat(List.of(action("prune site.yml").out(), action("undo last").out()))
        .allSatisfy(words -> assertThat(words).contains("<--private-key>", "<--report>"));
    assertThat(action("facts all").out()).isEqualTo("<facts><all><--private-key><./plumb-key>");
  }

  @Test
  void doesNotReportAMissingArchiveAsDrift() throws Exception {
    inputs.put("archive", "missing.tar.gz");

    assertThat(action("check site.yml").endedWith(5).out())
        .endsWith("::error::The archive of plumb cannot be read.\n");
  }

  @Test
  void passesShellcheckAndActionlint() throws Exception {
    Linter.findsNothing(
        List.of("shellcheck", "--shell=bash"),
        List.of(Files.writeString(directory.resolve("step"), script())));
    // actionlint checks the inputs of an action that is in the workflow's repository.
    Files.createDirectory(directory.resolve(".git"));
    Files.copy(
        Path.of("action.yml"),
        Files.createDirectories(directory.resolve(".github/actions/plumb")).resolve("action.yml"));
    Path workflows = Files.createDirectory(directory.resolve(".github/workflows"));
    Linter.findsNothing(
        List.of("actionlint"),
        List.of(
            Files.copy(Path.of("docs/ci/github.yml"), workflows.resolve("plumb.yml")),
            Files.copy(Path.of("docs/ci/cluster.yml"), workflows.resolve("cluster.yml"))));
  }

  private static String script() throws Exception {
    return Files.readString(Path.of("action.yml")).split("run: \\|\n", 2)[1];
  }

  private LabHosts.Ran action(String command) throws Exception {
    Path program = Files.createDirectories(directory.resolve("bin")).resolve("plumb");
    Files.writeString(program, "#!/bin/sh\n" + plumb + "\n");
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    variables.put("PATH", program.getParent() + ":/usr/bin:/bin");
    inputs.put("command", command);
    // On a runner, the variables of a step override the job's, also for an absent input.
    Pattern.compile("(\\w+): \\$\\{\\{ inputs\\.(\\S+) }}")
        .matcher(Files.readString(Path.of("action.yml")))
        .results()
        .forEach(found -> variables.put(found.group(1), inputs.getOrDefault(found.group(2), "")));
    return bash(script());
  }

  private LabHosts.Ran bash(String script) throws Exception {
    ProcessBuilder bash =
        new ProcessBuilder("bash", "-eo", "pipefail", "-c", script)
            .directory(directory.toFile())
            .redirectErrorStream(true);
    bash.environment().putAll(variables);
    Process process = bash.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new LabHosts.Ran(process.waitFor(), output);
  }

  @Test
  void keepsTheQuotesOfJson() throws Exception {
    assertThat(action("help -e {\"a\":\"b\"} c").out()).isEqualTo("<help><-e><{\"a\":\"b\"}><c>");
  }

  @Test
  void refusesAnArchiveWithAnotherDigest() throws Exception {
    Files.writeString(directory.resolve("plumb.tar.gz"), "");
    inputs.putAll(Map.of("archive", "plumb.tar.gz", "sha256", "0".repeat(64)));
    assertThat(action("check site.yml").endedWith(5).out()).contains("another digest");
  }

  @Test
  void passesTheVaultPasswordInAFileThatItRemoves() throws Exception {
    inputs.put("vault-password", "sesame");
    assertThat(action("plan site.yml").out())
        .contains("<--vault-password-file><./plumb-vault>")
        .doesNotContain("sesame");
    assertThat(directory.resolve("plumb-vault")).doesNotExist();
  }

  @Test
  void leavesTheVariablesOfTheJobAlone() throws Exception {
    List<String> names =
        List.of(
            "COMMAND ARCHIVE SHA256 REPOSITORY REVISION REQUIREMENTS VAULT_PASSWORD KEY KNOWN_HOSTS PLUMB_PLAN_KEY FAIL_ON_DRIFT text login vault program"
                .split(" "));
    names.forEach(name -> variables.put(name, "job"));
    plumb = "printenv " + String.join(" ", names);

    assertThat(action("check site.yml").out()).isEqualTo("job\n".repeat(names.size()));
  }

  @Test
  void passesTheVariablesOfTheJobThroughASudoThatDropsThem() throws Exception {
    Path sudo = Files.createDirectories(directory.resolve("bin")).resolve("sudo");
    // As sudo-rs does, it ignores the option.
    Files.writeString(
        sudo,
        """
        #!/bin/sh
        echo "$@" >arguments
        case $1 in -E | --preserve-env) shift ;; esac
        exec env -i PATH=/usr/bin:/bin HOME=/root SUDO_UID=1001 "$@"
        """);
    Files.setPosixFilePermissions(sudo, PosixFilePermissions.fromString("rwx------"));
    variables.putAll(
        Map.of("EUID", "1001", "HOME", "/home/runner", "TOKEN", "open\nsesame $x", "A-B", "c"));
    plumb = "printenv HOME TOKEN SUDO_UID; exit 3";

    assertThat(action("test site.yml --base HEAD^").endedWith(3).out())
        .isEqualTo("/home/runner\nopen\nsesame $x\n1001\n");
    assertThat(directory.resolve("arguments")).content().doesNotContain("sesame");
    assertThat(directory.resolve("plumb-variables")).doesNotExist();
  }

  @Test
  void passesNoSecretInputButTheKeyOfPlansAsAVariable() throws Exception {
    inputs.putAll(Map.of("key", "sesame", "vault-password", "sesame", "plan-key", "sesame"));
    plumb = "env | grep sesame";

    assertThat(action("check site.yml").out()).isEqualTo("PLUMB_PLAN_KEY=sesame\n");
  }
}
