package dev.plumb.cli.run;

import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.ProjectSettings;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.RunExecutor;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.fleet.FleetExecutor;
import dev.plumb.fleet.Project;
import dev.plumb.fleet.RelayedRun;
import dev.plumb.fleet.files.Bundle;
import dev.plumb.fleet.files.ProjectCopy;
import dev.plumb.fleet.key.FleetMember;
import dev.plumb.language.function.ControllerAccess;
import dev.plumb.module.ClusterModule;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.Prompter;
import dev.plumb.project.ansible.AnsibleProject;
import dev.plumb.project.inventory.InventoryScript;
import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.tool.history.GitCheckout;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes the command line and its project to a fleet.
 *
 * @param isLive whether the output of commands is shown while they run
 * @param typed what the user has answered so far
 */
record FleetSubmitter(
    HostOptions hosts,
    boolean isLive,
    ModuleRegistry modules,
    List<Prompter.Answer> typed,
    ProcessEnvironment environment)
    implements FleetExecutor.Submitter {

  /** The JVM would load the fleet's classes to verify a caller that did this itself. */
  RunExecutor executor(EventSink events, Consumer<String> note) {
    return new FleetExecutor(this, events, note);
  }

  @Override
  public RunExecutor relayedEngine(RelayedRun relay, LiveInventory inventory, EventSink events) {
    return Wiring.engine(
        modules,
        events,
        RelayedHosts.through(relay, hosts, inventory, environment),
        hosts.vault(),
        hosts.project());
  }

  @Override
  public Project project(
      List<Playbook> playbooks, LiveInventory inventory, RunOptions options, Event.RunStarted run) {
    Queue<Diagnostic> needs = new ConcurrentLinkedQueue<>();
    try {
      Project project = tried(playbooks, inventory, options, run, needs::add);
      // A run that is continued has been divided already.
      if (needs.isEmpty() || lostRun().isPresent()) {
        return project;
      }
    } catch (BadInputException e) {
      needs.addAll(e.diagnostics());
    }
    throw new BadInputException(List.copyOf(needs));
  }

  /**
   * Does what a worker does before its first connection.
   *
   * @param needs gets each access that a worker would refuse
   */
  private Project tried(
      List<Playbook> playbooks,
      LiveInventory inventory,
      RunOptions options,
      Event.RunStarted run,
      Consumer<Diagnostic> needs) {
    if (lostRun().isEmpty()) {
      requireNoRelayedOption();
    }
    Path folder = environment.workingDirectory().normalize();
    GitCheckout checkout = Wiring.checkout(playbooks, hosts, environment);
    Bundle bundle = Bundle.of(folder, checkout.historyForWorkers());
    ControllerAccess machine = new LocalControllerAccess(environment, hosts.vault());
    ProjectAccess access =
        hosts
            .fleet()
            .orElseThrow()
            .submitter()
            .map(earlier -> new SubmitterFacts(earlier).access(folder, machine))
            .orElseGet(() ->
                new ProjectAccess(
                    machine,
                    new ProjectCopy(folder, folder, bundle.omitted(), bundle.attributes(), needs),
                    machine.hostName()));
    UnitWords words = new UnitWords(hosts, access.paths());
    List<String> command = words.words(options);
    if (lostRun().isEmpty()) {
      requireOnlyProject(playbooks, inventory, bundle, access);
    }
    return new Project(
        folder,
        bundle,
        SubmitterFacts.of(access, options, checkout.describeForWorkers(run)).fields(),
        command,
        playbooks,
        sources(words),
        Wiring.fleetEngine(modules, _ -> {}, environment, hosts, access)
            .hostsOfPlays(playbooks, inventory, options, RunHooks.NONE),
        options.limit(),
        words.answers(typed),
        host -> RelayedHosts.zone(host, inventory),
        this::isCluster);
  }

  private void requireNoRelayedOption() {
    if (hosts.words().getFirst().equals("plan")) {
      throw unsupported("The run needs the key of plans.");
    }
    // The words of a run lack the options of its output.
    Stream.concat(hosts.words().stream(), isLive ? Stream.of("--live") : Stream.empty())
        .filter(word -> !word.equals("--safe"))
        .filter(word ->
            FleetUse.isOption(word)
                && FleetUse.of(word).orElse(FleetUse.RELAYED) == FleetUse.RELAYED)
        .findFirst()
        .ifPresent(option -> {
          throw unsupported("The run needs the control machine for " + option + ".");
        });
    if (hosts.run().records().safe()) {
      throw unsupported(
          "A safe apply needs the control machine; --no-safe lets the workers run it.");
    }
  }

  private void requireOnlyProject(
      List<Playbook> playbooks, LiveInventory inventory, Bundle bundle, ProjectAccess access) {
    hosts.project().ansible().ifPresent(FleetSubmitter::requireSameOnWorkers);
    ProjectSettings.ModuleLocations own = ProjectSettings.moduleLocations(environment);
    own.directories().forEach(access.paths()::locate);
    own.jars().forEach(jar -> access.paths().locate(Path.of(jar.text())));
    Wiring.playbooks(
        playbooks.stream().map(each -> Path.of(each.file())).toList(),
        modules,
        hosts.vault(),
        hosts.project(),
        hosts.run().extraVars(),
        access);
    List<Play> plays = playbooks.stream().flatMap(each -> each.plays().stream()).toList();
    LateCalls calls = new LateCalls(access.paths());
    inventory.current().vars().values().forEach(calls::define);
    calls.define(hosts.run().extraVars());
    calls.search(plays);
    calls.searchFiles(plays, bundle, hosts.project().layout());
  }

  @Override
  public FleetMember member() {
    return RelayedHosts.member(hosts, environment);
  }

  @Override
  public Optional<String> lostRun() {
    return hosts.fleet().orElseThrow().lostRun();
  }

  @Override
  public String command() {
    return hosts.words().stream()
        .takeWhile(word -> !word.startsWith("--"))
        .collect(Collectors.joining(" "));
  }

  @Override
  public boolean wantsRelay() {
    return hosts.words().contains("--relay");
  }

  private boolean isCluster(String module) {
    return modules.find(module).filter(each -> each.module() instanceof ClusterModule).isPresent();
  }

  /** Returns the sources of the inventory as workers know them. */
  private List<String> sources(UnitWords words) {
    List<String> sources = new ArrayList<>();
    for (String source : Inventories.sources(hosts.inventory(), Inventories.DEFAULT, environment)) {
      if (source.contains(",")) {
        sources.add(source);
      } else {
        words.project().locateListing(Path.of(source), name -> !name.toString().startsWith("."));
        requireNoProgram(Path.of(source));
        sources.add(words.relative(source));
      }
    }
    return sources;
  }

  private static void requireSameOnWorkers(AnsibleProject project) {
    if (project.choice().plugins()) {
      throw unsupported("Ansible's plugins are on the control machine.");
    }
    if (!project.config().isOfProject()) {
      throw unsupported("Some settings of Ansible are on the control machine.");
    }
  }

  /** Each worker would run it, at another time and on another machine. */
  private static void requireNoProgram(Path source) {
    File[] entries = source.toFile().listFiles();
    Stream.concat(
            Stream.of(source), entries == null ? Stream.of() : Stream.of(entries).map(File::toPath))
        .filter(InventoryScript::isScript)
        .findFirst()
        .ifPresent(program -> {
          throw unsupported(
              "The inventory %s is a program, which each worker would run for itself."
                  .formatted(program));
        });
  }

  private static BadInputException unsupported(String detail) {
    return new BadInputException(Diagnostic.error("Not possible with a fleet", Place.NONE, detail));
  }
}
