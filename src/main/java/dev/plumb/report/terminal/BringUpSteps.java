package dev.plumb.report.terminal;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.value.HostName;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Sums up each play of a first bring-up, whose hundreds of changes nobody reads. */
public final class BringUpSteps implements EventSink {

  /** A play that has changed these hosts. */
  record Step(String play, List<HostName> hosts, Duration duration) {}

  private volatile BooleanSupplier hasNewHosts = () -> false;
  private @Nullable Boolean isFirst;
  private Event.@Nullable PlayStarted play;
  private final Set<HostName> changed = new HashSet<>();
  private long began = System.nanoTime();

  /** Sets what is asked at the first change. */
  public void onlyIf(BooleanSupplier hasNewHosts) {
    this.hasNewHosts = hasNewHosts;
  }

  @Override
  public void accept(Event event) {
    if (event instanceof Event.PlayStarted started) {
      play = started;
    }
  }

  /** Returns whether the line of its play stands for a result. */
  boolean covers(TaskResult result) {
    if (result.status() != Status.CHANGED
        || result.printsMessage()
        || result.cause().isPresent()
        || !result.place().known()) {
      return false;
    }
    if (isFirst == null) {
      isFirst = hasNewHosts.getAsBoolean();
    }
    if (isFirst) {
      changed.add(result.host());
    }
    return isFirst;
  }

  boolean isFirst() {
    return Boolean.TRUE.equals(isFirst);
  }

  /** Ends the current step. Its time includes that of the plays before it which changed nothing. */
  Optional<Step> take() {
    if (play == null || changed.isEmpty()) {
      return Optional.empty();
    }
    long now = System.nanoTime();
    Step step =
        new Step(
            play.play(),
            play.hosts().stream().filter(changed::contains).toList(),
            Duration.ofNanos(now - began));
    began = now;
    changed.clear();
    return Optional.of(step);
  }
}
