package dev.plumb.engine.undo;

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
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the logs on one host. Each is read, and later undone, as the user who owns it. */
public final class HostLogs {
  private static final ShellScript LIST = ShellScript.of(HostLogs.class, "list-runs.sh");
  private static final ShellScript READ = ShellScript.of(HostLogs.class, "read-log.sh");

  private final HostSession session;
  private final Map<String, Stored> byDirectory = new LinkedHashMap<>();
  private final Set<RunAs> listed = new HashSet<>();
  private final List<Diagnostic> problems = new ArrayList<>();

  /** A log on the host. */
  public record Stored(
      SavedRun run, boolean finished, boolean hasState, RunAs as, String directory) {}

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
      for (int i = 0; i + 3 < lines.size(); i += 4) {
        try {
          SavedRun run = SavedRun.read(lines.get(i + 1));
          if (lines.get(i).endsWith("/" + run.directory(session))) {
            byDirectory.putIfAbsent(
                lines.get(i),
                new Stored(
                    run,
                    lines.get(i + 2).equals("finished"),
                    lines.get(i + 3).equals("state"),
                    as,
                    lines.get(i)));
          }
        } catch (IllegalArgumentException _) {
          addProblem(as, lines.get(i) + " is damaged, or of a newer plumb.");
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
      more.forEach(
          each ->
              ask(each.as(), READ.command(each.directory()))
                  .ifPresent(
                      text -> logs.put(each.as(), UndoLog.read(text, each.directory(), diff))));
    } while (!more.isEmpty());
    return logs;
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
