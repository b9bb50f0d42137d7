package dev.plumb.remote;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CommandTest {

  @Test
  void showsAScriptThatAnotherOneStartsByItsTitle() {
    Command inner = Command.shell("# save\ndocker save \"$1\" | gzip", "app:1");
    Command outer = Command.shell("# quietly\n\"$@\"", inner.words().toArray(String[]::new));

    assertThat(outer).hasToString("quietly save app:1");
  }

  @Test
  void showsAllArgumentsOfAnotherProgram() {
    assertThat(Command.shell("# quietly\n\"$@\"", "grep", "-c", "# note", "file"))
        .hasToString("quietly grep -c # note file");
  }
}
