package dev.plumb.cli.doc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.project.catalog.Modules;
import dev.plumb.project.playbook.PlaybookKeywords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code -Dplumb.record=true} writes the pages. */
class ModulePageTest {

  private static final Path FOLDER = Path.of("docs/modules");

  @Test
  void isUpToDateForEveryModule() throws IOException {
    Map<String, String> pages = new TreeMap<>();
    Modules.all().forEach(module -> pages.put(module.name() + ".md", ModulePage.of(module)));
    pages.put("README.md", ModulePage.index(Modules.all()));
    for (Map.Entry<String, String> page : pages.entrySet()) {
      assertUpToDate(FOLDER.resolve(page.getKey()), page.getValue());
    }
    try (Stream<Path> files = Files.list(FOLDER)) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .containsExactlyInAnyOrderElementsOf(pages.keySet());
    }
  }

  @Test
  void isUpToDateForKeywords() throws IOException {
    assertUpToDate(Path.of("docs/reference/keywords.md"), KeywordPage.of(PlaybookKeywords.all()));
  }

  private static void assertUpToDate(Path page, String now) throws IOException {
    if (Boolean.getBoolean("plumb.record")) {
      Files.writeString(page, now);
    }
    assertThat(page).hasContent(now);
  }
}
