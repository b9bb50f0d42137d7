package dev.plumb.reversal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UndoRuleTest {

  @ParameterizedTest
  @CsvSource({
    "LOST BINDING_CHANGE GAP REQUESTED, REQUESTED, true",
    "BROKEN REGRESSION LOST, LOST, false",
    "FINISHED BINDING_CHANGE LASTING_CHANGE BROKEN, BROKEN, true",
    "NEW_SERVICE BINDING_CHANGE FINISHED, FINISHED, false",
    "REGRESSION LASTING_CHANGE BINDING_CHANGE, BINDING_CHANGE, false",
    "LASTING_CHANGE NEW_SERVICE GAP REGRESSION, REGRESSION, true",
    "NEW_SERVICE LASTING_CHANGE, LASTING_CHANGE, false",
    "GAP NEW_SERVICE, NEW_SERVICE, false",
    "GAP, GAP, false",
    "'', OTHERWISE, true"
  })
  void decidesByTheFirstRowThatHolds(String holding, UndoRule expected, boolean undoes) {
    UndoRule rule =
        UndoRule.decide(
            Stream.of(holding.split(" "))
                .filter(name -> !name.isEmpty())
                .map(UndoRule::valueOf)
                .collect(Collectors.toSet()));

    assertThat(rule).isEqualTo(expected);
    assertThat(rule.undoes()).isEqualTo(undoes);
  }

  @Test
  void hasTheRowsOfTheManual() {
    String rows =
        Stream.of(UndoRule.values())
            .map(rule ->
                "| %s | %s |\n"
                    .formatted(rule.situation(), rule.undoes() ? "is undone" : "keeps its changes"))
            .collect(Collectors.joining());

    assertThat(Path.of("docs/guide/safe-apply.md"))
        .content()
        .contains("| --- | --- |\n" + rows + "\n");
  }
}
