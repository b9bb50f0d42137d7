package dev.plumb.protect.validate;

import dev.plumb.engine.event.ValidationResult;
import dev.plumb.remote.Exec;
import java.util.List;
import java.util.Optional;

/**
 * The judgement of one validator.
 *
 * @param source the task that most likely caused it
 * @param reason a clause: why there is no verdict, or what else is known of a failure
 * @param output the validator's words
 * @param answer of a query, if it is certain enough for later tasks
 * @param isMoot whether there was nothing to validate, so that nobody has to act
 */
public record ValidatorVerdict(
    ViewEntry.Source source,
    String title,
    ValidationResult.Kind result,
    String reason,
    List<String> output,
    Optional<Exec.Exited> answer,
    boolean isMoot) {

  ValidatorVerdict(
      ViewEntry.Source source,
      String title,
      ValidationResult.Kind result,
      String reason,
      List<String> output,
      Optional<Exec.Exited> answer) {
    this(source, title, result, reason, output, answer, false);
  }

  ValidatorVerdict moot(boolean truth) {
    return new ValidatorVerdict(source, title, result, reason, output, answer, truth);
  }

  ValidatorVerdict with(ValidationResult.Kind other, String why) {
    return new ValidatorVerdict(source, title, other, why, output, answer);
  }

  static ValidatorVerdict notValidated(ViewEntry.Source source, String title, String reason) {
    return new ValidatorVerdict(
        source, title, ValidationResult.Kind.NOT_VALIDATED, reason, List.of(), Optional.empty());
  }
}
