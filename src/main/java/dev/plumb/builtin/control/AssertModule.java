package dev.plumb.builtin.control;

import dev.plumb.change.Plan;
import dev.plumb.json.JsonWriter;
import dev.plumb.module.Arg;
import dev.plumb.module.Condition;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.internal.MayEndPlay;
import dev.plumb.remote.Exec;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Fails unless all conditions hold. */
public final class AssertModule implements ControlModule<AssertModule.Spec>, MayEndPlay {

  record Spec(
      @Arg(doc = "The expressions that must hold.", example = "[\"port > 1024\"]")
          List<Condition> that,
      @Arg(
              doc = "The message if one of them does not hold.",
              example = "Ports below 1024 need root",
              aliases = "msg")
          Optional<Value> failMsg,
      @Arg(doc = "The message if all of them hold.", example = "The port is valid")
          Optional<Value> successMsg,
      @Arg(doc = "Whether to print nothing if all of them hold.") boolean quiet) {

    Spec {
      if (that.isEmpty()) {
        throw new IllegalArgumentException("must have at least one expression in \"that\"");
      }
    }

    List<Condition> failed() {
      return that.stream().filter(condition -> !condition.holds()).toList();
    }
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("assert", Spec.class, "Fails unless all given expressions hold.")
        .with(ModuleTrait.TAKES_EXPRESSIONS, ModuleTrait.NAMES_VARIABLES);
  }

  @Override
  public Plan<NoState> plan(Spec spec, NoState state) {
    return spec.failed().isEmpty()
        ? Plan.inSync()
        : Plan.failed(
            "Assertion failed",
            spec.failMsg().map(AssertModule::lines).orElse("")
                + "These expressions do not hold:"
                + spec.failed().stream()
                    .map(condition -> "\n    " + condition.text())
                    .collect(Collectors.joining()));
  }

  /** A message can be a list of lines. */
  private static String lines(Value message) {
    List<Value> lines = message instanceof Value.Items items ? items.list() : List.of(message);
    return lines.stream()
        .map(line -> JsonWriter.text(line).stripTrailing() + "\n")
        .collect(Collectors.joining());
  }

  @Override
  public Map<String, Value> result(Spec spec, NoState state, List<Exec> ran) {
    boolean holds = spec.failed().isEmpty();
    if (holds && spec.quiet()) {
      return Map.of();
    }
    return holds
        ? Map.of("msg", spec.successMsg().orElse(Value.text("All assertions passed")))
        : Map.of(
            "msg", spec.failMsg().orElse(Value.text("Assertion failed")),
            "assertion", Value.text(spec.failed().getFirst().text()),
            "evaluated_to", Value.bool(false));
  }
}
