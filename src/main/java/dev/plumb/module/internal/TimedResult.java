package dev.plumb.module.internal;

import dev.plumb.module.DecoratedModule;
import dev.plumb.module.PlumbModule;
import dev.plumb.value.Value;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Map;

/** A module whose result has times. The engine measures them, because modules have no clock. */
public interface TimedResult<S extends Record> {

  /** Returns the keys to add to a result. */
  Map<String, Value> times(S spec, Map<String, Value> result, Span span);

  /** When a call began and ended. */
  record Span(LocalDateTime start, LocalDateTime end) {
    public Duration taken() {
      return Duration.between(start, end).abs();
    }

    /** Returns a time as Python prints it. */
    public static Value text(LocalDateTime time) {
      return Value.text(DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSS").format(time));
    }
  }

  /** Returns the keys that any module adds. */
  @SuppressWarnings("unchecked") // A module implements it for its own spec.
  static <S extends Record> Map<String, Value> of(
      PlumbModule<S, ?> module, S spec, Map<String, Value> result, Span span) {
    return DecoratedModule.innermost(module) instanceof TimedResult<?> timed
        ? ((TimedResult<S>) timed).times(spec, result, span)
        : Map.of();
  }
}
