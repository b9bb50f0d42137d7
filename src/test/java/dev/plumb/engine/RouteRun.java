package dev.plumb.engine;

import dev.plumb.builtin.control.DebugModule;
import dev.plumb.builtin.control.IncludeTasksModule;
import dev.plumb.builtin.control.MetaModule;
import dev.plumb.builtin.facts.SetupModule;
import dev.plumb.cli.run.Features;
import dev.plumb.cli.run.LocalControllerAccess;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Language;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.session.Connector;
import dev.plumb.language.template.Templates;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.module.PlumbModule;
import dev.plumb.process.TestEnvironments;
import dev.plumb.project.inventory.InventoryLoader;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.read.EarlyTemplates;
import dev.plumb.project.playbook.read.PlaybookLoader;
import dev.plumb.project.playbook.read.ProjectLayout;
import dev.plumb.tool.history.GitCheckout;
import dev.plumb.value.Redaction;
import dev.plumb.yaml.Decryption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Applies one task, the subject, by a route. The play has the hosts a and b, whose delegates are a2
 * and b2; c is another host. The fields describe the next apply.
 */
final class RouteRun {

  private static final ModuleRegistry MODULES =
      new ModuleRegistry(
          Stream.concat(
                  MarkModule.kinds().stream(),
                  Stream.<PlumbModule<?, ?>>of(
                      new DebugModule(),
                      new IncludeTasksModule(),
                      new MetaModule(),
                      new SetupModule()))
              .toList());

  private static final String INVENTORY =
      "all: {hosts: {a: {deputy: a2}, b: {deputy: b2}, a2: {}, b2: {}, c: {}}}\n";

  final Route route;
  final Path folder;
  final MarkHosts hosts = new MarkHosts();
  final List<Event> events = new CopyOnWriteArrayList<>();

  Connector connector = hosts;
  String pattern = "a:b";
  String directory = "";
  Language language = Language.FREEMARKER;
  RunHooks hooks = RunHooks.NONE;
  RunOptions options = RunOptions.of(RunOptions.Mode.APPLY);

  /** Whether the hosts keep a record of what is applied. */
  boolean records;

  /** The tasks before the route's own. */
  String before = "";

  /** What each host prints that reaches the end of the play. */
  private String last = "end";

  private final Engine engine;

  RouteRun(Route route, Path folder) {
    this.route = route;
    this.folder = folder;
    this.engine =
        new Engine(
            MODULES,
            SetupModule::isFact,
            new Templates(new LocalControllerAccess(TestEnvironments.silent(folder))),
            target -> connector.to(target),
            events::add,
            Clock.systemUTC(),
            new Redaction(),
            (text, _) -> text,
            Features::attach);
  }

  RouteRun printing(String message) {
    // Before a run, a variable that only a handler registers counts as undefined.
    before = "{debug: {msg: first}, register: result}";
    last = message;
    return this;
  }

  /** Calls a function during each write of the subject; it returns whether that succeeds. */
  RouteRun writing(Predicate<MarkHosts.Access> succeeds) {
    hosts.writing = write -> write.file().equals("leader") || succeeds.test(write);
    return this;
  }

  /** Applies a task that writes the file x. */
  RouteRun apply(String keywords) {
    return apply("x", keywords);
  }

  RouteRun apply(String file, String keywords) {
    return applyTask("MODULE: {path: \"%s/%s\"}, %s".formatted(directory, file, keywords));
  }

  /** Applies a task in which {@code MODULE} stands for the route's module. */
  RouteRun applyTask(String task) {
    String play =
        """
        - hosts: %s
          gather_facts: false
          pre_tasks: [%s]
          post_tasks: [{name: last, debug: {msg: "%s"}}]
        %s
            - {name: follower, listen: topic, MODULE: {path: /followed}}
        """
            .formatted(pattern, before, last, route.tasks(task, directory + "/leader").indent(2))
            .replace("MODULE", route.module());
    Path site =
        write(
            "site.yml",
            language == Language.JINJA2 ? play.replaceAll("\\$\\{(.*?)}", "{{ $1 }}") : play);
    List<Playbook> playbooks =
        List.of(
            new PlaybookLoader(MODULES, new Layout(language), Decryption.NONE, EarlyTemplates.NONE)
                .load(site));
    events.clear();
    hosts.log.clear();
    hosts.files.clear();
    engine.run(
        playbooks,
        new InventoryLoader()
            .liveInventory(List.of(write("hosts.yml", INVENTORY).toString()), List.of()),
        options,
        records
            ? hooks.recording(new GitCheckout(playbooks, TestEnvironments.silent(folder)))
            : hooks);
    return this;
  }

  private record Layout(Language ofAll) implements ProjectLayout {
    @Override
    public List<Path> roleFolders() {
      return List.of();
    }

    @Override
    public Language language(Path file) {
      return ofAll;
    }
  }

  Path write(String name, String text) {
    try {
      return Files.writeString(folder.resolve(name), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void interrupt() {
    engine.interrupt();
  }

  /** Returns the machine to which the route leads from a host. */
  String machine(String host) {
    return route == Route.DELEGATE ? host + "2" : host;
  }

  /** Returns the attempted writes, without the leader's. */
  List<MarkHosts.Access> writes() {
    return hosts.log.stream()
        .filter(each -> each.isWrite() && !each.file().equals("leader"))
        .toList();
  }

  /** Returns the machine of each write. */
  List<String> machines() {
    return writes().stream().map(MarkHosts.Access::machine).sorted().toList();
  }

  /** Returns the files that were written for host a, in order. */
  List<String> files() {
    return writes().stream()
        .filter(each -> each.machine().equals(machine("a")))
        .map(MarkHosts.Access::file)
        .toList();
  }

  /** Returns the results of a task and its items, by host. */
  List<TaskResult> results(String task) {
    return events.stream()
        .flatMap(event ->
            event instanceof Event.TaskEnded ended ? Stream.of(ended.result()) : Stream.of())
        .filter(result -> result.task().equals(task))
        .sorted(Comparator.comparing(TaskResult::host))
        .toList();
  }

  List<Status> statuses() {
    return results("subject").stream().map(TaskResult::status).toList();
  }

  /** Returns what the hosts have printed at the end of the play. */
  List<String> printed() {
    return results("last").stream().map(result -> result.message().orElse("").strip()).toList();
  }

  List<String> warnings() {
    return events.stream()
        .flatMap(event ->
            event instanceof Event.Warned(Diagnostic warning)
                ? Stream.of(warning.summary())
                : Stream.of())
        .toList();
  }
}
