package dev.plumb.builtin.database;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.effect.HostEffect;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.module.internal.StoresData;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads and controls the replication of MySQL and MariaDB. */
public final class MysqlReplicationModule
    implements TaskModule<MysqlReplicationModule.Spec, MysqlReplicationModule.Server>, StoresData {

  /** What the task does. */
  enum Mode {
    GETREPLICA,
    GETPRIMARY,
    CHANGEPRIMARY,
    CHANGEREPLICATION,
    STARTREPLICA,
    STOPREPLICA,
    RESETPRIMARY,
    RESETREPLICA,
    RESETREPLICAALL
  }

  record Spec(
      @Arg(
              doc =
                  "getreplica and getprimary return the status. changeprimary and changereplication set the primary. resetprimary deletes the binary logs, resetreplica the relay logs, and resetreplicaall also the settings. The modes that change and reset are always a change.",
              example = "getprimary",
              defaultValue = "getreplica")
          Mode mode,
      MysqlPrimary primary,
      @Arg(doc = "On MariaDB: the connection, if the replica has several.", example = "eu")
          Optional<String> connectionName,
      @Arg(doc = "On MySQL: the channel, if the replica has several.", example = "eu")
          Optional<String> channel,
      @Arg(
              doc =
                  "Whether startreplica fails on a server that has no primary (in Ansible content: false). Other errors always fail the task.",
              defaultValue = "true",
              ansibleDefault = "false")
          boolean failOnError,
      MysqlLogin login)
      implements StatesEffects {

    Spec {
      if ((mode == Mode.CHANGEPRIMARY || mode == Mode.CHANGEREPLICATION)
          && primary.options("").isEmpty()) {
        throw new IllegalArgumentException(
            "must have a setting to change, such as \"primary_host\"");
      }
    }

    /**
     * Returns a statement for the task's connection or channel, whose name stands between the two
     * parts.
     */
    String statement(String verb, String rest) {
      return verb
          + connectionName.map(name -> " " + MysqlLogin.literal(name)).orElse("")
          + rest
          + channel.map(name -> " FOR CHANNEL " + MysqlLogin.literal(name)).orElse("");
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      switch (mode) {
        case STOPREPLICA -> effects.add(HostEffect.Kind.STOP, "the replication");
        case CHANGEPRIMARY, CHANGEREPLICATION ->
            effects.add(HostEffect.Kind.REPLACE, "the source of the replication");
        case RESETPRIMARY -> effects.add(HostEffect.Kind.REMOVE, "the binary logs");
        case RESETREPLICA, RESETREPLICAALL ->
            effects.add(HostEffect.Kind.REMOVE, "the position of the replication");
        case GETREPLICA, GETPRIMARY, STARTREPLICA -> {}
      }
    }
  }

  /**
   * A server.
   *
   * @param status the columns of its status as a primary or a replica; none if it is neither
   */
  record Server(String version, Map<String, String> status) {

    /** MySQL has renamed its statements in two steps, and removed the old ones in 8.4. */
    boolean isMysqlSince(int minor, int patch) {
      int[] numbers =
          Stream.of(version.split("\\D+")).limit(3).mapToInt(Integer::parseInt).toArray();
      return !version.contains("MariaDB")
          && Arrays.compare(numbers, new int[] {8, minor, patch}) >= 0;
    }

    List<String> threads() {
      return status.entrySet().stream()
          .filter(column -> column.getKey().matches("\\w+_(IO|SQL)_Running"))
          .map(Map.Entry::getValue)
          .toList();
    }
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "mysql_replication",
        Spec.class,
        "Reads and controls the replication of MySQL and MariaDB.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    boolean reads = spec.mode() == Mode.GETREPLICA || spec.mode() == Mode.GETPRIMARY;
    return Footprint.NONE.with(
        ResourceUse.of(
            reads ? ResourceUse.Access.NEEDS : ResourceUse.Access.AFFECTS,
            Resource.of("MySQL replication")));
  }

  @Override
  public Probe<Server> probe(Spec spec) {
    boolean primary = spec.mode() == Mode.GETPRIMARY || spec.mode() == Mode.RESETPRIMARY;
    return Probe.combine(
        Probe.output(spec.login().mysql("SELECT VERSION()")),
        status(
            spec, primary ? "SHOW BINARY LOG STATUS" : spec.statement("SHOW REPLICA", " STATUS")),
        status(spec, primary ? "SHOW MASTER STATUS" : spec.statement("SHOW SLAVE", " STATUS")),
        (version, current, former) -> new Server(version, current.isEmpty() ? former : current));
  }

  /** Returns no columns for a statement that this version lacks, or an unknown connection. */
  private static Probe<Map<String, String>> status(Spec spec, String query) {
    return Probe.of(
        spec.login().columns(query),
        answer ->
            answer.succeeded() || answer.err().matches("(?s).*ERROR (1064|1617|3074) .*")
                ? Reading.of(answer.succeeded() ? columns(answer.out()) : Map.of())
                : Reading.unreadable("The status could not be read: " + answer.err().strip()));
  }

  /** Reads the first row. A set of GTIDs continues on further lines. */
  static Map<String, String> columns(String printed) {
    Map<String, String> columns = new LinkedHashMap<>();
    String name = "";
    for (String line : printed.lines().skip(1).takeWhile(row -> !row.startsWith("****")).toList()) {
      if (line.matches(" *\\w+: .*")) {
        name = line.substring(0, line.indexOf(':')).strip();
        columns.put(name, line.substring(line.indexOf(':') + 2));
      } else {
        columns.computeIfPresent(name, (_, value) -> value + "\n" + line);
      }
    }
    return columns;
  }

  @Override
  public Plan<Server> plan(Spec spec, Server server) {
    if (spec.mode() == Mode.STARTREPLICA && server.status().isEmpty() && spec.failOnError()) {
      return Plan.blocked(
          "Server is no replica",
          "The server has no primary. Set one in an earlier task, with the mode changeprimary.");
    }
    return statement(spec, server)
        .<Plan<Server>>map(sql ->
            new Plan.Action<>(
                List.of(
                    Change.of(
                        "replication",
                        "as it is",
                        spec.mode().name().toLowerCase(Locale.ROOT),
                        new Step.Run(spec.login().mysql(sql)))),
                Plan.CheckVerdict.CHANGES))
        .orElse(Plan.inSync());
  }

  private static Optional<String> statement(Spec spec, Server server) {
    boolean renamed = server.isMysqlSince(0, 23);
    String replica = renamed ? "REPLICA" : "SLAVE";
    return switch (spec.mode()) {
      case GETREPLICA, GETPRIMARY -> Optional.empty();
      case CHANGEPRIMARY, CHANGEREPLICATION ->
          Optional.of(
              spec.statement(
                  renamed ? "CHANGE REPLICATION SOURCE" : "CHANGE MASTER",
                  " TO "
                      + String.join(",", spec.primary().options(renamed ? "SOURCE" : "MASTER"))));
      case STARTREPLICA ->
          Optional.of(spec.statement("START " + replica, ""))
              .filter(_ -> server.threads().contains("No"));
      case STOPREPLICA ->
          Optional.of(spec.statement("STOP " + replica, ""))
              .filter(_ -> !server.threads().stream().allMatch("No"::equals));
      case RESETPRIMARY ->
          Optional.of(server.isMysqlSince(2, 0) ? "RESET BINARY LOGS AND GTIDS" : "RESET MASTER");
      case RESETREPLICA -> Optional.of(spec.statement("RESET " + replica, ""));
      case RESETREPLICAALL -> Optional.of(spec.statement("RESET " + replica, " ALL"));
    };
  }

  @Override
  public Map<String, Value> result(Spec spec, Server server, List<Exec> ran) {
    return result(spec, server, server, ran);
  }

  @Override
  public Map<String, Value> result(Spec spec, Server before, Server after, List<Exec> ran) {
    Map<String, Value> result = new LinkedHashMap<>();
    if (spec.mode() == Mode.GETREPLICA || spec.mode() == Mode.GETPRIMARY) {
      after
          .status()
          .forEach((name, text) ->
              result.put(
                  name,
                  text.equals("NULL")
                      ? Value.nothing()
                      : text.matches("0|[1-9]\\d{0,17}")
                          ? Value.number(Long.parseLong(text))
                          : Value.text(text)));
      result.put(
          spec.mode() == Mode.GETREPLICA ? "Is_Replica" : "Is_Primary",
          Value.bool(!after.status().isEmpty()));
    }
    if (spec.mode() == Mode.STARTREPLICA && before.status().isEmpty()) {
      result.put("msg", Value.text("The server has no primary, so nothing was started."));
    }
    result.put(
        "queries",
        Value.texts(
            statement(spec, before).stream()
                .map(sql ->
                    sql.replaceFirst("_PASSWORD='(?:[^']|'')*'", "_PASSWORD='" + Secret.MASK + "'"))
                .toList()));
    return result;
  }
}
