package dev.plumb.protect.login;

import dev.plumb.engine.session.ResumableStep;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Steps that a host takes back unless a new connection confirms them. */
final class Trials {

  /** Its answer also makes a new packet filter track the connection. */
  private static final String AWAIT =
      """
      # wait for the change in
      for _ in $(seq 600); do
        [ ! -e "$1/made" ] && [ ! -e "$1/failed" ] && sleep 1 || break
      done
      """;

  private static final String CONFIRM =
      "\"$@\" || { [ $? = %d ] && \"$@\"; }".formatted(Step.Reconnect.AGAIN);

  private Trials() {}

  /** Lets a further request on the open connection confirm the trials among some steps. */
  static List<Step> onSameConnection(List<Step> steps) {
    List<Step> all = new ArrayList<>();
    for (Step step : steps) {
      if (step instanceof Step.Reconnect(Command confirm, _, _)) {
        all.add(new Step.Run(Command.shell(AWAIT, confirm.words().getLast())));
        all.add(
            ResumableStep.of(
                new Step.Run(
                    Command.shell(CONFIRM, confirm.words().toArray(String[]::new))
                        .withTitle(confirm.toString()))));
      } else {
        all.add(step);
      }
    }
    return all;
  }

  /**
   * Returns whether steps are the trial of a user's keys that leaves plumb's own key alone. The
   * login at the end of the run then suffices, and a limit on logins is not reached.
   *
   * @param key that of the present login
   */
  static boolean keepKey(List<Step> steps, LoginCopy files, Optional<String> key) {
    if (steps.stream().noneMatch(Step.Reconnect.class::isInstance)) {
      return false;
    }
    List<Command> commands =
        steps.stream()
            .flatMap(step ->
                step instanceof Step.Run(Command command) ? Stream.of(command) : Stream.of())
            .toList();
    List<String> paths =
        commands.stream()
            .flatMap(command -> command.words().stream())
            .filter(word -> word.matches("/.*/\\.ssh/authorized_keys"))
            .toList();
    // Options in front of the key could restrict it.
    Predicate<String> isOwn =
        line -> line.matches("\\S+ " + Pattern.quote(key.orElse("unknown")) + "( .*)?");
    return !paths.isEmpty()
        && (paths.stream().noneMatch(files::has)
            || commands.stream()
                .flatMap(command -> command.input().utf8().lines())
                .anyMatch(isOwn));
  }
}
