package dev.plumb.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.json.JsonReader;
import dev.plumb.json.JsonWriter;
import dev.plumb.value.Value;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the tables, {@code ~} is a no-break space, {@code >} a tab and {@code ;} a line end. */
class TypedYamlTest {

  private final Diagnostics problems = new Diagnostics();

  private static String typed(String text) {
    return text.replace('~', '\u00A0').replace('>', '\t').replace(';', '\n');
  }

  private Optional<Value> read(String name, String text) {
    return YamlReader.read(new SourceText(name, typed(text)), problems);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '`',
      textBlock =
          """
          {;>"a": {;>>"b":>[1,>2];>};} => {"a":{"b":[1,2]}}
          a:>1;b:> >"x">;c: [1]># note => {"a":1,"b":"x","c":[1]}
          a:>;  ->1;>;># note;  - 2 => {"a":[1,2]}
          a: [;>1,;>2];b: 3 => {"a":[1,2],"b":3}
          a:>|;  >x;  y>z => {"a":"\\tx\\ny\\tz"}
          a:>"x>y" => {"a":"x\\ty"}
          a: "http:\\/\\/x\\\\/";b: '\\/';c: \\/ => {"a":"http://x\\\\/","b":"\\\\/","c":"\\\\/"}
          a: 80~;b~: yes~ => {"a":80,"b":true}
          a: Prix~:~5~€;b: "~x~";c: |;  ~y => {"a":"Prix~:~5~€","b":"~x~","c":"~y"}
          """)
  void readsWhatIsUnambiguous(String yaml, String json) {
    Optional<Value> value = read("vars.yml", yaml);

    assertThat(problems.all()).isEmpty();
    assertThat(value.map(JsonWriter::write)).contains(typed(json));
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      textBlock =
          """
          db:;~~port: 5433 => 2:1
          - name:~Greeting;  hosts: all => 1:8
          db:;  port:~5433 => 2:8
          db:~;  port: 5433 => 1:4
          list:;  -~a => 2:4
          list:;~~- a;~~- b => 2:1
          a: ~"x" => 1:4
          a: 1~# note => 1:5
          a: {b:~1} => 1:7
          a: "x"~;b: 1 => 1:7
          """)
  void namesANoBreakSpaceThatIsMeantAsSyntax(String yaml, String place) {
    read("vars.yml", yaml);

    Diagnostic first = problems.all().getFirst();
    assertThat(first.detail()).startsWith("This is a no-break space (U+00A0)");
    assertThat(first.place()).hasToString("vars.yml:" + place);
  }

  @Test
  void namesAByteOrderMarkWhereFilesWereJoined() {
    read("vars.yml", "a: 1;\uFEFFb: 2");

    assertThat(problems.all().getFirst().detail()).startsWith("This is a byte order mark");
  }

  @Test
  void refusesTabsThatIndentABlock() {
    read("vars.yml", "a:;>b: 1");

    assertThat(problems.all().getFirst().detail()).startsWith("YAML does not allow tabs");
  }

  @Test
  void readsTheNumbersOfJson() {
    assertThat(read("vars.json", "[1e3, 2.5E-1]")).isEqualTo(JsonReader.read("[1000, 0.25]"));
    assertThat(read("vars.yml", "1e3")).contains(Value.text("1e3"));
  }

  @Test
  void readsEveryCharacterThatItWrote() {
    StringBuilder all = new StringBuilder("\uD83D\uDE00");
    for (int c = 0; c <= 0xffff; c++) {
      all.append((char) c).append(' ');
    }
    Value value = Value.map(Map.of("a\u0085\u2028", Value.text(all.toString())));

    Optional<Value> read =
        YamlReader.read(new SourceText("vars.yml", YamlWriter.write(value)), problems);

    assertThat(read.map(JsonWriter::write).equals(Optional.of(JsonWriter.write(value)))).isTrue();
  }
}
