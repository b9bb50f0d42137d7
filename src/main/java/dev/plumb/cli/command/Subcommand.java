package dev.plumb.cli.command;

import dev.plumb.cli.option.ProjectSettings;
import dev.plumb.process.ProcessEnvironment;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/**
 * A command of plumb.
 *
 * <p>Options are declared by calls, not by annotations, and only those of the command in use,
 * because reflection over all commands would slow down every start.
 *
 * @param <O> the options of the command
 */
public interface Subcommand<O> {

  /**
   * How the command appears in the help.
   *
   * @param summary one line for the list of commands; empty for a hidden command
   */
  record Usage(String name, String summary) {}

  Usage usage();

  default String name() {
    return usage().name();
  }

  /** Returns its subcommands; they replace its parameters in the help. */
  default List<Verb> verbs() {
    return List.of();
  }

  /** Declares options and parameters. */
  void declare(CommandSpec spec);

  /** Returns arguments that the user has left out, and that count as typed. */
  default List<String> implied(ParseResult given, ProcessEnvironment environment) {
    return List.of();
  }

  /**
   * Returns options that the user did not give, as words of the command line: by default those of
   * the project's settings.
   */
  default List<String> defaults(ParseResult given, ProcessEnvironment environment) {
    return ProjectSettings.asArguments(given, environment);
  }

  /**
   * Reads the options: the only place that sees the parsed command line.
   *
   * @throws dev.plumb.diagnostic.BadInputException if an option is invalid
   */
  O options(ParseResult given, ProcessEnvironment environment);

  /**
   * Runs the command and returns the exit status.
   *
   * @throws dev.plumb.diagnostic.BadInputException if the user's input is invalid
   */
  int run(O options, ProcessEnvironment environment);

  /**
   * Runs a command that prints others to paste.
   *
   * @param typed its command line without the {@link #defaults}
   */
  default int runAsTyped(O options, ParseResult typed, ProcessEnvironment environment) {
    return run(options, environment);
  }
}
