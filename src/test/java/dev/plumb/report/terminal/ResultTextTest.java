package dev.plumb.report.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.diagnostic.Diagnostic;
import org.junit.jupiter.api.Test;

class ResultTextTest {

  private static final Diagnostic PROBLEM =
      Diagnostic.error(
          "Directory does not exist",
          "There is no directory /srv/applications/web on the host. A task can make it:\n"
              + "    file: path=/srv/applications/web state=directory");

  @Test
  void breaksSentencesBetweenWordsAndKeepsLinesToCopy() {
    assertThat(ResultText.wrapped(PROBLEM, 32, 2).detail())
        .isEqualTo(
            """
            There is no directory
            /srv/applications/web on the
            host. A task can make it:
                file: path=/srv/applications/web state=directory\
            """);
  }

  @Test
  void keepsLinesWithoutATerminal() {
    assertThat(ResultText.wrapped(PROBLEM, 0, 2)).isEqualTo(PROBLEM);
  }
}
