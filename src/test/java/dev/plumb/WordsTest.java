package dev.plumb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Messages and user pages use the field's terms: "How we write" in CONTRIBUTING.md. */
class WordsTest {

  /** Private words, and the standard term for each. */
  private static final Map<Pattern, String> TERMS =
      Map.of(
          word("an? (?:empty )?text(?! (?:file|editor|block|diff|format))|texts"), "string",
          word("truth values?"), "boolean",
          word("whole numbers?"), "integer",
          word("folders?"), "directory",
          word("wanted (?:state|value|version)s?"), "desired",
          word("line end|(?:CRLF|LF|its|the) line ends(?! (?:with|in|within)\\b)"), "line ending",
          word("signs? of life"), "heartbeat",
          word("on trial"), "provisional",
          word("far hosts?"), "high-latency host",
          word("for ever"), "forever");

  /** Comments, text blocks, strings and characters. */
  private static final Pattern JAVA_TOKEN =
      Pattern.compile(
          "(?s)//[^\\n]*|/\\*.*?\\*/|\"\"\".*?\"\"\"|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:\\\\.|[^'])'");

  private static final Pattern MARKDOWN_CODE =
      Pattern.compile("(?s)```.*?```|`[^`]*`|\\]\\([^)]*\\)");
  private static final Pattern SHELL_COMMENT = Pattern.compile("(?m)^[ \"]*#.*");

  /** Matches between spaces only, which excludes the names of variables and functions. */
  private static Pattern word(String phrase) {
    return Pattern.compile(
        "(?<![^\\s(])(?:" + phrase + ")(?=[.,;:)]?(?:\\s|\"|$))", Pattern.CASE_INSENSITIVE);
  }

  private static List<String> privateWords(String prose) {
    List<String> found = new ArrayList<>();
    TERMS.forEach(
        (word, term) ->
            word.matcher(prose)
                .results()
                .forEach(match -> found.add("\"" + match.group() + "\": write " + term)));
    return found;
  }

  private static String messages(String java) {
    List<String> literals =
        JAVA_TOKEN
            .matcher(java)
            .results()
            .map(MatchResult::group)
            // A single word is a name.
            .filter(token -> token.startsWith("\"") && token.contains(" "))
            .map(literal -> literal.substring(1))
            .toList();
    return SHELL_COMMENT.matcher(String.join("\n", literals)).replaceAll("");
  }

  private static List<Path> files(String root, String extension) throws IOException {
    try (Stream<Path> files = Files.walk(Path.of(root))) {
      return files.filter(file -> file.toString().endsWith(extension)).sorted().toList();
    }
  }

  @Test
  void findsPrivateWordsInLiteralsOnly() {
    String java = "f(\"a text\", \"folder\", \"a text file, $folder\"); // a whole number";

    assertThat(privateWords(messages(java))).containsExactly("\"a text\": write string");
  }

  @Test
  void messagesUseStandardTerms() throws IOException {
    List<String> found = new ArrayList<>();
    for (Path file : files("src/main/java", ".java")) {
      privateWords(messages(Files.readString(file))).forEach(one -> found.add(file + ": " + one));
    }
    assertThat(found).isEmpty();
  }

  @Test
  void userPagesUseStandardTerms() throws IOException {
    List<Path> pages = new ArrayList<>(files("docs", ".md"));
    pages.removeIf(page -> page.startsWith("docs/adr") || page.endsWith("architecture.md"));
    pages.addAll(List.of(Path.of("README.md"), Path.of("CHANGELOG.md")));
    List<String> found = new ArrayList<>();
    for (Path page : pages) {
      String prose = MARKDOWN_CODE.matcher(Files.readString(page)).replaceAll("");
      privateWords(prose).forEach(one -> found.add(page + ": " + one));
    }
    assertThat(found).isEmpty();
  }
}
