package dev.plumb.engine.trace;

import dev.plumb.engine.event.RunTrace;
import dev.plumb.value.Redaction;
import java.util.List;

/** Who follows the round trips of a run, and what they must not see. */
public record Tracing(List<RunTrace> traces, Redaction redaction) {

  boolean isOn() {
    return !traces.isEmpty();
  }

  boolean needsText() {
    return traces.stream().anyMatch(RunTrace::needsText);
  }
}
