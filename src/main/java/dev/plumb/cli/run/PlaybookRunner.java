package dev.plumb.cli.run;

import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.HostOptions.Fleet;
import dev.plumb.cli.option.ProjectSettings;
import dev.plumb.cli.option.ReportFile;
import dev.plumb.cli.option.ReportOptions;
import dev.plumb.cli.option.RetryFile;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.Engine;
import dev.plumb.engine.RunExecutor;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.InterruptHandler;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.Prompter;
import dev.plumb.project.catalog.Modules;
import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.protect.Reversal;
import dev.plumb.protect.Reversals;
import dev.plumb.prune.Prune;
import dev.plumb.prune.PruningApply;
import dev.plumb.report.RunSubject;
import dev.plumb.report.terminal.LogProgress;
import dev.plumb.tool.history.GitCheckout;
import dev.plumb.tool.history.LateQuestions;
import dev.plumb.tool.history.RunRecorder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * Runs playbooks and reports the run.
 *
 * @param confirmTasks whether the user confirms each task
 * @param progress receives the events of all runs, also of silent ones
 */
public record PlaybookRunner(
    HostOptions hosts,
    ReportOptions reporting,
    boolean confirmTasks,
    ModuleRegistry modules,
    ProcessEnvironment environment,
    EventSink progress) {

  private static final String PROGRESS = "PLUMB_PROGRESS";

  public PlaybookRunner(
      HostOptions hosts,
      ReportOptions reporting,
      boolean confirmTasks,
      ModuleRegistry modules,
      ProcessEnvironment environment) {
    this(hosts, reporting, confirmTasks, modules, environment, _ -> {});
  }

  /** Does all runs of a command. Without a terminal, their text report shows their progress. */
  public int showingProgress(ToIntFunction<PlaybookRunner> command) {
    String given = environment.variables().getOrDefault(PROGRESS, "");
    if (!given.isEmpty() && !given.matches("[0-9]{1,6}")) {
      throw new BadInputException(
          "Invalid interval",
          "%s must be a number of seconds, or 0 for no progress, but is \"%s\"."
              .formatted(PROGRESS, given));
    }
    // Scripts parse the other formats, and cron mails whatever standard error has.
    boolean isText =
        reporting.adHoc().isEmpty() && reporting.files().stream().noneMatch(ReportFile::isPrinted);
    int usual = reporting.isBringUp() ? LogProgress.BRING_UP_SECONDS : LogProgress.DEFAULT_SECONDS;
    int seconds = !given.isEmpty() ? Integer.parseInt(given) : isText ? usual : 0;
    if (seconds == 0 || environment.terminals().out() || environment.terminals().err()) {
      return command.applyAsInt(this);
    }
    try (LogProgress log =
        LogProgress.start(
            isText ? environment.out() : environment.err(), Duration.ofSeconds(seconds))) {
      return command.applyAsInt(
          new PlaybookRunner(hosts, reporting, confirmTasks, modules, environment, log));
    }
  }

  /** Returns a runner with other options. */
  public PlaybookRunner with(HostOptions others) {
    return new PlaybookRunner(others, reporting, confirmTasks, modules, environment, progress);
  }

  /** Returns a runner with other modules. */
  public PlaybookRunner with(ModuleRegistry others) {
    return new PlaybookRunner(hosts, reporting, confirmTasks, others, environment, progress);
  }

  /** Runs the playbooks and returns the exit status. */
  public int run(List<Playbook> playbooks, LiveInventory inventory) {
    return run(playbooks, inventory, RunHooks.NONE, List.of());
  }

  /**
   * Runs the playbooks and returns the exit status.
   *
   * @param recorders receive the events as well
   */
  public int run(
      List<Playbook> playbooks,
      LiveInventory inventory,
      RunHooks hooks,
      List<EventSink> recorders) {
    return run(playbooks, inventory, hooks, recorders, Optional.empty(), Optional.empty());
  }

  /**
   * Runs an undo or a prune, and returns the exit status.
   *
   * @param reversal gets what asks the user
   */
  public int reverse(
      List<Playbook> playbooks, LiveInventory inventory, Function<Prompter, Reversal> reversal) {
    return run(
        playbooks,
        inventory,
        RunHooks.NONE,
        List.of(),
        Optional.empty(),
        Optional.of(reversing(reversal)));
  }

  private BiFunction<EventSink, ProcessEnvironment, RunExecutor> reversing(
      Function<Prompter, Reversal> reversal) {
    return (events, asking) ->
        new Reversals(engine(events, asking)).executor(reversal.apply(asking.prompter()));
  }

  private Engine engine(EventSink events, ProcessEnvironment asking) {
    return Wiring.engine(modules, events, asking, hosts.vault(), hosts.project());
  }

  /** Runs an apply and a prune with one report, and returns the exit status. */
  public int applyAndPrune(
      List<Playbook> playbooks,
      LiveInventory inventory,
      RunHooks hooks,
      List<EventSink> recorders,
      Prune prune) {
    return run(
        playbooks,
        inventory,
        hooks,
        recorders,
        Optional.empty(),
        Optional.of(
            (events, asking) -> new PruningApply(own -> engine(own, asking), prune, events)));
  }

  /** As {@link #runRound}, for a prune. */
  public int pruneRound(
      List<Playbook> playbooks,
      LiveInventory inventory,
      Prune prune,
      EventSink recorder,
      Runnable onSignal) {
    return run(
        playbooks,
        inventory,
        RunHooks.NONE,
        List.of(recorder),
        Optional.of(onSignal),
        Optional.of(reversing(_ -> prune)));
  }

  /**
   * Runs the playbooks in a process that continues afterwards, and returns the exit status. The
   * retry file stays as the user's last run left it.
   *
   * @param onSignal called for a signal, also if it comes too late to interrupt the run
   */
  public int runRound(
      List<Playbook> playbooks,
      LiveInventory inventory,
      RunHooks hooks,
      EventSink recorder,
      Runnable onSignal) {
    return run(
        playbooks, inventory, hooks, List.of(recorder), Optional.of(onSignal), Optional.empty());
  }

  private int run(
      List<Playbook> playbooks,
      LiveInventory inventory,
      RunHooks hooks,
      List<EventSink> recorders,
      Optional<Runnable> round,
      Optional<BiFunction<EventSink, ProcessEnvironment, RunExecutor>> reversal) {
    try (RunReports reports =
        RunReports.open(
            reporting,
            hosts.run().mode(),
            !confirmTasks,
            playbooks,
            InstantSource.system(),
            RunAuthor.thisProcess(),
            environment)) {
      recorders.forEach(reports::add);
      reports.add(progress);
      reports.describe(() ->
          new RunSubject(
              playbooks.stream().map(Playbook::file).collect(Collectors.joining(", ")),
              hosts.inventory().isEmpty() ? "(default)" : String.join(", ", hosts.inventory()),
              Wiring.checkout(playbooks, hosts, environment).commitForPeople()));
      Predicate<String> accepts =
          confirmTasks
              ? new TaskConfirmation(environment.prompter(), reports::flush)
              : hooks.accepts();
      GitCheckout checkout = Wiring.checkout(playbooks, hosts, environment);
      if (hosts.keptRuns() > 0) {
        reports.add(
            new RunRecorder(
                hosts.words(),
                hosts.keptRuns(),
                checkout,
                ended -> ExitStatus.of(ended, hosts.run().mode()).number(),
                environment));
      }

      DifferenceFilter filter = new DifferenceFilter(reporting.differences(), reports);
      EventSink sink = reporting.differences().all() ? reports : filter;
      ProcessEnvironment asking = reports.forQuestions(environment);
      RunExecutor executor =
          reversal
              .map(what -> what.apply(sink, asking))
              .orElseGet(() -> executor(sink, reports::note, asking));
      Runnable interrupt =
          () -> {
            round.ifPresent(Runnable::run);
            executor.interrupt();
          };
      Optional<LateQuestions> late =
          hosts.keptRuns() > 0
                  && reversal.isEmpty()
                  && hosts.fleet().isEmpty()
                  && reporting.adHoc().isEmpty()
              ? LateQuestions.open(playbooks, hosts.run(), Modules::hasInertProbe, environment)
              : Optional.empty();
      RunHooks all =
          hooks
              .accepting(accepts)
              .recording(checkout)
              .withHealth(health(playbooks))
              .withTraces(reports.traces());
      try (InterruptHandler _ = InterruptHandler.listen(interrupt, reports::note)) {
        Event.RunEnded ended =
            filter.withoutLeftOut(
                executor.run(
                    playbooks, inventory, hosts.run(), late.map(all::withMemory).orElse(all)));
        late.ifPresent(LateQuestions::save);
        // A run that is continued is not in the user's directory.
        if (round.isEmpty()
            && reporting.adHoc().isEmpty()
            && hosts.fleet().flatMap(Fleet::lostRun).isEmpty()) {
          RetryFile.write(ended, environment).ifPresent(reports::note);
        }
        return ExitStatus.of(ended, hosts.run().mode()).number();
      }
    }
  }

  /** Returns the health playbook, for a command that changes hosts by other playbooks. */
  private List<Playbook> health(List<Playbook> playbooks) {
    if (hosts.run().mode() == RunOptions.Mode.CHECK
        || !hosts.run().records().isGuarded()
        || playbooks.stream().allMatch(each -> each.file().equals(SingleTask.FILE))) {
      return List.of();
    }
    List<Path> files =
        ProjectSettings.health(environment).stream()
            .filter(file ->
                playbooks.stream()
                    .noneMatch(each ->
                        Path.of(each.file())
                            .toAbsolutePath()
                            .normalize()
                            .equals(file.toAbsolutePath().normalize())))
            .toList();
    return files.isEmpty()
        ? List.of()
        : Wiring.playbooks(
            files,
            modules,
            hosts.vault(),
            hosts.project(),
            hosts.run().extraVars(),
            new LocalControllerAccess(environment, hosts.vault()));
  }

  /** Runs the playbooks without any report. */
  public Event.RunEnded runSilently(
      List<Playbook> playbooks, LiveInventory inventory, EventSink recorder, RunHooks hooks) {
    RunExecutor engine =
        executor(
            event -> {
              progress.accept(event);
              recorder.accept(event);
            },
            _ -> {},
            environment);
    try (InterruptHandler _ =
        InterruptHandler.listen(engine::interrupt, environment.err()::println)) {
      return engine.run(
          playbooks,
          inventory,
          hosts.run(),
          hooks.ownedBy(Wiring.checkout(playbooks, hosts, environment)));
    }
  }

  private RunExecutor executor(EventSink events, Consumer<String> note, ProcessEnvironment asking) {
    return hosts.fleet().isPresent()
        ? new FleetSubmitter(
                hosts, reporting.live(), modules, environment.prompter().answers(), asking)
            .executor(events, note)
        : engine(events, asking);
  }
}
