package dev.plumb.builtin.database;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A property of an object that the server itself compares, because it knows all spellings.
 *
 * @param holds an SQL condition on the object's row in the catalog
 * @param statement makes the condition true
 */
record PostgresSetting(String name, String desired, String holds, String statement) {

  /**
   * Returns the setting for a comment; an empty one removes it.
   *
   * @param object such as {@code ROLE "app"}
   * @param current an SQL expression for the comment
   */
  static PostgresSetting comment(String text, String object, String current) {
    String literal = PostgresLogin.literal(text);
    return new PostgresSetting(
        "comment",
        text,
        "coalesce(%s, '') = %s".formatted(current, literal),
        "COMMENT ON %s IS %s".formatted(object, literal));
  }

  /**
   * Returns the names of the settings that do not hold; none if the object is missing.
   *
   * @param row the clauses FROM and WHERE that select the object
   */
  static Probe<Set<String>> differing(
      List<PostgresSetting> settings, String row, Function<String, Command> psql) {
    if (settings.isEmpty()) {
      return Probe.constant(Set.of());
    }
    String queries =
        settings.stream()
            .map(setting ->
                "SELECT %s %s AND (%s) IS NOT TRUE"
                    .formatted(PostgresLogin.literal(setting.name), row, setting.holds))
            .collect(Collectors.joining(";\n"));
    return Probe.output(psql.apply(queries))
        .map(names -> names.lines().collect(Collectors.toSet()));
  }

  Change change(Step... steps) {
    return Change.of(name, "another one", desired.isEmpty() ? "none" : desired, steps);
  }

  /** Returns the statements of a plan, without passwords, as the value of a returned key. */
  static Value statementsOf(Plan<?> plan) {
    List<Change> changes = plan instanceof Plan.Needed<?> needed ? needed.changes() : List.of();
    return Value.texts(
        changes.stream()
            .flatMap(change -> change.steps().stream())
            .flatMap(step ->
                step instanceof Step.Run(Command command)
                    ? Stream.of(command.input().utf8().split(";\n"))
                    : Stream.empty())
            .filter(statement -> !statement.matches("|BEGIN|COMMIT"))
            .map(statement ->
                statement.replaceFirst("(?s) PASSWORD +E?'.*", " PASSWORD '" + Secret.MASK + "'"))
            .toList());
  }
}
