package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.warm.WarmServer;
import dev.plumb.process.warm.WarmSetting;
import dev.plumb.process.warm.WarmUse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntBiFunction;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/**
 * {@code plumb warm status} and {@code stop}; and {@code serve}, which only plumb itself starts.
 */
public final class WarmCommand implements Subcommand<List<String>> {

  private static final String OPTION = "--warm";

  private final ToIntBiFunction<ProcessEnvironment, String[]> plumb;

  public WarmCommand(ToIntBiFunction<ProcessEnvironment, String[]> plumb) {
    this.plumb = plumb;
  }

  /** Declares the option of a command that the launcher passes to a warm process. */
  static void declareOption(CommandSpec spec) {
    Flags.value(
        spec,
        "TIME",
        "Keep plumb and its logins for the next run: auto, or a time such as 10m.",
        OPTION);
  }

  /**
   * Begins a command's use of a warm process, if it has any.
   *
   * @param isWarm whether this is the warm process
   */
  public static Optional<WarmUse> begin(
      ParseResult given, boolean isWarm, ProcessEnvironment environment) {
    CommandSpec spec = given.commandSpec();
    Optional<WarmUse> use =
        spec.findOption(OPTION) == null
            ? Optional.empty()
            : WarmUse.of(
                spec.name(),
                isWarm,
                Flags.text(given, OPTION).map(WarmCommand::setting),
                environment);
    use.ifPresent(it -> it.announce(Flags.has(given, "--verbose")));
    return use;
  }

  private static WarmSetting setting(String text) {
    return WarmSetting.parse(text)
        .orElseThrow(() ->
            Flags.invalid(
                OPTION, "must be auto or a time such as 10m or 1h, but is \"" + text + "\""));
  }

  @Override
  public Usage usage() {
    return new Usage("warm", "Show or stop the processes that --warm left.");
  }

  @Override
  public List<Verb> verbs() {
    return List.of(
        new Verb("status", "Show this directory's process, and whether its last command was warm."),
        new Verb("stop", "Stop all warm processes of this user."));
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.verb(spec, "1..2");
  }

  @Override
  public List<String> options(ParseResult given, ProcessEnvironment environment) {
    return Flags.positionals(given);
  }

  @Override
  public int run(List<String> words, ProcessEnvironment environment) {
    try {
      if (words.size() == 2 && words.getFirst().equals("serve")) {
        new WarmServer(environment, setting(words.get(1)), plumb).serve();
      } else if (words.equals(List.of("status"))) {
        environment.out().print(WarmUse.status(environment));
      } else if (words.equals(List.of("stop"))) {
        WarmServer.stopAll(environment);
      } else {
        throw new BadInputException(
            "Unknown subcommand", "The subcommands of plumb warm are status and stop.");
      }
      return ExitStatus.DONE.number();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
