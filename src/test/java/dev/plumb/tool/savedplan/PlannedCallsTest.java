package dev.plumb.tool.savedplan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlannedCallsTest {

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          STRICT,   false, planned
          DECLARED, true,  planned conditional
          UNKNOWN,  false, planned
          UNKNOWN,  true,  planned conditional other
          """)
  void permitsOnlyWhatItsOptionCovers(
      Permission permission, boolean hasUnknownArguments, String expected) {
    PlannedCalls calls = new PlannedCalls();
    calls.planned.add("planned");
    calls.conditional.add("conditional");
    calls.inSync.add("in-sync");
    calls.hasUnknownArguments = hasUnknownArguments;

    assertThat(List.of("planned", "conditional", "in-sync", "other"))
        .filteredOn(call -> calls.permits(call, permission))
        .containsExactly(expected.split(" "));
  }
}
