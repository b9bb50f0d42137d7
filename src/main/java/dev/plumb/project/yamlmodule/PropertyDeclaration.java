package dev.plumb.project.yamlmodule;

import dev.plumb.change.Change;
import dev.plumb.change.FileText;
import dev.plumb.change.Property;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.module.internal.RefusingStep;
import dev.plumb.remote.Step;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A property that a module keeps.
 *
 * @param when the property is left alone unless this holds
 * @param now an expression for the value that it has
 * @param wanted an expression for the value that it must have
 */
record PropertyDeclaration(
    String name, Optional<Value> when, Value now, Value wanted, List<StepDeclaration> steps) {

  boolean applies(Environment environment) {
    return when.isEmpty() || environment.holds(when.get());
  }

  /** A program's output is text; an argument may be a number that is written the same. */
  static boolean same(Value a, Value b) {
    return a.equals(b) || (a.isScalar() && b.isScalar() && a.toString().equals(b.toString()));
  }

  /** Returns the change of the property, then one for the diff of each further file. */
  List<Change> changes(Value before, Value after, Environment environment) {
    List<Step> moves = steps.stream().flatMap(step -> step.step(environment).stream()).toList();
    if (moves.isEmpty()) {
      throw new BadInputException(
          "No step for a change",
          now.place(),
          "\"%s\" must change from %s to %s, but the condition of none of its steps holds. Correct the module."
              .formatted(name, describe(before), describe(after)));
    }
    String refused =
        RefusingStep.message(moves.getFirst()).map(_ -> " (an apply refuses)").orElse("");
    Change change =
        new Change(name, describe(before), describe(after) + refused, moves, Optional.empty());
    // The engine reads the old texts if a diff is requested.
    List<FileText> files =
        moves.stream()
            .filter(Step.Write.class::isInstance)
            .map(Step.Write.class::cast)
            .map(write -> new FileText(write.path(), Optional.empty(), write.content()))
            .toList();
    if (files.isEmpty()) {
      return List.of(change);
    }
    return Stream.concat(
            Stream.of(change.withFileText(files.getFirst())),
            files.stream()
                .skip(1)
                .map(file ->
                    Change.of(file.path().value(), "as it is", "written").withFileText(file)))
        .toList();
  }

  private static String describe(Value value) {
    return Property.describe(value instanceof Value.Bool bool ? bool.truth() : value);
  }
}
