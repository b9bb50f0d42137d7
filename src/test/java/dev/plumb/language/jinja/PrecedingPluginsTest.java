package dev.plumb.language.jinja;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.language.function.JinjaPlugins;
import dev.plumb.language.template.Templates;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PrecedingPluginsTest {

  /** Defines all filters but trim, and takes upper and trim for newer names. */
  private static final class OwnFilters implements JinjaPlugins {
    @Override
    public Optional<Value> call(
        Kind kind, String name, List<Value> args, Map<String, Value> named) {
      return name.equals("trim") ? Optional.empty() : Optional.of(Value.text("own"));
    }

    @Override
    public boolean precedes(Kind kind, String name) {
      return name.equals("upper") || name.equals("trim");
    }
  }

  @Test
  void callsThePluginFirstUnlessTheNameIsReserved() {
    SourceText source =
        new SourceText(
                "case",
                "{{ 'a' | upper }} {{ ['a'] | map('upper') | join }} {{ 'B' | lower }} {{ ' c' | trim }}")
            .in(Language.JINJA2);

    assertThat(
            new Templates().with(new OwnFilters()).renderFile(source, JinjaCases.scope("{}", "")))
        .isEqualTo("own own b c");
  }
}
