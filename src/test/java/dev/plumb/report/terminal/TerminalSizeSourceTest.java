package dev.plumb.report.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import dev.plumb.process.Signals;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("process")
@Timeout(value = 100, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TerminalSizeSourceTest {

  @Test
  void followsTheSizeOfTheTerminal() throws Exception {
    assertThat(onTerminal("resize"))
        .containsExactly("Size[columns=90, rows=30]", "Size[columns=70, rows=30]");
  }

  @Test
  void hasNoSizeIfTheInputIsNoTerminal() throws Exception {
    assertThat(onTerminal("</dev/null")).containsExactly("Size[columns=0, rows=0]");
  }

  private static List<String> onTerminal(String words) throws Exception {
    Needs.programs("script");
    String command = "stty rows 30 cols 90; exec \"$JAVA\" \"$MAIN\" " + words;
    ProcessBuilder script = new ProcessBuilder("script", "-qec", command, "/dev/null");
    script.environment().put("SHELL", "/bin/sh");
    script.environment().put("JAVA", System.getProperty("java.home") + "/bin/java");
    script.environment().put("CLASSPATH", "target/classes:target/test-classes");
    script.environment().put("MAIN", Printer.class.getName());
    return script.start().inputReader().lines().filter(line -> line.startsWith("Size")).toList();
  }

  /** Prints the size. With an argument, it then resizes the terminal and prints the new size. */
  static final class Printer {
    private Printer() {}

    public static void main(String[] args) throws Exception {
      TerminalSizeSource sizes =
          new TerminalSizeSource(changed -> Signals.on(List.of("WINCH"), changed));
      LiveScreen.Size first = sizes.now();
      System.out.println(first);
      if (args.length > 0) {
        new ProcessBuilder("stty", "cols", "70").inheritIO().start().waitFor();
        for (int i = 0; i < 3000 && sizes.now().equals(first); i++) {
          Thread.sleep(10);
        }
        System.out.println(sizes.now());
      }
    }
  }
}
