package dev.plumb.protect.undo;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.Feature;
import dev.plumb.engine.PlayRun;
import dev.plumb.engine.RecordOptions;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.prepare.TaskKind;
import dev.plumb.engine.task.HostCall;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.task.TaskOnHost;
import dev.plumb.module.internal.Housekeeping;
import dev.plumb.project.playbook.Task;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Names at the end of a check the changes that no undo could take back. Thread-safe. */
public final class IrreversibleTasks implements Feature {

  private static final int MAX_TASKS = 10;
  private static final String UNDECLARED = "is neither taken back nor repeated";

  private final TaskContext context;
  private final boolean isWanted;

  /** What each task is, by its name and place. */
  private final Map<String, String> found = Collections.synchronizedMap(new LinkedHashMap<>());

  /** The tasks that change more of an account or the like than an undo restores. */
  private final Set<TaskInstance> lasting = ConcurrentHashMap.newKeySet();

  public IrreversibleTasks(EngineRun run) {
    RecordOptions options = run.options().records();
    this.context = run.shared().tasks();
    this.isWanted = context.mode().check() && (options.safe() || options.keepUndo() > 0);
  }

  @Override
  public <S extends Record, T> void probed(HostCall<S, T> on, T state) {
    if (isWanted
        && TaskKind.of(on.call()) == TaskKind.BINDING
        && !on.probed(state).undoScope().complete()) {
      lasting.add(on.call().instance());
    }
  }

  @Override
  public void itemEnded(
      TaskOnHost on, PreparedTask prepared, PreparedTask.Item item, Outcome outcome) {
    Task task = on.instance().task();
    if (!isWanted
        || task.neverChanges()
        || !(outcome.isUnknown() || outcome.status() == Status.CHANGED)) {
      return;
    }
    TaskKind kind =
        item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)
            ? TaskKind.of(call)
            : TaskKind.ofUnrendered(on.instance());
    String what =
        switch (kind) {
          case READ_ONLY, REPEATABLE, MANAGED -> "";
          case PERMANENT -> "stays";
          case MIGRATION -> "nothing goes back across it";
          case BINDING ->
              outcome.isUnknown()
                      || (lasting.contains(on.instance()) && !Housekeeping.isAll(outcome.changes()))
                  ? "stays, and former files may not fit it"
                  : "";
          case UNKNOWN -> UNDECLARED;
        };
    if (!what.isEmpty()) {
      found.putIfAbsent("%s (%s)".formatted(task.name(), task.location().place()), what);
    }
  }

  @Override
  public void afterPlays(List<PlayRun> plays) {
    boolean changes =
        plays.stream()
            .flatMap(play -> play.hosts().stream())
            .anyMatch(host -> host.summary().changed() > 0);
    if (found.isEmpty() || !changes) {
      return;
    }
    int shown = context.mode().verbosity() > 0 ? found.size() : MAX_TASKS;
    String lines =
        found.entrySet().stream()
            .limit(shown)
            .map(each -> "\n    " + each.getKey() + ": " + each.getValue())
            .collect(Collectors.joining());
    context
        .events()
        .warn(
            Diagnostic.warning(
                "Changes that no undo takes back",
                Place.NONE,
                "If the apply fails, an automatic undo leaves these:%s%s%s"
                    .formatted(
                        context.events().withoutSecrets(lines),
                        found.size() > shown
                            ? "\n    and %d more; -v shows all".formatted(found.size() - shown)
                            : "",
                        found.containsValue(UNDECLARED)
                            ? "\nTo state what a command is, give it the variable %s: read_only, repeatable, permanent or migration."
                                .formatted(TaskKind.VARIABLE)
                            : "")));
  }
}
