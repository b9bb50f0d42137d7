package dev.plumb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The documentation is a short manual of the present product. */
class ManualTest {

  private static final Pattern INTERNALS =
      Pattern.compile("\\badr/|\\bADRs?\\b|\\b[A-Z]\\w+Test\\b");

  /** "No longer" and "now" count only where they describe plumb, not the state of a host. */
  private static final Pattern HISTORY =
      Pattern.compile(
          "(?i)\\b(?:plumb (?:now|no longer|used to)|(?:is|are|has|have) now|for now|formerly"
              + "|in an earlier (?:run|series|version)|an earlier version|on commit [0-9a-f]{7,})\\b");

  private static final Pattern STATE_DIRECTORY =
      Pattern.compile("(?:StateFolder\\.find\\(\"|\\$state_home)/(\\w+)");

  @Test
  void sendsUsersToNoDesignRecordOrTest() throws IOException {
    List<Path> pages = pages("docs", "lab");
    pages.removeIf(page -> page.startsWith("docs/adr"));
    pages.removeAll(
        paths("CONTRIBUTING.md", "docs/architecture.md", "docs/guide/writing-modules.md"));

    assertThat(matches(INTERNALS, pages)).isEmpty();
  }

  @Test
  void tellsHistoryOnlyInTheChangelogAndInUpgrading() throws IOException {
    List<Path> pages = pages("docs", "lab", "bench", "system-tests", "examples");
    pages.removeAll(paths("CHANGELOG.md", "docs/guide/upgrading.md"));

    assertThat(matches(HISTORY, pages)).isEmpty();
  }

  @Test
  void listsEveryDesignRecordInTheIndex() throws IOException {
    Path index = Path.of("docs/adr/README.md");
    try (Stream<Path> files = Files.list(index.getParent())) {
      assertThat(Files.readString(index))
          .contains(
              files
                  .filter(file -> !file.equals(index))
                  .map(file -> "(" + file.getFileName() + ")")
                  .toList());
    }
  }

  @Test
  void namesEachDirectoryOfAHostsState() throws IOException {
    List<String> directories = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("src/main"))) {
      for (Path file : files.filter(it -> it.toString().matches(".*\\.(java|sh)")).toList()) {
        STATE_DIRECTORY
            .matcher(Files.readString(file))
            .results()
            .forEach(found -> directories.add("`STATE/" + found.group(1) + "`"));
      }
    }

    assertThat(directories).contains("`STATE/handlers`", "`STATE/downloads`");
    assertThat(Files.readString(Path.of("docs/reference/storage.md"))).contains(directories);
  }

  private static List<String> matches(Pattern pattern, List<Path> pages) throws IOException {
    assertThat(pages).contains(Path.of("README.md"), Path.of("docs/modules/copy.md"));
    List<String> found = new ArrayList<>();
    for (Path page : pages) {
      pattern
          .matcher(Files.readString(page).replaceAll("\\s+", " "))
          .results()
          .forEach(match -> found.add(page + ": " + match.group()));
    }
    return found;
  }

  /** Returns the pages at the top and below these directories. */
  private static List<Path> pages(String... directories) throws IOException {
    List<Path> pages = new ArrayList<>();
    for (Path root : Stream.concat(Stream.of(""), Stream.of(directories)).map(Path::of).toList()) {
      try (Stream<Path> files = Files.walk(root, root.toString().isEmpty() ? 1 : 5)) {
        files.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
      }
    }
    return pages;
  }

  private static List<Path> paths(String... names) {
    return Stream.of(names).map(Path::of).toList();
  }
}
