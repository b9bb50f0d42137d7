package dev.plumb.report.terminal;

import dev.plumb.engine.event.RoundTrip;
import dev.plumb.engine.event.RunTrace;
import dev.plumb.value.HostName;
import java.util.List;

/**
 * Shows what commands print while they run.
 *
 * @param all whether each line is printed; otherwise the last one is in the live area
 */
public record LiveOutput(Screen screen, boolean all) implements RunTrace {
  @Override
  public boolean needsText() {
    return false;
  }

  @Override
  public void ended(RoundTrip trip) {}

  @Override
  public boolean followsOutput() {
    return true;
  }

  @Override
  public void printed(HostName host, String line) {
    if (all) {
      screen.print(List.of(host + " | " + line));
    } else if (screen instanceof LiveScreen live) {
      live.showLastLine(host, line);
    }
  }
}
