package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.run.PlaybookRunner;
import dev.plumb.cli.run.Wiring;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.RecordOptions;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.Stage;
import dev.plumb.engine.event.Event;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.tool.adopt.Adoption;
import dev.plumb.tool.adopt.AdoptionReport;
import dev.plumb.tool.adopt.CheckReach;
import dev.plumb.tool.adopt.WorkingTree;
import dev.plumb.tool.history.GitCheckout;
import dev.plumb.value.HostName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code plumb adopt}. */
public final class AdoptCommand implements Subcommand<AdoptCommand.Options> {

  /** The options of the command. */
  public record Options(
      PlaybookCommand.Options run, List<String> things, boolean takesUsual, boolean writes) {}

  @Override
  public Usage usage() {
    return new Usage(
        "adopt", "Keep the drift of one host: edit the project so that it declares it.");
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.positional(
        spec, "1", "PLAYBOOK", "Playbook, as it was applied. --limit must name one of its hosts.");
    Flags.further(spec, "THING", "Paths, names or patterns of what to adopt (default: all drift).");
    Flags.flag(spec, "Only show the edits; exit status 2 if there are any.", "-C", "--check");
    Flags.flag(
        spec,
        "Also adopt what nobody declares in places that grant access or run code.",
        "--undeclared");
    HostOptions.declare(spec);
  }

  @Override
  public Options options(ParseResult given, ProcessEnvironment environment) {
    if (!Flags.has(given, "--limit")) {
      throw Flags.invalid("--limit", "must name the host whose state the project gets");
    }
    PlaybookCommand.Options run =
        PlaybookCommand.read(Flags.positionals(given), RunOptions.Mode.CHECK, given, environment);
    // It has no tags, so its check shows all that the playbook declares.
    HostOptions hosts = run.hosts().with(run.hosts().run().with(new RecordOptions(0, false, true)));
    return new Options(
        run.with(hosts, run.reporting()),
        Flags.further(given),
        Flags.has(given, "--undeclared"),
        !Flags.has(given, "--check"));
  }

  @Override
  public int run(Options options, ProcessEnvironment environment) {
    return LoadedProject.run(
        options.run(), environment, project -> adopt(options, project).number());
  }

  /** A check, and what it lets plumb adopt. Nothing is written yet. */
  private record Attempt(Adoption adoption, Stage check, Optional<AdoptionReport> report) {
    ExitStatus ended() {
      return ExitStatus.of(check.ended(), RunOptions.Mode.APPLY);
    }

    Attempt or(Attempt later) {
      return later.ended() == ExitStatus.INTERRUPTED || later.adoption.replaces(adoption)
          ? later
          : this;
    }
  }

  private static ExitStatus adopt(Options options, LoadedProject project) {
    ProcessEnvironment environment = project.runner().environment();
    HostName host = onlyHost(project);
    Attempt best = attempt(options, project, host, CheckReach.AS_IN_APPLY);
    if (best.ended() != ExitStatus.INTERRUPTED && best.adoption().mayGainByLimit()) {
      best = best.or(attempt(options, project, host, CheckReach.AS_LIMITED));
    }
    if (best.ended() != ExitStatus.INTERRUPTED && best.adoption().mayNeedAllHosts(best.check())) {
      best = best.or(attempt(options, project, host, CheckReach.ALL_HOSTS));
    }
    Stage check = best.check();
    environment.printProblems(
        check.warnings().stream().filter(warning -> !warning.place().known()).distinct().toList());
    ExitStatus ended = best.ended();
    Optional<AdoptionReport> report = best.report();
    if (report.isPresent()) {
      return report.get().carryOut(options.writes(), environment.out()::println);
    }
    environment.printProblems(
        Stream.concat(
                check.results().stream()
                    .filter(result -> result.isFailure())
                    .flatMap(result -> result.problem().stream())
                    .map(AdoptCommand::withLimit),
                Stream.of(
                    Diagnostic.error(
                        "Nothing adopted",
                        check.ended().hosts().containsKey(host)
                            ? "The check of %s has not reached its end, so plumb cannot tell what an edit would do there."
                                .formatted(host)
                            : "No play of the playbook runs on " + host + ".")))
            .toList());
    return ended == ExitStatus.DONE ? ExitStatus.BAD_INPUT : ended;
  }

  private static Diagnostic withLimit(Diagnostic problem) {
    return Adoption.lacksVariableOfHost(problem)
        ? problem.withDetail(
            problem.detail()
                + "\nIf an apply has this value, the cause is a host outside --limit: adopt must be able to reach and check it.")
        : problem;
  }

  private static Attempt attempt(
      Options options, LoadedProject project, HostName host, CheckReach reach) {
    PlaybookRunner runner = project.runner();
    ProcessEnvironment environment = runner.environment();
    HostOptions hosts = runner.hosts();
    GitCheckout checkout = Wiring.checkout(project.playbooks(), hosts, environment);
    Adoption adoption =
        new Adoption(
            new Adoption.Request(
                project.playbooks().getFirst(),
                host,
                options.things(),
                options.takesUsual(),
                hosts.project().isAnsible()),
            reach,
            () -> new OtherPlaybooks(hosts, environment).beside(project.playbooks()),
            new WorkingTree(root(checkout, environment), environment),
            environment.redaction());
    PlaybookRunner checker =
        reach == CheckReach.ALL_HOSTS
            ? new PlaybookRunner(
                hosts.with(hosts.run().withLimit("all,localhost")),
                runner.reporting(),
                runner.confirmTasks(),
                runner.modules(),
                environment,
                runner.progress())
            : runner;
    Stage check =
        check(
            new LoadedProject(checker, project.playbooks(), project.inventory()),
            adoption.hooks().recording(checkout),
            adoption::accept);
    return new Attempt(
        adoption,
        check,
        check.ended().interrupted()
            ? Optional.empty()
            : adoption.finish(file -> trial(project, file)));
  }

  private static Stage trial(LoadedProject project, Path file) {
    PlaybookRunner runner = project.runner();
    HostOptions hosts = runner.hosts();
    List<Playbook> playbooks =
        Wiring.playbooks(
            List.of(file),
            runner.modules(),
            hosts.vault(),
            hosts.project(),
            hosts.run().extraVars());
    return check(new LoadedProject(runner, playbooks, project.inventory()), RunHooks.NONE, _ -> {});
  }

  private static Stage check(LoadedProject project, RunHooks hooks, Consumer<Event> follower) {
    return Stage.of(events ->
        project
            .runner()
            .runSilently(
                project.playbooks(),
                project.inventory(),
                follower.andThen(events::accept)::accept,
                hooks));
  }

  private static HostName onlyHost(LoadedProject project) {
    String limit = project.runner().hosts().run().limit().orElseThrow();
    List<HostName> matched = project.inventory().current().match(limit, Place.NONE);
    if (matched.size() != 1) {
      throw new BadInputException(
          "Not one host",
          "\"%s\" must name one host, but matches %d.".formatted(limit, matched.size()));
    }
    return matched.getFirst();
  }

  /** Without git, the roles of an Ansible project may be above the directory of its playbook. */
  private static Path root(GitCheckout checkout, ProcessEnvironment environment) {
    Path working = environment.workingDirectory().toAbsolutePath().normalize();
    return !Files.exists(checkout.root().resolve(".git"))
            && checkout.root().startsWith(working)
            && Stream.of("ansible.cfg", "roles")
                .anyMatch(name -> Files.exists(working.resolve(name)))
        ? working
        : checkout.root();
  }
}
