package dev.plumb.tool.adopt;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Language;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.Stage;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.hook.CallObserver.EndedCall;
import dev.plumb.process.PrivateFiles;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.remote.UnreachableException;
import dev.plumb.reversal.OtherPlaybook;
import dev.plumb.reversal.UndeclaredThings;
import dev.plumb.tool.adopt.CheckedHost.Call;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import dev.plumb.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Turns the drift of one host into edits of the project. It follows a check of that host, and
 * changes neither the host nor a file.
 */
public final class Adoption {

  /**
   * What the user has asked for.
   *
   * @param things names and patterns; all drift if there are none
   * @param takesUsual whether all that is undeclared in the usual places is wanted too
   * @param isAnsible whether a playbook outside the project's directories is Ansible content
   */
  public record Request(
      Playbook playbook,
      HostName host,
      List<String> things,
      boolean takesUsual,
      boolean isAnsible) {}

  private final Request request;
  private final Supplier<List<OtherPlaybook>> others;
  private final WorkingTree tree;
  private final Secrets secrets;
  private final AdoptionReport report;
  private final List<Call> calls = new ArrayList<>();
  private @Nullable EngineRun run;
  private @Nullable UndeclaredTasks undeclared;

  public Adoption(
      Request request,
      Supplier<List<OtherPlaybook>> others,
      WorkingTree tree,
      Redaction redaction) {
    this.request = request;
    this.others = others;
    this.tree = tree;
    this.secrets = new Secrets(redaction);
    this.report = new AdoptionReport(request.host(), tree, secrets);
  }

  /** Returns the hooks of the check. */
  public RunHooks hooks() {
    boolean listsUsual = request.takesUsual() || !request.things().isEmpty();
    return RunHooks.NONE
        .observing(this::ended)
        .followedBy(
            check -> {
              run = check;
              return UndeclaredThings.search(
                  check, others, listsUsual, found -> atEnd(check, found));
            });
  }

  private synchronized void ended(EndedCall call) {
    if (run != null && call.result().host().equals(request.host())) {
      calls.add(new Call(call, Map.copyOf(run.vars().host(request.host()).set())));
    }
  }

  private void atEnd(EngineRun check, UndeclaredThings found) {
    if (!found.host().equals(request.host())) {
      return;
    }
    CheckedHost host =
        new CheckedHost(check, check.host(found.host()).orElseThrow(), List.copyOf(calls));
    SourceUsers users =
        new SourceUsers(
            host, () -> searched(check, new OtherHosts(request.host(), Map.of(), List.of())).code);
    Selection selection = new Selection(request.things());
    try {
      report.verdicts.addAll(new DriftedTasks(users, tree, secrets, selection).adopt(report.notes));
      UndeclaredTasks tasks =
          new UndeclaredTasks(host, found, tree, secrets, selection, isAnsible());
      tasks.select(request.takesUsual());
      undeclared = tasks;
    } catch (UnreachableException e) {
      throw new BadInputException(e.reason());
    }
    found
        .problems()
        .forEach(
            why ->
                report.verdicts.add(
                    Verdict.refused("an exclusive place", "It is unknown: " + why + ".")));
    if (!tree.isUnchanged()) {
      nameOtherHosts(check, users);
    }
  }

  private boolean isAnsible() {
    return request.playbook().plays().stream()
        .anyMatch(play -> play.place().language() == Language.JINJA2);
  }

  private void nameOtherHosts(EngineRun check, SourceUsers users) {
    Map<Path, Bytes> edits = tree.replacements();
    OtherHosts hosts =
        new OtherHosts(
            request.host(),
            edits,
            users.of(edits.keySet()).stream()
                .map(call -> call.call().instance())
                .distinct()
                .toList());
    searched(check, hosts);
    report.changedHosts.addAll(hosts.certain);
    report.possibleHosts.addAll(hosts.possible);
  }

