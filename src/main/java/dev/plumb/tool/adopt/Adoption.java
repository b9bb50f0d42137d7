package dev.plumb.tool.adopt;

import dev.plumb.change.Change;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.Stage;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Origin;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.hook.CallObserver.EndedCall;
import dev.plumb.engine.hook.PlanGuard;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.process.PrivateFiles;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.protect.OtherFacts;
import dev.plumb.prune.OtherPlaybook;
import dev.plumb.prune.UndeclaredThings;
import dev.plumb.remote.UnreachableException;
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
import java.util.stream.Stream;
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

  /** The variable. An error quotes the undefined expression, whatever its own words are. */
  private static final String HOSTVARS = "hostvars";

  private final Request request;
  private final CheckReach reach;
  private final Supplier<List<OtherPlaybook>> others;
  private final WorkingTree tree;
  private final Secrets secrets;
  private final AdoptionReport report;
  private final List<Call> calls = new ArrayList<>();
  private final UncomparedTasks uncompared = new UncomparedTasks();
  private boolean mayListPlayHosts;
  private @Nullable EngineRun run;
  private @Nullable OtherFacts facts;
  private @Nullable MissingThings missing;
  private @Nullable UndeclaredTasks undeclared;

  public Adoption(
      Request request,
      CheckReach reach,
      Supplier<List<OtherPlaybook>> others,
      WorkingTree tree,
      Redaction redaction) {
    this.request = request;
    this.reach = reach;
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
        .withGuard(new Observer())
        .setUpBy(check -> {
          run = check;
          facts = reach == CheckReach.AS_IN_APPLY ? new OtherFacts(check) : null;
          UndeclaredThings.search(check, others, listsUsual, found -> atEnd(check, found));
        });
  }

  /** Has the check treat the check mode as that of a plan does. */
  private final class Observer implements PlanGuard {
    @Override
    public boolean assumes(Assumption assumption) {
      return assumption == Assumption.CHECK_MODE
          ? reach == CheckReach.AS_LIMITED
          : PlanGuard.super.assumes(assumption);
    }

    @Override
    public void ended(
        TaskInstance instance,
        TaskResult result,
        List<Change> changes,
        Optional<List<Object>> declaration) {
      if (run != null && result.host().equals(request.host())) {
        uncompared.ended(run, instance, result, changes, declaration);
      }
    }
  }

  /** Must get each event of the check. */
  public void accept(Event event) {
    if (facts != null && event instanceof Event.PlayStarted started) {
      facts.playStarted(started.place());
    }
  }

  /** Returns whether a check {@link CheckReach#AS_LIMITED} may adopt what this one has not. */
  public boolean mayGainByLimit() {
    return (undeclared == null || !report.isComplete())
        && (hasHiddenCheckMode() || (facts != null && facts.areUsed()));
  }

  private boolean hasHiddenCheckMode() {
    return run != null && run.vars().hasHiddenCheckMode();
  }

  /** Returns whether the check may have lacked the tasks, or the presence, of other hosts. */
  public boolean mayNeedAllHosts(Stage check) {
    return mayListPlayHosts
        || check.results().stream()
            .filter(TaskResult::isFailure)
            .flatMap(result -> result.problem().stream())
            .anyMatch(Adoption::lacksVariableOfHost);
  }

  public static boolean lacksVariableOfHost(Diagnostic problem) {
    return ProblemKind.UNDEFINED_VARIABLE.matches(problem) && problem.detail().contains(HOSTVARS);
  }

  /**
   * Returns whether this adoption is to replace an earlier one. If so, its report gets what only
   * that one has found.
   */
  public boolean replaces(Adoption earlier) {
    if (undeclared == null
        || (earlier.undeclared != null && earlier.report.adopted().containsAll(report.adopted()))) {
      return false;
    }
    for (Verdict each : earlier.report.verdicts) {
      if (!report.things().contains(each.thing())) {
        report.verdicts.add(
            each.isAdopted()
                ? new Verdict(
                    each.thing(),
                    Verdict.Kind.LEFT,
                    "It needs another check than the adopted things. Commit those, and run adopt again.")
                : each);
      }
    }
    if (reach == CheckReach.ALL_HOSTS) {
      report.notes.add("Its tasks depend on other hosts, so plumb has checked those too.");
    } else if (earlier.undeclared == null && earlier.hasHiddenCheckMode()) {
      report.notes.add("The tasks that ansible_check_mode keeps out of a check were not compared.");
    }
    return true;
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
      MissingThings needs = new MissingThings(host, found.mayDeclare());
      report.verdicts.addAll(new DriftedTasks(users, tree, secrets, selection, needs).adopt());
      mayListPlayHosts = calls.stream().anyMatch(call -> mayListPlayHosts(call, users));
      UndeclaredTasks tasks =
          new UndeclaredTasks(host, found, tree, secrets, selection, isAnsible());
      tasks.select(request.takesUsual());
      tasks.examineNeeds(needs);
      missing = needs;
      undeclared = tasks;
    } catch (UnreachableException e) {
      throw new BadInputException(e.reason());
    }
    found
        .problems()
        .forEach(why ->
            report.verdicts.add(
                Verdict.refused("an exclusive place", "It is unknown: " + why + ".")));
    if (!tree.isUnchanged()) {
      nameOtherHosts(check, users);
    }
  }

  /** The limit shortens the lists of a play's hosts, which looks like a change of the project. */
  private static boolean mayListPlayHosts(Call call, SourceUsers users) {
    return call.ended().result().differences().stream()
            .anyMatch(each -> each.origin() == Origin.BOTH)
        && users.original(call).read().values().stream()
            .anyMatch(text -> Stream.of("play_hosts", "play_batch").anyMatch(text::contains));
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
  public Optional<AdoptionReport> finish(Function<Path, Stage> trial) {
    if (undeclared == null || run == null || missing == null) {
      return Optional.empty();
    }
    for (TaskResult result : uncompared.results) {
      report.uncompared.add(
          "A check cannot compare \"%s\" at %s, so an apply may overwrite a hot fix there."
              .formatted(result.label(), tree.shown(result.place())));
    }
    undeclared.refuseUncompared(
        uncompared.results.stream()
            .filter(UncomparedTasks::placesFiles)
            .map(result -> tree.shown(result.place()))
            .distinct()
            .toList());
    if (!undeclared.tasks.isEmpty()) {
      addPlaybook(run, undeclared, trial);
    }
    report.verdicts.addAll(undeclared.refusals);
    missing.addTo(report, undeclared.tasks.values().stream().flatMap(List::stream).toList());
    if (request.takesUsual() || !undeclared.tasks.isEmpty() || report.verdicts.isEmpty()) {
      report.notes.add(
          "adopt does not look at packages, firewall rules or deleted files that no task declares.");
    }
    return Optional.of(report);
  }

  private void addPlaybook(EngineRun check, UndeclaredTasks things, Function<Path, Stage> trial) {
    // The play with the fewest hosts shows what the host is for.
    Play play =
        check.plays().reversed().stream()
            .filter(each -> EngineRun.names(each.hosts()).contains(request.host()))
            .map(each -> each.target().play())
            .min(Comparator.comparingInt(each -> check.hostsWithoutLimit(each).size()))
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
    List<HostName> hosts = check.hostsWithoutLimit(play);
    // The variables in a pattern may be those of its play.
    boolean isPlain = hosts.contains(request.host()) && !play.hosts().toString().contains("{");
    Value pattern = isPlain ? play.hosts() : Value.text(request.host().value());
    playbook(new NewPlaybook.Form(file, pattern, isAnsible(), false), play, things)
        .files
        .forEach(this::create);
    things
        .tasks
        .keySet()
        .forEach(thing -> report.verdicts.add(Verdict.adopted(thing, tree.shown(file))));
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
            .forEach((thing, tasks) ->
                tasks.stream()
                    .filter(problems::containsKey)
                    .findFirst()
                    .ifPresent(task ->
                        things.refuse(
                            thing,
                            "A task of the module %s is not in sync with it: %s\nDeclare it yourself in %s."
                                .formatted(
                                    task.module(), problems.get(task), tree.shown(play.place())))));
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
        .orElseGet(() ->
            result.differences().stream()
                .map(TaskResult.PropertyChange::describe)
                .collect(Collectors.joining(", ", "", ".")));
  }
}
