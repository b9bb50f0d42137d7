package dev.plumb.language.template;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.plumb.diagnostic.SourceText;
import dev.plumb.value.Value;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RenderErrorsTest {
  private record OneNumber() implements Scope {
    @Override
    public Optional<Value> lookup(String name) {
      return name.equals("n") ? Optional.of(Value.number(1)) : Optional.empty();
    }

    @Override
    public Set<String> names() {
      return Set.of("n");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          <#if n > 0>a</#if>        | write gt for
          <#if true && n>=2>a</#if> | and gte for
              ${to_nice_json(n, indent=2)} | positional: remove "indent="
              ${to_json(n)}, nn=${nn}   | Did you mean
          ${random(60, seed=n)}     | Arguments of functions are positional: remove "seed="
          """)
  void namesTheRemedy(String template, String remedy) {
    assertThatThrownBy(
            () -> new Templates().renderFile(new SourceText("a.ftl", template), new OneNumber()))
        .hasMessageContaining(remedy);
  }
}
