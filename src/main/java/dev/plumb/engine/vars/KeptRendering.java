package dev.plumb.engine.vars;

import dev.plumb.diagnostic.Place;
import dev.plumb.language.function.VaryingValues;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The kept values as one rendering sees them. A run renders a task any number of times, on any
 * thread, so a random value depends only on what it is for.
 */
final class KeptRendering implements VaryingValues {

  private final KeptValues kept;
  private final Place task;
  private final Optional<Supplier<String>> purpose;
  private int draws;

  /**
   * @param purpose identifies the call that is rendered; if empty, random values are not kept
   */
  KeptRendering(KeptValues kept, Place task, Optional<Supplier<String>> purpose) {
    this.task = task;
    this.kept = kept;
    this.purpose = purpose;
  }

  @Override
  public Optional<Instant> time() {
    return kept.time(task);
  }

  void noteVariable(String name) {
    kept.noteVariable(task, name);
  }

  @Override
  public RandomGenerator random() {
    return purpose.map(call -> kept.random(call.get() + " " + draws++)).orElseGet(FRESH::random);
  }

  @Override
  public boolean hasKeptRandom() {
    return draws > 0;
  }

  @Override
  public String output(String command, Supplier<String> run) {
    return kept.output(task, command, run);
  }

  @Override
  public void notePlugin() {
    kept.notePlugin();
  }
}
