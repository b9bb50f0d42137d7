package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.ReportFile;
import dev.plumb.cli.option.ReportOptions;
import dev.plumb.cli.run.LocalControllerAccess;
import dev.plumb.cli.run.RunModules;
import dev.plumb.cli.run.TestRuns;
import dev.plumb.cli.run.VarsPrompts;
import dev.plumb.cli.run.Wiring;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.engine.event.EventSink;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.InterruptHandler;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.read.RolePlay;
import dev.plumb.remote.Target;
import dev.plumb.report.JUnitReport;
import dev.plumb.shell.ShellQuote;
import dev.plumb.tool.roletest.RoleTest;
import dev.plumb.tool.roletest.TestBed.Consent;
import dev.plumb.tool.roletest.TestReport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** {@code plumb test}: tests a role or a playbook on a throw-away host, or on an inventory. */
public final class TestCommand implements Subcommand<ToIntFunction<ProcessEnvironment>> {

  /**
   * The options of the command.
   *
   * @param subject the directory of a role, or a playbook
   * @param systems those of the lab hosts; empty for a test on an inventory
   */
  private record Options(
      Path subject,
      HostOptions hosts,
      List<LabSystem> systems,
      boolean keep,
      boolean disturb,
      List<String> ignored,
      List<ReportFile> reports,
      List<String> words) {}

  @Override
  public Usage usage() {
    return new Usage("test", "Test a role or a playbook on a throw-away host, also against drift.");
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.positional(spec, "1", "ROLE|PLAYBOOK", "The directory or name of a role, or a playbook.");
    Flags.value(
        spec,
        "REV",
        "Test the changes since a git revision on twins of the inventory's hosts.",
        TwinCommand.BASE);
    Flags.flag(
        spec, "With --base: fail if a part of the change is not tested.", TwinCommand.STRICT);
    spec.addOption(OptionSpec.builder(TwinCommand.STAGE).type(String.class).hidden(true).build());
    LabSystem.declare(spec);
    Flags.flag(spec, "Keep the lab host after the test.", "--keep");
    Flags.flag(spec, "With -i: also cause drift on the hosts of that inventory.", "--disturb");
    Flags.values(spec, "TASK", "Accept the findings for a task; * matches any text.", "--ignore");
    Flags.values(
        spec, "FORMAT=FILE", "Write a report: junit, or with --base any format.", "--report");
    Flags.value(spec, "WHEN", "Use colours: auto (default), always or never.", "--color");
    HostOptions.declare(spec);
  }

  /** The project's inventory has the real hosts, which only an explicit {@code -i} may select. */
  @Override
  public List<String> defaults(ParseResult given, ProcessEnvironment environment) {
    if (Flags.has(given, TwinCommand.BASE)) {
      // Only the stages read the project, each in its own revision.
      return Flags.has(given, TwinCommand.STAGE)
          ? new TwinCommand(given, environment)
              .defaults(Subcommand.super.defaults(given, environment))
          : List.of();
    }
    List<String> words = new ArrayList<>(Subcommand.super.defaults(given, environment));
    for (int at; (at = words.indexOf("--inventory")) >= 0; ) {
      words.subList(at, at + 2).clear();
    }
    return words;
  }

  @Override
  public ToIntFunction<ProcessEnvironment> options(
      ParseResult given, ProcessEnvironment environment) {
    if (Flags.has(given, TwinCommand.BASE)) {
      TwinCommand twins = new TwinCommand(given, environment);
      return _ ->
          Flags.text(given, TwinCommand.STAGE)
              .map(stage -> new TwinStage(stage, twins).run())
              .orElseGet(() -> twins.start(LabSystem.read(given)));
    }
    Options options = read(given, environment);
    return process -> new Session(options, process).run();
  }

  private static Options read(ParseResult given, ProcessEnvironment environment) {
    if (Flags.has(given, TwinCommand.STRICT)) {
      throw Flags.invalid(TwinCommand.STRICT, "requires " + TwinCommand.BASE);
    }
    boolean onLab = !Flags.has(given, "--inventory");
    for (String option :
        onLab
            ? List.of("--disturb", "--limit", "--connection")
            : List.of(LabSystem.RELEASE, LabSystem.IMAGE, "--keep")) {
      if (Flags.has(given, option)) {
        throw Flags.invalid(
            option, onLab ? "requires -i" : "is for lab hosts, so it cannot be combined with -i");
      }
    }
    List<ReportFile> reports =
        ReportOptions.ofFiles(Flags.all(given, "--report"), environment).files();
    if (reports.stream()
        .anyMatch(file -> file.format() != ReportFile.Format.JUNIT || file.isPrinted())) {
      throw Flags.invalid("--report", "must be junit=FILE for a test");
    }
    return new Options(
        subject(Flags.positionals(given).getFirst()),
        HostOptions.read(given, Mode.APPLY, environment),
        onLab ? LabSystem.read(given) : List.of(),
        Flags.has(given, "--keep"),
        Flags.has(given, "--disturb"),
        Flags.all(given, "--ignore"),
        reports,
        given.originalArgs());
  }

