package dev.plumb.prune;

import dev.plumb.engine.Feature;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.Turn;
import dev.plumb.value.HostName;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Work of a rename around the calls of some hosts, where no change is then made before its turn.
 */
record Interception(Map<HostName, ? extends CallInterceptor> hosts) implements Feature {

  @Override
  public boolean covers(Turn turn) {
    return hosts.containsKey(turn.host().name()) && !turn.context().isSilent();
  }

  @Override
  public boolean allowsEarly(Turn turn) {
    return false;
  }

  @Override
  public Outcome intercept(Turn turn, Supplier<Outcome> attempt) {
    return Objects.requireNonNull(hosts.get(turn.host().name())).around(turn.call(), attempt);
  }
}
