package dev.plumb.module.internal;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.LintRule;
import dev.plumb.value.Value;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds an argument that does not limit a task as it appears to. */
record IneffectiveArguments(Value.Entries args) {

  /** Returns the finding in the arguments of a module, which are not rendered. */
  Optional<Diagnostic> of(String module) {
    boolean removes = given("state").filter(has("absent")).isPresent();
    return switch (module) {
      case "cron" -> removes ? Optional.empty() : ofSchedule();
      case "file" ->
          refuse(
                  given("recurse").filter(has("(?i)false|no")).filter(_ -> removes),
                  "A directory is removed with its content, also with \"recurse: false\". Delete that argument. To remove only an empty directory, run rmdir.")
              .or(this::ofLink);
      case "acl" ->
          refuse(
              given("permissions").filter(_ -> removes),
              "With \"state: absent\", the whole entry is removed. Delete \"permissions\". To take away only some, write those that stay, with \"state: present\".");
      case "command" ->
          refuse(
              given("executable"),
              "No shell runs this line, so \"executable\" has no effect. Delete it, or use the module \"shell\".");
      default -> Optional.empty();
    };
  }

  /** ls shows this mode for each link. */
  private Optional<Diagnostic> ofLink() {
    return refuse(
        given("mode")
            .filter(has("0?777|511"))
            .filter(
                _ -> given("state").filter(has("link")).isPresent() && given("follow").isEmpty()),
        "A link has no mode of its own, so each user could write to its target. Delete \"mode\". For the target, add:\n    follow: true");
  }

  /** A job that repeats within its days, as with a step or a range, can be meant for each hour. */
  private Optional<Diagnostic> ofSchedule() {
    Optional<Value> days = given("day", "dom", "weekday", "dow");
    if (given("minute").isEmpty()) {
      return refuse(
          Stream.of(given("hour"), days, given("month"))
              .flatMap(Optional::stream)
              .filter(has("\\*?").negate())
              .findFirst(),
          "Without \"minute\", the job runs sixty times in each of its hours. For that, write minute: \"*\". Otherwise add:\n    minute: \"0\"");
    }
    boolean lacksHour = given("hour").isEmpty() && given("minute").filter(has("\\d+")).isPresent();
    return refuse(
        days.filter(has("\\w+")).filter(_ -> lacksHour),
        "Without \"hour\", the job runs 24 times on that day. For that, write hour: \"*\". Otherwise add:\n    hour: \"0\"");
  }

  private Optional<Value> given(String... names) {
    return Stream.of(names).flatMap(name -> args.get(name).stream()).findFirst();
  }

  private static Predicate<Value> has(String pattern) {
    return value -> value.toString().matches(pattern);
  }

  private static Optional<Diagnostic> refuse(Optional<Value> argument, String detail) {
    return argument.map(value -> LintRule.INEFFECTIVE_ARGUMENT.mistake(value.place(), detail));
  }
}
