package dev.plumb.engine.task;

import dev.plumb.engine.lookahead.Lookahead;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.session.HostSession;
import dev.plumb.value.HostName;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * A call and the session on which it acts. Only {@link HostTask#turn} makes one.
 *
 * @param task the one that runs now, which for an early change is an earlier one
 * @param rest the following items of the call's loop
 */
public record Turn(
    HostTask task, ModuleCall<?, ?> call, HostSession session, List<PreparedTask.Item> rest) {

  public HostRun host() {
    return task.host();
  }

  /** Returns the host on which the call acts. */
  public HostName target() {
    return call.delegate().orElse(host().name());
  }

  public TaskContext context() {
    return task.context();
  }

  public Lookahead lookahead() {
    context().applied().expect(session);
    return new Lookahead(
        session, host().upcoming(), task.instance(), rest, context().mode().check());
  }

  /** Probes the host, unless the module plans for several. */
  public boolean isInSync() {
    return HostCall.isInSync(call, this);
  }

  Stream<Guard> guards() {
    return context().guards().stream().filter(guard -> guard.covers(this));
  }

  public Optional<Outcome> beforeProbe() {
    return guards().flatMap(guard -> guard.beforeProbe(this).stream()).findFirst();
  }

  public Outcome ended(Outcome outcome) {
    return through(outcome, (guard, last) -> guard.ended(this, last));
  }

  /** Passes a value from each guard to the next. */
  <V> V through(V first, BiFunction<Guard, V, V> next) {
    V value = first;
    for (Guard guard : guards().toList()) {
      value = next.apply(guard, value);
    }
    return value;
  }
}
