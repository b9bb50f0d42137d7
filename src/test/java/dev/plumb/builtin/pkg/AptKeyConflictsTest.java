package dev.plumb.builtin.pkg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.value.RemotePath;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AptKeyConflictsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a.list    | deb [arch=all signed-by=/old] http://x/d/ s main | 1
          a.list    | deb [signed-by=/new] http://x/d s main           | 0
          a.list    | deb [signed-by=/old] http://x/d other main       | 0
          a.list    | '# deb [signed-by=/old] http://x/d s main'       | 0
          a.list    | deb http://x/d s main                            | 0
          z.list    | deb http://x/d s main                            | 1
          z.sources | URIs: http://y http://x/d;Suites: s;Signed-By: /old | 1
          z.sources | URIs: http://x/d;Suites: s;Enabled: no           | 0
          z.sources | URIs: http://x/d;Suites: t;;URIs: http://y;Suites: s | 0
          """)
  void findsTheSameReleaseWithAnotherKey(String name, String text, int warnings) {
    String directory = "/etc/apt/sources.list.d/";

    assertThat(
            AptKeyConflicts.of(
                RemotePath.of(directory + "m.sources"),
                "Signed-By: /new\nSuites: s\nURIs: http://x/d\n",
                Map.of(RemotePath.of(directory + name), text.replace(';', '\n'))))
        .hasSize(warnings);
  }
}
