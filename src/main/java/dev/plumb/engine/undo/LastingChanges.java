package dev.plumb.engine.undo;

import dev.plumb.change.Change;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.OpaqueModule;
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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The changes of a run that no undo can take back, and what only they have made. Thread-safe. */
public final class LastingChanges {

  /** A word that may be a key or a password: long, and with letters and digits. */
  private static final Pattern TOKEN = Pattern.compile("[^\\s\"',:;]{12,}");

  private static final int MIN_OUTPUT = 6;
  private static final int MAX_TOKENS = 100;

  private record Sent(HostName host, TaskInstance task) {}

  /**
   * @param isOnce whether a guard or a condition may keep it from running again
   */
  private record Call(String description, boolean isCommand, boolean isOnce) {}

  private final Map<Sent, Call> sent = new ConcurrentHashMap<>();
  private final Map<HostName, Queue<String>> byHost = new ConcurrentHashMap<>();
  private final Set<String> outputs = ConcurrentHashMap.newKeySet();

  /** Notes a call whose steps are about to run. */
  void add(HostName host, ModuleCall<?, ?> call, String description) {
    Task task = call.instance().task();
    sent.put(
        new Sent(host, call.instance()),
        new Call(
            description,
            task.has(ModuleTrait.TAKES_COMMAND_LINE) || call.module() instanceof OpaqueModule,
            call.hasQuestions() || !task.inherited().when().isEmpty()));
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
    byHost.computeIfAbsent(host, _ -> new ConcurrentLinkedQueue<>()).add(call.description());
    if (call.isOnce() && task.task().register().isPresent()) {
      changed.stream()
          .flatMap(result -> Stream.ofNullable(result.get("stdout")))
          .map(Value::toString)
          .flatMap(LastingChanges::tokens)
          .limit(MAX_TOKENS)
          .forEach(outputs::add);
    }
  }

  /** Returns whether a task has begun a change that {@link #ended} must judge. */
  public boolean awaits(HostName host, TaskInstance task) {
    return sent.containsKey(new Sent(host, task));
  }

  private static Stream<String> tokens(String output) {
    String whole = output.strip();
    return Stream.concat(
            Stream.of(whole).filter(text -> text.length() >= MIN_OUTPUT && !text.contains("\n")),
            TOKEN
                .matcher(output)
                .results()
                .map(MatchResult::group)
                .filter(word -> word.matches(".*\\d.*") && word.matches(".*\\p{L}.*")))
        .filter(word -> !word.startsWith("/"));
  }

  /** Returns whether a step writes what a command has printed that will not run again. */
  boolean isOnlyCopy(Step.Write write) {
    return !outputs.isEmpty()
        && write.content() instanceof Content.Inline(Bytes bytes)
        && outputs.stream().anyMatch(bytes.utf8()::contains);
  }

  /** Returns the first task of a host whose change stays. */
  public Optional<String> first(HostName host) {
    return Optional.ofNullable(byHost.get(host)).map(Queue::peek);
  }
}
