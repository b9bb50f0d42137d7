package dev.plumb.cli;

import dev.plumb.cli.command.AdHocCommand;
import dev.plumb.cli.command.AdoptCommand;
import dev.plumb.cli.command.AnsiblePlaybookCommand;
import dev.plumb.cli.command.ConvertCommand;
import dev.plumb.cli.command.FactsCommand;
import dev.plumb.cli.command.GraphCommand;
import dev.plumb.cli.command.InitCommand;
import dev.plumb.cli.command.InventoryCommand;
import dev.plumb.cli.command.JinjaProblems;
import dev.plumb.cli.command.LabCommand;
import dev.plumb.cli.command.LintCommand;
import dev.plumb.cli.command.PlanCommand;
import dev.plumb.cli.command.PlaybookCommand;
import dev.plumb.cli.command.PruneCommand;
import dev.plumb.cli.command.RecordCommand;
import dev.plumb.cli.command.RunsCommand;
import dev.plumb.cli.command.StatusCommand;
import dev.plumb.cli.command.Subcommand;
import dev.plumb.cli.command.TestCommand;
import dev.plumb.cli.command.UndoCommand;
import dev.plumb.cli.command.UnlockCommand;
import dev.plumb.cli.command.VarsCommand;
import dev.plumb.cli.command.VaultCommand;
import dev.plumb.cli.command.Verb;
import dev.plumb.cli.command.WarmCommand;
import dev.plumb.cli.command.WatchCommand;
import dev.plumb.cli.doc.DocCommand;
import dev.plumb.cli.doc.SchemaCommand;
import dev.plumb.cli.fleet.FleetCommand;
import dev.plumb.cli.fleet.WorkerCommand;
import dev.plumb.cli.option.BadOptionException;
import dev.plumb.cli.option.LinkedProject;
import dev.plumb.cli.option.ProjectSettings;
import dev.plumb.cli.option.SettingErrors;
import dev.plumb.cli.run.AbortedRun;
import dev.plumb.cli.startup.TrainCommand;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.DidYouMean;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.process.ColorMode;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.RefusedException;
import dev.plumb.process.warm.WarmUse;
import dev.plumb.project.catalog.Modules;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command line: parses it, runs the command and prints its errors. */
public final class Cli {

  private static final List<Subcommand<?>> COMMANDS =
      List.of(
          new PlaybookCommand.Check(),
          new PlaybookCommand.Apply(),
          new PlaybookCommand.Up(),
          new StatusCommand(),
          new WatchCommand(Cli::parse),
          new InitCommand(() -> SchemaCommand.schema(Modules.all())),
          new PlanCommand(),
          new UndoCommand(),
          new PruneCommand(),
          new AdoptCommand(),
          new RecordCommand(),
          new LabCommand(),
          new InventoryCommand(),
          new VarsCommand(),
          new LintCommand(),
          new TestCommand(),
          new ConvertCommand(),
          new AnsiblePlaybookCommand(Cli::parse),
          new VaultCommand(),
          new AdHocCommand(),
          new FactsCommand(),
          new GraphCommand(),
          new RunsCommand(),
          new UnlockCommand(),
          new WorkerCommand(),
          new FleetCommand(),
          new DocCommand(),
          new SchemaCommand(),
          new CompletionCommand(),
          new HelpCommand(),
          new VersionCommand(),
          new ManualCommand(),
          new CompleteCommand(),
          new WarmCommand((environment, args) -> new Cli(environment, true).run(args)),
          new TrainCommand((environment, args) -> new Cli(environment).run(args)));

  /** What replaces commands that users know from Ansible and other tools. */
  private static final Map<String, String> REPLACEMENTS =
      Map.of(
          "playbook",
          "To run a playbook: plumb apply PLAYBOOK",
          "adhoc",
          "To run one task: plumb run PATTERN -m MODULE -a ARGS",
          "console",
          "To run one task: plumb run PATTERN -m MODULE -a ARGS",
          "galaxy",
          "plumb installs no roles. Put them into the directory roles next to the playbook.",
          "pull",
          "To manage the control machine: plumb apply PLAYBOOK -c local",
          "role",
          "To add a role: plumb init --role NAME",
          "rollback",
          "To take a run back: plumb undo last",
          "config",
          "Defaults for options are in plumb.yml: see docs/reference/commands.md");

