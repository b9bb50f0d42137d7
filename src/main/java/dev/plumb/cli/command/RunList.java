package dev.plumb.cli.command;

import dev.plumb.cli.option.RunWords;
import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.report.terminal.TextTable;
import dev.plumb.shell.ShellQuote;
import dev.plumb.tool.history.RecordedRun;
import dev.plumb.value.Redaction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The lines of {@code plumb runs}. */
final class RunList {

  private static final int COMMIT_DIGITS = 8;

  private RunList() {}

  /** Returns a table for people, without the options that the project's settings give. */
  static List<String> table(List<RecordedRun> runs, ProcessEnvironment environment) {
    UnaryOperator<List<String>> typed = RunWords.withoutSettings(environment);
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("ID", "RESULT", "CHANGES", "BY", "COMMIT", "COMMAND"));
    for (RecordedRun run : runs) {
      rows.add(
          Stream.of(
                  run.id(),
                  ending(run),
                  changes(run),
                  run.user(),
                  commit(run),
                  ShellQuote.arguments(typed.apply(run.command())))
              .map(cell -> cell.isEmpty() ? "-" : Redaction.withoutControls(cell))
              .toList());
    }
    return TextTable.lines(rows);
  }

  /** Returns the released columns, which scripts parse up to the end of the line. */
  static List<String> plain(List<RecordedRun> runs) {
    return runs.stream()
        .map(run ->
            "%-20s  %-12s  %s"
                .formatted(run.id(), ending(run), ShellQuote.arguments(run.command())))
        .toList();
  }

  private static String commit(RecordedRun run) {
    return run.commit().replaceFirst("(?<=^\\w{" + COMMIT_DIGITS + "})\\w+", "");
  }

  private static String ending(RecordedRun run) {
    return run.end()
        .map(end -> ExitStatus.of(end, run.isCheck() ? Mode.CHECK : Mode.APPLY))
        .map(status -> status.name().toLowerCase(Locale.ROOT).replace('_', ' '))
        .orElse(run.alive() ? "running" : "interrupted");
  }

  /** Returns nothing for a run that has not ended, because only the end has the totals. */
  private static String changes(RecordedRun run) {
    return run.end().map(RunList::changes).orElse("");
  }

  private static String changes(Event.RunEnded end) {
    Collection<HostSummary> hosts = end.hosts().values();
    int changed = sum(hosts, HostSummary::changed);
    int unknown = sum(hosts, HostSummary::unknown);
    int changedHosts = sum(hosts, host -> Integer.signum(host.changed()));
    return (changed == 0 ? "none" : changed + " on " + count(changedHosts, "host"))
        + (unknown == 0 ? "" : ", " + unknown + " unknown")
        + (end.undone().isEmpty() ? "" : ", undone on " + end.undone().size());
  }

  private static int sum(Collection<HostSummary> hosts, ToIntFunction<HostSummary> number) {
    return hosts.stream().mapToInt(number).sum();
  }

  private static String count(int number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
