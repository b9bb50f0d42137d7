package dev.plumb.engine.task;

import dev.plumb.module.ModuleTrait;
import dev.plumb.playbook.Task;
import dev.plumb.value.Value;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;

/** Adds to a result the times that modules cannot measure, because they have no clock. */
final class ResultTimes {

  private static final DateTimeFormatter FORMAT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSS");

  private ResultTimes() {}

  /** Returns the outcome of a call with the times that Ansible returns for its kind of module. */
  static Outcome add(Outcome outcome, Task task, LocalDateTime start, LocalDateTime end) {
    if (task.register().isEmpty()) {
      return outcome;
    }
    Duration taken = Duration.between(start, end).abs();
    Map<String, Value> result = outcome.result();
    if (task.has(ModuleTrait.TAKES_COMMAND_LINE) && result.containsKey("rc")) {
      String delta =
          String.format(
              Locale.ROOT,
              "%d:%02d:%02d.%06d",
              taken.toHours(),
              taken.toMinutesPart(),
              taken.toSecondsPart(),
              taken.toNanosPart() / 1000);
      return outcome
          .with("start", text(start))
          .with("end", text(end))
          .with("delta", Value.text(delta));
    }
    if (result.containsKey("user_input")) {
      return outcome
          .with("start", text(start))
          .with("stop", text(end))
          .with("delta", Value.number(taken.toSeconds()))
          .with("stdout", Value.text(pauseText(task, taken)));
    }
    // A wait has measured itself.
    return Value.number(0).equals(result.get("elapsed"))
        ? outcome.with("elapsed", Value.number(taken.toSeconds()))
        : outcome;
  }

  private static String pauseText(Task task, Duration taken) {
    boolean inSeconds =
        task.args() instanceof Value.Entries args
            ? args.get("seconds").isPresent()
            : task.args().toString().contains("seconds=");
    double time = Math.round(taken.toMillis() / (inSeconds ? 10.0 : 600.0)) / 100.0;
    return "Paused for " + time + (inSeconds ? " seconds" : " minutes");
  }

  private static Value text(LocalDateTime time) {
    return Value.text(FORMAT.format(time));
  }
}