  private final ProcessEnvironment environment;

  /** Whether a warm process runs the command. */
  private final boolean isWarm;

  public Cli(ProcessEnvironment environment) {
    this(environment, false);
  }

  private Cli(ProcessEnvironment environment, boolean isWarm) {
    this.environment = environment;
    this.isWarm = isWarm;
  }

  /** Runs a command and returns the exit status. */
  public int run(String... args) {
    return new Cli(environment.withColors(ColorMode.of(List.of(args))), isWarm)
        .runReportingErrors(args);
  }

  private int runReportingErrors(String... args) {
    PrintStream err = environment.err();
    try {
      return parseAndRun(args);
    } catch (BadInputException e) {
      environment.printError(printer ->
          printer.print(
              JinjaProblems.condensed(e.diagnostics()), ProblemKind.consequence(e.diagnostics())));
      return ExitStatus.BAD_INPUT.number();
    } catch (RefusedException e) {
      environment.printError(
          printer -> printer.print(List.of(e.reason()), "Nothing was changed on any host."));
      return e.status().number();
    } catch (ParameterException e) {
      return badUsage(e);
    } catch (RuntimeException | Error e) {
      err.println("Error: plumb failed");
      err.println();
      err.println("  This is a bug in plumb. Please report it with the following text.");
      err.println();
      e.printStackTrace(err);
      return ExitStatus.BUG.number();
    } finally {
      environment.out().flush();
      err.flush();
    }
  }

  private int parseAndRun(String... args) {
    for (int i = 0; i < args.length; i++) {
      // The JVM has replaced the bytes that it could not decode.
      if (args[i].indexOf('\uFFFD') >= 0) {
        throw new BadInputException(
            "Invalid text",
            "Argument %d of the command line has bytes that are no text in the locale. Use UTF-8."
                .formatted(i + 1));
      }
    }
    CommandLine plumb = commandLine(args.length == 0 ? "" : args[0]);
    ParseResult given = plumb.parseArgs(args);
    // With --help, picocli ignores an unknown command.
    if (!given.hasSubcommand() && !given.unmatched().isEmpty()) {
      throw new UnmatchedArgumentException(plumb, given.unmatched());
    }
    ParseResult innermost = given.hasSubcommand() ? given.subcommand() : given;
    if (innermost.isVersionHelpRequested()) {
      environment.out().println(VersionCommand.line());
      return ExitStatus.DONE.number();
    }
    CommandSpec spec = innermost.commandSpec();
    if (innermost.isUsageHelpRequested() || args.length == 0) {
      environment.out().println(HelpText.of(spec.commandLine(), false));
      // A script whose command is an empty variable must not succeed.
      return (args.length == 0 ? ExitStatus.BAD_INPUT : ExitStatus.DONE).number();
    }
    if (spec.userObject() instanceof Subcommand<?> command) {
      try {
        LinkedProject.follow(environment);
        List<String> words = new ArrayList<>(List.of(args));
        if (words.addAll(1, command.implied(innermost, environment))) {
          innermost = parse(words);
        }
        ParseResult typed = innermost;
        ProcessEnvironment project = ProjectSettings.around(typed, environment);
        if (words.addAll(1, command.defaults(innermost, project))) {
          innermost = parse(words);
          // A plan or a recorded run may have named the playbook.
          project = ProjectSettings.around(innermost, project);
        }
        return new Cli(project, isWarm).run(command, innermost, typed);
      } catch (BadInputException e) {
        AbortedRun.report(innermost, e.diagnostics(), ExitStatus.BAD_INPUT, environment);
        throw e;
      } catch (RefusedException e) {
        AbortedRun.report(innermost, List.of(e.reason()), e.status(), environment);
        throw e;
      }
    }
    throw new ParameterException(plumb, "Missing command");
  }

  /** Parses a command line that starts with a command. */
  public static ParseResult parse(List<String> words) {
    return commandLine(words.getFirst()).parseArgs(words.toArray(String[]::new)).subcommand();
  }

  private <O> int run(Subcommand<O> command, ParseResult given, ParseResult typed) {
    try {
      Optional<WarmUse> warm = WarmCommand.begin(given, isWarm, environment);
      int status = command.runAsTyped(command.options(given, environment), typed, environment);
      warm.ifPresent(WarmUse::leaveProcess);
      return status;
    } catch (BadOptionException e) {
      throw SettingErrors.located(e, given, typed, environment);
    }
  }

