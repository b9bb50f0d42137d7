package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.ProjectOptions;
import dev.plumb.cli.option.ReportOptions;
import dev.plumb.cli.option.RunWords;
import dev.plumb.cli.run.Inventories;
import dev.plumb.cli.run.PlaybookRunner;
import dev.plumb.cli.run.RunModules;
import dev.plumb.cli.run.SingleTask;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.report.terminal.AdHocReport;
import dev.plumb.shell.ShellQuote;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** {@code plumb run}: runs one task without a playbook. */
public final class AdHocCommand implements Subcommand<AdHocCommand.Options> {

  /** The options of the command. */
  public record Options(
      String pattern, String module, String args, HostOptions hosts, ReportOptions reporting) {}

  @Override
  public Usage usage() {
    return new Usage("run", "Run one task on hosts, without a playbook.");
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.positional(spec, "1", "PATTERN", "Hosts to run on.");
    Flags.surplus(spec);
    spec.addOption(
        OptionSpec.builder("-m", "--module-name")
            .type(String.class)
            .paramLabel("MODULE")
            .description("Module to run (default: command); plumb doc lists them.")
            .build());
    Flags.value(spec, "ARGS", "Arguments of the module: key=value pairs.", "-a", "--args");
    Flags.flag(spec, "Report what would change, and change nothing.", "-C", "--check");
    Flags.flag(spec, "Print one line for each host.", "-o", "--one-line");
    Flags.value(
        spec, "DIR", "Write the result of each host to a JSON file in DIR.", "-t", "--tree");
    HostOptions.declare(spec);
    ReportOptions.declare(spec);
    WarmCommand.declareOption(spec);
  }

  @Override
  public Options options(ParseResult given, ProcessEnvironment environment) {
    List<String> surplus = Flags.surplus(given);
    if (!surplus.isEmpty()) {
      throw new BadInputException(
          "Unexpected argument",
          "Write the command or the module's arguments after -a, in quotes:\n    plumb %s -a %s"
              .formatted(
                  ShellQuote.arguments(
                      RunWords.withoutSettings(environment)
                          .apply(RunWords.withoutOption(RunWords.of(given), "--args"))),
                  ShellQuote.word(
                      String.join(
                          " ",
                          Stream.concat(Flags.text(given, "--args").stream(), surplus.stream())
                              .toList()))));
    }
    Mode mode = Flags.has(given, "--check") ? Mode.CHECK : Mode.APPLY;
    return new Options(
        Flags.positionals(given).getFirst(),
        Flags.text(given, "--module-name").orElse("command"),
        Flags.text(given, "--args").orElse(""),
        HostOptions.read(given, mode, environment),
        ReportOptions.read(given, environment)
            .withAdHoc(
                new AdHocReport.Format(
                    Flags.has(given, "--one-line"),
                    Flags.text(given, "--tree").map(environment.workingDirectory()::resolve))));
  }

  @Override
  public int run(Options options, ProcessEnvironment environment) {
    ProjectOptions project = options.hosts().project();
    ModuleRegistry modules =
        RunModules.registry(
            List.of(environment.workingDirectory().resolve("site.yml")), project, environment);
    Playbook playbook =
        SingleTask.playbook(
            options.pattern(),
            options.module(),
            options.args(),
            modules,
            project.language(),
            environment.workingDirectory().toString());
    return new PlaybookRunner(options.hosts(), options.reporting(), false, modules, environment)
        .run(List.of(playbook), Inventories.load(options.hosts(), options.pattern(), environment));
  }
}
