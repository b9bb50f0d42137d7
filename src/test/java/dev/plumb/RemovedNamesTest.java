package dev.plumb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A name that a generated page had in the last release may go, but not without a word in the
 * changelog. At a release, {@code -Dplumb.names=record} writes the list again.
 */
class RemovedNamesTest {

  /** The release's heading in the changelog, and then a line for each page with its names. */
  private static final Path RELEASED = Path.of("src/test/resources/released/names.txt");

  private static final Pattern DEFINING = Pattern.compile("(?m)^(\\| `[^|]*|## `.*|## [a-z-]+$)");
  private static final Pattern NAME = Pattern.compile("(?:(?<=[ |]`|, |^## ))[-?]*\\w[\\w.-]*");

  @Test
  void findsEachInTheChangelog() throws IOException {
    String changelog = Files.readString(Path.of("CHANGELOG.md"));
    if ("record".equals(System.getProperty("plumb.names"))) {
      record(changelog);
    }
    List<String> released = Files.readAllLines(RELEASED);
    String since = changelog.substring(0, changelog.indexOf("\n" + released.getFirst() + "\n"));

    List<String> lost = new ArrayList<>();
    for (String line : released.subList(1, released.size())) {
      List<String> words = List.of(line.split(" "));
      Path page = Path.of("docs", words.getFirst());
      List<String> names =
          Files.exists(page)
              ? unmentioned(words.subList(1, words.size()), Files.readString(page), since)
              : unmentioned(List.of(words.getFirst().replaceAll(".*/|\\.md", "")), "", since);
      names.forEach(name -> lost.add(page + ": " + name));
    }

    assertThat(lost).as("removed names that CHANGELOG.md must have as `code`").isEmpty();
  }

  @Test
  void reportsOnlyNamesThatAreGoneAndNotMentioned() {
    String page =
        "## check\n| `-C, --check` | Not `--dry`. |\n| `src`, `path` | |\n## `int(value, base)`\n";
    List<String> released =
        List.of("check", "-C", "--check", "--dry", "--old", "path", "int", "tls", "key");

    assertThat(
            unmentioned(released, page, "`--old` and `etcd_tls` are gone; use `key: x` for tls."))
        .containsExactly("--dry", "tls");
  }

  private static List<String> unmentioned(List<String> released, String page, String changelog) {
    Set<String> known = names(page);
    matches(Pattern.compile("`[^`]+`"), changelog)
        .forEach(code -> known.addAll(List.of(code.split("[^\\w.?-]+"))));
    return released.stream().filter(name -> !known.contains(name)).toList();
  }

  /** Returns what the headings and the first column of the tables define. */
  private static Set<String> names(String page) {
    Set<String> names = new TreeSet<>();
    matches(DEFINING, page)
        .flatMap(text -> matches(NAME, text.replaceAll("\\(.*", "")))
        .forEach(names::add);
    return names;
  }

  private static Stream<String> matches(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(MatchResult::group);
  }

  private static void record(String changelog) throws IOException {
    List<String> lines = new ArrayList<>();
    lines.add(matches(Pattern.compile("(?m)^## \\d.*"), changelog).findFirst().orElseThrow());
    Path docs = Path.of("docs");
    try (Stream<Path> files = Files.walk(docs)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".md")).sorted().toList()) {
        String page = Files.readString(file);
        if (file.startsWith(docs.resolve("modules")) || page.contains("<!-- Generated from")) {
          lines.add((docs.relativize(file) + " " + String.join(" ", names(page))).strip());
        }
      }
    }
    Files.write(RELEASED, lines);
  }
}
