package dev.plumb.cli.run;

import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.ReportFile;
import dev.plumb.cli.option.ReportOptions;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.Severity;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.report.FileReport;
import dev.plumb.report.RunSubject;
import dev.plumb.tool.history.GitCheckout;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.ParseResult;

/**
 * Reports a command that ends with invalid input or a refusal, so that a reviewer finds the reason
 * in place of no report, or of an old one.
 */
public final class AbortedRun {

  /** The others describe hosts, or are written while the run proceeds. */
  private static final Set<ReportFile.Format> FORMATS =
      EnumSet.of(
          ReportFile.Format.MARKDOWN,
          ReportFile.Format.JSON,
          ReportFile.Format.JUNIT,
          ReportFile.Format.HTML,
          ReportFile.Format.GITHUB,
          ReportFile.Format.GITLAB,
          ReportFile.Format.SARIF);

  private static final HostName CONTROL_MACHINE = new HostName("localhost");

  private AbortedRun() {}

  /** Writes each requested report, with the problems as failures of the control machine. */
  public static void report(
      ParseResult given,
      List<Diagnostic> problems,
      ExitStatus status,
      ProcessEnvironment environment) {
    if (given.commandSpec().findOption("--report") == null) {
      return;
    }
    String command = given.commandSpec().name();
    String mode =
        List.of("check", "plan").contains(command) || Flags.has(given, "--check")
            ? "check"
            : "apply";
    try {
      for (ReportFile file : ReportOptions.read(given, environment).files()) {
        if (FORMATS.contains(file.format())
            && RunReports.report(
                    file,
                    _ -> status.number(),
                    InstantSource.system(),
                    RunAuthor.thisProcess(),
                    environment)
                instanceof FileReport report) {
          report.describe(
              new RunSubject(
                  String.join(", ", Flags.positionals(given)),
                  String.join(", ", HostOptions.inventory(given)),
                  new GitCheckout(List.of(), environment).commitForPeople()));
          boolean isPage = file.format() == ReportFile.Format.MARKDOWN;
          report.accept(
              new Event.RunStarted(
                  "",
                  isPage && command.equals("test") ? command : mode,
                  InstantSource.system().instant()));
          List<Diagnostic> errors =
              problems.stream().filter(each -> each.severity() == Severity.ERROR).toList();
          errors.forEach(problem ->
              report.accept(new Event.TaskEnded(result(problem, environment.redaction()), false)));
          SortedMap<HostName, HostSummary> hosts = new TreeMap<>();
          if (!isPage) {
            hosts.put(CONTROL_MACHINE, new HostSummary(0, 0, 0, 0, errors.size(), 0, false, 0));
          }
          report.accept(new Event.RunEnded(hosts, Duration.ZERO, false));
        }
      }
    } catch (BadInputException | UncheckedIOException _) {
      // The report itself is what is wrong. The command's own error follows.
    }
  }

  private static TaskResult result(Diagnostic problem, Redaction redaction) {
    Place place = problem.place().withoutText();
    Diagnostic masked =
        new Diagnostic(
            problem.severity(),
            problem.summary(),
            place,
            redaction.apply(problem.context()),
            redaction.apply(problem.detail()));
    return new TaskResult(
        "",
        problem.summary(),
        "",
        CONTROL_MACHINE,
        Optional.empty(),
        Status.FAILED,
        place,
        Duration.ZERO,
        List.of(),
        Optional.empty(),
        Optional.of(masked),
        Excuse.NONE,
        false,
        Map.of());
  }
}
