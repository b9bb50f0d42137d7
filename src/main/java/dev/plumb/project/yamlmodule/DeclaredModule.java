package dev.plumb.project.yamlmodule;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.language.template.Templates;
import dev.plumb.module.ArgReader;
import dev.plumb.module.Argument;
import dev.plumb.module.Footprint;
import dev.plumb.module.ManagedPart;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Resource;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.ExplainsChange;
import dev.plumb.module.internal.NamesItsFiles;
import dev.plumb.module.internal.Observes;
import dev.plumb.module.internal.RefusingStep;
import dev.plumb.module.internal.Warns;
import dev.plumb.project.yamlmodule.DeclaredState.Answer;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A module that a file declares.
 *
 * @param vars templates by name, over the arguments and the answers of the probes
 * @param expectations conditions that only cause a warning
 */
record DeclaredModule(
    ModuleInfo<DeclaredSpec> info,
    List<Argument> args,
    Map<String, Value> vars,
    Map<String, ProbeDeclaration> probes,
    List<Requirement> requirements,
    List<Requirement> expectations,
    List<PropertyDeclaration> properties,
    Optional<FootprintDeclaration> declaredFootprint,
    Templates templates)
    implements TaskModule<DeclaredSpec, DeclaredState>,
        Warns<DeclaredSpec, DeclaredState>,
        ExplainsChange<DeclaredSpec, DeclaredState>,
        Observes<DeclaredSpec>,
        ManagedPart.Definition,
        NamesItsFiles {

  /**
   * Something that must hold before the module changes anything.
   *
   * @param message a template that describes the missing part
   */
  record Requirement(Value that, Value message) {}

  @Override
  public ArgReader<DeclaredSpec> argReader() {
    return new ArgReader<>(
        info.name(), args, read -> new DeclaredSpec(ArgumentReader.values(read)));
  }

  @Override
  public Footprint footprint(DeclaredSpec spec) {
    return declaredFootprint
        .map(declared -> declared.footprint(environment(spec)))
        .orElse(Footprint.UNDECLARED);
  }

  @Override
  public List<Resource> observed(DeclaredSpec spec) {
    return declaredFootprint
        .map(declared -> declared.observed(environment(spec)))
        .orElse(List.of());
  }

  /** Returns the messages with which an apply would refuse. */
  @Override
  public String explain(DeclaredSpec spec, DeclaredState found, DeclaredState expected) {
    return plan(spec, found) instanceof Plan.Needed<DeclaredState>(List<Change> changes, _)
        ? changes.stream()
            .flatMap(change -> change.steps().stream())
            .flatMap(step -> RefusingStep.message(step).stream())
            .collect(Collectors.joining("\n"))
        : "";
  }

  @Override
  public Probe<DeclaredState> probe(DeclaredSpec spec) {
    return probeWithoutResult(spec).unshared();
  }

  /** Calls that only compare a state share their answers, so a slow program runs once for all. */
  @Override
  public Probe<DeclaredState> probeWithoutResult(DeclaredSpec spec) {
    // An argument that makes the footprint invalid must fail an apply as it fails a check.
    footprint(spec);
    observed(spec);
    Environment environment = environment(spec);
    List<String> names = List.copyOf(probes.keySet());
    return Probe.all(probes.values().stream().map(probe -> probe.probe(environment)).toList())
        .map(found -> {
          Map<String, Answer> answers = new LinkedHashMap<>();
          for (int i = 0; i < names.size(); i++) {
            answers.put(names.get(i), found.get(i));
          }
          return new DeclaredState(answers, Map.of());
        });
  }

  @Override
  public Plan<DeclaredState> plan(DeclaredSpec spec, DeclaredState state) {
    for (Answer answer : state.answers().values()) {
      if (answer instanceof Answer.NoProgram(String name)) {
        return Plan.blocked(
            "Program not found",
            "The module %s asks the program \"%s\", which the host does not have. Install it first."
                .formatted(info.name(), name));
      }
    }
    try {
      return plan(state, environment(spec, state));
    } catch (BadInputException e) {
      return Plan.failed(e.diagnostics().getFirst());
    }
  }

  private Plan<DeclaredState> plan(DeclaredState state, Environment environment) {
    for (Requirement requirement : requirements) {
      if (!environment.holds(requirement.that())) {
        return Plan.blocked("Requirement not met", environment.text(requirement.message()));
      }
    }
    List<Change> changes = new ArrayList<>();
    Map<String, Value> moved = new LinkedHashMap<>();
    for (PropertyDeclaration property : properties) {
      if (property.applies(environment)) {
        Value now = now(property, state, environment);
        Value wanted = environment.evaluate(property.wanted());
        if (!PropertyDeclaration.same(now, wanted)) {
          changes.addAll(property.changes(now, wanted, environment));
          moved.put(property.name(), wanted);
        }
      }
    }
    return Plan.of(changes, state.with(moved));
  }

  @Override
  public Map<String, Value> result(DeclaredSpec spec, DeclaredState state, List<Exec> ran) {
    Environment environment = environment(spec, state);
    Map<String, Value> result = new LinkedHashMap<>();
    try {
      for (PropertyDeclaration property : properties) {
        if (property.applies(environment)) {
          result.put(property.name(), now(property, state, environment));
        }
      }
    } catch (BadInputException _) {
      // The plan has reported it.
      return Map.of();
    }
    return result;
  }

  @Override
  public List<Diagnostic> warnings(DeclaredSpec spec, DeclaredState state) {
    if (expectations.isEmpty()
        || state.answers().values().stream().anyMatch(Answer.NoProgram.class::isInstance)) {
      return List.of();
    }
    Environment environment = environment(spec, state);
    try {
      return expectations.stream()
          .filter(expected -> !environment.holds(expected.that()))
          .map(expected ->
              Diagnostic.warning(
                  "Unexpected state", Place.NONE, environment.text(expected.message())))
          .toList();
    } catch (BadInputException e) {
      return e.diagnostics();
    }
  }

  private static Value now(
      PropertyDeclaration property, DeclaredState state, Environment environment) {
    Value moved = state.moved().get(property.name());
    return moved == null ? environment.evaluate(property.now()) : moved;
  }

  private Environment environment(DeclaredSpec spec) {
    return new Environment(templates, vars).with(spec.args());
  }

  private Environment environment(DeclaredSpec spec, DeclaredState state) {
    Map<String, Value> answers = new LinkedHashMap<>();
    state
        .answers()
        .forEach((name, answer) -> {
          if (answer instanceof Answer.Known(Value value)) {
            answers.put(name, value);
          }
        });
    return environment(spec).with(answers);
  }

  @Override
  public List<Object> definition() {
    return List.of(vars, probes, properties);
  }
}
