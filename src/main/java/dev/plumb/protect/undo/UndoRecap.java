package dev.plumb.protect.undo;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.RecordOptions;
import dev.plumb.engine.event.HealthAfterUndo;
import dev.plumb.engine.event.NotUndone;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.protect.login.LoginGuard;
import dev.plumb.protect.outage.OutageCheck;
import dev.plumb.remote.UnreachableException;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Notes for the summary of a run which hosts are undone, and which keep changes. */
public final class UndoRecap {

  private final EngineRun run;
  private final TaskContext context;
  private final RecordOptions options;
  private final OutageCheck outages;
  private final UndoRecorder undo;
  private final Function<HostName, UndoProgress> progress;
  private final Function<HostRun, Set<SavedRun>> interrupted;

  UndoRecap(
      EngineRun run,
      Function<HostName, UndoProgress> progress,
      Function<HostRun, Set<SavedRun>> interrupted) {
    this.run = run;
    this.context = run.shared().tasks();
    this.options = run.options().records();
    this.outages = run.feature(OutageCheck.class);
    this.undo = run.feature(UndoRecorder.class);
    this.progress = progress;
    this.interrupted = interrupted;
  }

  private void keep(HostRun host, String reason) {
    if (undo.hasState(host.name())) {
      run.note(
          new NotUndone(host.name(), context.events().withoutSecrets(reason), undo.run().id()));
    }
  }

  /** Notes the undo that may end an outage which has not failed its host. */
  public void noteOutage(HostRun host) {
    String reason = "the run has --no-safe";
    if (options.keepUndo() > 0 && undo.hasState(host.name())) {
      keep(host, reason);
    } else {
      interrupted.apply(host).stream()
          .findFirst()
          .ifPresent(earlier -> run.note(new NotUndone(host.name(), reason, earlier.id())));
    }
  }

  /** Notes the hosts that an interruption leaves with changes. */
  public void noteInterruption(List<HostRun> hosts) {
    hosts.stream()
        .filter(host -> options.isGuarded() && progress.apply(host.name()).lastUndone.isEmpty())
        .forEach(host -> keep(host, "the run was interrupted"));
  }

  /** Notes for the summary how far the undo of a host has got, and why it keeps changes. */
  public void summarize(HostRun host, Optional<HealthAfterUndo> health) {
    HostName name = host.name();
    UndoProgress own = progress.apply(name);
    String undone = own.lastUndone.orElse(null);
    if (undone != null && own.isUnfinished && context.interruption().isRequested()) {
      run.note(new NotUndone(name, "its undo was interrupted", undone));
      return;
    }
    List<String> down = outages.remaining(name);
    if (undone != null) {
      List<String> rest = new ArrayList<>(down);
      if (health.filter(found -> found.answered() == 0).isPresent()) {
        rest.add("its health is unknown");
      }
      rest.addAll(own.remaining);
      if (own.isUnfinished) {
        rest.add("what the undo did not finish");
      }
      run.noteUndone(name, rest, health);
    }
    if (undone == null || own.isPartial) {
      own.whyKept.ifPresent(why ->
          keep(host, LoginGuard.of(host).hasRestored() ? "only its way in was restored" : why));
    }
    if (!own.isAttempted && interrupted.apply(host).isEmpty()) {
      return;
    }
    Optional<String> earlier =
        interrupted.apply(host).stream()
            .map(SavedRun::id)
            .filter(id -> undone == null || id.compareTo(undone) < 0)
            .findFirst()
            .or(() -> down.isEmpty() || own.isPartial ? Optional.empty() : failedBefore(host));
    if (earlier.isPresent()) {
      run.note(new NotUndone(name, "an earlier run has not finished there", earlier.get()));
    } else if (undone != null && own.isUnfinished) {
      context
          .events()
          .warn(
              Diagnostic.warning(
                  "Undo unfinished",
                  Place.NONE,
                  "%s is not as before the run. To try again:\n    plumb undo %s --limit %s"
                      .formatted(name, undone, name)));
      run.note(new NotUndone(name, "its undo has not finished", undone));
    }
  }

  /**
   * Returns the run before, if it has failed: this one may have run the handler of its bad file.
   */
  private Optional<String> failedBefore(HostRun host) {
    if (host.isUnreachable() || context.interruption().isRequested()) {
      return Optional.empty();
    }
    SavedRun own = undo.run();
    String first = progress.apply(host.name()).lastUndone.orElse(own.id());
    try {
      return new HostLogs(host.session())
          .all().stream()
              .filter(each ->
                  each.hasState()
                      && each.run().owner().equals(own.owner())
                      && each.run().id().compareTo(first) < 0)
              .max(Comparator.comparing(each -> each.run().id()))
              .filter(HostLogs.Stored::failed)
              .map(each -> each.run().id());
    } catch (UnreachableException _) {
      return Optional.empty();
    }
  }
}
