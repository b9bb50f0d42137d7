package dev.plumb.builtin.database;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.PathUse;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.RemotePath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Manages databases of MySQL and MariaDB. */
public final class MysqlDbModule implements TaskModule<MysqlDbModule.Spec, Boolean> {

  /** What happens to a database. */
  enum State {
    PRESENT,
    ABSENT,
    DUMP,
    IMPORT
  }

  record Spec(
      @Arg(
              doc = "The database. With dump and import, all means each one.",
              example = "app",
              aliases = "db")
          String name,
      @Arg(
              doc =
                  "Whether it exists. dump writes it to \"target\" and import runs the statements in"
                      + " that file; both are always a change.",
              example = "absent",
              defaultValue = "present")
          State state,
      @Arg(
              doc =
                  "With state dump and import: the file on the host. It is compressed if its name"
                      + " ends in .gz, .bz2 or .xz. Only its owner may read a new one.",
              example = "/var/backups/app.sql.gz")
          Optional<RemotePath> target,
      @Arg(doc = "The character set of a new one.", example = "utf8mb4") Optional<String> encoding,
      @Arg(doc = "The collation of a new one.", example = "utf8mb4_unicode_ci")
          Optional<String> collation,
      MysqlLogin login) {

    Spec {
      if (!(encoding.orElse("x") + collation.orElse("x")).matches("\\w+")) {
        throw new IllegalArgumentException("must have names of a character set and a collation");
      }
      if ((state == State.DUMP || state == State.IMPORT) && target.isEmpty()) {
        throw new IllegalArgumentException(
            "must have a \"target\" with the states dump and import: a file on the host");
      }
    }

    boolean isAll() {
      return name.equals("all") && (state == State.DUMP || state == State.IMPORT);
    }

    /**
     * Returns the last arguments of the client. A dump may also have statements for other
     * databases.
     */
    List<String> selection() {
      if (state == State.DUMP) {
        return isAll() ? List.of("--all-databases") : List.of("--", name);
      }
      return isAll() ? List.of() : List.of("--one-database", "--", name);
    }
  }

  private static final ShellScript DUMP = ShellScript.of(MysqlDbModule.class, "mysql-db-dump.sh");

  private static final String IMPORT =
      """
      # import database from
      f=$1
      shift
      case $f in
        *.gz) z=gzip ;;
        *.bz2) z=bzip2 ;;
        *.xz) z=xz ;;
        *) exec mysql "$@" <"$f" ;;
      esac
      $z -t -- "$f" && $z -dc -- "$f" | mysql "$@"
      """;

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("mysql_db", Spec.class, "Manages databases of MySQL and MariaDB.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    Resource database = Resource.of("MySQL database", spec.name());
    return switch (spec.state()) {
      case PRESENT, ABSENT ->
          Footprint.NONE.with(ResourceUse.of(database, spec.state() == State.PRESENT));
      case DUMP ->
          Footprint.NONE.needs(database).with(PathUse.Access.AFFECTS, spec.target().stream());
      case IMPORT ->
          Footprint.NONE
              .with(ResourceUse.of(ResourceUse.Access.AFFECTS, database))
              .with(PathUse.Access.READS, spec.target().stream());
    };
  }

  @Override
  public Probe<Boolean> probe(Spec spec) {
    return Probe.output(
            spec.login()
                .mysql(
                    "SELECT COUNT(*) FROM information_schema.schemata WHERE schema_name = "
                        + MysqlLogin.literal(spec.name())))
        .map(count -> spec.isAll() || !count.strip().equals("0"));
  }

  @Override
  public Plan<Boolean> plan(Spec spec, Boolean exists) {
    String name = MysqlLogin.quoted(spec.name());
    return switch (spec.state()) {
      case PRESENT -> Plan.converge("database exists", exists, true, create(spec));
      case ABSENT ->
          Plan.converge(
              "database exists",
              exists,
              false,
              new Step.Run(spec.login().mysql("DROP DATABASE " + name)));
      case DUMP ->
          exists
              ? new Plan.Action<>(
                  List.of(Change.of("dump", "as it is", "written", transfer(spec, DUMP.text()))),
                  Plan.CheckVerdict.CHANGES)
              : Plan.blocked(
                  "No such database", "The server has no database %s.".formatted(spec.name()));
      case IMPORT -> {
        List<Change> changes = new ArrayList<>();
        if (!exists) {
          changes.add(Change.of("database exists", "no", "yes", create(spec)));
        }
        changes.add(Change.of("content", "as it is", "imported", transfer(spec, IMPORT)));
        yield new Plan.Action<>(changes, Plan.CheckVerdict.CHANGES);
      }
    };
  }

  private static Step create(Spec spec) {
    return new Step.Run(
        spec.login()
            .mysql(
                "CREATE DATABASE "
                    + MysqlLogin.quoted(spec.name())
                    + spec.encoding().map(to -> " CHARACTER SET " + to).orElse("")
                    + spec.collation().map(to -> " COLLATE " + to).orElse("")));
  }

  private static Step transfer(Spec spec, String script) {
    List<String> words =
        Stream.of(
                List.of(spec.target().orElseThrow().value()),
                spec.login().options(),
                spec.selection())
            .flatMap(List::stream)
            .toList();
    return new Step.Run(
        spec.login()
            .authenticated(Command.shell(script, words.toArray(String[]::new)))
            .withTimeout(Duration.ofHours(4)));
  }
}
