package dev.plumb.engine.vars;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Place;
import dev.plumb.language.template.Templates;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Role;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Where the variables of a host are defined, as far as that is known before a run.
 *
 * @param inventory the host's variables by their source, the weakest first
 */
public record VariableOrigins(
    RunVars run, Templates templates, HostVars host, List<Map<String, Value>> inventory) {
  /** A value as it is written, with its level of precedence. */
  public record Definition(String level, Value value) {}

  /**
   * @param value rendered; unknown if it needs the host, or does not render
   * @param definitions the strongest first
   * @param setBy the tasks that set it during a run
   */
  public record Variable(
      String name, Value value, List<Definition> definitions, List<Place> setBy) {}

  /**
   * @param role empty for the play's own tasks
   */
  public List<Variable> in(Play play, Optional<Role> role) {
    SortedMap<String, List<Definition>> all = new TreeMap<>();
    BiConsumer<String, Map<String, Value>> add =
        (level, vars) ->
            vars.forEach((name, value) -> {
              List<Definition> known = all.computeIfAbsent(name, _ -> new ArrayList<>());
              known.removeIf(
                  each -> value.place().known() && each.value().place().equals(value.place()));
              known.addFirst(new Definition(level, value));
            });
    List<Role> own = role.stream().flatMap(Role::withParents).toList().reversed();
    List<Role> shared = roles(play);
    shared.forEach(
        each -> add.accept("role defaults", visible(each.defaults(), play.roleDefaults())));
    add.accept("role defaults", play.roleDefaults().map());
    own.forEach(each -> add.accept("role defaults", each.defaults().map()));
    inventory.forEach(layer -> add.accept("inventory", layer));
    add.accept("play", play.vars().map());
    shared.forEach(each -> add.accept("role vars", visible(each.vars(), play.roleVars())));
    add.accept("role vars", play.roleVars().map());
    own.forEach(each -> add.accept("role vars", each.vars().map()));
    Optional<Task> task =
        role.flatMap(_ ->
            play.tasks().stream().filter(each -> each.location().role().equals(role)).findFirst());
    task.ifPresent(
        first -> add.accept("vars of the first task or its role", first.inherited().vars().map()));
    own.forEach(each -> add.accept("role parameter", each.params().map()));
    task.ifPresent(first -> add.accept("role parameter", first.inherited().params().map()));
    add.accept("--extra-vars", run.extra());
    Map<String, List<Place>> setters = new HashMap<>();
    play.tasks()
        .forEach(each ->
            each.variablesSet()
                .forEach(name ->
                    setters
                        .computeIfAbsent(name, _ -> new ArrayList<>())
                        .add(each.location().place())));
    setters.keySet().forEach(name -> all.putIfAbsent(name, List.of()));
    HostScope scope = new HostScope(run, host, play, task, Map.of(), Moment.EARLY);
    return all.entrySet().stream()
        .map(each ->
            new Variable(
                each.getKey(),
                value(each.getKey(), scope),
                each.getValue(),
                setters.getOrDefault(each.getKey(), List.of())))
        .toList();
  }

  public static List<Role> roles(Play play) {
    return play.tasks().stream()
        .flatMap(task -> task.location().role().stream())
        .distinct()
        .toList();
  }

  private static Map<String, Value> visible(Value.Entries ofRole, Value.Entries ofPlay) {
    Map<String, Value> both = new HashMap<>(ofRole.map());
    both.keySet().retainAll(ofPlay.map().keySet());
    return both;
  }

  private Value value(String name, HostScope scope) {
    try {
      return scope
          .lookup(name)
          .map(value -> templates.render(value, scope))
          .orElse(new Value.Unknown("only a task sets it", Place.NONE));
    } catch (UnknownValueException e) {
      return new Value.Unknown(String.valueOf(e.getMessage()), Place.NONE);
    } catch (BadInputException e) {
      return new Value.Unknown(e.diagnostics().getFirst().summary(), Place.NONE);
    }
  }
}
