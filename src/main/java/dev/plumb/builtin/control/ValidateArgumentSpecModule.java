package dev.plumb.builtin.control;

import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Language;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Arg;
import dev.plumb.module.ArgContext;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.remote.Exec;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Validates values against an argument specification, as roles have one. */
public final class ValidateArgumentSpecModule
    implements ControlModule<ValidateArgumentSpecModule.Spec> {

  record Spec(
      @Arg(
              doc = "For each argument: type, required, choices, elements, options.",
              example = "{port: {type: int, required: true}}")
          ArgContext.ByVariable argumentSpec,
      @Arg(doc = "Values instead of the variables with these names.", example = "{port: 2379}")
          Optional<Value.Entries> providedArguments,
      @Arg(
              doc = "As provided_arguments, with each value in a list. An empty list sets nothing.",
              example = "{port: [2379]}")
          Optional<Value.Entries> variables,
      @Arg(doc = "The role that has the arguments, for messages.", example = "etcd")
          Optional<String> role,
      @Arg(
              doc = "Returned as it is, to identify what was validated.",
              example = "{type: role, name: etcd}")
          Optional<Value.Entries> validateArgsContext,
      Language language) {

    /**
     * Validates: problems are found before any host is probed, if the values are known. Ansible
     * content gets them in the result instead.
     */
    Spec {
      if (!AnsibleRule.ARGUMENT_ERRORS_RETURNED.appliesTo(language)) {
        validate(argumentSpec, providedArguments, variables, role).problems().throwIfErrors();
      }
    }

    ArgumentSpecValidator validate() {
      return validate(argumentSpec, providedArguments, variables, role);
    }

    private static ArgumentSpecValidator validate(
        ArgContext.ByVariable argumentSpec,
        Optional<Value.Entries> providedArguments,
        Optional<Value.Entries> variables,
        Optional<String> role) {
      Map<String, Value> values = new LinkedHashMap<>(argumentSpec.values());
      providedArguments.ifPresent(entries -> values.putAll(entries.map()));
      variables
          .orElse(Value.Entries.EMPTY)
          .map()
          .forEach((name, value) -> {
            if (value instanceof Value.Items items && !items.list().isEmpty()) {
              values.put(name, items.list().getFirst());
            }
          });
      ArgumentSpecValidator validator =
          new ArgumentSpecValidator(
              role.map(name -> "The role \"" + name + "\"").orElse("The specification"));
      validator.check(argumentSpec.mapping(), values, "");
      return validator;
    }
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
            "validate_argument_spec",
            Spec.class,
            "Validates values against an argument specification. Runs by itself before the first"
                + " task of a role with meta/argument_specs.yml.")
        .with(ModuleTrait.VALIDATES_ARGUMENTS);
  }

  @Override
  public Plan<NoState> plan(Spec spec, NoState state) {
    List<Diagnostic> problems = spec.validate().problems().all();
    return problems.isEmpty()
        ? Plan.inSync()
        : Plan.failed(
            Diagnostic.error(
                problems.getFirst().summary(),
                problems.getFirst().place(),
                problems.stream().map(Diagnostic::detail).collect(Collectors.joining("\n"))));
  }

  @Override
  public Map<String, Value> result(Spec spec, NoState state, List<Exec> ran) {
    if (!AnsibleRule.ARGUMENT_ERRORS_RETURNED.appliesTo(spec.language())) {
      return Map.of();
    }
    Map<String, Value> result = new LinkedHashMap<>();
    result.put("validate_args_context", spec.validateArgsContext().orElse(Value.Entries.EMPTY));
    List<String> errors = spec.validate().errors();
    if (!errors.isEmpty()) {
      result.put("argument_errors", Value.texts(errors));
      result.put("argument_spec_data", spec.argumentSpec().mapping());
    }
    return result;
  }
}
