package dev.plumb.engine.task;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.RunInputs;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Effect;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.inventory.Inventory;
import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Changes the run's inventory as tasks ask for. Used between tasks, by one thread. */
public final class InventoryUpdater {

  private final LiveInventory inventory;
  private final RunInputs inputs;
  private final EventPublisher events;
  private int changeCount;

  public InventoryUpdater(LiveInventory inventory, RunInputs inputs, EventPublisher events) {
    this.inventory = inventory;
    this.inputs = inputs;
    this.events = events;
  }

  /** Returns how often the inventory has changed. */
  public int changeCount() {
    return changeCount;
  }

  /** Adds the hosts and groups of tasks, host by host and item by item. */
  public void addHosts(List<HostTask> tasks) {
    List<LiveInventory.AddedEntry> additions = new ArrayList<>();
    for (HostTask task : tasks) {
      for (ModuleCall<?, ?> call : task.callsWithEffects()) {
        for (Effect effect : call.effects()) {
          if (effect instanceof Effect.AddHost(Optional<String> name, var groups, var vars)) {
            HostName host = name.map(HostName::new).orElse(task.host().name());
            additions.add(new LiveInventory.AddedEntry(host, groups, vars));
          }
        }
      }
    }
    if (!additions.isEmpty()) {
      change(() -> inventory.addHosts(additions));
    }
  }

  /**
   * Ansible content takes an addition to the inventory for a change. A check does not: it reports
   * what differs on hosts.
   */
  static Outcome asInAnsible(Outcome outcome, HostTask task, ModuleCall<?, ?> call) {
    if (!call.instance().task().has(ModuleTrait.CHANGES_INVENTORY)
        || !AnsibleRule.INVENTORY_ADDITION_IS_CHANGE.appliesTo(call.instance().task().language())
        || task.checks()
        || outcome.status() != Status.OK) {
      return outcome;
    }
    Inventory now = task.context().preparer().inputs().inventory();
    boolean adds =
        task.callsWithEffects().stream()
                .noneMatch(earlier -> earlier.effects().equals(call.effects()))
            && call.effects().stream()
                .anyMatch(effect ->
                    effect instanceof Effect.AddHost(var name, var groups, var vars)
                        && !has(
                            now, name.map(HostName::new).orElse(task.host().name()), groups, vars));
    return adds ? outcome.with(Status.CHANGED) : outcome;
  }

  private static boolean has(
      Inventory inventory, HostName host, List<String> groups, Map<String, Value> vars) {
    return inventory.hosts().contains(host)
        && groups.stream()
            .allMatch(group -> inventory.groups().getOrDefault(group, List.of()).contains(host))
        && inventory.vars().getOrDefault(host, Map.of()).entrySet().containsAll(vars.entrySet());
  }

  /** Reads the inventory's sources again. */
  public void refresh() {
    change(inventory::reload);
  }

  private void change(Supplier<Inventory> how) {
    try {
      inputs.setInventory(how.get());
      changeCount++;
    } catch (BadInputException e) {
      // The inventory stays unchanged, and a warning gives the reason.
      e.diagnostics().forEach(problem -> events.publish(new Event.Warned(problem)));
    }
  }
}
