package dev.plumb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the links between pages lead to files and headings that exist. */
class LinksTest {

  private static final Pattern CODE = Pattern.compile("(?ms)^```.*?^```|`[^`\n]*`|^    .*$");
  private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:)([^)#]*)#?([^)]*)\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
  private static final Pattern NAMED_PAGE = Pattern.compile("(?:docs|playbooks)/[\\w./-]+\\.md");
  private static final Pattern INDEX_ROW =
      Pattern.compile("(?m)^\\| \\[[^]]*]\\(([a-z-]+\\.md)\\)");

  @Test
  void leadToFilesAndHeadings() throws IOException {
    List<String> broken = new ArrayList<>();
    int links = 0;
    for (Path page : pages()) {
      String text = CODE.matcher(Files.readString(page)).replaceAll("");
      for (MatchResult link : LINK.matcher(text).results().toList()) {
        links++;
        Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
        if (!Files.exists(target)
            || (!link.group(2).isEmpty() && !anchors(target).contains(link.group(2)))) {
          broken.add(page + ": " + link.group());
        }
      }
    }
    assertThat(broken).isEmpty();
    assertThat(links).isPositive();
  }

  @Test
  void existForEachPageThatPlumbOrItsFilesName() throws IOException {
    Set<String> named = new TreeSet<>();
    for (String root :
        List.of("src/main", "playbooks", "templates", "inventory", "examples", "docs/ci")) {
      try (Stream<Path> files = Files.walk(Path.of(root))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          NAMED_PAGE
              .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
              .results()
              .forEach(page -> named.add(page.group()));
        }
      }
    }

    assertThat(named)
        .contains("docs/guide/cluster.md", "docs/reference/lint.md", "playbooks/README.md")
        .allSatisfy(page -> assertThat(Path.of(page)).isRegularFile());
  }

  /** The site has only the pages that begin a row of an index. */
  @ParameterizedTest
  @ValueSource(strings = {"docs/guide", "docs/reference"})
  void leadFromTheIndexToEachPage(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      assertThat(
              INDEX_ROW
                  .matcher(Files.readString(directory.resolve("README.md")))
                  .results()
                  .map(row -> directory.resolve(row.group(1))))
          .containsExactlyInAnyOrderElementsOf(
              files.filter(file -> !file.endsWith("README.md")).toList());
    }
  }

  private static List<Path> pages() throws IOException {
    List<Path> pages = new ArrayList<>();
    for (String root : List.of("", "docs", "lab", "bench", "system-tests", "examples")) {
      try (Stream<Path> files = Files.walk(Path.of(root), root.isEmpty() ? 1 : 5)) {
        files.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
      }
    }
    return pages;
  }

  /** Returns the anchors that GitHub gives to headings. */
  private static List<String> anchors(Path page) throws IOException {
    return HEADING
        .matcher(Files.readString(page))
        .results()
        .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
        .map(title -> title.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-'))
        .toList();
  }
}
