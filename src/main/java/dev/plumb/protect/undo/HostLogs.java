package dev.plumb.protect.undo;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.drift.RecordUsers;
import dev.plumb.engine.event.RoundTrip;
import dev.plumb.engine.session.HostSession;
import dev.plumb.remote.Command;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.UnreachableException;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.UserName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the logs on one host. Each is read, and later undone, as the user who owns it. */
public final class HostLogs {
  private static final ShellScript LIST = ShellScript.of(HostLogs.class, "list-runs.sh");
  private static final ShellScript GONE = ShellScript.of(HostLogs.class, "gone-sources.sh");
  private static final ShellScript READ = ShellScript.of(HostLogs.class, "read-log.sh");

  private final HostSession session;
  private final Map<String, Stored> byDirectory = new LinkedHashMap<>();
  private final Set<RunAs> listed = new HashSet<>();
  private final List<Diagnostic> problems = new ArrayList<>();

  /**
   * A log on the host.
   *
   * @param hosts how many have a log of its run; 0 if that is not known
   * @param failed whether its run has stopped before its end
   */
  public record Stored(
      SavedRun run,
      int hosts,
      boolean finished,
      boolean failed,
      boolean hasState,
      RunAs as,
      String directory) {}

  /**
   * @throws UnreachableException if the host is
   */
  public HostLogs(HostSession session) {
    this.session = session;
    RecordUsers.with("undo", session, as -> addProblem(as, "plumb cannot become that user."))
        .forEach(this::list);
  }

  private void list(RunAs as) {
    if (listed.add(as)) {
      List<String> lines = ask(as, LIST.command()).orElse("").lines().toList();
      for (int i = 0; i + 5 < lines.size(); i += 6) {
        try {
          SavedRun run = SavedRun.read(lines.get(i + 1), lines.get(i + 2));
          if (lines.get(i).endsWith("/" + run.directory(session))) {
            byDirectory.putIfAbsent(
                lines.get(i),
                new Stored(
                    run,
                    lines.get(i + 3).matches("\\d{1,9}") ? Integer.parseInt(lines.get(i + 3)) : 0,
                    !lines.get(i + 4).equals("open"),
                    !lines.get(i + 4).equals("finished"),
                    lines.get(i + 5).equals("state"),
                    as,
                    lines.get(i)));
          }
        } catch (IllegalArgumentException _) {
          addProblem(
              as,
              lines.get(i)
                  + " is damaged, or of a newer plumb. If a newer one has run on this host, upgrade plumb.");
        }
      }
    }
  }

  private Optional<String> ask(RunAs as, Command question) {
    Probe<String> probe =
        Probe.of(
            question,
            answer ->
                answer.succeeded()
                    ? Reading.of(answer.stdout().text())
                    : Reading.unreadable(answer.err().strip()));
    try {
      switch (session.queryNow(RoundTrip.Cause.LAST_APPLIED, as, probe)) {
        case Reading.Observed<String>(String text) -> {
          return Optional.of(text);
        }
        case Reading.Unreadable<String>(String why) -> addProblem(as, why);
      }
    } catch (UnreachableException e) {
      addProblem(as, e.reason().summary());
    }
    return Optional.empty();
  }

  private void addProblem(RunAs as, String why) {
    problems.add(
        Diagnostic.error(
            "Saved state unreadable",
            "What runs have saved as %s cannot be used: %s".formatted(as, why)));
  }

  public String host() {
    return session.target().map(target -> target.host().value()).orElse("");
  }

  public Collection<Stored> all() {
    return byDirectory.values();
  }

  public List<Diagnostic> problems() {
    return problems;
  }

  /**
   * @param known logs of the run that are expected
   */
  public Map<RunAs, UndoLog> read(SavedRun run, List<UndoLog.Pointer> known, boolean diff) {
    Map<RunAs, UndoLog> logs = new LinkedHashMap<>();
    Set<Stored> read = new HashSet<>();

    List<Stored> more;
    do {
      Stream.concat(known.stream(), logs.values().stream().flatMap(log -> log.others().stream()))
          .filter(other -> other.host().equals(host()) && !other.user().isEmpty())
          .forEach(other -> list(RunAs.user(UserName.of(other.user()))));
      more =
          all().stream()
              .filter(
                  each -> each.directory().endsWith("/" + run.directory(session)) && read.add(each))
              .toList();
      more.forEach(each ->
          ask(each.as(), READ.command(each.directory()))
              .ifPresent(text -> logs.put(each.as(), UndoLog.read(text, each.directory(), diff))));
    } while (!more.isEmpty());
    OnlyCopies.keep(logs, this::gone);
    return logs;
  }

  /** Returns the paths that are missing or empty; all, if the host does not answer. */
  private List<String> gone(RunAs as, List<String> paths) {
    return ask(as, GONE.command(paths.toArray(String[]::new)))
        .map(text -> text.lines().toList())
        .orElse(paths);
  }

  /** Describes what an undo would restore, by the ID of the run. */
  public Map<String, Set<String>> changes() {
    Map<String, Set<String>> changes = new HashMap<>();
    all().stream()
        .filter(Stored::hasState)
        .collect(Collectors.groupingBy(Stored::as))
        .forEach((as, own) -> {
          Probe<List<String>> texts =
              Probe.all(
                  own.stream().map(each -> Probe.output(READ.command(each.directory()))).toList());
          if (session.queryNow(RoundTrip.Cause.LAST_APPLIED, as, texts)
              instanceof Reading.Observed<List<String>>(var logs)) {
            for (int i = 0; i < own.size(); i++) {
              Set<String> ofRun =
                  changes.computeIfAbsent(own.get(i).run().id(), _ -> new LinkedHashSet<>());
              UndoOrder.of(Map.of(as, UndoLog.read(logs.get(i), own.get(i).directory(), false)))
                  .reversed()
                  .stream()
                  .filter(call -> call.repeated().isEmpty())
                  .forEach(
                      call -> ofRun.add(call.isHidden() ? "(hidden)" : call.item().describe()));
            }
          }
        });
    return changes;
  }

  /** Returns what has changed the host, whether or not it has a log. */
  public List<RecordUsers.Changers> changers() {
    return all().stream()
        .map(Stored::as)
        .distinct()
        .map(as -> RecordUsers.changers(session, as))
        .toList();
  }
}
