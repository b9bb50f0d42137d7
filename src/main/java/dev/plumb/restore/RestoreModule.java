package dev.plumb.restore;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.effect.HostEffect;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.module.SharesState;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.ChangeWords;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.state.Probe;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import java.util.List;
import java.util.Optional;

/** The module whose calls are the items of an undo or a prune. Playbooks cannot name it. */
public record RestoreModule(ModuleRegistry modules)
    implements TaskModule<RestoreModule.Spec, Restoration.Outlook>,
        Reversible<RestoreModule.Spec, Restoration.Outlook>,
        SharesState<RestoreModule.Spec, Restoration.Outlook> {

  /**
   * @param secret whether the thing may hold a secret
   * @param needsCopy whether it fails unless the former state is saved
   */
  public record Spec(Restoration item, boolean secret, boolean needsCopy) implements StatesEffects {

    @Override
    public void stateEffects(StatedEffects effects) {
      if (!effects.areKnown()) {
        return;
      }
      boolean stops = effects.sets(ChangeWords.RUNNING, ChangeWords.NO);
      effects.addIf(stops, HostEffect.Kind.STOP, item.describe());
      effects.addIf(
          effects.sets(ChangeWords.ENABLED, ChangeWords.NO),
          HostEffect.Kind.DISABLE,
          item.describe());
      effects.addIf(
          effects.has(change -> change.described().after().equals(ChangeWords.RESTARTED)),
          HostEffect.Kind.RESTART,
          item.describe());
      effects.removesIf(
          effects.has(change -> change.after().equals(ChangeWords.ABSENT))
              || effects.sets(ChangeWords.MEMBER, ChangeWords.NO)
              || (item instanceof Restoration.OfThing(_, Thing desired)
                  && desired.isAbsent()
                  && !stops
                  && !effects.has(ChangeWords.ENABLED)),
          item.describe());
      effects.addIf(
          item instanceof Restoration.OfThing(Thing left, Thing desired)
              && left.isAbsent()
              && !desired.isAbsent()
              && desired.grantsAccess(),
          HostEffect.Kind.GRANT,
          item.describe());
    }
  }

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
    List<Change> changes =
        found.plan() instanceof Plan.Needed<?> needed ? needed.changes() : List.of();
    Optional<Bytes> written =
        changes.stream()
            .flatMap(change -> change.file().stream())
            .findFirst()
            .map(file -> file.after() instanceof Content.Inline(Bytes text) ? text : null);
    return found
        .plan()
        .map(_ ->
            new Restoration.Outlook(
                Plan.inSync(), UndoScope.NOTHING, _ -> Optional.empty(), written));
  }

  @Override
  public Optional<UndoScope> undoScope(
      Spec spec, Restoration.Outlook before, Restoration.Outlook after) {
    return Optional.of(before.scope());
  }

  /**
   * The removals of paths share a request, and so do those of parts, which come file by file. So do
   * former files: each has its own path, and is planned for what the others leave in its directory.
   */
  @Override
  public Optional<Restoration.Outlook> after(
      Spec spec, Restoration.Outlook found, Spec other, Restoration.Outlook expected) {
    if (spec.needsCopy() != other.needsCopy()) {
      return Optional.empty();
    }
    if (spec.item() instanceof FormerFile && other.item() instanceof FormerFile) {
      return Optional.of(found);
    }
    if (!(spec.item() instanceof Restoration.OfThing(Thing thing, _))
        || !(other.item() instanceof Restoration.OfThing(Thing last, _))
        || thing.file().isEmpty()
        || last.file().isEmpty()
        || thing.isPath() != last.isPath()) {
      return Optional.empty();
    }
    return thing.file().equals(last.file()) && !thing.equals(last)
        ? expected.written().flatMap(found.withText())
        : Optional.of(found);
  }
}
