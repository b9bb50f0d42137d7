package dev.plumb.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TextIndexTest {

  private static final List<String> CHARACTERS =
      List.of("a", "B", "t", "n", " ", "\t", "'", "\"", "\\", "%", "&", "+", "ä", "😀", "%25");

  private static final List<String> SPELLINGS =
      Stream.concat(
              CHARACTERS.stream(),
              Stream.of(
                  "A",
                  "b",
                  "Ä",
                  "\n  ",
                  "\r\n# ",
                  "\\n",
                  "\\t",
                  "%20",
                  "%27",
                  "%42",
                  "%C3%A4",
                  "%f0%9f%98%80",
                  "\\u00e4",
                  "\\u0022",
                  "\\ud83d\\ude00",
                  "&amp;",
                  "&quot;",
                  "&#228;",
                  "&#x42;",
                  "&#-5;",
                  "&#9999999;",
                  "\\u00"))
          .toList();

  private final Random random = new Random(1);

  private String text(List<String> parts, int length) {
    return random.ints(length, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
  }

  @Test
  void findsWhatAComparisonWithEachLineFinds() {
    int found = 0;
    for (int round = 0; round < 30; round++) {
      String start = List.of("a", "ä", "a long'start").get(round % 3);
      List<String> lines =
          Stream.generate(() -> start + text(CHARACTERS, random.nextInt(2, 5))).limit(200).toList();
      TextIndex index = new TextIndex();
      lines.forEach(index::add);
      for (int i = 0; i < 300; i++) {
        String text =
            (i % 2 == 0 ? start : start.replace("ä", "%C3%A4"))
                + text(SPELLINGS, random.nextInt(8));
        int end =
            lines.stream().mapToInt(line -> EscapedText.end(text, 0, line)).reduce(0, Math::max);

        assertThat(index.end(text, 0)).as(text).isEqualTo(end);
        found += Integer.signum(end);
      }
    }
    assertThat(found).isGreaterThan(1000);
  }

  @Test
  void findsLongLinesThatDifferOnlyAtTheirEnds() {
    String start = "{\"a\": ".repeat(10_000);
    TextIndex index = new TextIndex();
    for (int i = 0; i < 9; i++) {
      index.add(start + i);
    }

    assertThat(index.end(start + 7, 0)).isEqualTo(start.length() + 1);
    assertThat(index.end(start + 9, 0)).isZero();
  }
}
