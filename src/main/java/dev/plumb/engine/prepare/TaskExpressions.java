package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.vars.ConnectionOptions;
import dev.plumb.engine.vars.HostScope;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.engine.vars.Moment;
import dev.plumb.engine.vars.PythonFact;
import dev.plumb.engine.vars.RunVars;
import dev.plumb.engine.vars.UserVars;
import dev.plumb.language.template.Templates;
import dev.plumb.project.playbook.Become;
import dev.plumb.project.playbook.Loop;
import dev.plumb.project.playbook.Play;
import dev.plumb.remote.UnreachableException;
import dev.plumb.value.Redaction;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.UserName;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Evaluates the keywords of a task that are no arguments, such as its name and {@code until}, when
 * the task runs. A variable that is a fact may contact the host. Thread-safe.
 */
public record TaskExpressions(RunVars run, Templates templates, Redaction redaction) {

  /** Returns the rendered name, or the name as written if it cannot be rendered. */
  public String name(TaskInstance instance, HostVars host) {
    try {
      String name =
          templates.render(instance.task().name(), scope(instance, host, Map.of())).toString();
      redaction.registerName(name, instance.task().name().toString());
      return name;
    } catch (UnknownValueException | BadInputException | UnreachableException e) {
      return instance.task().name().toString();
    }
  }

  /** Evaluates an expression on a host with local variables. */
  public boolean holds(
      Value expression, TaskInstance instance, HostVars host, Map<String, Value> local) {
    return templates.holds(expression, scope(instance, host, local));
  }

  /** As {@link #holds}, for a condition that a task waits for: a plan's clock stands still. */
  public boolean holdsAtPresent(
      Value expression, TaskInstance instance, HostVars host, Map<String, Value> local) {
    return templates.holds(expression, scope(instance, host, local).atPresent());
  }

  /** Returns whether a variable is set to true, also as a string of {@code -e}. */
  public boolean isTrue(String variable, TaskInstance instance, HostVars host) {
    HostScope scope = scope(instance, host, Map.of());
    try {
      return scope
          .lookup(variable)
          .filter(value -> templates.render(value, scope).toString().matches("(?i)true|yes|on|1"))
          .isPresent();
    } catch (UnknownValueException | UnreachableException _) {
      return false;
    }
  }

  public Value render(Value value, TaskInstance instance, HostVars host, Map<String, Value> local) {
    return templates.render(value, scope(instance, host, local));
  }

  /**
   * Renders a variable as a play has it for a host. One that only an unknown result may set is
   * undefined.
   *
   * @throws UnknownValueException if it depends on what is not known at the moment
   */
  public Optional<Value> variable(String name, Play play, HostVars host, Moment moment) {
    HostScope scope = new HostScope(run, host, play, Optional.empty(), Map.of(), moment);
    return scope
        .lookup(name)
        .filter(value -> !(value instanceof Value.Unknown))
        .map(value -> templates.render(value, scope));
  }

  /**
   * Returns whether keywords make tasks of a play run as root, as far as that is known before the
   * run.
   */
  public boolean becomesRoot(
      Become keywords, Play play, HostVars host, ConnectionOptions connection) {
    try {
      return new UserVars(
              connection,
              templates,
              new HostScope(run, host, play, Optional.empty(), Map.of(), Moment.EARLY))
          .becomeUser(keywords)
          .equals(Optional.of(UserName.ROOT));
    } catch (UnknownValueException | BadInputException _) {
      return false;
    }
  }

  /** Evaluates the conditions of the includes that begin with a task whose turn has come. */
  public void beginIncludes(TaskInstance instance, HostVars host) {
    IncludeConditions.decide(
        instance, host, templates, scope(instance, host, Map.of()).ofInclude());
  }

  /**
   * Returns whether a host takes the includes around a task, also by the conditions around them.
   */
  public boolean takesIncludes(TaskInstance instance, HostVars host) {
    var includes = instance.task().location().includes();
    try {
      return instance.isIncludedOn(host).orElse(true)
          && instance.task().inherited().when().stream()
              .limit(includes.isEmpty() ? 0 : includes.getLast().outerConditions())
              .allMatch(each ->
                  IncludeConditions.holds(
                      each, instance, host, templates, scope(instance, host, Map.of())));
    } catch (UnknownValueException | BadInputException | UnreachableException _) {
      // The task reports it.
      return true;
    }
  }

  /** Returns whether a condition of a handler's role is false, and awaits no later result. */
  public boolean isSkippedWithRole(TaskInstance handler, HostVars host) {
    try {
      for (Value condition :
          handler.roleUses().stream().flatMap(use -> use.when().stream()).toList()) {
        HostScope scope = scope(handler, host, Map.of());
        if (!templates.holds(condition, scope)) {
          return scope.dependence().taskVars().stream().allMatch(host::isSet);
        }
      }
      return false;
    } catch (UnknownValueException | BadInputException | UnreachableException _) {
      return false;
    }
  }

  private HostScope scope(TaskInstance instance, HostVars host, Map<String, Value> local) {
    return new HostScope(
        run, host, instance.play(), Optional.of(instance.task()), local, Moment.NOW);
  }

  /** Returns gathered facts as the run uses them: with the selected Python, and a plan's time. */
  public Map<String, Value> adjustedFacts(
      Map<String, Value> facts, TaskInstance instance, HostVars host) {
    return run.withKeptTime(host.host(), PythonFact.select(facts, run, host, instance.play()));
  }

  /** Renders a value of a task that does not run. It runs no lookup and contacts no host. */
  public Optional<Value> preview(
      Value value,
      TaskInstance instance,
      HostVars host,
      Map<String, Value> local,
      Predicate<String> unknown) {
    Moment moment = Moment.speculative(Set.of(), Map.of()).withNotYetSet(unknown);
    try {
      return Optional.of(
          templates.render(
              value,
              new HostScope(
                  run, host, instance.play(), Optional.of(instance.task()), local, moment)));
    } catch (UnknownValueException | BadInputException _) {
      return Optional.empty();
    }
  }

  /**
   * Renders the templates in a task's arguments and loop. Facts and results differ between runs, so
   * they are unknown.
   */
  public List<Value> stableValues(
      TaskInstance instance, HostVars host, Predicate<String> isResult) {
    return stableValues(instance.task().args(), instance, host, Map.of(), isResult);
  }

  /** Returns whether an argument can differ between runs without an edit, as a random one does. */
  public boolean mayVary(
      String argument, TaskInstance instance, HostVars host, Map<String, Value> loopVars) {
    Value args = instance.task().args();
    // Under an alias or in a template for all arguments, any value can be the one.
    Value written = args instanceof Value.Entries named ? named.get(argument).orElse(args) : args;
    return stableValues(written, instance, host, loopVars, host::isSet).stream()
        .anyMatch(Value.Unknown.class::isInstance);
  }

  private List<Value> stableValues(
      Value args,
      TaskInstance instance,
      HostVars host,
      Map<String, Value> local,
      Predicate<String> isResult) {
    List<Value> values = new ArrayList<>();
    for (Value written :
        List.of(args, instance.task().loop().map(Loop::over).orElse(Value.nothing()))) {
      written.forEachScalar(each -> {
        if (each instanceof Value.Text text && text.template()) {
          values.add(
              preview(text, instance, host, local, isResult.or(HostVars.FACTS::equals))
                  .orElse(new Value.Unknown("it varies", Place.NONE)));
        }
      });
    }
    return values;
  }
}
