package dev.plumb.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On a Mac, both bash and sh are bash 3.2. These scripts run there before any other. */
class OldBashTest {

  /** What bash's NEWS lists for version 4.0 and later, as far as a line shows it. */
  private static final Pattern NEWER =
      Pattern.compile(
          String.join(
              "|",
              ";;?&(\\s|$)",
              "\\s\\|&\\s",
              "&>>",
              "(\\[|test|&&|\\|\\||!) -[vR] ",
              "\\b(mapfile|readarray|coproc|globstar|lastpipe|inherit_errexit)\\b",
              "\\b(declare|local|typeset|readonly) -\\w*[Aglnu]",
              "\\$\\{?(EPOCHSECONDS|EPOCHREALTIME|BASHPID|SRANDOM)\\b",
              "\\$\\{\\w+(\\[[^]]*])?([,^]|@\\w})",
              "\\$\\{\\w+\\[-\\d",
              "\\$\\{\\w+:\\d*:-\\d",
              "(^|\\s)\\{\\w+}[<>]",
              "\\{\\w+\\.\\.\\w+\\.\\.",
              "\\bwait -[nfp]",
              "\\bread( -\\w+)* -\\w*[iN]",
              "%\\(.*\\)T",
              // It takes the parenthesis after a pattern for the end of the substitution.
              "\\$\\(\\s*case\\b"));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "plumb",
        "plumb-playbook",
        "examples/tour/tour",
        "lab/requirements",
        "src/build/commit",
        "src/build/jdk.sh",
        "src/build/remove-stale-classes",
        "src/build/require-jdk",
        "src/build/tests/bin/java",
        "src/build/verify"
      })
  void findsNothingNewerIn(String script) throws IOException {
    List<String> lines = Files.readAllLines(Path.of(script));

    assertThat(lines.stream().filter(OldBashTest::isNewer)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "up) start ;&",
        "up) start ;;&",
        "make |& tee log",
        "make &>>log",
        "[[ -v name ]]",
        "mapfile -t lines",
        "local -A seen",
        "started=$EPOCHSECONDS",
        "echo ${name,,}",
        "echo ${name@Q}",
        "echo ${words[-1]}",
        "echo ${name:0:-1}",
        "exec {lock}>file",
        "echo {0..10..2}",
        "wait -n",
        "read -r -N 1 key",
        "printf '%(%s)T'",
        "kind=$(case $1 in a) echo b ;; esac)"
      })
  void recognizes(String line) {
    assertThat(isNewer(line)).isTrue();
  }

  private static boolean isNewer(String line) {
    return !line.strip().startsWith("#") && NEWER.matcher(line).find();
  }
}