  /** Searches all playbooks of the project. */
  private OtherHosts searched(EngineRun check, OtherHosts hosts) {
    hosts.search(check);
    for (OtherPlaybook other : others.get()) {
      try {
        OtherPlaybook.Loaded loaded = other.load().get();
        hosts.search(
            loaded
                .engine()
                .newRun(
                    List.of(loaded.playbook()),
                    loaded.inventory(),
                    check.options(),
                    RunHooks.NONE));
      } catch (BadInputException e) {
        report.notes.add(
            "The edits may also change hosts of %s, which cannot be read: %s."
                .formatted(other.name(), e.diagnostics().getFirst().summary()));
      }
    }
    return hosts;
  }

  /**
   * Proves and adds the new tasks, after the check.
   *
   * @param trial checks a playbook on the host
   * @return empty if the check has not reached its end
   */
  public Optional<AdoptionReport> finish(Stage check, Function<Path, Stage> trial) {
    if (undeclared == null || run == null) {
      return Optional.empty();
    }
    List<TaskResult> uncompared =
        check.results().stream()
            .filter(result -> result.status() == Status.UNKNOWN && result.differences().isEmpty())
            .filter(result -> result.module().matches("(.*\\.)?(copy|template)"))
            .toList();
    for (TaskResult result : uncompared) {
      report.notes.add(
          "A check cannot compare \"%s\" at %s, so an apply may overwrite a hot fix there."
              .formatted(result.label(), tree.shown(result.place())));
    }
    undeclared.refuseUncompared(
        uncompared.stream().map(result -> tree.shown(result.place())).distinct().toList());
    if (!undeclared.tasks.isEmpty()) {
      addPlaybook(run, undeclared, trial);
    }
    report.verdicts.addAll(undeclared.refusals);
    return Optional.of(report);
  }

  private void addPlaybook(EngineRun check, UndeclaredTasks things, Function<Path, Stage> trial) {
    // The play with the fewest hosts shows what the host is for.
    Play play =
        check.plays().reversed().stream()
            .filter(each -> EngineRun.names(each.hosts()).contains(request.host()))
            .map(each -> each.target().play())
            .min(Comparator.comparing(each -> OtherHosts.of(check, each).size()))
            .orElseThrow();
    Path file = freeName();
    int count;
    do {
      count = things.tasks.size();
      prove(things, play, file, trial);
      things.requireAccounts();
    } while (things.tasks.size() < count && !things.tasks.isEmpty());
    if (things.tasks.isEmpty()) {
      return;
    }
    List<HostName> hosts = OtherHosts.of(check, play);
    // The variables in a pattern may be those of its play.
    boolean isPlain = hosts.contains(request.host()) && !play.hosts().toString().contains("{");
    Value pattern = isPlain ? play.hosts() : Value.text(request.host().value());
    playbook(new NewPlaybook.Form(file, pattern, isAnsible(), false), play, things)
        .files
        .forEach(this::create);
    things
        .tasks
        .keySet()
        .forEach(thing -> report.verdicts.add(new Verdict(thing, true, tree.shown(file))));
    hosts.stream()
        .filter(each -> isPlain && !each.equals(request.host()))
        .forEach(report.importingHosts::add);
    report.imports(WorkingTree.locate(request.playbook().file()), file);
    if (things.tasks.values().stream()
        .flatMap(List::stream)
        .anyMatch(task -> task.order() == NewTask.Order.ACCOUNT)) {
      report.notes.add(
          "Passwords are not adopted: the accounts keep theirs, and have none on a new host.");
    }
    List<String> left = things.leftOfAccounts();
    if (!left.isEmpty()) {
      report.notes.add(
          "A new host lacks what else these accounts have, unless you adopt it too: %s."
              .formatted(String.join(", ", left)));
    }
  }

  private void create(Path file, Bytes content) {
    tree.create(file, content);
    if (tree.isIgnored(file)) {
      report.notes.add(
          "git ignores %s. A clone needs it: add it with \"git add -f\"."
              .formatted(tree.shown(file)));
    }
  }

