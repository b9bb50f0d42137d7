package dev.plumb.builtin.system;

import dev.plumb.module.Arg;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Step;
import dev.plumb.value.UserName;
import java.util.Optional;

/** How long a user can keep a password, in days: as declared, or as {@code /etc/shadow} has it. */
record PasswordAgeing(
    @Arg(
            doc =
                "The days before the password can be changed again. A negative number removes the"
                    + " limit. Left unchanged by default.",
            example = "1")
        Optional<Integer> passwordExpireMin,
    @Arg(
            doc =
                "The days after which the password must be changed. A negative number removes the"
                    + " limit. Left unchanged by default.",
            example = "90")
        Optional<Integer> passwordExpireMax,
    @Arg(
            doc =
                "The days before the end of the password with a warning at each login. Left"
                    + " unchanged by default.",
            example = "7")
        Optional<Integer> passwordExpireWarn,
    @Arg(
            doc =
                "The days after the end of the password with which the user can still log in. Left"
                    + " unchanged by default.",
            example = "30")
        Optional<Integer> passwordExpireAccountDisable) {

  static final PasswordAgeing NONE =
      new PasswordAgeing(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

  /** Reads the fields of a line of {@code /etc/shadow}. */
  static PasswordAgeing of(String[] shadow) {
    return new PasswordAgeing(days(shadow[3]), days(shadow[4]), days(shadow[5]), days(shadow[6]));
  }

  private static Optional<Integer> days(String field) {
    return field.matches("\\d+") ? Optional.of(Integer.valueOf(field)) : Optional.empty();
  }

  /** Whether a task declares something. */
  boolean isDeclared() {
    return !equals(NONE);
  }

  /** Returns what a user must have who has {@code found}. */
  PasswordAgeing appliedTo(PasswordAgeing found) {
    return new PasswordAgeing(
        wanted(passwordExpireMin, found.passwordExpireMin),
        wanted(passwordExpireMax, found.passwordExpireMax),
        wanted(passwordExpireWarn, found.passwordExpireWarn),
        wanted(passwordExpireAccountDisable, found.passwordExpireAccountDisable));
  }

  private static Optional<Integer> wanted(Optional<Integer> declared, Optional<Integer> found) {
    return declared.or(() -> found).filter(days -> days >= 0);
  }

  Step set(UserName user) {
    return new CommandBuilder("chage")
        .option("-m", passwordExpireMin)
        .option("-M", passwordExpireMax)
        .option("-W", passwordExpireWarn)
        .option("-I", passwordExpireAccountDisable)
        .add("--", user.value())
        .step();
  }

  @Override
  public String toString() {
    return "min %s, max %s, warn %s, inactive %s"
        .formatted(
            passwordExpireMin.map(String::valueOf).orElse("none"),
            passwordExpireMax.map(String::valueOf).orElse("none"),
            passwordExpireWarn.map(String::valueOf).orElse("none"),
            passwordExpireAccountDisable.map(String::valueOf).orElse("none"));
  }
}
