package dev.plumb.engine.vars;

import dev.plumb.diagnostic.Place;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The time and the random values that all runs of one plan share. Thread-safe. */
public interface KeptValues {

  /** Returns the time of the control machine for a task; empty for the present. */
  Optional<Instant> time(Place task);

  /** Called for each variable that a task reads. */
  void noteVariable(Place task, String name);

  /** Returns the fact {@code date_time} of a host, which is the one that was gathered first. */
  Value timeOf(HostName host, Value gathered);

  /** Returns the same unpredictable numbers for the same purpose. */
  RandomGenerator random(String purpose);

  /** Returns the output of a command of the control machine. */
  String output(Place task, String command, Supplier<String> run);

  /** Called before a plugin runs. */
  void notePlugin();
}
