package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.LinkedProject;
import dev.plumb.cli.option.ProjectOptions;
import dev.plumb.cli.option.ProjectSettings;
import dev.plumb.cli.option.ReportOptions;
import dev.plumb.cli.option.RunWords;
import dev.plumb.cli.run.Inventories;
import dev.plumb.cli.run.LocalControllerAccess;
import dev.plumb.cli.run.PlaybookListing;
import dev.plumb.cli.run.PlaybookRunner;
import dev.plumb.cli.run.RunModules;
import dev.plumb.cli.run.SavedPlans;
import dev.plumb.cli.run.StartAtTask;
import dev.plumb.cli.run.TaskConfirmation;
import dev.plumb.cli.run.UnknownTags;
import dev.plumb.cli.run.VariableChecks;
import dev.plumb.cli.run.VarsPrompts;
import dev.plumb.cli.run.Wiring;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.engine.event.EventSink;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ParallelRead;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.warm.KeptHosts;
import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.read.PlaybookLoader;
import dev.plumb.prune.Leftovers;
import dev.plumb.prune.ProjectScope;
import dev.plumb.prune.Prune;
import dev.plumb.report.terminal.BringUpSteps;
import dev.plumb.report.terminal.DriftAdvice;
import dev.plumb.tool.history.RunHistory;
import dev.plumb.tool.savedplan.PlanUse;
import dev.plumb.yaml.Decryption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The commands that run playbooks: {@code apply}, {@code check} and {@code up}. */
public abstract class PlaybookCommand implements Subcommand<PlaybookCommand.Options> {

  static final String PRUNE = "--prune";
  static final String ALSO = "--also";
  static final String FORGET = "--forget";
  private static final String UNDECLARED = "--undeclared";

  /**
   * The options of the commands.
   *
   * @param lab the name of the lab to start and to run on
   * @param plan the plan to save or to apply
   */
  public record Options(
      List<Path> playbooks,
      HostOptions hosts,
      ReportOptions reporting,
      Optional<String> startAt,
      boolean confirmTasks,
      boolean listHosts,
      Optional<String> listing,
      Optional<String> lab,
      Optional<PlanUse> plan) {

    /** Returns options with other hosts and reports. */
    public Options with(HostOptions newHosts, ReportOptions newReporting) {
      return new Options(
          playbooks, newHosts, newReporting, startAt, confirmTasks, listHosts, listing, lab, plan);
    }

    Options with(Path playbook) {
      return new Options(
          List.of(playbook),
          hosts,
          reporting,
          startAt,
          confirmTasks,
          listHosts,
          listing,
          lab,
          plan);
    }

    Options with(PlanUse use) {
      return new Options(
          playbooks,
          hosts,
          reporting,
          startAt,
          confirmTasks,
          listHosts,
          listing,
          lab,
          Optional.of(use));
    }
  }

  /** {@code plumb apply}. */
  public static final class Apply extends PlaybookCommand {
    @Override
    public Usage usage() {
      return new Usage("apply", "Bring hosts into the state that playbooks declare.");
    }

    @Override
    public void declare(CommandSpec spec) {
      Flags.positional(spec, "0..*", "PLAYBOOK", "Playbooks to apply" + MainPlaybook.DEFAULT);
      Flags.flag(spec, "Change nothing, like plumb check.", "-C", "--check");
      Flags.value(
          spec, "ID", "Continue an interrupted run: repeat it with its options.", "--resume");
      Flags.value(spec, "FILE", "Make exactly the changes of a saved plan.", "--plan");
      Flags.flag(spec, "Also run the plan's tasks whose changes are unknown.", "--allow-unknown");
      Flags.flag(
          spec,
          "Run those tasks only with the arguments that the plan shows, and carry out the consequences of its changes.",
          "--allow-declared");
      Flags.value(spec, "DIGEST", "Apply the plan only if its file has this digest.", "--approve");
      Flags.value(
          spec,
          "DIR",
          "Apply the plan only if the plans in DIR have all its changes.",
          "--reviewed");
      declareSafe(spec);
      declareOlder(spec);
      spec.addOption(
          OptionSpec.builder(HostOptions.AS_ANSIBLE)
              .type(boolean.class)
              .arity("0")
              .hidden(true)
              .build());
      Flags.flag(
          spec, "Return a host that fails to its state before the run.", "--undo-on-failure");
      Flags.flag(spec, "Then remove leftovers and undeclared things, without asking.", PRUNE);
      PruneCommand.declareNames(spec);
      HostOptions.declareFleet(spec);
      declareRun(spec);
      WarmCommand.declareOption(spec);
    }

