package dev.plumb.restore;

import dev.plumb.change.Plan;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.module.DecoratedModule;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.state.Probe;
import dev.plumb.value.Bytes;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Function;

/** One item of an undo or a prune. */
public sealed interface Restoration permits FormerFile, Restoration.OfThing, Restoration.Refusal {
  /**
   * What it would do now, and what an undo of that must restore.
   *
   * @param withText as in {@link Restorer.Found}
   * @param written in an expected state, the text that the plan gives its file
   */
  record Outlook(
      Plan<?> plan,
      UndoScope scope,
      Function<Bytes, Optional<Outlook>> withText,
      Optional<Bytes> written) {
    Outlook(Plan<?> plan, UndoScope scope) {
      this(plan, scope, _ -> Optional.empty(), Optional.empty());
    }
  }

  String describe();

  Probe<Outlook> probe(ModuleRegistry modules);

  /** Gives a thing the desired state, if it still has the one in which plumb left it. */
  record OfThing(Thing left, Thing desired) implements Restoration {
    @Override
    public String describe() {
      return left.describe().replace(left.name(), CompoundName.shown(left));
    }

    @Override
    public Probe<Outlook> probe(ModuleRegistry modules) {
      return find(modules)
          .map(probe -> probe.map(this::outlook))
          .orElseGet(() ->
              new Refusal(
                      describe(),
                      Diagnostic.error(
                          "Cannot be restored",
                          "No module of this plumb can restore what the host has recorded. Upgrade plumb."))
                  .probe(modules));
    }

    private Outlook outlook(Restorer.Found found) {
      boolean isChanged =
          found.plan() instanceof Plan.Needed && !found.thing().value().equals(left.value());
      return new Outlook(
          isChanged ? changedSince(describe()) : found.plan(),
          found.scope(),
          text -> found.withText().apply(text).map(this::outlook),
          Optional.empty());
    }

    /** Returns the probe of the thing; empty if no module can restore it. */
    public Optional<Probe<Restorer.Found>> find(ModuleRegistry modules) {
      try {
        if (left.isPath()) {
          return Optional.of(
              OddPaths.isOdd(left) && left.detail().isEmpty()
                  ? OddPaths.restore(left, desired)
                  : PathThings.remove(left));
        }
        String module = left.kind().equals(Thing.UFW_RULE) ? "ufw" : left.module();
        // Another name could load a plugin.
        return modules.names().contains(module)
                && DecoratedModule.innermost(modules.find(module).orElseThrow().module())
                    instanceof Restorer own
            ? Optional.of(own.restore(left, desired))
            : RepeatedCommand.of(this).map(RepeatedCommand::probe);
      } catch (BadInputException
          | IllegalArgumentException
          | IndexOutOfBoundsException
          | NoSuchElementException _) {
        return Optional.empty();
      }
    }
  }

  /** Reports what stays as it is. */
  record Refusal(String describe, Diagnostic reason) implements Restoration {
    @Override
    public Probe<Outlook> probe(ModuleRegistry modules) {
      return Probe.constant(new Outlook(new Plan.Refused<>(reason), UndoScope.NOTHING));
    }
  }

  static Plan<?> changedSince(String what) {
    return Plan.refused(
        "Changed since",
        what
            + " is no longer as plumb left it, so it stays. If a later run has changed it, undo that run first. An undo with --partial restores the rest.");
  }
}