  private NewPlaybook playbook(NewPlaybook.Form form, Play play, UndeclaredTasks things) {
    return new NewPlaybook(
        form,
        play,
        things.becomesRoot(),
        things.tasks.values().stream().flatMap(List::stream),
        secrets.redaction());
  }

  private Path freeName() {
    Path beside = WorkingTree.locate(request.playbook().file());
    String stem = "adopted-" + request.host().value().replaceAll("[^\\w.-]", "_");
    for (int number = 1; ; number++) {
      String name = number == 1 ? stem : stem + "-" + number;
      if (!Files.exists(beside.resolveSibling(name + ".yml"), LinkOption.NOFOLLOW_LINKS)
          && !Files.exists(beside.resolveSibling("files/" + name), LinkOption.NOFOLLOW_LINKS)) {
        return beside.resolveSibling(name + ".yml");
      }
    }
  }

  /** Checks the tasks in a temporary directory, and refuses the things that are not in sync. */
  private void prove(UndeclaredTasks things, Play play, Path file, Function<Path, Stage> trial) {
    try {
      Path directory = Files.createTempDirectory("plumb-adopt");
      try {
        Path copy = directory.resolve(String.valueOf(file.getFileName()));
        NewPlaybook playbook =
            playbook(
                new NewPlaybook.Form(
                    copy, Value.text(request.host().value()), request.isAnsible(), true),
                play,
                things);
        for (Map.Entry<Path, Bytes> each : playbook.files.entrySet()) {
          Files.createDirectories(Objects.requireNonNull(each.getKey().getParent()));
          Files.write(each.getKey(), each.getValue().toArray());
        }
        Map<NewTask, String> problems = problems(playbook, () -> trial.apply(copy), things);
        Map.copyOf(things.tasks)
            .forEach(
                (thing, tasks) ->
                    tasks.stream()
                        .filter(problems::containsKey)
                        .findFirst()
                        .ifPresent(
                            task ->
                                things.refuse(
                                    thing,
                                    "A task of the module %s is not in sync with it: %s\nDeclare it yourself in %s."
                                        .formatted(
                                            task.module(),
                                            problems.get(task),
                                            tree.shown(play.place())))));
      } finally {
        PrivateFiles.delete(directory);
      }
    } catch (IOException e) {
      throw new BadInputException(
          "File not written", "plumb cannot try the new tasks: " + e.getMessage() + ".");
    }
  }

  /** Returns the tasks that are not in sync, each with the reason. */
  private static Map<NewTask, String> problems(
      NewPlaybook playbook, Supplier<Stage> trial, UndeclaredTasks things) {
    Map<NewTask, String> problems = new HashMap<>();
    Map<NewTask, String> unproved = new HashMap<>();
    things
        .tasks
        .values()
        .forEach(
            tasks -> tasks.forEach(task -> unproved.put(task, "the check has not reached it.")));
    try {
      for (TaskResult result : trial.get().tasks()) {
        Optional<NewTask> task = playbook.taskAt(result.place().line());
        if (task.isPresent() && result.status() == Status.OK) {
          unproved.remove(task.get());
        } else if (task.isPresent()) {
          // An unknown result may only follow from one that differs.
          (result.status() == Status.UNKNOWN ? unproved : problems).put(task.get(), reason(result));
        }
      }
    } catch (BadInputException e) {
      unproved.replaceAll((_, _) -> e.diagnostics().getFirst().detail());
      for (Diagnostic problem : e.diagnostics()) {
        playbook
            .taskAt(problem.place().line())
            .filter(_ -> problem.isError())
            .ifPresent(task -> problems.put(task, problem.detail()));
      }
    }
    return problems.isEmpty() ? unproved : problems;
  }

  private static String reason(TaskResult result) {
    return result
        .problem()
        .map(Diagnostic::detail)
        .or(() -> result.message().filter(_ -> result.differences().isEmpty()))
        .orElseGet(
            () ->
                result.differences().stream()
                    .map(TaskResult.PropertyChange::describe)
                    .collect(Collectors.joining(", ", "", ".")));
  }
}