    @Override
    public List<String> implied(ParseResult given, ProcessEnvironment environment) {
      return Flags.has(given, "--plan") || Flags.has(given, "--resume")
          ? List.of()
          : MainPlaybook.unlessNamed(given, environment);
    }

    @Override
    public Options options(ParseResult given, ProcessEnvironment environment) {
      requireAllTasks(given, PRUNE, "--plan", "--fleet");
      for (String option : List.of(ALSO, FORGET)) {
        if (Flags.has(given, option) && !Flags.has(given, PRUNE)) {
          throw Flags.invalid(option, "requires " + PRUNE);
        }
      }
      if (Flags.positionals(given).isEmpty()) {
        throw new ParameterException(
            given.commandSpec().commandLine(), "Missing required parameter: 'PLAYBOOK'");
      }
      Mode mode = Flags.has(given, "--check") ? Mode.CHECK : Mode.APPLY;
      Options options = read(Flags.positionals(given), mode, given, environment);
      if (Flags.has(given, "--resume")) {
        RunHistory.requireSecrets(options.hosts().run().extraVars());
      }
      return plan(given, environment).map(options::with).orElse(options);
    }

    @Override
    public List<String> defaults(ParseResult given, ProcessEnvironment environment) {
      Optional<PlanUse.Apply> plan = plan(given, environment);
      Optional<String> resumed = Flags.text(given, "--resume");
      for (String option :
          List.of("--approve", "--reviewed", "--allow-unknown", "--allow-declared")) {
        if (plan.isEmpty() && Flags.has(given, option)) {
          throw Flags.invalid(option, "requires --plan");
        }
      }
      if (plan.isPresent() && resumed.isPresent()) {
        throw Flags.invalid("--resume", "cannot be combined with --plan");
      }
      if (plan.isEmpty() && resumed.isEmpty()) {
        return super.defaults(given, environment);
      }
      if (!Flags.positionals(given).isEmpty()) {
        throw Flags.invalid(
            plan.isPresent() ? "--plan" : "--resume",
            "must stand without playbooks: it names them");
      }
      // A plan has the other settings as its options, but only an apply has this one.
      return plan.isPresent()
          ? Stream.concat(
                  RunWords.withoutRepeated(plan.get().arguments(environment), given).stream(),
                  ProjectSettings.asArguments(given, "--safe"::equals, environment).stream()
                      .filter(word -> word.endsWith("-safe")))
              .toList()
          : new RunHistory(environment)
              .wordsToResume(resumed.get(), recorded -> RunWords.withoutRepeated(recorded, given));
    }

    private static Optional<PlanUse.Apply> plan(ParseResult given, ProcessEnvironment environment) {
      return Flags.text(given, "--plan")
          .map(file ->
              new PlanUse.Apply(
                  Path.of(file),
                  Flags.has(given, "--allow-unknown"),
                  Flags.has(given, "--allow-declared"),
                  Flags.text(given, "--approve"),
                  Flags.text(given, "--reviewed").map(environment.workingDirectory()::resolve)));
    }
  }

  /** {@code plumb check}. */
  public static final class Check extends PlaybookCommand {
    @Override
    public Usage usage() {
      return new Usage(
          "check",
          "Report drift from playbooks and change nothing; exit status 2 means differences.");
    }

