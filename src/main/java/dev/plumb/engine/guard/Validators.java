package dev.plumb.engine.guard;

import dev.plumb.engine.predict.Impact;
import dev.plumb.engine.task.Guard;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.Turn;
import dev.plumb.module.TaskModule;
import java.util.function.Supplier;

/** Keeps a service of a safe apply from loading files that its validator rejects. */
public final class Validators implements Guard {

  @Override
  public boolean covers(Turn turn) {
    return turn.call().module() instanceof TaskModule;
  }

  @Override
  public boolean allowsEarly(Turn turn) {
    return !turn.context().validations().needsOwnTurn(turn.host(), turn.call());
  }

  @Override
  public Outcome around(Turn turn, Supplier<Impact> impact, Supplier<Outcome> change) {
    return turn.context().validations().around(turn, impact, change);
  }
}
