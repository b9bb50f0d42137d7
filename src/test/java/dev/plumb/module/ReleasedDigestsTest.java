package dev.plumb.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.project.catalog.Modules;
import dev.plumb.value.Bytes;
import dev.plumb.value.Canonical;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * A task whose digest changes is reported as edited on each host that has its record, and no saved
 * plan with it applies.
 */
class ReleasedDigestsTest {

  private static final Path SAMPLES = Path.of("src/test/resources/released/0.7.0/digests.txt");

  @Test
  void keepsTheDigestsOfAllExamples() throws IOException {
    Map<String, PlumbModule<?, ?>> modules =
        Modules.all().stream().collect(Collectors.toMap(PlumbModule::name, module -> module));
    List<String> samples =
        Files.readAllLines(SAMPLES).stream().filter(line -> !line.startsWith("#")).toList();

    assertThat(samples)
        .isNotEmpty()
        .allSatisfy(sample -> {
          String[] words = sample.split(" ", 4);
          HarnessArgs<?> reader = new HarnessArgs<>(Objects.requireNonNull(modules.get(words[0])));
          if (words[1].equals("ansible")) {
            reader.inAnsibleContent();
          }
          assertThat(digest(reader.read(words[3]))).isEqualTo(words[2]);
        });
  }

  /** Records of format 1 hold the parts, and everything else the text. */
  private static String digest(Record spec) {
    return Bytes.utf8(Canonical.text(spec) + Canonical.parts(spec)).sha256().hex().substring(0, 8);
  }
}
