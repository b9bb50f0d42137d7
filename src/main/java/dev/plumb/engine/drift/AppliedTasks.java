package dev.plumb.engine.drift;

import dev.plumb.change.Change;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.Origin;
import dev.plumb.engine.event.RoundTrip.Cause;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.session.HostExecutor;
import dev.plumb.engine.session.HostSession;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.StateFolder;
import dev.plumb.remote.Step;
import dev.plumb.remote.UnreachableException;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.Canonical;
import dev.plumb.value.HostName;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The notes on each host about what was last applied there. With them a check distinguishes a host
 * that was changed from a playbook that was. Any thread may call it.
 *
 * <p>A run without a difference neither reads nor writes them.
 */
public final class AppliedTasks {

  private static final String FIND_FOLDER = StateFolder.find("");

  /** Appends, and drops the oldest lines of a file that has grown large. */
  private static final String APPEND =
      "# record the last-applied state\n"
          + FIND_FOLDER
          + "! grep -qsE '"
          + NotesFile.OTHER_HEADER
          + "' \"$d/applied\" && "
          + "{ [ -d \"$d\" ] || (umask 022; mkdir -p \"$d\"); } && umask 077 && cat >>\"$d/applied\" && "
          + "if [ \"$(wc -c <\"$d/applied\")\" -gt 1000000 ]; then "
          + "tail -c 500000 \"$d/applied\" >\"$d/applied.new\" && "
          + "mv \"$d/applied.new\" \"$d/applied\"; fi";

  /** The dot shows how the file ends. */
  private static final Probe<String> PROBE =
      Probe.output(
          Command.shell(
              "# read the last-applied state\n"
                  + FIND_FOLDER
                  + "if [ -e \"$d/applied\" ]; then cat \"$d/applied\" && echo .; fi"));

  private record NotesOwner(HostSession session, RunAs as) {}

  private final Optional<Predicate<HostName>> notesAll;
  private final Map<NotesOwner, Optional<Map<String, String>>> known = new ConcurrentHashMap<>();

  /** Hosts often have the same lines. */
  private final Map<String, String> sharedLines = new ConcurrentHashMap<>();

  private final Map<NotesOwner, Queue<String>> notes = new ConcurrentHashMap<>();

  /** By identity: hosts have equal changes for different reasons. */
  private final Map<Change, Origin> origins = Collections.synchronizedMap(new IdentityHashMap<>());

  /**
   * @param notesAll whether to note all tasks of a host, not only those that change it; empty if
   *     the run notes nothing
   */
  public AppliedTasks(Optional<Predicate<HostName>> notesAll) {
    this.notesAll = notesAll;
  }

  /** Notes that a task succeeded on a host, with the changes that it made. */
  public void succeeded(
      HostName host, HostSession session, ModuleCall<?, ?> call, List<Change> changes) {
    if (notesAll.isPresent()
        && call.hasQuestions()
        && (!changes.isEmpty() || notesAll.get().test(host))) {
      Map<String, String> parts = Canonical.parts(call.spec());
      notes
          .computeIfAbsent(
              new NotesOwner(session, call.runAs()), _ -> new ConcurrentLinkedQueue<>())
          .add(AppliedTask.of(parts, changes).line(AppliedTask.key(call, parts)));
    }
  }

  /**
   * Determines why a check has these changes.
   *
   * @param found whether a probe found them; otherwise the task acts on each apply
   */
  public void determineOrigins(
      HostSession session,
      ModuleCall<?, ?> call,
      List<Change> changes,
      boolean found,
      Consumer<Diagnostic> warn) {
    if (notesAll.isEmpty()) {
      return;
    }
    if (!found) {
      changes.forEach(change -> origins.put(change, Origin.PENDING));
      return;
    }
    Optional<Map<String, String>> noted =
        known.computeIfAbsent(new NotesOwner(session, call.runAs()), owner -> read(owner, warn));
    if (noted.isPresent()) {
      Map<String, String> parts = Canonical.parts(call.spec());
      String key = AppliedTask.key(call, parts);
      AppliedTask last = AppliedTask.read(noted.get().getOrDefault(key, "")).get(key);
      AppliedTask now = AppliedTask.of(parts, List.of());
      changes.forEach(
          change -> origins.put(change, last == null ? Origin.PENDING : last.origin(change, now)));
    }
  }

  /** Returns why a check found a difference. */
  public Origin origin(Change change) {
    return origins.getOrDefault(change, Origin.NONE);
  }

  /** Forgets the origins of reported changes. */
  public void forget(List<Change> changes) {
    changes.forEach(origins::remove);
  }

  /** Returns the lines noted on a host for each task; empty if they are unreadable. */
  private Optional<Map<String, String>> read(NotesOwner place, Consumer<Diagnostic> warn) {
    if (!(place.session().query(Cause.LAST_APPLIED, place.as(), PROBE)
        instanceof Reading.Observed<String>(String text))) {
      return Optional.empty();
    }
    Optional<Diagnostic> refusal = NotesFile.refusal(text);
    refusal.ifPresent(warn);
    if (refusal.isPresent() || NotesFile.isCut(text)) {
      return Optional.empty();
    }
    Map<String, String> tasks = new HashMap<>();
    text.lines().forEach(line -> tasks.merge(line.split(" ", 2)[0], line + "\n", String::concat));
    tasks.replaceAll((_, lines) -> sharedLines.computeIfAbsent(lines, Function.identity()));
    return Optional.of(tasks);
  }

  /** Writes the notes to the hosts, at the end of a run. */
  public void save(HostExecutor executor) {
    executor.runUntilBlocked(
        List.copyOf(notes.entrySet()),
        entry -> {
          // The line break ends a line that an earlier run left incomplete.
          Command append =
              Command.shell(APPEND)
                  .withInput(
                      Bytes.utf8("\n" + NotesFile.HEADER + String.join("", entry.getValue())));
          try {
            NotesOwner owner = entry.getKey();
            Step step = new Step.Run(append);
            if (owner.session().executeWithoutLock(Cause.LAST_APPLIED, owner.as(), step)
                instanceof Exec.Lost) {
              // The connection may have ended since the last task. A repeated line does no harm.
              Exec _ = owner.session().executeWithoutLock(Cause.LAST_APPLIED, owner.as(), step);
            }
          } catch (UnreachableException _) {
            // The changes are made. Without the notes their drift counts as pending.
          }
        });
  }
}
