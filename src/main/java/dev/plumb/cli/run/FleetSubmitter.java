package dev.plumb.cli.run;

import dev.plumb.ansible.AnsibleProject;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.VaultPasswords;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.RunExecutor;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.event.EventSink;
import dev.plumb.fleet.FleetExecutor;
import dev.plumb.fleet.Project;
import dev.plumb.fleet.RelayedRun;
import dev.plumb.fleet.Unit;
import dev.plumb.fleet.files.ProjectFiles;
import dev.plumb.fleet.key.FleetMember;
import dev.plumb.inventory.InventoryScript;
import dev.plumb.inventory.LiveInventory;
import dev.plumb.module.ClusterModule;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.playbook.Playbook;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.Prompter;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes the command line and its project to a fleet.
 *
 * @param typed what the user has answered so far
 */
record FleetSubmitter(
    HostOptions hosts,
    ModuleRegistry modules,
    List<Prompter.Answer> typed,
    ProcessEnvironment environment)
    implements FleetExecutor.Submitter {

  /** The variable of a host that names its zone. */
  private static final String ZONE = "plumb_zone";

  /** Options that require a relayed run. */
  private static final Set<String> RELAYED =
      Set.of("--relay", "--step", "--start-at-task", "--plan", "--lab", "--lab-name");

  /** Options with a value that belong to the submission. */
  private static final Set<String> OWN_WITH_VALUE =
      Set.of(
          "--inventory",
          "--limit",
          "--fleet",
          "--ignore",
          "--vault-password-file",
          "--vault-id",
          "--resume",
          "--warm");

  private static final Set<String> OWN = Set.of("--check", "--drift-only", "--ask-vault-pass");

  /** The JVM would load the fleet's classes to verify a caller that did this itself. */
  RunExecutor executor(EventSink events, Consumer<String> note) {
    return new FleetExecutor(this, events, note);
  }

  @Override
  public RunExecutor relayedEngine(RelayedRun relay, LiveInventory inventory, EventSink events) {
    return Wiring.relayedEngine(
        modules,
        events,
        environment,
        hosts.vault(),
        hosts.project(),
        (target, warnings) -> relay.connection(target, zone(target.host(), inventory), warnings));
  }

  @Override
  public Project project(List<Playbook> playbooks, LiveInventory inventory, RunOptions options) {
    Path folder = environment.workingDirectory().normalize();
    ProjectFiles files = new ProjectFiles(folder);
    List<String> words = words(options, files);
    hosts.project().ansible().ifPresent(FleetSubmitter::requireSameOnWorkers);
    requireRoles(playbooks, files);
    List<List<HostName>> targets =
        Wiring.fleetEngine(modules, _ -> {}, environment, hosts.vault(), hosts.project(), folder)
            .hostsOfPlays(
                playbooks,
                inventory,
                options,
                RunHooks.NONE.withInputs((file, _) -> files.require(file)));
    return new Project(
        folder,
        words,
        playbooks,
        sources(files, folder),
        targets,
        options.limit(),
        answers(),
        host -> zone(host, inventory),
        this::isCluster);
  }

  @Override
  public FleetMember member() {
    return new FleetMember(
        hosts.fleet().orElseThrow().url(),
        environment.variables(),
        ProcessEnvironment.description(),
        ProcessEnvironment.version());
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

  /** Workers ask for all vault passwords, also for those that are in files here. */
  private List<Unit.Answer> answers() {
    return Stream.concat(
            hosts.vault().passwords().stream()
                .map(
                    password ->
                        new Unit.Answer(VaultPasswords.prompt(password.id()), password.secret())),
            typed.stream().map(answer -> new Unit.Answer(answer.prompt(), answer.typed())))
        .toList();
  }

  private boolean isCluster(String module) {
    return modules.find(module).filter(each -> each.module() instanceof ClusterModule).isPresent();
  }

  private static String zone(HostName host, LiveInventory inventory) {
    Map<String, Value> vars = inventory.current().vars().getOrDefault(host, Map.of());
    Value zone = vars.getOrDefault(ZONE, Value.text("default"));
    if (!zone.toString().matches("[A-Za-z0-9_-]+")) {
      throw new BadInputException(
          "Invalid zone",
          zone.place(),
          "%s must consist of letters, digits, - and _, but is \"%s\".".formatted(ZONE, zone));
    }
    return zone.toString();
  }

  /** Returns the sources of the inventory as workers know them. */
  private List<String> sources(ProjectFiles files, Path folder) {
    List<String> sources = new ArrayList<>();
    for (String source : Inventories.sources(hosts.inventory(), Inventories.DEFAULT, environment)) {
      if (source.contains(",")) {
        sources.add(source);
      } else {
        files.require(source);
        requireNoProgram(Path.of(source));
        sources.add(folder.relativize(folder.resolve(source).normalize()).toString());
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

  /** Roles may be installed anywhere, but workers get only the project. */
  private static void requireRoles(List<Playbook> playbooks, ProjectFiles files) {
    playbooks.stream()
        .flatMap(playbook -> playbook.plays().stream())
        .flatMap(play -> play.tasks().stream())
        .flatMap(task -> task.location().role().stream())
        .forEach(role -> files.require(role.folder()));
  }

  /** Each worker would run it, at another time and on another machine. */
  private static void requireNoProgram(Path source) {
    File[] entries = source.toFile().listFiles();
    Stream.concat(
            Stream.of(source), entries == null ? Stream.of() : Stream.of(entries).map(File::toPath))
        .filter(InventoryScript::isScript)
        .findFirst()
        .ifPresent(
            program -> {
              throw unsupported(
                  "The inventory %s is a program, which each worker would run for itself."
                      .formatted(program));
            });
  }

  /** Returns the command and the options that workers repeat. */
  private List<String> words(RunOptions options, ProjectFiles files) {
    List<String> words = new ArrayList<>();
    words.add(options.mode() == RunOptions.Mode.CHECK ? "check" : "apply");
    if (hosts.words().getFirst().equals("plan")) {
      throw unsupported("The key of plans is on the control machine.");
    }
    boolean inOptions = false;
    for (int i = 1; i < hosts.words().size(); i++) {
      String word = hosts.words().get(i);
      inOptions |= word.startsWith("--");
      if (RELAYED.contains(word)) {
        throw unsupported("The option %s needs the control machine.".formatted(word));
      }
      if (word.equals("--extra-vars") && hosts.words().get(i + 1).startsWith("@")) {
        files.require(hosts.words().get(i + 1).substring(1));
      }
      if (OWN_WITH_VALUE.contains(word)) {
        i++;
      } else if (inOptions && !OWN.contains(word)) {
        words.add(word);
      }
    }
    if (options.diff()) {
      words.add("--diff");
    }
    hosts
        .vault()
        .passwords()
        .forEach(password -> words.addAll(List.of("--vault-id", password.id() + "@prompt")));
    return words;
  }

  private static BadInputException unsupported(String detail) {
    return new BadInputException(Diagnostic.error("Not possible with a fleet", Place.NONE, detail));
  }
}
