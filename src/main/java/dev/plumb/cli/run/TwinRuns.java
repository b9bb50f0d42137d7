package dev.plumb.cli.run;

import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.ReportOptions;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.engine.Engine;
import dev.plumb.engine.RecordOptions;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.session.Connector;
import dev.plumb.engine.session.UnreachableHost;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.module.outage.Settle;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.inventory.Inventory;
import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.read.PlaybookLoader;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RemoteHost;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Target;
import dev.plumb.remote.UnreachableException;
import dev.plumb.report.RunSubject;
import dev.plumb.tool.twin.ChangedFile;
import dev.plumb.tool.twin.PeerGroups;
import dev.plumb.tool.twin.TwinChoice;
import dev.plumb.tool.twin.TwinReport;
import dev.plumb.tool.twin.TwinTrial;
import dev.plumb.tool.twin.Twins;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import dev.plumb.value.UserName;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** Makes the runs of a test on twins, over a connector that reaches no other host. */
public class TwinRuns implements TwinTrial.Runner {
  private final Path playbook;
  private final HostOptions hosts;
  private final ModuleRegistry modules;
  private final Twins twins;
  private final String revision;
  private final Supplier<Set<String>> blocked;
  private final ProcessEnvironment environment;
  private final Connector connector;
  private final LiveInventory inventory;
  private volatile Optional<Engine> running = Optional.empty();

  /**
   * @param revision names the project's state in the lines of progress
   */
  public TwinRuns(
      Path playbook,
      HostOptions hosts,
      ModuleRegistry modules,
      Twins twins,
      String revision,
      Supplier<Set<String>> blocked,
      ProcessEnvironment environment) {
    this(playbook, hosts, modules, twins, revision, blocked, environment, Wiring.labConnector());
  }

  TwinRuns(
      Path playbook,
      HostOptions hosts,
      ModuleRegistry modules,
      Twins twins,
      String revision,
      Supplier<Set<String>> blocked,
      ProcessEnvironment environment,
      Connector lab) {
    this.blocked = blocked;
    this.playbook = playbook;
    this.hosts = hosts;
    this.modules = modules;
    this.twins = twins;
    this.revision = revision;
    this.environment = environment;

    this.connector = target -> connect(target, lab);
    this.inventory =
        Inventories.load(
                hosts.inventory(),
                Inventories.DEFAULT,
                List.of(playbook),
                hosts.vault(),
                hosts.project(),
                environment)
            .seenThrough(twins::redirect);
  }

  /** The control machine only answers questions, such as those for its facts. */
  private RemoteHost connect(Target target, Connector lab) {
    return twins
        .login(target)
        .or(() -> Optional.of(target).filter(_ -> target.kind() == Target.Kind.LOCAL))
        .map(lab::to)
        .orElseGet(() ->
            new UnreachableHost(
                Diagnostic.error(
                    "Host has no twin",
                    "The variables of %s lead to %s, but a test with --base reaches only its twins. Set the address in the inventory, not in a play."
                        .formatted(target.host(), target.address()))));
  }

  private Engine engine(EventSink events) {
    return Wiring.engine(modules, events, environment, hosts.vault(), hosts.project(), connector);
  }

  private RunOptions limitedTo(List<HostName> some) {
    return hosts.run().withLimit(Twins.limit(some, inventory.current()));
  }

  /**
   * Chooses the twins. It contacts no host.
   *
   * @throws BadInputException with all that is wrong for these hosts
   */
  public Chosen choose(List<Playbook> playbooks, List<String> edited) {
    Inventories.requireSources(inventory, playbooks);
    Engine engine = engine(_ -> {});
    List<Target> targets = new ArrayList<>();
    Map<HostName, Set<String>> roles = new HashMap<>();
    List<List<HostName>> peers = new ArrayList<>();
    for (var play :
        engine.newRun(playbooks, inventory, hosts.run(), RunHooks.NONE).resolvePlays()) {
      List<String> names =
          play.target().play().tasks().stream()
              .flatMap(task -> task.location().role().stream())
              .map(role -> role.name())
              .distinct()
              .toList();
      int first = targets.size();
      for (var session : play.target().sessions()) {
        session
            .target()
            .ifPresent(target -> {
              targets.add(target);
              roles.computeIfAbsent(target.host(), _ -> new HashSet<>()).addAll(names);
            });
      }
      peers.addAll(
          PeerGroups.of(
              play.target().play(),
              targets.subList(first, targets.size()).stream().map(Target::host).toList(),
              inventory.current()));
    }
    TwinChoice choice =
        new TwinChoice(
            inventory.current(), targets.stream().distinct().toList(), roles, edited, peers);
    List<HostName> chosen = choice.hosts(hosts.run().limit().isPresent());
    List<List<HostName>> _ =
        engine.hostsOfPlays(playbooks, inventory, limitedTo(chosen), RunHooks.NONE);
    return new Chosen(
        choice.describe(chosen),
        choice.peersWithoutTwin(chosen).stream().map(HostName::value).toList(),
        choice.realHosts());
  }

