package dev.plumb.engine;

import dev.plumb.builtin.command.CommandModule;
import dev.plumb.builtin.control.AssertModule;
import dev.plumb.builtin.control.DebugModule;
import dev.plumb.builtin.control.FailModule;
import dev.plumb.builtin.control.IncludeRoleModule;
import dev.plumb.builtin.control.IncludeTasksModule;
import dev.plumb.builtin.control.IncludeVarsModule;
import dev.plumb.builtin.control.MetaModule;
import dev.plumb.builtin.control.SetFactModule;
import dev.plumb.builtin.control.ValidateArgumentSpecModule;
import dev.plumb.builtin.facts.SetupModule;
import dev.plumb.builtin.file.StatModule;
import dev.plumb.cli.run.Features;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.handler.HandlerMarkers;
import dev.plumb.engine.prepare.UnrenderedArgs;
import dev.plumb.language.template.Templates;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.module.TaskModule;
import dev.plumb.project.inventory.InventoryLoader;
import dev.plumb.project.playbook.read.PlaybookLoader;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RemoteHost;
import dev.plumb.remote.ScriptedHost;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import dev.plumb.value.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Runs playbooks, written as text, on scripted hosts. */
public final class EngineFixture {

  private static final ModuleRegistry MODULES =
      new ModuleRegistry(
          List.of(
              new ThingModule(),
              new MetaModule(),
              new RingModule(),
              new CommandModule(),
              new DebugModule(),
              new AssertModule(),
              new FailModule(),
              new SetFactModule(),
              new IncludeTasksModule(),
              new IncludeRoleModule(),
              new IncludeVarsModule(),
              new ValidateArgumentSpecModule(),
              new StatModule(),
              new SetupModule()));

  private final Path folder;
  private final Map<String, ScriptedHost> hosts = new TreeMap<>();
  private final List<Event> events = new ArrayList<>();

  private final Function<String, RemoteHost> connect;

  public EngineFixture(Path folder) {
    this.folder = folder;
    this.connect = this::host;
  }

  /**
   * @param connect returns a host that needs no script, by its address
   */
  EngineFixture(Path folder, Function<String, RemoteHost> connect) {
    this.folder = folder;
    this.connect = connect;
  }

  /** A host of the inventory, and how it answers. */
  public ScriptedHost host(String name) {
    return hosts.computeIfAbsent(name, _ -> new ScriptedHost());
  }

  /** The host is asked for its facts once, and has this host name. */
  EngineFixture expectFacts(String host, String hostname) {
    host(host)
        .expect(
            factsOf(new SetupModule()).getFirst(),
            Exec.Exited.of(0, "\036uname\nLinux " + hostname + " 6 x86_64\n", ""));
    host(host).whenever(factsOf(new SetupModule()).getLast(), Exec.Exited.of(0, "", ""));
    return this;
  }

  /** The host has no notes about pending handlers, however often it is asked. */
  EngineFixture allowHandlers(String host) {
    host(host).whenever(HandlerMarkers.probe().questions().getFirst(), Exec.Exited.of(0, "", ""));
    return this;
  }

  private static <S extends Record, T> List<Command> factsOf(TaskModule<S, T> setup) {
    S spec = setup.argReader().read(Value.map(Map.of()), Place.NONE, UnrenderedArgs.INSTANCE);
    return setup.probe(spec).questions();
  }

  /** The message of each task, in order. */
  List<String> messages() {
    return results().stream().map(result -> result.message().orElse("").strip()).toList();
  }

  EngineFixture file(String name, String text) {
    try {
      Path file = folder.resolve(name);
      Files.createDirectories(file.getParent());
      Files.writeString(file, text);
      return this;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Event.RunEnded check(String playbook) {
    return run(playbook, RunOptions.Mode.CHECK, UnaryOperator.identity());
  }

  public Event.RunEnded apply(String playbook) {
    return run(playbook, RunOptions.Mode.APPLY, UnaryOperator.identity());
  }

  /** What the run must not show, known before it begins. */
  final Redaction redaction = new Redaction();

  /** What is asked during the run. */
  RunHooks hooks = RunHooks.NONE;

  Event.RunEnded run(String playbook, RunOptions.Mode mode, UnaryOperator<RunOptions> adjusted) {
    StringBuilder inventory = new StringBuilder("all:\n  hosts:\n");
    hosts.keySet().forEach(name -> inventory.append("    ").append(name).append(":\n"));
    return run(playbook, inventory.toString(), mode, adjusted);
  }

  Event.RunEnded run(
      String playbook, String inventory, RunOptions.Mode mode, UnaryOperator<RunOptions> adjusted) {
    file("site.yml", playbook);
    file("hosts.yml", inventory);
    Engine engine =
        new Engine(
            MODULES,
            SetupModule::isFact,
            new Templates(),
            target -> connect.apply(target.address()),
            events::add,
            Clock.fixed(Instant.parse("2026-01-02T03:04:05Z"), ZoneOffset.UTC),
            redaction,
            (text, _) -> text.lines().skip(1).collect(Collectors.joining("\n")),
            Features::attach);
    return engine.run(
        List.of(new PlaybookLoader(MODULES).load(folder.resolve("site.yml"))),
        new InventoryLoader()
            .liveInventory(List.of(folder.resolve("hosts.yml").toString()), List.of()),
        adjusted.apply(RunOptions.of(mode)),
        hooks);
  }

  List<Event> events() {
    return events;
  }

  /** What became of each task, without the items of loops. */
  List<TaskResult> results() {
    return events.stream()
        .filter(event -> event instanceof Event.TaskEnded(_, boolean item) && !item)
        .map(event -> ((Event.TaskEnded) event).result())
        .toList();
  }

  /** {@code host task status}, a line for each task that ended. */
  public List<String> statuses() {
    return results().stream()
        .map(result -> result.host() + " " + result.task() + " " + result.status())
        .toList();
  }

  public HostSummary summary(String host) {
    return events.stream()
        .filter(Event.RunEnded.class::isInstance)
        .map(event -> ((Event.RunEnded) event).hosts().get(new HostName(host)))
        .findFirst()
        .orElseThrow();
  }
}
