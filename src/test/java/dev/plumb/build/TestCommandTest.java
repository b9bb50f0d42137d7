package dev.plumb.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The last lines of {@code src/build/verify} and of the gate, from reports in Maven's format. */
@Tag("process")
class TestCommandTest {

  private static final String SKIPS =
      """
      <testcase classname="a.ATest" name="passes"/>
      <testcase classname="a.ATest" name="clones"><skipped message="git is not installed"/></testcase>
      <testcase classname="a.ATest" name="pulls"><skipped message="git is not installed"/></testcase>
      <testcase classname="a.ATest" name="packs"><skipped message="xz is not installed"/></testcase>
      <testcase classname="a.ATest" name="owns"><skipped>a.Aborted: Assumption failed: needs root
      \tat a.ATest.owns</skipped></testcase>
      """;

  @TempDir private Path target;

  @Test
  void countsSkipsByReason() throws Exception {
    assertThat(summary(0, SKIPS, "0"))
        .startsWith("Skipped 1: needs root\nSkipped 3: not installed: git (2), xz (1)\n")
        .contains("OK: 1 tests passed, 0 failed, 4 skipped");
    assertThat(target.resolve("skipped.txt")).content().contains("ATest owns: needs root\n");
  }

  @Test
  void failsOnlyOnASkipThatIsNotExpected() throws Exception {
    Path expected = Files.writeString(target.resolve("expected"), "needs root.*\ngit is .*\n");

    assertThat(summary(1, SKIPS, "0", "--expect", expected.toString()))
        .containsOnlyOnce("Unexpected skip")
        .contains("Unexpected skip: ATest packs: xz is not installed\n", "BUILD FAILED");

    Files.writeString(expected, "needs root.*\n(git|xz) is .*\n");
    assertThat(summary(0, SKIPS, "0", "--expect", expected.toString())).contains("OK: ");
  }

  @Test
  void namesFailedTestsOrElseTheErrorsOfMaven() throws Exception {
    Path log = Files.writeString(target.resolve("log"), "[INFO] a\n[ERROR] A.java: no symbol\n");
    String failure =
        "<testcase classname='a.ATest' name='adds'><failure message='not 2'/></testcase>";

    assertThat(summary(1, failure, "1", "--log", log.toString()))
        .startsWith("Failed: ATest adds: not 2\nThe whole log is " + log + "\n");
    assertThat(summary(1, "", "1", "--log", log.toString()))
        .startsWith("[ERROR] A.java: no symbol\nThe whole log is " + log + "\n");
  }

  private String summary(int status, String cases, String... arguments) throws Exception {
    Path reports = Files.createDirectories(target.resolve("surefire-reports"));
    Files.writeString(reports.resolve("TEST-a.ATest.xml"), "<testsuite>" + cases + "</testsuite>");
    ProcessBuilder builder =
        new ProcessBuilder(
            System.getProperty("java.home") + "/bin/java",
            "-XX:TieredStopAtLevel=1",
            "src/build/tests/TestSummary.java",
            target.toString(),
            "0");
    builder.command().addAll(List.of(arguments));
    Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(status);
    return output;
  }
}
