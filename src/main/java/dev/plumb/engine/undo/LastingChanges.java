package dev.plumb.engine.undo;

import dev.plumb.change.Change;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.module.ClusterModule;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.OpaqueModule;
import dev.plumb.module.Resource;
import dev.plumb.module.internal.Housekeeping;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.Step;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The changes of a run that no undo can take back, and what only they have made. Thread-safe. */
public final class LastingChanges {

  /** A word that may be a key or a password. Names and versions have dots, or few digits. */
  private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9+/=_-]{12,}");

  private static final int MAX_TOKENS = 100;

  private record Sent(HostName host, TaskInstance task) {}

  /**
   * @param hasGuard whether it does not run again; with only a condition, it may
   */
  private record Call(
      String description, boolean isCommand, boolean hasGuard, boolean bindsFiles) {}

  private final Map<Sent, Call> sent = new ConcurrentHashMap<>();
  private final Map<HostName, Queue<Call>> byHost = new ConcurrentHashMap<>();
  private final Map<Output, Boolean> outputs = new ConcurrentHashMap<>();

  /** What a command has printed, or a word of it that may be a secret. */
  private record Output(String text, boolean isToken) {
    boolean isIn(String content) {
      return isToken ? content.contains(text) : content.strip().equals(text);
    }
  }

  /** Notes a call whose steps are about to run. */
  void add(HostName host, ModuleCall<?, ?> call, String description) {
    Task task = call.instance().task();
    sent.put(
        new Sent(host, call.instance()),
        new Call(
            description,
            task.has(ModuleTrait.TAKES_COMMAND_LINE) || call.module() instanceof OpaqueModule,
            call.hasQuestions(),
            bindsFiles(call)));
  }

  /** A module of Ansible may change anything, and the state of a cluster is a database too. */
  private static boolean bindsFiles(ModuleCall<?, ?> call) {
    Footprint footprint = call.footprint();
    return !call.instance().task().has(ModuleTrait.TAKES_COMMAND_LINE)
        && (call.module() instanceof OpaqueModule
            || (call.module() instanceof ClusterModule
                && !call.module().name().matches("docker_(image|swarm_service)|rolling_service"))
            || call.module().name().matches("(postgresql|mysql)_.*")
            || footprint.reach() == Footprint.Reach.INSTALLS_PACKAGES
            || footprint.resources().stream()
                .anyMatch(use ->
                    use.manages()
                        && List.of(Resource.PACKAGE, Resource.USER, Resource.GROUP)
                            .contains(use.resource().kind())));
  }

  /**
   * Decides whether a task has left a change. A command has only if it counts as changed.
   *
   * @param changes of all its items
   * @param changed the results of those items that count as changed
   */
  public void ended(
      HostName host, TaskInstance task, List<Change> changes, List<Map<String, Value>> changed) {
    Call call = sent.remove(new Sent(host, task));
    if (call == null || (call.isCommand() ? changed.isEmpty() : Housekeeping.isAll(changes))) {
      return;
    }
    byHost.computeIfAbsent(host, _ -> new ConcurrentLinkedQueue<>()).add(call);
    if ((call.hasGuard() || !task.task().inherited().when().isEmpty())
        && task.task().register().isPresent()) {
      changed.stream()
          .flatMap(result -> Stream.ofNullable(result.get("stdout")))
          .map(Value::toString)
          .flatMap(LastingChanges::tokens)
          .limit(MAX_TOKENS)
          .forEach(output -> outputs.merge(output, call.hasGuard(), Boolean::logicalOr));
    }
  }

  /** Returns whether a task has begun a change that {@link #ended} must judge. */
  public boolean awaits(HostName host, TaskInstance task) {
    return sent.containsKey(new Sent(host, task));
  }

  private static Stream<Output> tokens(String output) {
    return Stream.concat(
        Stream.of(new Output(output.strip(), false)).filter(whole -> !whole.text().isEmpty()),
        TOKEN
            .matcher(output)
            .results()
            .map(MatchResult::group)
            .filter(
                word -> !word.startsWith("/") && word.matches("(?=.*[A-Za-z])(?=.*\\d[A-Za-z]).*"))
            .map(word -> new Output(word, true)));
  }

  /** Returns how an undo must treat a file that gets the output of a command, if it does. */
  Optional<String> copyOfOutput(Step.Write write) {
    if (outputs.isEmpty() || !(write.content() instanceof Content.Inline(Bytes bytes))) {
      return Optional.empty();
    }
    String content = bytes.utf8();
    return outputs.entrySet().stream()
        .filter(output -> output.getKey().isIn(content))
        .map(Map.Entry::getValue)
        .reduce(Boolean::logicalOr)
        .map(hasGuard -> hasGuard ? UndoLog.ONLY_COPY : UndoLog.NEW_KEY);
  }

  /** Returns the first task of a host whose change stays. */
  public Optional<String> first(HostName host) {
    return Optional.ofNullable(byHost.get(host)).map(Queue::peek).map(Call::description);
  }

  /**
   * Returns the first that has changed a package, an account or a database. Former files may not
   * fit these.
   */
  public Optional<String> firstThatBindsFiles(HostName host) {
    return Optional.ofNullable(byHost.get(host)).stream()
        .flatMap(Queue::stream)
        .filter(Call::bindsFiles)
        .map(Call::description)
        .findFirst();
  }
}
