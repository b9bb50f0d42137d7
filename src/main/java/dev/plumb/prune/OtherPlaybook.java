package dev.plumb.prune;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.Engine;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.prepare.ProbeOptions;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A playbook of the project that a prune must not break, although the user has not named it.
 *
 * @param load throws {@link dev.plumb.diagnostic.BadInputException} if it cannot be read
 */
public record OtherPlaybook(String name, Supplier<Loaded> load) {

  /**
   * @param engine has its modules, and runs no lookup with effects
   */
  public record Loaded(Engine engine, Playbook playbook, LiveInventory inventory) {}

  /** Prepares a silent check of its plays on some hosts, and on no others. */
  EngineRun check(Set<HostName> hosts, RunOptions options, RunHooks hooks) {
    Loaded loaded = load.get();
    Function<Play, String> patterns =
        loaded.engine().hostPatterns(List.of(loaded.playbook()), loaded.inventory(), options);
    List<Play> plays = new ArrayList<>();
    boolean groupsVary = false;
    for (Play play : loaded.playbook().plays()) {
      Set<HostName> own = new TreeSet<>(hosts);
      try {
        List<HostName> members =
            loaded.inventory().current().match(patterns.apply(play), Place.NONE, _ -> {});
        if (!groupsVary || !members.isEmpty()) {
          own.retainAll(Set.copyOf(members));
        }
      } catch (BadInputException _) {
        // A variable of the command line may select any host.
      }
      if (!own.isEmpty()) {
        plays.add(play.on(Value.texts(own.stream().map(HostName::value).toList())));
      }
      groupsVary |= play.tasks().stream().anyMatch(task -> task.has(ModuleTrait.CHANGES_INVENTORY));
    }
    return loaded
        .engine()
        .newRun(
            List.of(new Playbook(loaded.playbook().file(), plays)),
            loaded.inventory(),
            options.checking(ProbeOptions.Goal.PRUNE_OF_OTHER),
            hooks,
            _ -> {});
  }
}