    @Override
    public void declare(CommandSpec spec) {
      Flags.positional(spec, "0..*", "PLAYBOOK", "Playbooks to check" + MainPlaybook.DEFAULT);
      Flags.flag(
          spec,
          "Also list what nobody declares in places that grant access or run code.",
          UNDECLARED);
      ReportOptions.declareDifferences(spec);
      HostOptions.declareFleet(spec);
      declareRun(spec);
      WarmCommand.declareOption(spec);
    }

    @Override
    public List<String> implied(ParseResult given, ProcessEnvironment environment) {
      return MainPlaybook.unlessNamed(given, environment);
    }

    @Override
    public Options options(ParseResult given, ProcessEnvironment environment) {
      requireAllTasks(given, UNDECLARED);
      return read(Flags.positionals(given), Mode.CHECK, given, environment);
    }

    @Override
    public int runAsTyped(Options options, ParseResult typed, ProcessEnvironment environment) {
      return run(
          options,
          environment,
          playbooks ->
              List.of(
                  new DriftAdvice(new DriftCommands(typed, playbooks, environment.redaction()))));
    }
  }

  /** {@code plumb up}. */
  public static final class Up extends PlaybookCommand {

    private static final String DEFAULT_PLAYBOOK = "playbooks/cluster.yml";

    @Override
    public Usage usage() {
      return new Usage("up", "Set up the cluster of playbooks/cluster.yml, or repair its drift.");
    }

    @Override
    public void declare(CommandSpec spec) {
      Flags.positional(
          spec,
          "0..1",
          "PLAYBOOK",
          "Playbook to apply (default: " + DEFAULT_PLAYBOOK + "; in a linked project, site.yml).");
      Flags.flag(spec, "Change nothing, like plumb check.", "-C", "--check");
      Flags.flag(spec, "Start the lab, three local hosts, and run on it.", "--lab");
      Flags.value(
          spec, "NAME", "Name of the lab, if there are several; implies --lab.", "--lab-name");
      declareSafe(spec);
      declareOlder(spec);
      HostOptions.declareFleet(spec);
      declareRun(spec);
    }

    @Override
    public Options options(ParseResult given, ProcessEnvironment environment) {
      List<String> named = Flags.positionals(given);
      return read(
          named.isEmpty() ? List.of(defaultPlaybook(environment)) : named,
          Flags.has(given, "--check") ? Mode.CHECK : Mode.APPLY,
          given,
          environment);
    }

    private static String defaultPlaybook(ProcessEnvironment environment) {
      if (LinkedProject.isHere(environment)
          && Files.exists(environment.workingDirectory().resolve(LinkedProject.SITE))) {
        return LinkedProject.SITE;
      }
      return environment
          .findFile(DEFAULT_PLAYBOOK)
          .orElseThrow(() ->
              new BadInputException(
                  "Playbook not found",
                  "The default playbook "
                      + DEFAULT_PLAYBOOK
                      + " does not exist. Name a playbook:\n    plumb up PLAYBOOK"))
          .toString();
    }
  }

  /** Declares the options of every command that runs playbooks. */
  public static void declareRun(CommandSpec spec) {
    HostOptions.declare(spec);
    Flags.flag(
        spec,
        "Let a check run validators, such as nginx -t, on the files as they would be (default).",
        "--validate");
    Flags.flag(spec, "Run no validators in a check.", "--no-validate");
    declareTags(spec);
    Flags.flag(spec, "Run handlers also on hosts where a task failed.", "--force-handlers");
    ReportOptions.declare(spec);
    Flags.value(spec, "NAME", "Start at the task with this name.", "--start-at-task");
    Flags.flag(spec, "Confirm each task before it runs.", "--step");
    Flags.flag(spec, "List the hosts and exit.", "--list-hosts");
    Flags.flag(spec, "List the tasks and exit.", "--list-tasks");
    Flags.flag(spec, "List the tags of the tasks and exit.", "--list-tags");
    Flags.flag(spec, "Report errors in the playbooks and exit.", "--syntax-check");
  }

