package dev.plumb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lab's reader of tests/sources.txt. */
class SourceListTest {

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", "\r"})
  void readsEachLineEnding(String end) throws IOException {
    String list =
        String.join(end, "# mirrors", "a.example.com", "", "two words", "b.example.com", "");

    Process reader =
        new ProcessBuilder(
                "bash",
                "-c",
                ". lab/lib/source-list.sh; printf %s \"$0\" | parse_sources list",
                list)
            .start();

    assertThat(reader.getInputStream()).hasContent("a.example.com\nb.example.com\n");
    assertThat(reader.errorReader().lines())
        .singleElement()
        .asString()
        .startsWith("list:4 is ignored.");
  }
}
