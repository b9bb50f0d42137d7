package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.ProjectSettings;
import dev.plumb.cli.option.ReportOptions;
import dev.plumb.cli.run.Inventories;
import dev.plumb.cli.run.PlaybookRunner;
import dev.plumb.cli.run.RunModules;
import dev.plumb.cli.run.UnknownTags;
import dev.plumb.cli.run.VarsPrompts;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.engine.hook.DriftRepair;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.module.PlumbModule;
import dev.plumb.process.ColorMode;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.warm.KeptHosts;
import dev.plumb.project.catalog.Modules;
import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.prune.Leftovers;
import dev.plumb.prune.ProjectScope;
import dev.plumb.prune.Prune;
import dev.plumb.report.DiagnosticPrinter;
import dev.plumb.report.RunSnapshot;
import dev.plumb.report.TextStyle;
import dev.plumb.tool.watch.ChangeCommand;
import dev.plumb.tool.watch.WatchedProject;
import dev.plumb.tool.watch.WatchedProject.Execution;
import dev.plumb.tool.watch.WatchedProject.Result;
import dev.plumb.tool.watch.WatchedTask;
import dev.plumb.tool.watch.Watcher;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * The runs of {@code plumb watch}. Each reads settings, variables, inventory and playbooks like a
 * new process; only connections, module jars and the user's answers are kept.
 */
final class WatchedPlaybooks implements WatchedProject, AutoCloseable {

  private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(1);

  private final List<String> arguments;
  private final Function<List<String>, ParseResult> parser;
  private final ProcessEnvironment process;
  private final KeptHosts connections = KeptHosts.ofUser();
  private final Map<String, String> answers = new ConcurrentHashMap<>();
  private volatile boolean interrupted;
  private List<String> jarVersions = List.of();
  private List<PlumbModule<?, ?>> compiledModules = Modules.all();

  WatchedPlaybooks(
      List<String> arguments,
      Function<List<String>, ParseResult> parser,
      ProcessEnvironment process) {
    this.arguments = arguments;
    this.parser = parser;
    this.process = process;
  }

  Watcher watcher(WatchCommand.Options options) {
    Optional<ChangeCommand> onChange =
        options
            .onChange()
            .map(line ->
                new ChangeCommand(
                    line, process.workingDirectory(), process.variables(), COMMAND_TIMEOUT));
    return new Watcher(
        this,
        new Watcher.Settings(options.interval(), options.repair(), options.prune(), onChange),
        InstantSource.system(),
        line -> {
          process.err().println(line);
          process.err().flush();
        });
  }

  @Override
  public Execution check() {
    connections.closeIfOutdated();
    Execution execution = execute(Optional.empty(), Set.of());
    if (execution.result() instanceof Result.Ran) {
      connections.closeUnused();
    }
    return execution;
  }

  @Override
  public Execution repair(Set<WatchedTask> tasks) {
    return execute(
        Optional.of((host, task) -> tasks.contains(WatchedTask.of(host, task.location().place()))),
        Set.of());
  }

  @Override
  public Execution prune(Set<HostName> hosts) {
    return execute(Optional.empty(), hosts);
  }

