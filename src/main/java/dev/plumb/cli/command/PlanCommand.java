package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.ReportFile;
import dev.plumb.cli.run.SavedPlans;
import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.tool.savedplan.PlanUse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code plumb plan}: saves the result of a check, for review and for {@code apply --plan}. */
public final class PlanCommand extends PlaybookCommand {

  private static final String SHOW = "show";

  @Override
  public Usage usage() {
    return new Usage(
        "plan", "Save what an apply would change, for review; plumb plan show FILE prints it.");
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.positional(
        spec, "0..*", "PLAYBOOK", "Playbooks to check (default: site.yml), or: show FILE.");
    Flags.value(
        spec,
        "FILE",
        "File to save the plan in (default: site.plan for site.yml).",
        "-o",
        "--output");
    HostOptions.declareFleet(spec);
    declareRun(spec);
    WarmCommand.declareOption(spec);
  }

  @Override
  public List<String> implied(ParseResult given, ProcessEnvironment environment) {
    List<String> words = new ArrayList<>(MainPlaybook.unlessNamed(given, environment));
    String first = words.isEmpty() ? Flags.positionals(given).getFirst() : words.getFirst();
    if (!first.equals(SHOW) && !Flags.has(given, "--output")) {
      words.add("--output=" + first.replaceAll("^.*/|\\.ya?ml$", "") + ".plan");
    }
    return words;
  }

  @Override
  public Options options(ParseResult given, ProcessEnvironment environment) {
    List<String> named = Flags.positionals(given);
    Options options = read(named, Mode.CHECK, given, environment);
    if (named.getFirst().equals(SHOW)) {
      if (named.size() != 2) {
        throw Flags.invalid(SHOW, "must name one file");
      }
      return options.with(new PlanUse.Show(Path.of(named.get(1))));
    }
    Path file =
        Flags.text(given, "--output")
            .map(name -> ReportFile.writable("Plan", name, environment))
            .orElseThrow(() -> Flags.invalid("--output", "must name the file of the plan"));
    if (file.endsWith("-")
        || named.stream()
            .map(environment.workingDirectory()::resolve)
            .map(Path::normalize)
            .anyMatch(file.normalize()::equals)) {
      throw Flags.invalid("--output", "must name a file that is not a playbook");
    }
    return options.with(
        new PlanUse.Save(file, options.hosts().words().subList(1, options.hosts().words().size())));
  }

  @Override
  public int run(Options options, ProcessEnvironment environment) {
    return options.plan().orElseThrow() instanceof PlanUse.Show show
        ? SavedPlans.show(show, options.reporting(), environment)
        : super.run(options, environment);
  }
}
