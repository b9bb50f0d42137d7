package dev.plumb.engine.drift;

import dev.plumb.change.Change;
import dev.plumb.engine.event.Origin;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.value.Canonical;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Notes in format 1. They label the things that no apply has recorded in format 2 since. */
final class OlderNotes {

  /** Properties that no version with such notes has set, although its tasks declared them. */
  private static final Set<String> MANAGED_LATER = Set.of("mode of the public key");

  private final Map<String, OlderNote> tasks;
  private final Map<String, Integer> runOfTask = new HashMap<>();
  private final Map<String, Integer> runOfTarget = new HashMap<>();

  OlderNotes(String text) {
    this.tasks = OlderNote.read(text);
    int run = 0;
    for (String line : text.split("\n", -1)) {
      run += line.isEmpty() ? 1 : 0;
      for (Map.Entry<String, OlderNote> task : OlderNote.read(line).entrySet()) {
        runOfTask.put(task.getKey(), run);
        runOfTarget.put(task.getValue().target(), run);
      }
    }
  }

  boolean isEmpty() {
    return tasks.isEmpty();
  }

  /** Returns what labels the differences of a call, if its task has a note. */
  Optional<Function<Change, Origin>> origins(ModuleCall<?, ?> call) {
    Map<String, String> parts = Canonical.parts(call.spec());
    String key = OlderNote.key(call, parts);
    OlderNote last = tasks.get(key);
    if (last == null) {
      return Optional.empty();
    }
    OlderNote now = OlderNote.of(parts, List.of());
    boolean isLatest =
        last.declared().equals(now.declared())
            && Objects.equals(runOfTask.get(key), runOfTarget.get(last.target()));
    return Optional.of(change -> {
      Origin origin =
          MANAGED_LATER.contains(change.property()) ? Origin.PENDING : last.origin(change, now);
      return origin == Origin.DRIFT && !isLatest ? Origin.NONE : origin;
    });
  }
}
