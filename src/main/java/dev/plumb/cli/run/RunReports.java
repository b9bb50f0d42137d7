package dev.plumb.cli.run;

import dev.plumb.cli.option.ReportFile;
import dev.plumb.cli.option.ReportOptions;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.RunTrace;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.module.ClusterModule;
import dev.plumb.module.PlumbModule;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.Signals;
import dev.plumb.project.catalog.Modules;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.report.AnnotationReport;
import dev.plumb.report.AnnotationReport.Style;
import dev.plumb.report.EffectSummary;
import dev.plumb.report.FileReport;
import dev.plumb.report.GraphReport;
import dev.plumb.report.HtmlReport;
import dev.plumb.report.JUnitReport;
import dev.plumb.report.JsonLinesReport;
import dev.plumb.report.JsonReport;
import dev.plumb.report.MarkdownReport;
import dev.plumb.report.PrometheusReport;
import dev.plumb.report.RunSubject;
import dev.plumb.report.TextStyle;
import dev.plumb.report.terminal.AdHocReport;
import dev.plumb.report.terminal.AnsibleRecap;
import dev.plumb.report.terminal.BringUpSteps;
import dev.plumb.report.terminal.ChangeDetail;
import dev.plumb.report.terminal.CommandLog;
import dev.plumb.report.terminal.DriftAdvice;
import dev.plumb.report.terminal.LiveOutput;
import dev.plumb.report.terminal.LiveScreen;
import dev.plumb.report.terminal.PlainScreen;
import dev.plumb.report.terminal.Profile;
import dev.plumb.report.terminal.Screen;
import dev.plumb.report.terminal.TerminalReport;
import dev.plumb.value.Redaction;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** The reports of a run: on the terminal, and in the requested files. */
final class RunReports implements EventSink, AutoCloseable {

  private static final String MARKDOWN_LIMIT = "PLUMB_MARKDOWN_LIMIT";

  private final Screen screen;
  private final Runnable flush;
  private final Runnable flushWarnings;
  private final PrintStream err;
  private final List<EventSink> sinks = new ArrayList<>();
  private final List<RunTrace> traces = new ArrayList<>();

  private RunReports(
      Screen screen, TextStyle style, ReportOptions options, ChangeDetail detail, PrintStream err) {
    this.screen = screen;
    this.err = err;
    if (options.adHoc().isPresent()) {
      this.flush = () -> {};
      this.flushWarnings = () -> {};
      this.sinks.add(new AdHocReport(screen, style, options.adHoc().get()));
    } else {
      TerminalReport terminal = new TerminalReport(screen, style, options.verbosity() > 0, detail);
      if (options.isForReview()) {
        terminal.forReview();
      }

      this.flush = terminal::flush;
      this.flushWarnings = terminal::flushWarnings;
      this.sinks.add(options.isBringUp() ? terminal.withoutNewProperties() : terminal);
    }
    if (options.verbosity() > 1) {
      traces.add(new CommandLog(screen::print, options.verbosity() > 2));
    }
    if (options.live() || screen instanceof LiveScreen) {
      traces.add(new LiveOutput(screen, options.live()));
    }
    if (options.profile()) {
      Profile profile = new Profile();
      traces.add(profile);
      sinks.add(event -> {
        if (event instanceof Event.TaskEnded(TaskResult result, _)) {
          profile.addName(result.place(), result.task());
        } else if (event instanceof Event.RunEnded ended) {
          screen.print(profile.lines(ended.duration()));
        }
      });
    }
  }

  /**
   * Opens the reports.
   *
   * @param live whether a live area may be drawn
   * @param clock the time of the current event
   */
  static RunReports open(
      ReportOptions options,
      Mode mode,
      boolean live,
      List<Playbook> playbooks,
      InstantSource clock,
      RunAuthor author,
      ProcessEnvironment environment) {
    // Programs read a report on standard output, so nothing else may go there.
    boolean printed = options.files().stream().anyMatch(ReportFile::isPrinted);
    TextStyle style = printed ? TextStyle.PLAIN : environment.style();
    Screen screen =
        live && style.colors() && environment.terminals().out()
            ? LiveScreen.on(
                environment.screen(),
                System::nanoTime,
                tasksOfPlays(playbooks),
                environment.terminals().columns(),
                environment.terminals().rows(),
                resized -> Signals.on(List.of("WINCH"), resized))
            : new PlainScreen(
                printed
                    ? environment.err()
                    : style.colors() ? environment.screen() : environment.out());
    ChangeDetail detail =
        mode == Mode.CHECK || options.asksForDiffs() ? ChangeDetail.DIFFS : ChangeDetail.EDITS;
    RunReports reports = new RunReports(screen, style, options, detail, environment.err());
    for (ReportFile file : options.files()) {
      EventSink report =
          report(file, ended -> ExitStatus.of(ended, mode).number(), clock, author, environment);
      reports.add(report);
      if (report instanceof GraphReport graph) {
        reports.add(event -> {
          if (event instanceof Event.RunEnded && graph.isWithoutClusters()) {
            reports.note("The picture shows only hosts: no task uses a cluster module.");
          }
        });
      }
    }
    return reports;
  }

