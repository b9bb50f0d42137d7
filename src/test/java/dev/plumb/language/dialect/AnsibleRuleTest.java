package dev.plumb.language.dialect;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AnsibleRuleTest {

  private static final Path PAGE = Path.of("docs/reference/ansible-reference.md");
  private static final String BEGIN = "<!-- rules: generated from AnsibleRule -->\n";

  @Test
  void hasAUseOfEachRule() throws IOException {
    assertThat(find("", "AnsibleRule\\.([A-Z_0-9]+)"))
        .containsAll(Stream.of(AnsibleRule.values()).map(Enum::name).toList());
  }

  @Test
  void namesEachDifferenceOfTheEngineAndTheModules() throws IOException {
    String test = "(?m)^(.*(?:isAnsible|[=!]= Language\\.).*)";

    assertThat(find("builtin", test)).as("add a constant to AnsibleRule").isEmpty();
    assertThat(find("engine", test))
        .as("only RenderedArgs asks, for the syntax of templates")
        .hasSize(2);
  }

  /** {@code -Dplumb.record=true} rewrites the table. */
  @Test
  void generatesTheTableOfTheManual() throws IOException {
    String page = Files.readString(PAGE);
    String expected =
        page.substring(0, page.indexOf(BEGIN))
            + BEGIN
            + Stream.of(AnsibleRule.values())
                .map(AnsibleRule::tableRow)
                .collect(
                    Collectors.joining(
                        "\n", "| subject | in Ansible content |\n| --- | --- |\n", "\n"))
            + page.substring(page.indexOf("<!-- end of rules -->"));
    if (Boolean.getBoolean("plumb.record")) {
      Files.writeString(PAGE, expected);
    }

    assertThat(PAGE).hasContent(expected);
  }

  private static List<String> find(String directory, String regex) throws IOException {
    List<String> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("src/main/java/dev/plumb", directory))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Pattern.compile(regex)
            .matcher(Files.readString(file))
            .results()
            .forEach(match -> found.add(match.group(1)));
      }
    }
    return found;
  }
}
