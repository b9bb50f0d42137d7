package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.plumb;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The first check of the web server of {@code examples}, on a new host. */
@OnTheLab(hosts = "node0")
@Tag("long")
class FirstCheckLabTest {

  /** Returns each property with its new value, and the lines of the diffs. */
  private static List<String> work(String output) {
    return output
        .lines()
        .filter(
            line -> line.startsWith("    ") && !line.matches(" {4}(after |known after|which ).*"))
        .map(line -> line.replaceFirst(": .* -> ", ": ").replace(" (pending)", "").strip())
        .toList();
  }

  @Test
  void showsWhatTheApplyChanges() {
    List<String> shown =
        work(plumb("check", "examples/web.yml", "-l", "node0", "-D").endedWith(2).out());
    List<String> made =
        work(plumb("apply", "examples/web.yml", "-l", "node0", "-D").endedWith(0).out());

    assertThat(shown).contains("+<h1>It works</h1>", "+    listen 8080;");
    // Debian's package starts and enables nginx, which the check could not know.
    assertThat(shown.stream().filter(line -> !line.matches("(running|enabled): yes")))
        .containsExactlyElementsOf(made);
  }
}