  static EventSink report(
      ReportFile report,
      ToIntFunction<Event.RunEnded> status,
      InstantSource clock,
      RunAuthor author,
      ProcessEnvironment environment) {
    try {
      if (report.isPrinted() && report.format() == ReportFile.Format.JSONL) {
        return new JsonLinesReport(
            environment.out(), "-", environment.redaction(), author.version(), status, clock);
      }
      EventSink opened = open(report.format(), report.path(), clock, author, environment, status);
      return report.isPrinted() && opened instanceof FileReport whole
          ? whole.printTo(
              report.format() == ReportFile.Format.GITHUB
                  ? environment.annotations()
                  : environment.out())
          : opened;
    } catch (UncheckedIOException e) {
      throw new BadInputException("Report not writable", e.getMessage() + ": " + reason(e) + ".");
    }
  }

  private static EventSink open(
      ReportFile.Format format,
      Path file,
      InstantSource clock,
      RunAuthor author,
      ProcessEnvironment environment,
      ToIntFunction<Event.RunEnded> status) {
    Redaction redaction = environment.redaction();
    String version = author.version();
    return switch (format) {
      case JSON -> new JsonReport(file, redaction, version, status);
      case JSONL -> new JsonLinesReport(file, redaction, version, status, clock);
      case JUNIT -> new JUnitReport(file, redaction);
      case MARKDOWN -> new MarkdownReport(file, redaction, markdownLimit(environment));
      case HTML -> new HtmlReport(file, redaction, version, author.startedBy().get(), status);
      case GITHUB -> new AnnotationReport(Style.GITHUB, file, redaction, version);
      case GITLAB -> new AnnotationReport(Style.GITLAB, file, redaction, version);
      case SARIF -> new AnnotationReport(Style.SARIF, file, redaction, version);
      case PROMETHEUS -> new PrometheusReport(file, redaction, status);
      case DOT -> graph(GraphReport.Style.DOT, file, redaction);
      case MERMAID -> graph(GraphReport.Style.MERMAID, file, redaction);
      case SVG -> graph(GraphReport.Style.SVG, file, redaction);
    };
  }

  private static int markdownLimit(ProcessEnvironment environment) {
    String limit =
        environment.variables().getOrDefault(MARKDOWN_LIMIT, "" + MarkdownReport.DEFAULT_LIMIT);
    if (!limit.matches("[1-9][0-9]{3,8}")) {
      throw new BadInputException(
          "Invalid limit",
          "%s must be a number of characters from 1000 to 999999999, but is \"%s\"."
              .formatted(MARKDOWN_LIMIT, limit));
    }
    return Integer.parseInt(limit);
  }

  private static EventSink graph(GraphReport.Style style, Path file, Redaction redaction) {
    Set<String> clusters =
        Modules.all().stream()
            .filter(ClusterModule.class::isInstance)
            .map(PlumbModule::name)
            .collect(Collectors.toSet());
    return new GraphReport(style, file, redaction, clusters::contains);
  }

  private static Map<Place, Integer> tasksOfPlays(List<Playbook> playbooks) {
    Map<Place, Integer> tasks = new HashMap<>();
    for (Playbook playbook : playbooks) {
      for (Play play : playbook.plays()) {
        tasks.put(play.place(), play.tasks().size());
      }
    }
    return tasks;
  }

  @Override
  public void accept(Event event) {
    // A report that cannot be written must not end the run, nor hide its result.
    sinks.removeIf(report -> {
      try {
        report.accept(event);
        return false;
      } catch (UncheckedIOException e) {
        err.println("Error: " + e.getMessage() + ": " + reason(e));
        return true;
      }
    });
  }

  private static String reason(UncheckedIOException e) {
    Throwable cause = e.getCause();
    return cause instanceof FileSystemException file && file.getReason() != null
        ? file.getReason()
        : cause == null ? "" : String.valueOf(cause.getMessage());
  }

  /** Returns the reports that follow what is sent to hosts. */
  List<RunTrace> traces() {
    return traces;
  }

  void add(EventSink report) {
    if (report instanceof BringUpSteps steps
        && sinks.getFirst() instanceof TerminalReport terminal) {
      terminal.sumUp(steps);
    }
    if (report instanceof AnsibleRecap recap
        && sinks.getFirst() instanceof TerminalReport terminal) {
      terminal.endWith(recap);
    }
    if (report instanceof EffectSummary effects
        && sinks.getFirst() instanceof TerminalReport terminal) {
      terminal.endWith(effects);
    }
    if (report instanceof DriftAdvice advice
        && sinks.getFirst() instanceof TerminalReport terminal) {
      terminal.endWith(advice);
    }
    sinks.add(report);
  }

  /** Returns an environment whose questions are not overwritten by the live area. */
  ProcessEnvironment forQuestions(ProcessEnvironment environment) {
    if (!environment.prompter().isInteractive()) {
      return environment;
    }
    return environment.withPrompter((text, hidden) -> {
      flushWarnings.run();
      return screen.whileAsking(() -> environment.prompter().prompt(text, hidden));
    });
  }

  /** Notes a result that the reports get only as skipped. */
  void hide(TaskResult result) {
    for (EventSink sink : sinks) {
      if (sink instanceof DriftAdvice advice) {
        advice.hide(result);
      }
    }
  }

  void note(String line) {
    screen.print(List.of(line));
  }

  /** Prints all results so far. */
  void flush() {
    flush.run();
  }

  @Override
  public void close() {
    // A run that is aborted has no last event.
    flushWarnings.run();
    screen.close();
  }

  /** Sets what the run is made from. That starts git, so only reports that show it ask. */
  void describe(Supplier<RunSubject> subject) {
    for (EventSink sink : sinks) {
      if (sink instanceof MarkdownReport || sink instanceof HtmlReport) {
        ((FileReport) sink).describe(subject.get());
      }
    }
  }
}
