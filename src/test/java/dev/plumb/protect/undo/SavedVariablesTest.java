package dev.plumb.protect.undo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.restore.Words;
import dev.plumb.value.Redaction;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SavedVariablesTest {

  private static SavedVariables fromHost(String name, String json) {
    return SavedVariables.read(Words.join(name, "{\"v\":" + json + "}"));
  }

  @Test
  void givesAHostNoSecret() {
    Redaction redaction = new Redaction();
    redaction.register(Secret.of("hunter2"));
    Map<String, Value> variables =
        Map.of(
            "login",
            Value.text("ann:hunter2"),
            "ansible_password",
            Value.text("swordfish"),
            "stage",
            Value.text("test"));

    assertThat(SavedVariables.of(variables, redaction).stored())
        .contains("test")
        .doesNotContain("hunter2", "swordfish");
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          a,            ["v1.2"],    true
          ansible_host, "b",         false
          plumb_safe,   "b",         false
          a,            "-b",        false
          a,            "../b",      false
          a,            "b c",       false
          a,            ["$b"],      false
          a,            {"b": "c;"}, false
          a,            {"b;": "c"}, false
          """)
  void takesOnlyPlainWordsFromAHost(String name, String json, boolean expected) {
    assertThat(fromHost(name, json).values().containsKey(name)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"a, 1, 1", "a, 2, 0", "b, 1, 0"})
  void takesOnlyWhatAllHostsHave(String name, String json, int expected) {
    assertThat(fromHost("a", "1").confirmedBy(fromHost(name, json)).values()).hasSize(expected);
  }
}
