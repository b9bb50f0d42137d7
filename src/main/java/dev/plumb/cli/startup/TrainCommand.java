package dev.plumb.cli.startup;

import dev.plumb.cli.command.Subcommand;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import java.io.IOException;
import java.io.UncheckedIOException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** {@code plumb train}, hidden: the launcher runs it while the JVM records the start-up cache. */
public record TrainCommand(TrainCommand.Runner plumb) implements Subcommand<Boolean> {

  private static final String ANSIBLE = "--ansible";

  /** Runs plumb in an environment. */
  @FunctionalInterface
  public interface Runner {
    int run(ProcessEnvironment environment, String... args);
  }

  @Override
  public Usage usage() {
    return new Usage("train", "");
  }

  @Override
  public void declare(CommandSpec spec) {
    spec.addOption(OptionSpec.builder(ANSIBLE).type(boolean.class).build());
  }

  @Override
  public Boolean options(ParseResult given, ProcessEnvironment environment) {
    return given.hasMatchedOption(ANSIBLE);
  }

  @Override
  public int run(Boolean ansible, ProcessEnvironment environment) {
    try {
      TrainingRun.run(plumb, ansible);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return ExitStatus.DONE.number();
  }
}
