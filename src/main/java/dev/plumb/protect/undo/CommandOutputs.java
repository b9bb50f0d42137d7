package dev.plumb.protect.undo;

import dev.plumb.engine.task.Outcome;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.Step;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What commands have printed that they will not print again. Thread-safe. */
final class CommandOutputs {

  /** A word that may be a key or a password. Names and versions have dots, or few digits. */
  private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9+/=_-]{12,}");

  private static final int MAX_TOKENS = 100;

  private final Map<Output, Boolean> outputs = new ConcurrentHashMap<>();

  /** What a command has printed, or a word of it that may be a secret. */
  private record Output(String text, boolean isToken) {
    boolean isIn(String content) {
      return isToken ? content.contains(text) : content.strip().equals(text);
    }
  }

  /**
   * @param hasGuard whether the task does not run again; with only a condition, it may
   * @param changed the results of those items that count as changed
   */
  void add(Task task, boolean hasGuard, List<Outcome> changed) {
    if ((hasGuard || !task.inherited().when().isEmpty()) && task.register().isPresent()) {
      changed.stream()
          .flatMap(each -> Stream.ofNullable(each.result().get("stdout")))
          .map(Value::toString)
          .flatMap(CommandOutputs::tokens)
          .limit(MAX_TOKENS)
          .forEach(output -> outputs.merge(output, hasGuard, Boolean::logicalOr));
    }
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
}
