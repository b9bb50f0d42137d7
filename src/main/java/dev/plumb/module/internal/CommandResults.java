package dev.plumb.module.internal;

import dev.plumb.value.Value;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;

/** The keys of Ansible's result of a command line that no run of the module produces. */
public final class CommandResults {

  private CommandResults() {}

  /** Returns whether a result is that of a command that ran. */
  public static boolean ran(Map<String, Value> result) {
    return result.containsKey("rc");
  }

  public static Map<String, Value> times(TimedResult.Span span) {
    Duration taken = span.taken();
    String delta =
        String.format(
            Locale.ROOT,
            "%d:%02d:%02d.%06d",
            taken.toHours(),
            taken.toMinutesPart(),
            taken.toSecondsPart(),
            taken.toNanosPart() / 1000);
    return Value.object(
            "start",
            TimedResult.Span.text(span.start()),
            "end",
            TimedResult.Span.text(span.end()),
            "delta",
            delta)
        .map();
  }

  /** Returns the result of a command that was only checked. */
  public static Map<String, Value> notRun() {
    return Value.object(
            "rc",
            0,
            "msg",
            "Command would have run if not in check mode",
            "stdout",
            "",
            "stderr",
            "",
            "stdout_lines",
            Value.lines(""),
            "stderr_lines",
            Value.lines(""))
        .map();
  }
}
