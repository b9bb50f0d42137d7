package dev.plumb.cli.fleet;

import dev.plumb.cli.command.PlaybookCommand;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.ProjectOptions;
import dev.plumb.cli.run.Inventories;
import dev.plumb.cli.run.LocalControllerAccess;
import dev.plumb.cli.run.ProjectAccess;
import dev.plumb.cli.run.RunModules;
import dev.plumb.cli.run.SubmitterFacts;
import dev.plumb.cli.run.VarsPrompts;
import dev.plumb.cli.run.Wiring;
import dev.plumb.engine.Engine;
import dev.plumb.engine.RecordOptions;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.vars.LockOptions;
import dev.plumb.fleet.Attempt;
import dev.plumb.fleet.Unit;
import dev.plumb.fleet.Worker;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.Prompter;
import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** Runs units with the ordinary engine, as if their command had been typed in the project. */
record UnitEngine(ProcessEnvironment worker) implements Worker.UnitRunner {

  /** A lost worker keeps its hosts for so long, until their leases and connections end. */
  private static final Duration TAKEOVER = Duration.ofMinutes(2);

  @Override
  public Event.RunEnded run(Attempt attempt) {
    SubmitterFacts submitter = new SubmitterFacts(attempt.unit().submitter());
    // A worker runs one unit at a time.
    TimeZone own = TimeZone.getDefault();
    TimeZone.setDefault(submitter.timeZone());
    try {
      return run(attempt, submitter);
    } finally {
      TimeZone.setDefault(own);
    }
  }

  private Event.RunEnded run(Attempt attempt, SubmitterFacts submitter) {
    Unit unit = attempt.unit();
    ProcessEnvironment environment = environment(attempt.folder(), unit.answers());
    HostOptions hosts = options(unit, environment);
    ProjectAccess access =
        submitter.access(attempt.folder(), new LocalControllerAccess(environment, hosts.vault()));
    List<Path> files = unit.playbooks().stream().map(attempt.folder()::resolve).toList();
    ModuleRegistry modules = RunModules.registry(files, hosts.project(), environment);
    List<Playbook> playbooks =
        new VarsPrompts(environment.prompter(), environment.redaction())
            .resolve(
                Wiring.playbooks(
                    files,
                    modules,
                    hosts.vault(),
                    hosts.project(),
                    hosts.run().extraVars(),
                    access),
                hosts.run().extraVars().keySet());
    LiveInventory inventory =
        Inventories.load(
            unit.inventory().stream()
                .map(source ->
                    source.contains(",") ? source : attempt.folder().resolve(source).toString())
                .toList(),
            Inventories.DEFAULT,
            files,
            hosts.vault(),
            hosts.project(),
            environment);
    EventSink events = attempt.events(environment.redaction());
    Engine engine =
        Wiring.fleetEngine(
            modules,
            event -> {
              if (!(event instanceof Event.RunEnded)) {
                events.accept(event);
              }
            },
            environment,
            hosts,
            access);
    attempt.interruption().onRequest(engine::interrupt);
    return engine.run(
        plays(playbooks, unit),
        inventory,
        locking(submitter.withVariables(hosts.run()), attempt)
            .with(records(hosts.run().records(), playbooks, attempt)),
        RunHooks.NONE
            .withJournal(attempt.actions())
            .recording(submitter.checkout(playbooks, access.paths())));
  }

  /** Only all plays together show what a playbook declares. */
  private static RecordOptions records(
      RecordOptions given, List<Playbook> playbooks, Attempt attempt) {
    List<Play> all = playbooks.stream().flatMap(each -> each.plays().stream()).toList();
    Unit unit = attempt.unit();
    List<Play> own = all.subList(unit.firstPlay(), unit.endPlay());
    return new RecordOptions(
        given.keepUndo(),
        false,
        false,
        given.findsLeftovers() && own.size() == all.size(),
        Optional.of(new RecordOptions.Part(attempt.order(), all.subList(0, unit.firstPlay()), own)),
        given.settle(),
        Set.of());
  }

  /** The submitter has answered all questions, and only the project's settings count. */
  private ProcessEnvironment environment(Path folder, List<Unit.Answer> answers) {
    return ProcessEnvironment.of(
        worker.err(),
        worker.err(),
        ProcessEnvironment.Terminals.NONE,
        worker.variables(),
        folder,
        worker.home(),
        new SubmittedAnswers(answers));
  }

  /** Answers each question as the submitter did; the same one may have several answers. */
  static final class SubmittedAnswers implements Prompter {
    private final List<Unit.Answer> left;

    SubmittedAnswers(List<Unit.Answer> answers) {
      this.left = new ArrayList<>(answers);
    }

    @Override
    public synchronized Optional<String> prompt(String text, boolean hidden) {
      Optional<Unit.Answer> answer =
          left.stream().filter(each -> each.prompt().equals(text)).findFirst();
      answer.ifPresent(left::remove);
      return answer.map(each -> each.typed().reveal());
    }

    @Override
    public boolean isInteractive() {
      return false;
    }
  }

  private static HostOptions options(Unit unit, ProcessEnvironment environment) {
    CommandSpec spec = CommandSpec.create().name(unit.words().getFirst());
    PlaybookCommand.declareRun(spec);
    List<String> words = new ArrayList<>(unit.words().subList(1, unit.words().size()));
    if (!unit.hosts().isEmpty()) {
      words.addAll(List.of("--limit", unit.hosts()));
    }
    ParseResult given =
        new CommandLine(spec)
            .setOverwrittenOptionsAllowed(true)
            .setExpandAtFiles(false)
            .parseArgs(words.toArray(String[]::new));
    return HostOptions.read(
        given,
        spec.name().equals("check") ? RunOptions.Mode.CHECK : RunOptions.Mode.APPLY,
        ProjectOptions.readForWorker(given, environment),
        environment);
  }

  private static RunOptions locking(RunOptions options, Attempt attempt) {
    LockOptions lock = options.connection().lock().orElseThrow();
    Duration timeout = lock.timeout().compareTo(TAKEOVER) > 0 ? lock.timeout() : TAKEOVER;
    return options.withLock(new LockOptions(timeout, lock.holder(), attempt.leases()));
  }

  /** Returns the playbooks with only the plays of the unit. */
  private static List<Playbook> plays(List<Playbook> all, Unit unit) {
    List<Playbook> playbooks = new ArrayList<>();
    int before = 0;
    for (Playbook playbook : all) {
      List<Play> plays = playbook.plays();
      int from = Math.clamp(unit.firstPlay() - before, 0, plays.size());
      int to = Math.clamp(unit.endPlay() - before, 0, plays.size());
      playbooks.add(new Playbook(playbook.file(), plays.subList(from, to)));
      before += plays.size();
    }
    return playbooks;
  }
}
