package dev.plumb.builtin.control;

import dev.plumb.module.Arg;
import dev.plumb.module.Effect;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.PlayAction;
import dev.plumb.module.internal.MayEndPlay;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Controls the play; the engine carries out the effect. */
public final class MetaModule implements ControlModule<MetaModule.Spec>, MayEndPlay {

  record Spec(
      @Arg(
              doc =
                  "flush_handlers runs the handlers notified so far. end_play and end_batch end the"
                      + " play for all hosts, or for the hosts of the batch; end_host for one host."
                      + " end_role skips the rest of the role on the host; its handlers still run."
                      + " clear_host_errors continues with failed hosts. clear_facts discards the"
                      + " facts of the host. refresh_inventory reads the inventory again."
                      + " reset_connection logs in again, for example to get a new group; the host is"
                      + " not locked until the next change. noop does nothing.",
              example = "flush_handlers",
              freeForm = true)
          PlayAction action) {}

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
            "meta", Spec.class, "Controls the play: runs handlers at once, or ends it.")
        .with(ModuleTrait.CONTROLS_PLAY);
  }

  @Override
  public Set<ModuleTrait> traits(Value args) {
    return asksFor(args, PlayAction.REFRESH_INVENTORY)
        ? Set.of(ModuleTrait.CONTROLS_PLAY, ModuleTrait.CHANGES_INVENTORY)
        : info().traits();
  }

  @Override
  public boolean mayEndPlay(Value args) {
    return Stream.of(
            PlayAction.FLUSH_HANDLERS,
            PlayAction.CLEAR_HOST_ERRORS,
            PlayAction.REFRESH_INVENTORY,
            PlayAction.CLEAR_FACTS,
            PlayAction.RESET_CONNECTION,
            PlayAction.NOOP)
        .noneMatch(action -> asksFor(args, action));
  }

  private static boolean asksFor(Value args, PlayAction action) {
    Value written =
        args instanceof Value.Entries entries
            ? entries.get("action").orElse(Value.nothing())
            : args;
    return written.toString().strip().equalsIgnoreCase(action.name());
  }

  @Override
  public List<Effect> effects(Spec spec) {
    return List.of(new Effect.ControlPlay(spec.action()));
  }
}
