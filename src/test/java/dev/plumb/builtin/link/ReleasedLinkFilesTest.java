package dev.plumb.builtin.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A host with the files of the first release is in sync. */
class ReleasedLinkFilesTest {

  private static String sample(String name) throws IOException {
    return Files.readString(Path.of("src/test/resources/released/hosts", name));
  }

  @Test
  void rewritesOnlyWhatDiffersInMoreThanItsWording() throws IOException {
    String batch = "/etc/plumb/links/10-a.ip";
    String shown =
        "unit\nenabled\n=%s\n%s=%s\n# Kept by plumb.\nnetns add a\n"
            .formatted(LinkFiles.UNIT_PATH, sample("plumb-links.service"), batch);
    LinkPersistence found =
        ((Reading.Observed<LinkPersistence>) LinkPersistence.parse(Exec.Exited.of(0, shown, "")))
            .state();
    String header = LinkFiles.batch(List.of());

    assertThat(
            found.changes(
                Map.of(LinkFiles.UNIT_PATH, LinkFiles.UNIT, batch, header + "netns add a\n"),
                _ -> true))
        .isEmpty();
    assertThat(found.changes(Map.of(batch, header + "netns add b\n"), batch::equals)).hasSize(1);
  }
}
