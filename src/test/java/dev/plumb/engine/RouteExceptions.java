package dev.plumb.engine;

import static dev.plumb.engine.Route.HANDLER;
import static dev.plumb.engine.Route.INDEPENDENT_HOSTS;
import static dev.plumb.engine.Route.QUORUM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.plumb.diagnostic.BadInputException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/**
 * The guards and keywords that do not hold on a route: the table of {@code
 * docs/reference/routes.md}.
 */
public final class RouteExceptions {

  /** The rows that need a real host. {@code RoutesLabTest} runs them. */
  public static final List<String> LAB_ROWS =
      List.of(
          "LoginProtection",
          "Login without --safe",
          "allow_lockout",
          "Validations",
          "Postponement");

  private record Entry(List<String> rows, List<Route> routes, String reason) {}

  private static final List<Route> CLUSTER = List.of(INDEPENDENT_HOSTS, QUORUM);

  private static final List<Entry> ALL =
      List.of(
          new Entry(
              List.of(
                  "delegate_to",
                  "local_action",
                  "connection",
                  "run_once",
                  "run_once in Ansible content",
                  "run_once with delegate_to"),
              List.of(QUORUM),
              "The module must see each member, or it would take the others for removed. plumb refuses the keyword."),
          new Entry(
              List.of("remote_user"),
              List.of(Route.DELEGATE),
              "plumb uses the delegate's own login. Set `ansible_user` for that host, or use `become_user`."),
          new Entry(List.of("delegate_facts"), CLUSTER, "These modules set no facts."),
          new Entry(
              List.of("poll"),
              CLUSTER,
              "Each change depends on the result of the one before it. With `poll: 0`, the task runs to its end and registers a finished job."),
          new Entry(
              List.of("Journal", "retry"),
              CLUSTER,
              "After a lost worker, the module probes all hosts and plans again. What no probe can find done, such as the rotation of a token, can happen twice."),
          new Entry(
              List.of("Validations"),
              CLUSTER,
              "These modules do not declare which files they write."),
          new Entry(
              List.of("Postponement"),
              List.of(QUORUM),
              "The plan for the other members depends on the one that is down. The task fails. So does `docker_daemon`, which starts the service itself."),
          new Entry(
              List.of("Postponement"),
              List.of(HANDLER),
              "A handler is often the repair that a postponed task waits for, so its failure counts."),
          new Entry(
              List.of("Login without --safe"),
              List.of(Route.DELEGATE),
              "A plain apply lets a playbook end the login to another host without `allow_lockout`. A safe apply protects delegates too."),
          new Entry(
              List.of("Repair"),
              List.of(HANDLER),
              "A handler that a repaired task notifies runs as in an apply: a restart is never drift."),
          new Entry(
              List.of("tags"),
              List.of(HANDLER),
              "A handler runs if it is notified, so the tags of the notifying task decide."));

  /** The manual's words for the rows of guards, which have the names of their classes. */
  private static final Map<String, String> TITLES =
      Map.of(
          "Journal", "a fleet's protection against repetition",
          "Validations", "validators",
          "Postponement", "postponement",
          "Repair", "a repair's limit to drift",
          "Login without --safe", "protection against lockout with `--no-safe`");

  private RouteExceptions() {}

  /** Runs the assertions of a row. They must fail if it is an exception, and pass otherwise. */
  public static void verify(String row, Route route, ThrowingCallable assertions) {
    Throwable failure = catchThrowable(assertions);
    String cell = "\"%s\" on the route \"%s\"".formatted(row, route);
    if (ALL.stream().anyMatch(each -> each.rows().contains(row) && each.routes().contains(route))) {
      assertThat(failure)
          .as("the failure of the exception %s", cell)
          .isInstanceOfAny(AssertionError.class, BadInputException.class);
    } else if (failure != null) {
      throw new AssertionError(cell + " does not hold: " + failure.getMessage(), failure);
    }
  }

  static Stream<String> rows() {
    return ALL.stream().map(Entry::rows).flatMap(Collection::stream);
  }

  static String table() {
    StringBuilder table =
        new StringBuilder("| what does not apply | route | why |\n| --- | --- | --- |\n");
    for (Entry each : ALL) {
      table.append(
          "| %s | %s | %s |\n"
              .formatted(
                  each.rows().stream()
                      .map(RouteExceptions::title)
                      .distinct()
                      .collect(Collectors.joining(", ")),
                  each.routes().stream().map(Route::toString).collect(Collectors.joining(", ")),
                  each.reason()));
    }
    return table.toString();
  }

  private static String title(String row) {
    return TITLES.getOrDefault(row, "`" + row.replaceFirst(" .*", "") + "`");
  }
}
