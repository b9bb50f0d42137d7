package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an undo or a prune does if it cannot rely on what the host has kept. */
@Tag("slow")
class DoubtfulStateTest extends TeamFixture {

  DoubtfulStateTest(@TempDir Path top) {
    super(top);
  }

  @ParameterizedTest
  @ValueSource(strings = {"chmod +t .", "echo damaged >>log", "echo 'J 5:newer1:a' >>log"})
  void undoesNothingWithAnIncompleteLog(String damage) {
    apply("a");
    sh("log=$(grep -rlF ~a %s/undo --include=log); cd \"${log%%/*}\"; %s".formatted(STATE, damage));

    plumb(6, "undo last");

    assertThat(files()).containsExactly("a");
  }

  @Test
  void namesASpecialFileThatCannotReturn() {
    sh("mkfifo ~pipe");
    apply("file: {path: ~pipe, state: absent}", "copy: {dest: '~a\\b', content: x}");

    assertThat(plumb(6, "undo last")).contains("~pipe, a special file");
    plumb(0, "undo last --partial");
    assertThat(files()).isEmpty();
  }

  @Test
  void keepsTheLogOfAnUndoThatHasFailed() {
    at.write(
        "site.yml",
        play("all", "{copy: {dest: ~a, content: x}, notify: reload}")
            + "  handlers: [{name: reload, command: 'false'}]\n");

    assertThat(plumb(3, "apply site.yml --undo-on-failure --keep-undo 0"))
        .contains("Undo unfinished");
    sh("grep -rqF ~a %s/undo".formatted(STATE));
  }

  @Test
  void prunesNothingByARecordThatOthersCanWrite() {
    apply("a", "b");
    apply("a");
    sh("chmod o+w %s/managed".formatted(STATE));
    try {
      assertThat(plumb(6, "prune site.yml -y")).contains("Another user can write");
      assertThat(files()).contains("b");
    } finally {
      sh("chmod o-w %s/managed".formatted(STATE));
    }
  }
}
