package dev.plumb.cli.option;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.RunOptions;
import dev.plumb.module.outage.Settle;
import dev.plumb.process.ProcessEnvironment;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class SettleOptionTest {
  @TempDir Path folder;

  private Settle read(boolean isTerminal, String option) {
    CommandSpec spec = CommandSpec.create();
    HostOptions.declare(spec);
    Flags.flag(spec, "", "--safe");
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ProcessEnvironment environment =
        ProcessEnvironment.of(
            out,
            out,
            new ProcessEnvironment.Terminals(isTerminal, isTerminal),
            Map.of(),
            folder,
            Optional.empty(),
            (_, _) -> Optional.empty());
    return HostOptions.read(
            new CommandLine(spec).parseArgs(option), RunOptions.Mode.APPLY, environment)
        .run()
        .records()
        .settle();
  }

  @ParameterizedTest
  @CsvSource({
    "false, --forks=1, 5000, true",
    "true, --forks=1, 5000, true",
    "false, --settle=auto, 5000, true",
    "true, --settle=0, 0, false",
    "true, --settle=2.5s, 2500, false",
    "true, --settle=1m, 60000, false"
  })
  void endsEarlyUnlessATimeIsGiven(
      boolean isTerminal, String option, long millis, boolean endsEarly) {
    assertThat(read(isTerminal, option))
        .isEqualTo(new Settle(Duration.ofMillis(millis), endsEarly));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--settle=-1", "--settle=soon", "--settle=100m"})
  void refusesAnythingElse(String option) {
    assertThatThrownBy(() -> read(false, option)).isInstanceOf(BadInputException.class);
  }
}