  /** Only all tasks together show what a playbook declares. */
  static void requireAllTasks(ParseResult given, String option, String... alsoExcluded) {
    Stream.concat(
            Stream.of("--tags", "--skip-tags", "--start-at-task", "--step"),
            Stream.of(alsoExcluded))
        .filter(other -> Flags.has(given, option) && Flags.has(given, other))
        .findFirst()
        .ifPresent(other -> {
          throw Flags.invalid(option, "cannot be combined with " + other);
        });
  }

  static void declareSafe(CommandSpec spec) {
    Flags.flag(spec, "Validate first, and take back what breaks a host (default).", "--safe");
    Flags.flag(spec, "Do neither; an outage is only a warning.", "--no-safe");
  }

  private static void declareOlder(CommandSpec spec) {
    Flags.flag(spec, "Apply a checkout that is older than what the hosts have.", "--allow-older");
  }

  static void declareTags(CommandSpec spec) {
    Flags.values(spec, "TAGS", "Run only tasks with one of these tags.", "-t", "--tags");
    Flags.values(spec, "TAGS", "Skip tasks with one of these tags.", "--skip-tags");
  }

  static Options read(
      List<String> playbooks, Mode mode, ParseResult given, ProcessEnvironment environment) {
    HostOptions hosts = HostOptions.read(given, mode, environment);
    return new Options(
        playbooks.stream()
            .map(name -> PlaybookLoader.find(name, hosts.project().layout()))
            .toList(),
        hosts,
        ReportOptions.read(given, environment),
        Flags.text(given, "--start-at-task"),
        Flags.has(given, "--step"),
        Flags.has(given, "--list-hosts"),
        Stream.of("--list-tasks", "--list-tags", "--syntax-check")
            .filter(option -> Flags.has(given, option))
            .findFirst(),
        Flags.has(given, "--lab") || Flags.has(given, "--lab-name")
            ? Optional.of(LabScript.name(Flags.text(given, "--lab-name"), environment))
            : Optional.empty(),
        Optional.empty());
  }

  @Override
  public int run(Options options, ProcessEnvironment environment) {
    boolean hasSeveralRuns =
        options.hosts().words().contains(PRUNE)
            || options.plan().filter(PlanUse.Apply.class::isInstance).isPresent();
    return hasSeveralRuns
        ? KeptHosts.during(environment, shared -> run(options, shared, _ -> List.of()))
        : run(options, environment, _ -> List.of());
  }

  /**
   * @param recorders returns further receivers of the events of the playbooks
   */
  int run(
      Options options,
      ProcessEnvironment environment,
      Function<List<Playbook>, List<EventSink>> recorders) {
    HostOptions hosts = options.hosts();
    if (options.lab().isPresent()) {
      int status = LabScript.run(List.of("--name", options.lab().get(), "up"), environment);
      if (status != 0) {
        environment.err().println("plumb: the lab did not start, so the playbook was not applied.");
        return status;
      }
    }
    ModuleRegistry modules = RunModules.registry(options.playbooks(), hosts.project(), environment);
    if (options.listing().isPresent()) {
      list(
          options.listing().get(),
          hosts.run(),
          playbooks(options, modules, environment),
          modules,
          hosts.vault(),
          hosts.project(),
          environment);
      return ExitStatus.DONE.number();
    }
    Supplier<LiveInventory> inventory = () -> inventory(options, environment);
    ParallelRead<List<Playbook>, LiveInventory> read =
        ParallelRead.read(() -> playbooks(options, modules, environment), inventory);
    Inventories.requireSources(read.second(), read.first());
    Inventories.refuseJumpHosts(read.second(), hosts, environment);
    if (options.listHosts()) {
      PlaybookListing.hosts(
          read.first(),
          read.second().current(),
          Wiring.engine(modules, _ -> {}, environment, hosts.vault(), hosts.project())
              .hostPatterns(read.first(), read.second(), hosts.run()),
          hosts.run(),
          environment.out());
      return ExitStatus.DONE.number();
    }
    if (options.confirmTasks()) {
      TaskConfirmation.requireTerminal(environment.prompter());
    }
    List<Playbook> playbooks =
        new VarsPrompts(environment.prompter(), environment.redaction())
            .resolve(read.first(), hosts.run().extraVars().keySet());
    environment.printProblems(UnknownTags.check(playbooks, hosts));
    new VariableChecks(
            read.first(),
            read.second().current().vars().values(),
            hosts.run().extraVars(),
            hosts.project().skipped(),
            environment)
        .require();
    return new PlaybookRunner(
            hosts, options.reporting(), options.confirmTasks(), modules, environment)
        .showingProgress(runner -> runLoaded(options, runner, playbooks, read.second(), recorders));
  }

