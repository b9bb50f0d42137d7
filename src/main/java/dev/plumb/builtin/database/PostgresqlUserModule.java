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
import dev.plumb.value.Secret;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Manages users (roles) of PostgreSQL. */
public final class PostgresqlUserModule
    implements TaskModule<PostgresqlUserModule.Spec, Optional<PostgresqlUserModule.DatabaseRole>> {

  /** The columns of pg_authid by the words that set them. */
  private static final SortedMap<String, String> FLAGS =
      Collections.unmodifiableSortedMap(
          new TreeMap<>(
              Map.of(
                  "SUPERUSER", "rolsuper",
                  "CREATEROLE", "rolcreaterole",
                  "CREATEDB", "rolcreatedb",
                  "INHERIT", "rolinherit",
                  "LOGIN", "rolcanlogin",
                  "REPLICATION", "rolreplication",
                  "BYPASSRLS", "rolbypassrls")));

  record Spec(
      @Arg(doc = "The user.", example = "app", aliases = "user") String name,
      @Arg(
              doc = "The password, or its hash as PostgreSQL stores it.",
              example = "${app_db_password}")
          Optional<Secret> password,
      @Arg(
              doc = "What the user may do, in words of CREATE ROLE.",
              example = "[CREATEDB, NOSUPERUSER]")
          List<String> roleAttrFlags,
      @Arg(doc = "Whether the user exists.", example = "absent", defaultValue = "present")
          Presence state,
      @Arg(doc = "The greatest number of connections; -1 means any.", example = "20")
          Optional<Integer> connLimit,
      @Arg(
              doc =
                  "Accepted for Ansible compatibility; ignored: passwords are always stored as hashes.")
          boolean encrypted,
      @Arg(
              doc = "The database to connect to.",
              example = "template1",
              defaultValue = "postgres",
              aliases = "db")
          String loginDb,
      PostgresLogin login) {

    Spec {
      roleAttrFlags =
          roleAttrFlags.stream().map(flag -> flag.strip().toUpperCase(Locale.ROOT)).toList();
      for (String flag : roleAttrFlags) {
        if (!FLAGS.containsKey(flag.replaceFirst("^NO(?!$)", "")) && !FLAGS.containsKey(flag)) {
          throw new IllegalArgumentException(
              "must have flags such as CREATEDB or NOCREATEDB, but was given \"" + flag + "\"");
        }
      }
    }
  }

  /**
   * A user that exists.
   *
   * @param flags the flags that are set
   * @param hasPassword whether the password is the wanted one, if any
   */
  record DatabaseRole(SortedSet<String> flags, int limit, boolean hasPassword) {}

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("postgresql_user", Spec.class, "Manages users (roles) of PostgreSQL.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE.with(
        ResourceUse.of(Resource.of("PostgreSQL role", spec.name()), spec.state())
            .with("password", spec.password())
            .with("role_attr_flags", spec.roleAttrFlags())
            .with("conn_limit", spec.connLimit()));
  }

  @Override
  public Probe<Optional<DatabaseRole>> probe(Spec spec) {
    // Only a superuser may read the hashes of passwords.
    String table = spec.password().isPresent() ? "pg_authid" : "pg_roles";
    String sql =
        "SELECT %s, rolconnlimit, coalesce(rolpassword, '') FROM %s WHERE rolname = %s"
            .formatted(String.join(", ", FLAGS.values()), table, literal(spec.name()));
    return Probe.output(spec.login().psql(spec.loginDb(), sql)).map(row -> parse(spec, row));
  }

  static Optional<DatabaseRole> parse(Spec spec, String row) {
    String[] fields = row.split("\\|", FLAGS.size() + 2);
    if (fields.length < FLAGS.size() + 2) {
      return Optional.empty();
    }
    SortedSet<String> flags = new TreeSet<>();
    int column = 0;
    for (String flag : FLAGS.keySet()) {
      if (fields[column++].equals("t")) {
        flags.add(flag);
      }
    }
    String stored = fields[column + 1];
    boolean same =
        spec.password()
            .map(password -> PostgresPassword.matches(password.reveal(), spec.name(), stored))
            .orElse(true);
    return Optional.of(new DatabaseRole(flags, Integer.parseInt(fields[column]), same));
  }

  @Override
  public Plan<Optional<DatabaseRole>> plan(Spec spec, Optional<DatabaseRole> found) {
    String role = quoted(spec.name());
    if (spec.state() == Presence.ABSENT) {
      return found.isEmpty()
          ? Plan.inSync()
          : Plan.of(
              List.of(Change.of("user", "present", "absent", run(spec, "DROP ROLE " + role))),
              Optional.empty());
    }
    SortedSet<String> flags =
        new TreeSet<>(found.map(DatabaseRole::flags).orElse(Collections.emptySortedSet()));
    if (found.isEmpty()) {
      flags.addAll(List.of("INHERIT", "LOGIN"));
    }
    for (String flag : spec.roleAttrFlags()) {
      if (FLAGS.containsKey(flag)) {
        flags.add(flag);
      } else {
        flags.remove(flag.substring(2));
      }
    }
    int limit = spec.connLimit().orElse(found.map(DatabaseRole::limit).orElse(-1));
    Optional<DatabaseRole> wanted = Optional.of(new DatabaseRole(flags, limit, true));
    List<Change> changes = new ArrayList<>();
    if (found.isEmpty()) {
      changes.add(Change.of("user", "absent", "present"));
    } else {
      DatabaseRole now = found.get();
      Change.addDifference(
          changes, "flags", String.join(" ", now.flags()), String.join(" ", flags));
      Change.addDifference(changes, "connection limit", now.limit(), limit);
      if (!now.hasPassword()) {
        changes.add(Change.of("password", "another one", "set"));
      }
    }
    if (changes.isEmpty()) {
      return Plan.inSync();
    }
    StringBuilder sql = new StringBuilder(found.isEmpty() ? "CREATE ROLE " : "ALTER ROLE ");
    sql.append(role).append(" WITH");
    FLAGS.keySet().forEach(flag -> appendFlag(sql, flag, flags.contains(flag), found));
    sql.append(" CONNECTION LIMIT ").append(limit);
    if (found.filter(DatabaseRole::hasPassword).isEmpty()) {
      spec.password()
          .ifPresent(password -> sql.append(" PASSWORD ").append(literal(password.reveal())));
    }
    return Plan.of(Change.withSteps(changes, List.of(run(spec, sql.toString()))), wanted);
  }

  /** Flags that stay are left out: only a superuser may name some of them. */
  private static void appendFlag(
      StringBuilder sql, String flag, boolean wanted, Optional<DatabaseRole> found) {
    boolean now = found.map(role -> role.flags().contains(flag)).orElse(flag.equals("INHERIT"));
    if (wanted != now) {
      sql.append(wanted ? " " : " NO").append(flag);
    }
  }

  private static Step run(Spec spec, String statement) {
    return new Step.Run(spec.login().psql(spec.loginDb(), statement));
  }
}