  /** Declares only the given command, or all of them if there is no such command. */
  static CommandLine commandLine(String first) {
    CommandSpec root = CommandSpec.create().name("plumb");
    root.usageMessage()
        .description(
            "Keeps hosts in their declared state: inspects them, reports drift, and repairs it over"
                + " SSH.")
        .commandListHeading("")
        .footer("", "plumb help COMMAND describes a command, and plumb help --all lists them all.");
    standardOptions(root);
    root.addOption(
        OptionSpec.builder("--version")
            .type(boolean.class)
            .arity("0")
            .versionHelp(true)
            .description("Print the version.")
            .build());
    boolean known = COMMANDS.stream().anyMatch(command -> command.name().equals(first));
    for (Subcommand<?> command : COMMANDS) {
      if (!known || command.name().equals(first)) {
        root.addSubcommand(command.name(), spec(command));
      }
    }
    // As in Ansible, -vvv is allowed and the last of repeated options counts. An argument that
    // starts with @ names a file of variables (-e) or hosts (--limit), which plumb reads itself.
    return new CommandLine(root).setOverwrittenOptionsAllowed(true).setExpandAtFiles(false);
  }

  private static CommandSpec spec(Subcommand<?> command) {
    CommandSpec spec = CommandSpec.wrapWithoutInspection(command).name(command.name());
    spec.usageMessage()
        .description(command.usage().summary())
        .hidden(command.usage().summary().isEmpty());
    standardOptions(spec);
    command.declare(spec);
    if (!command.verbs().isEmpty()) {
      describeVerbs(command, spec);
    }
    return spec;
  }

  private static void describeVerbs(Subcommand<?> command, CommandSpec spec) {
    int width = command.verbs().stream().mapToInt(verb -> verb.synopsis().length()).max().orElse(0);
    StringBuilder list = new StringBuilder("%nSubcommands:%n");
    for (Verb verb : command.verbs()) {
      list.append("  " + verb.synopsis() + " ".repeat(width - verb.synopsis().length() + 3))
          .append(verb.summary() + "%n");
    }
    spec.usageMessage()
        .customSynopsis("plumb " + command.name() + " SUBCOMMAND [OPTIONS]")
        .optionListHeading(list + "%nOptions:%n");
  }

  private static void standardOptions(CommandSpec spec) {
    spec.usageMessage().width(100).autoWidth(false);
    spec.addOption(
        OptionSpec.builder("-h", "--help")
            .type(boolean.class)
            .arity("0")
            .usageHelp(true)
            .description("Print this help.")
            .build());
  }

  private int badUsage(ParameterException problem) {
    PrintStream err = environment.err();
    err.println("Error: Bad usage");
    err.println();
    if (problem instanceof UnmatchedArgumentException unmatched
        && !unmatched.isUnknownOption()
        && problem.getCommandLine().getParent() == null) {
      String word = unmatched.getUnmatched().getFirst();
      err.println("  There is no command \"" + word + "\"." + commandHint(word));
    } else {
      err.println("  " + problem.getMessage() + ".");
      if (problem instanceof UnmatchedArgumentException unmatched) {
        unmatched.getSuggestions().stream()
            .findFirst()
            .ifPresent(meant -> err.println("  Did you mean \"" + meant + "\"?"));
      }
    }
    err.println("  See: " + problem.getCommandLine().getCommandSpec().qualifiedName() + " --help");
    return problem.getCommandLine().getCommandName().equals(AnsiblePlaybookCommand.NAME)
        ? AnsiblePlaybookCommand.FAILED
        : ExitStatus.BAD_INPUT.number();
  }

  private static String commandHint(String word) {
    if (REPLACEMENTS.containsKey(word)) {
      return "\n  " + REPLACEMENTS.get(word);
    }
    if (word.matches(".*\\.ya?ml")) {
      return "\n  To apply a playbook: plumb apply " + word;
    }
    return DidYouMean.suggestion(word, commandNames()).replace("\n", "\n  ");
  }

  /** Returns the names of the commands that the help lists. */
  static List<String> commandNames() {
    return COMMANDS.stream()
        .filter(command -> !command.usage().summary().isEmpty())
        .map(Subcommand::name)
        .toList();
  }
}