  private static int runLoaded(
      Options options,
      PlaybookRunner runner,
      List<Playbook> playbooks,
      LiveInventory loaded,
      Function<List<Playbook>, List<EventSink>> recorders) {
    HostOptions hosts = options.hosts();
    ProcessEnvironment environment = runner.environment();
    Supplier<LiveInventory> inventory = () -> inventory(options, environment);
    return options
        .plan()
        .map(use -> new SavedPlans(runner).run(use, playbooks, inventory))
        .orElseGet(() -> {
          ProjectScope project = new OtherPlaybooks(hosts, environment).around(playbooks);
          Optional<Prune> prune =
              Optional.of(
                      new Prune(
                          RunWords.values(hosts.words(), ALSO),
                          RunWords.values(hosts.words(), FORGET),
                          _ -> true,
                          project,
                          false))
                  .filter(_ -> hosts.words().contains(PRUNE));
          BringUpSteps steps = new BringUpSteps();
          List<EventSink> sinks = new ArrayList<>(recorders.apply(playbooks));
          if (options.reporting().isBringUp()) {
            sinks.add(steps);
          }
          RunHooks hooks =
              RunHooks.NONE.setUpBy(run -> {
                Leftovers.withAdditions(run, project, hosts.words().contains(UNDECLARED), prune);
                steps.onlyIf(run.shared().tasks().applied()::hasOnlyNewHosts);
              });
          return prune.isPresent() && hosts.run().mode() == Mode.APPLY
              ? runner.applyAndPrune(playbooks, loaded, hooks, sinks, prune.get())
              : runner.run(playbooks, loaded, hooks, sinks);
        });
  }

  static LiveInventory inventory(Options options, ProcessEnvironment environment) {
    HostOptions hosts = options.hosts();
    return Inventories.load(
        hosts.inventory(),
        options
            .lab()
            .map(name -> LabScript.inventoryFile(name, environment))
            .orElse(Inventories.DEFAULT),
        options.playbooks(),
        hosts.vault(),
        hosts.project(),
        environment);
  }

  private static void list(
      String option,
      RunOptions run,
      List<Playbook> playbooks,
      ModuleRegistry modules,
      Decryption vault,
      ProjectOptions project,
      ProcessEnvironment environment) {
    switch (option) {
      case "--list-tasks" -> PlaybookListing.tasks(playbooks, run, environment.out());
      case "--list-tags" -> PlaybookListing.tags(playbooks, run, environment.out());
      default -> {
        Diagnostics problems = new Diagnostics();
        Wiring.engine(modules, _ -> {}, environment, vault, project)
            .staticProblems(playbooks)
            .forEach(problems::add);
        problems.throwIfErrors();
        environment.out().println("No errors found.");
        PlaybookListing.unsupported(problems.all(), environment.out());
      }
    }
  }

  static List<Playbook> playbooks(
      Options options, ModuleRegistry modules, ProcessEnvironment environment) {
    HostOptions hosts = options.hosts();
    List<Playbook> all =
        Wiring.playbooks(
            options.playbooks(),
            modules,
            hosts.vault(),
            hosts.project(),
            hosts.run().extraVars(),
            new LocalControllerAccess(environment, hosts.vault()));
    return options.startAt().map(name -> StartAtTask.dropTasksBefore(name, all)).orElse(all);
  }
}
