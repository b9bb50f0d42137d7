package dev.plumb.protect.limit;

import dev.plumb.engine.Feature;
import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.hook.Confinement;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.Turn;
import dev.plumb.module.ModuleTrait;
import java.util.Optional;

/** Leaves out the calls of a test that would reach a real host. Their results are unknown. */
public record TwinsOnly(Confinement confinement) implements Feature {

  @Override
  public boolean covers(Turn turn) {
    return turn.call().needsHost();
  }

  @Override
  public boolean allowsEarly(Turn turn) {
    return beforeProbe(turn).isEmpty();
  }

  @Override
  public Optional<Outcome> beforeProbe(Turn turn) {
    ModuleCall<?, ?> call = turn.call();
    Optional<String> obstacle =
        call.instance().task().has(ModuleTrait.READS_LOCAL_FILES)
            ? Optional.of("would write on the control machine")
            : turn.session().isLocal() && call.hasReadOnlyModule() && call.module().hasInertProbe()
                ? Optional.empty()
                : turn.session().target().flatMap(confinement::obstacle);
    return obstacle.map(why ->
        Outcome.of(Status.SKIPPED, true)
            .withMessage("not run, because it " + why)
            .because(ResultCause.Kind.LEFT_OUT));
  }
}