  /**
   * @param twins their description for the lab
   * @param peers the hosts that twins need, and that have none
   * @param realHosts the names and addresses that must stay closed
   */
  public record Chosen(List<String> twins, List<String> peers, List<String> realHosts) {}

  /** Returns the real paths of the inventory's sources. */
  public List<Path> inventoryPaths() {
    return Inventories.sourcesOrNone(hosts.inventory(), Inventories.DEFAULT, environment).stream()
        .map(source -> ChangedFile.real(Path.of(source)))
        .toList();
  }

  @Override
  public void run(
      String stage,
      List<Playbook> playbooks,
      TwinTrial.RunKind kind,
      RunHooks hooks,
      EventSink sink) {
    say(stage + " of " + revision);
    inventory.forgetAdditions();
    RunOptions plan = limitedTo(twins.names()).forValidatedPlan();
    // No later run would notice a service that dies after it has shown that it works.
    Settle settle = plan.records().settle().whole();
    Engine engine = engine(sink);
    running = Optional.of(engine);
    engine.run(
        playbooks,
        inventory,
        switch (kind) {
          case PLAN -> plan;
          case SAFE_APPLY ->
              plan.in(Mode.APPLY).with(new RecordOptions(0, true, false).with(settle));
          case APPLY -> plan.in(Mode.APPLY).with(plan.records().with(settle));
        },
        hooks.recording(Wiring.checkout(playbooks, hosts, environment)));
  }

  @Override
  public Playbook read(SourceText text) {
    return new PlaybookLoader(modules).load(text);
  }

  @Override
  public void say(String line) {
    environment.err().println("twins: " + Redaction.withoutControls(line));
    environment.err().flush();
  }

  @Override
  public Optional<String> ask(Target twin, Command question) {
    try (RemoteHost host = connector.to(twin)) {
      for (RunAs as : List.of(RunAs.user(UserName.ROOT), RunAs.LOGIN)) {
        try {
          if (host.send(Request.ask(as, List.of(question))).answers().getFirst()
                  instanceof Exec.Exited ended
              && ended.succeeded()) {
            return Optional.of(ended.out());
          }
        } catch (UnreachableException _) {
          // The playbook may have taken sudo from its login.
        }
      }
    }
    return Optional.empty();
  }

  @Override
  public Set<String> blocked() {
    return blocked.get();
  }

  @Override
  public Inventory inventory() {
    return inventory.current();
  }

  @Override
  public List<HostName> hostsOf(Play play) {
    try {
      Function<Play, String> patterns =
          engine(_ -> {})
              .hostPatterns(List.of(new Playbook("", List.of(play))), inventory, hosts.run());
      return inventory.current().match(patterns.apply(play), play.place(), _ -> {});
    } catch (BadInputException _) {
      // The pattern needs the results of earlier plays.
      return List.of();
    }
  }

  /** Any thread may call it. */
  public void interrupt() {
    running.ifPresent(Engine::interrupt);
  }

  /** Makes the requested reports, and returns the exit status. */
  public ExitStatus report(
      TwinReport report,
      String base,
      List<Playbook> playbooks,
      ReportOptions options,
      Instant began) {
    try (RunReports reports =
        RunReports.open(
            options,
            Mode.APPLY,
            false,
            List.of(),
            InstantSource.system(),
            RunAuthor.thisProcess(),
            environment)) {
      reports.describe(() ->
          new RunSubject(
              playbook.toString(),
              "twins of "
                  + (hosts.inventory().isEmpty()
                      ? Inventories.DEFAULT
                      : String.join(", ", hosts.inventory())),
              Wiring.checkout(playbooks, hosts, environment).commitForPeople()
                  + " on top of "
                  + base,
              Optional.of(report.summary())));
      return ExitStatus.of(report.publish(began, Instant.now(), reports), Mode.APPLY);
    }
  }
}