  private static Path subject(String name) {
    return Stream.of(Path.of(name), Path.of("roles").resolve(name))
        .filter(path -> Files.isRegularFile(path) || RolePlay.isRole(path))
        .findFirst()
        .orElseThrow(() ->
            new BadInputException(
                "Role not found",
                "%s is neither a playbook nor a role: a directory with tasks/main.yml, here or in the directory roles."
                    .formatted(name)));
  }

  @Override
  public int run(ToIntFunction<ProcessEnvironment> test, ProcessEnvironment environment) {
    return test.applyAsInt(environment);
  }

  /**
   * @param alternative a clause that names another way, or the empty string
   */
  static void requireRoot(List<String> arguments, String alternative) {
    if (!System.getProperty("user.name").equals("root")) {
      // sudo has another PATH, and drops JAVA_HOME.
      List<String> words =
          new ArrayList<>(
              List.of(
                  "sudo",
                  "env",
                  "JAVA_HOME=" + System.getProperty("java.home"),
                  System.getProperty("plumb.home", ".") + "/plumb"));
      words.addAll(arguments);
      throw new BadInputException(
          "Root required",
          "The test creates a container, which only root can do. "
              + (alternative.isEmpty() ? "Run" : alternative + ", or run")
              + ":\n    "
              + ShellQuote.arguments(words));
    }
  }

  /** One use of the command: the same playbooks on one host after the other. */
  private static final class Session {

    private final Options options;
    private final ProcessEnvironment environment;

    /** The playbooks next to which the variables and modules of the project are. */
    private final List<Path> project;

    private final List<Playbook> playbooks;
    private final List<Playbook> verification;
    private final TestRuns runs;
    private final TestReport report;

    /** Reads everything first: a mistake must not cost the start of a host. */
    Session(Options options, ProcessEnvironment environment) {
      this.options = options;
      this.environment = environment;
      Path subject = options.subject();
      boolean isRole = Files.isDirectory(subject);
      TestFiles files = TestFiles.of(subject);
      files.warnOfUnread(List.of("verify"), environment);
      project =
          isRole ? List.of(Path.of("site.yml"), subject.resolve("site.yml")) : List.of(subject);
      ModuleRegistry modules = RunModules.registry(project, options.hosts().project(), environment);
      playbooks = read(subject, modules);
      verification = files.find("verify").map(file -> read(file, modules)).orElse(List.of());
      runs = new TestRuns(options.hosts(), modules, environment);
      report = new TestReport(environment, options.ignored(), InstantSource.system());
    }

    private List<Playbook> read(Path file, ModuleRegistry modules) {
      HostOptions hosts = options.hosts();
      List<Playbook> read =
          Wiring.playbooks(
              List.of(file),
              modules,
              hosts.vault(),
              hosts.project(),
              hosts.run().extraVars(),
              new LocalControllerAccess(environment, hosts.vault()));
      Diagnostics problems = new Diagnostics();
      Wiring.engine(modules, _ -> {}, environment, hosts.vault(), hosts.project())
          .staticProblems(read)
          .forEach(problems::add);
      problems.throwIfErrors();
      return new VarsPrompts(environment.prompter(), environment.redaction())
          .resolve(read, hosts.run().extraVars().keySet());
    }

    int run() {
      try (InterruptHandler _ =
          InterruptHandler.listen(runs::interrupt, environment.err()::println)) {
        if (options.systems().isEmpty()) {
          test(
              options.hosts().inventory(),
              _ -> options.disturb() ? Consent.REVERSIBLE : Consent.NONE);
        }
        for (LabSystem system : options.systems()) {
          int status = runs.isInterrupted() ? 0 : testOnLab(system);
          if (status != 0) {
            environment
                .err()
                .println(
                    "plumb: the lab host did not start. To test on other hosts, name them with -i.");
            return runs.isInterrupted() ? ExitStatus.INTERRUPTED.number() : status;
          }
        }
        List<EventSink> files =
            options.reports().stream()
                .<EventSink>map(file -> new JUnitReport(file.path(), environment.redaction()))
                .toList();
        return report.end(files, runs.isInterrupted()).number();
      }
    }

    /** Returns the exit status of the start of the lab. */
    private int testOnLab(LabSystem system) {
      requireRoot(options.words(), "Use -i for a host of your own");
      LabHost host = new LabHost(system, environment);
      try {
        int status = host.start();
        if (status == 0 && !runs.isInterrupted()) {
          String inventory =
              host.writeInventory(
                  Stream.concat(playbooks.stream(), verification.stream()).toList());
          test(List.of(inventory), target -> host.isAt(target) ? Consent.DISPOSABLE : Consent.NONE);
        }
        return status;
      } finally {
        if (options.keep()) {
          host.keep();
        } else {
          host.remove();
        }
      }
    }

    private void test(List<String> inventory, Function<Target, Consent> consent) {
      new RoleTest(
              playbooks, verification, runs.on(inventory, project.subList(0, 1), consent), report)
          .run();
    }
  }
}
