package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.doc.ManualPage;
import dev.plumb.cli.doc.Reference;
import dev.plumb.cli.doc.ReferencePage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** {@code -Dplumb.record=true} writes the page. */
class ReferenceTest {

  private final Reference reference = new Reference(Cli.commandLine("").getCommandSpec());

  @Test
  void isUpToDate() throws IOException {
    Path page = Path.of("docs/reference/commands.md");
    if (Boolean.getBoolean("plumb.record")) {
      Files.writeString(page, ReferencePage.of(reference));
    }

    assertThat(page).hasContent(ReferencePage.of(reference));
  }

  @Test
  void hasAManualPageWithTheStandardSectionsAndEveryOption() {
    String page = ManualPage.of(reference, "1.0").replace("\\-", "-");

    assertThat(page.lines().filter(line -> line.startsWith(".SH ")))
        .contains(".SH SYNOPSIS", ".SH EXIT STATUS", ".SH ENVIRONMENT", ".SH FILES");
    for (String command : Cli.commandNames()) {
      assertThat(page).contains(".SS " + command + "\n");
      Objects.requireNonNull(Cli.commandLine(command).getSubcommands().get(command))
          .getCommandSpec()
          .options()
          .stream()
          .filter(option -> !option.usageHelp() && !option.hidden())
          .forEach(option -> assertThat(page).contains(option.names()));
    }
  }
}
