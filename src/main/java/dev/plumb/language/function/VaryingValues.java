package dev.plumb.language.function;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The source of what differs from run to run although the project is the same: the time and random
 * numbers. A saved plan replaces it, so that its apply renders what its check has rendered.
 */
public interface VaryingValues {

  /** Has the present time, and numbers that nobody can predict. */
  VaryingValues FRESH = new VaryingValues() {};

  /** Returns the time that stands for the present, if any. */
  default Optional<Instant> time() {
    return Optional.empty();
  }

  /** Returns the generator of one random value. */
  default RandomGenerator random() {
    return new SecureRandom();
  }

  /** Returns whether this rendering has used random numbers that a later run gets too. */
  default boolean hasKeptRandom() {
    return false;
  }

  /** Returns the output of a command of the control machine. */
  default String output(String command, Supplier<String> run) {
    return run.get();
  }

  /** Called before a plugin runs, which has its own clock and random numbers. */
  default void notePlugin() {}
}
