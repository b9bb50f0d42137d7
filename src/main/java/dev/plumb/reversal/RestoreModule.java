package dev.plumb.reversal;

import dev.plumb.change.Plan;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.module.TaskModule;
import dev.plumb.state.Probe;
import java.util.Optional;

/** The module whose calls are the items of an undo or a prune. Playbooks cannot name it. */
public record RestoreModule(ModuleRegistry modules)
    implements TaskModule<RestoreModule.Spec, Restoration.Outlook>,
        Reversible<RestoreModule.Spec, Restoration.Outlook> {
  /**
   * @param secret whether the thing may hold a secret
   */
  public record Spec(Restoration item, boolean secret) {}

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("restore", Spec.class, "Gives a thing an earlier state.");
  }

  /** Each item is planned for its place among the others, so a check has nothing to predict. */
  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE;
  }

  @Override
  public Probe<Restoration.Outlook> probe(Spec spec) {
    return spec.item().probe(modules);
  }

  @Override
  public Plan<Restoration.Outlook> plan(Spec spec, Restoration.Outlook found) {
    return found.plan().map(_ -> new Restoration.Outlook(Plan.inSync(), UndoScope.NOTHING));
  }

  @Override
  public Optional<UndoScope> undoScope(
      Spec spec, Restoration.Outlook before, Restoration.Outlook after) {
    return Optional.of(before.scope());
  }
}