  /**
   * @param pruned the hosts of a prune; none for a check or a repair
   */
  private Execution execute(Optional<DriftRepair> repair, Set<HostName> pruned) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    // With secrets of its own: those of earlier runs would add up.
    ProcessEnvironment environment =
        ProcessEnvironment.of(
                out,
                err,
                ProcessEnvironment.Terminals.NONE,
                process.variables(),
                process.workingDirectory(),
                process.home(),
                this::answer)
            .withColors(process.style().colors() ? ColorMode.ALWAYS : ColorMode.NEVER)
            .withSettingsOf(process.settingsDirectory())
            .withConnections(connections);
    Result result = runReportingErrors(repair, pruned, environment);
    Stream.of(environment.out(), environment.screen(), environment.err())
        .forEach(PrintStream::flush);
    return new Execution(
        interrupted ? new Result.Interrupted() : result,
        () -> {
          print(err, process.errScreen());
          print(out, process.screen());
        });
  }

  private static void print(ByteArrayOutputStream text, PrintStream to) {
    to.writeBytes(text.toByteArray());
    to.flush();
  }

  /** Asks for a password or a variable once. */
  private Optional<String> answer(String prompt, boolean hidden) {
    return Optional.ofNullable(
        answers.computeIfAbsent(
            prompt, _ -> process.prompter().prompt(prompt, hidden).orElse(null)));
  }

  private Result runReportingErrors(
      Optional<DriftRepair> repair, Set<HostName> pruned, ProcessEnvironment environment) {
    List<Diagnostic> errors;
    try {
      return new Result.Ran(run(repair, pruned, environment));
    } catch (BadInputException e) {
      errors = e.diagnostics();
    } catch (ParameterException e) {
      errors = List.of(Diagnostic.error("Invalid setting", e.getMessage() + "."));
    } catch (RuntimeException e) {
      // The next round may succeed, for example once the disk has space again.
      StringWriter trace = new StringWriter();
      e.printStackTrace(new PrintWriter(trace));
      errors =
          List.of(
              Diagnostic.error(
                  "plumb failed",
                  "This is a bug in plumb. Please report it with the following text.\n" + trace));
    }
    environment.printProblems(errors);
    return new Result.Invalid(
        environment.redaction().apply(new DiagnosticPrinter(TextStyle.PLAIN).print(errors)));
  }

  private RunSnapshot run(
      Optional<DriftRepair> repair, Set<HostName> pruned, ProcessEnvironment environment) {
    List<String> words = new ArrayList<>(arguments);
    words.addAll(1, ProjectSettings.asArguments(parser.apply(arguments), environment));
    ParseResult given = parser.apply(words);
    Mode mode = repair.isPresent() || !pruned.isEmpty() ? Mode.APPLY : Mode.CHECK;
    PlaybookCommand.Options options =
        PlaybookCommand.read(Flags.positionals(given), mode, given, environment);
    HostOptions hosts =
        pruned.isEmpty()
            ? options.hosts()
            : options
                .hosts()
                .with(
                    options
                        .hosts()
                        .run()
                        .withLimit(
                            pruned.stream().map(HostName::value).collect(Collectors.joining(","))));
    ModuleRegistry modules =
        RunModules.registry(
            options.playbooks(),
            hosts.project(),
            jars -> compiledModules(jars, environment),
            environment);
    List<Playbook> playbooks =
        new VarsPrompts(environment.prompter(), environment.redaction())
            .resolve(
                PlaybookCommand.playbooks(options, modules, environment),
                hosts.run().extraVars().keySet());
    LiveInventory inventory =
        Inventories.load(
            hosts.inventory(),
            Inventories.DEFAULT,
            options.playbooks(),
            hosts.vault(),
            hosts.project(),
            environment);
    Inventories.requireSources(inventory, playbooks);
    UnknownTags.check(playbooks, hosts);
    Inventories.refuseJumpHosts(inventory, hosts, environment);
    // Report files always have the last check. Recorded checks would displace all other runs.
    PlaybookRunner runner =
        mode == Mode.APPLY
            ? new PlaybookRunner(
                hosts, ReportOptions.ofFiles(List.of(), environment), false, modules, environment)
            : new PlaybookRunner(
                hosts.unrecorded(), options.reporting(), false, modules, environment);
    RunSnapshot.Recorder recorder = new RunSnapshot.Recorder();
    ProjectScope project = new OtherPlaybooks(hosts, environment).around(playbooks);
    int status =
        !pruned.isEmpty()
            ? runner.pruneRound(
                playbooks, inventory, Prune.ofDrift(project), recorder, () -> interrupted = true)
            : runner.runRound(
                playbooks,
                inventory,
                repair
                    .map(RunHooks.NONE::repairing)
                    .orElse(
                        RunHooks.NONE.setUpBy(
                            run -> Leftovers.withAdditions(run, project, false, Optional.empty()))),
                recorder,
                () -> interrupted = true);
    return recorder.snapshot(
        status,
        environment.redaction(),
        ProcessEnvironment.version(),
        ProcessEnvironment.description());
  }

  /** Loads jars again only after a change, because each load keeps a file open. */
  private List<PlumbModule<?, ?>> compiledModules(
      List<Value.Text> jars, ProcessEnvironment environment) {
    List<String> versions =
        jars.stream()
            .map(jar -> environment.workingDirectory().resolve(jar.text()).toFile())
            .map(file -> file + " " + file.length() + " " + file.lastModified())
            .toList();
    if (!versions.equals(jarVersions)) {
      compiledModules = RunModules.compiled(jars, environment);
      jarVersions = versions;
    }
    return compiledModules;
  }

  @Override
  public void close() {
    connections.closeAll();
  }
}
