package dev.plumb.builtin.database;

import static dev.plumb.builtin.database.PostgresLogin.literal;
import static dev.plumb.builtin.database.PostgresLogin.quoted;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Manages databases of PostgreSQL. */
public final class PostgresqlDbModule
    implements TaskModule<PostgresqlDbModule.Spec, Optional<PostgresqlDbModule.Database>> {

  record Spec(
      @Arg(doc = "The database.", example = "app", aliases = "db") String name,
      @Arg(doc = "Whether it exists.", example = "absent", defaultValue = "present") Presence state,
      @Arg(doc = "Its owner.", example = "app") Optional<String> owner,
      @Arg(doc = "Its encoding; only for a new one.", example = "UTF-8") Optional<String> encoding,
      @Arg(doc = "Its collation; only for a new one.", example = "C.UTF-8")
          Optional<String> lcCollate,
      @Arg(doc = "Its character classes; only for a new one.", example = "C.UTF-8")
          Optional<String> lcCtype,
      @Arg(doc = "The database that a new one is copied from.", example = "template0")
          Optional<String> template,
      @Arg(doc = "The greatest number of connections; -1 means any.", example = "20")
          Optional<Integer> connLimit,
      @Arg(doc = "The database to connect to.", example = "template1", defaultValue = "postgres")
          String loginDb,
      PostgresLogin login) {}

  /** A database that exists. */
  record Database(String owner, String encoding, String collate, String ctype, int limit) {}

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("postgresql_db", Spec.class, "Manages databases of PostgreSQL.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE.with(
        ResourceUse.of(Resource.of("PostgreSQL database", spec.name()), spec.state())
            .with("owner", spec.owner())
            .with("conn_limit", spec.connLimit()));
  }

  @Override
  public Probe<Optional<Database>> probe(Spec spec) {
    return Probe.output(
            spec.login()
                .psql(
                    spec.loginDb(),
                    "SELECT pg_get_userbyid(datdba), pg_encoding_to_char(encoding), datcollate,"
                        + " datctype, datconnlimit FROM pg_database WHERE datname = "
                        + literal(spec.name())))
        .map(PostgresqlDbModule::parse);
  }

  private static Optional<Database> parse(String row) {
    String[] fields = row.split("\\|", -1);
    return fields.length == 5
        ? Optional.of(
            new Database(fields[0], fields[1], fields[2], fields[3], Integer.parseInt(fields[4])))
        : Optional.empty();
  }

  @Override
  public Plan<Optional<Database>> plan(Spec spec, Optional<Database> found) {
    if (spec.state() == Presence.ABSENT) {
      return found.isEmpty()
          ? Plan.inSync()
          : Plan.of(
              List.of(
                  Change.of(
                      "database",
                      "present",
                      "absent",
                      run(spec, "DROP DATABASE " + quoted(spec.name())))),
              Optional.empty());
    }
    if (found.isEmpty()) {
      Database made =
          new Database(
              spec.owner().orElse(spec.login().loginUser()),
              spec.encoding().orElse(""),
              spec.lcCollate().orElse(""),
              spec.lcCtype().orElse(""),
              spec.connLimit().orElse(-1));
      return Plan.of(
          List.of(Change.of("database", "absent", "present", run(spec, create(spec)))),
          Optional.of(made));
    }
    Database now = found.get();
    if (differs(spec.encoding().map(PostgresqlDbModule::plain), plain(now.encoding()))
        || differs(spec.lcCollate(), now.collate())
        || differs(spec.lcCtype(), now.ctype())) {
      return Plan.failed(
          "Database has another encoding",
          "The database %s has the encoding %s with collation %s and character classes %s, which cannot be changed. Dump it, drop it and create it again."
              .formatted(spec.name(), now.encoding(), now.collate(), now.ctype()));
    }
    List<Change> changes = new ArrayList<>();
    String alter = "ALTER DATABASE " + quoted(spec.name());
    if (differs(spec.owner(), now.owner())) {
      String owner = spec.owner().orElseThrow();
      changes.add(
          Change.of("owner", now.owner(), owner, run(spec, alter + " OWNER TO " + quoted(owner))));
    }
    if (spec.connLimit().filter(limit -> limit != now.limit()).isPresent()) {
      int limit = spec.connLimit().get();
      changes.add(
          Change.of(
              "connection limit",
              now.limit(),
              limit,
              run(spec, alter + " CONNECTION LIMIT " + limit)));
    }
    return Plan.of(
        changes,
        Optional.of(
            new Database(
                spec.owner().orElse(now.owner()),
                now.encoding(),
                now.collate(),
                now.ctype(),
                spec.connLimit().orElse(now.limit()))));
  }

  private static boolean differs(Optional<String> wanted, String now) {
    return !now.isEmpty() && wanted.filter(text -> !text.equals(now)).isPresent();
  }

  /** PostgreSQL reads UTF-8, utf8 and UTF8 as the same. */
  private static String plain(String encoding) {
    return encoding.replaceAll("[-_]", "").toUpperCase(Locale.ROOT);
  }

  private static String create(Spec spec) {
    StringBuilder sql = new StringBuilder("CREATE DATABASE " + quoted(spec.name()));
    spec.owner().ifPresent(owner -> sql.append(" OWNER ").append(quoted(owner)));
    spec.template().ifPresent(from -> sql.append(" TEMPLATE ").append(quoted(from)));
    spec.encoding().ifPresent(to -> sql.append(" ENCODING ").append(literal(to)));
    spec.lcCollate().ifPresent(to -> sql.append(" LC_COLLATE ").append(literal(to)));
    spec.lcCtype().ifPresent(to -> sql.append(" LC_CTYPE ").append(literal(to)));
    spec.connLimit().ifPresent(to -> sql.append(" CONNECTION LIMIT ").append(to));
    return sql.toString();
  }

  private static Step run(Spec spec, String statement) {
    return new Step.Run(spec.login().psql(spec.loginDb(), statement));
  }
}
