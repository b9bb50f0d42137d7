package dev.plumb.language.template;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.SkippedRules;
import dev.plumb.language.function.ControllerAccess;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tries each operator with each pair of types. All pairs that a row lacks get a message. */
class OperatorPairsTest {

  private static final Map<String, Value> VALUES =
      Map.of(
          "text", Value.text("a"),
          "digits", Value.text("4"),
          "word", Value.text("false"),
          "number", Value.number(2),
          "flag", Value.bool(true),
          "list", Value.texts(List.of("a")),
          "map", Value.object("a", 1),
          "none", Value.nothing());

  private static final String STRINGS = "(text|digits|word)";

  private record Variables() implements Scope {
    @Override
    public Optional<Value> lookup(String name) {
      return Optional.ofNullable(VALUES.get(name));
    }

    @Override
    public Set<String> names() {
      return VALUES.keySet();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          +  ; S (S|flag)|flag S|(text|word) number|number (text|word|number)|list list|map map
          -  ; number number
          *  ; number number
          /  ; number number
          %  ; number number
          .. ; number number
          lt ; number number
          >= ; number number
          == ; S S|number number|flag flag
          != ; S S|number number|flag flag
          && ; flag flag
          || ; flag .*
          """)
  void isSilentOnlyWhereTheMeaningIsPlain(String operator, String silent) {
    Set<String> names = new TreeSet<>(VALUES.keySet());
    names.addAll(List.of("undefined", "password"));
    for (String left : names) {
      for (String right : names) {
        assertThat(messages(left + " " + operator + " " + right).isEmpty())
            .as("%s %s %s is silent", left, operator, right)
            .isEqualTo((left + " " + right).matches(silent.replace("S", STRINGS)));
      }
    }
  }

  private static List<Diagnostic> messages(String expression) {
    List<Diagnostic> messages = new ArrayList<>();
    try {
      new Templates(
              ControllerAccess.NONE,
              _ -> Optional.empty(),
              new TemplateTraps(SkippedRules.NONE, messages::add))
          .evaluate(Value.text(expression), new Variables());
    } catch (BadInputException e) {
      messages.addAll(e.diagnostics());
    }
    return messages;
  }
}
