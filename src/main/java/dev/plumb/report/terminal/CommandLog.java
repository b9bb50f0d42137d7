package dev.plumb.report.terminal;

import dev.plumb.engine.event.RoundTrip;
import dev.plumb.engine.event.RunTrace;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Prints each command that ran on a host, when its round trip has ended.
 *
 * @param screen prints lines together; must be thread-safe
 * @param connections whether it also prints the steps of connecting
 */
public record CommandLog(Consumer<List<String>> screen, boolean connections) implements RunTrace {

  @Override
  public boolean needsText() {
    return true;
  }

  @Override
  public void connecting(HostName host, String step) {
    if (connections) {
      screen.accept(List.of("[" + host + "] " + step));
    }
  }

  @Override
  public void ended(RoundTrip trip) {
    String host = "[" + trip.host() + "] ";
    List<String> lines = new ArrayList<>();
    lines.add(
        host
            + (trip.count() == 0
                ? "no round trip"
                : "round trip, " + RoundTripText.seconds(trip.time()))
            + ": "
            + RoundTripText.purpose(trip.cause(), trip.task()));
    Optional<RoundTrip.Source> previous = Optional.empty();
    for (RoundTrip.Execution command : trip.commands()) {
      if (!command.task().equals(previous)) {
        previous = command.task();
        lines.add(
            host + "  " + previous.map(task -> "task " + RoundTripText.task(task)).orElse("plumb"));
      }
      RoundTrip.Text text = command.text().orElseThrow();
      lines.add(
          host
              + "    "
              + (command.isStep() ? "step" : "probe")
              + (text.user().isEmpty() ? "" : " as " + text.user())
              + ": "
              + text.command());
      lines.add(host + "      " + text.status() + ", " + RoundTripText.seconds(command.time()));
      text.output().forEach(line -> lines.add(host + "      " + line));
    }
    screen.accept(lines);
  }
}
