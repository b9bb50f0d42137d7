package dev.plumb.builtin.database;

import static dev.plumb.builtin.database.PostgresLogin.literal;
import static dev.plumb.builtin.database.PostgresLogin.quoted;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.effect.HostEffect;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.NewThing;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.module.internal.StoresData;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Manages users (roles) of PostgreSQL. */
public final class PostgresqlUserModule
    implements TaskModule<PostgresqlUserModule.Spec, Optional<PostgresqlUserModule.DatabaseRole>>,
        StoresData {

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

  /** The flags that a new user lacks. */
  private static final String POWERS = "SUPERUSER|CREATEROLE|CREATEDB|REPLICATION|BYPASSRLS";

  private static final String IN_USE = "objects";

  /** Among the differing settings if the server hides the hash of the password. */
  private static final String HIDDEN = "hidden password";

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
      PostgresLogin login,
      @Arg(doc = "The role to work as after the connection.", example = "owner")
          Optional<String> sessionRole,
      @Arg(
              doc = "Its comment; an empty one removes it. Left unchanged by default.",
              example = "The shop")
          Optional<String> comment,
      @Arg(
              doc =
                  "The time at which the password expires, or infinity. Left unchanged by default.",
              example = "'2030-01-01'")
          Optional<String> expires,
      @Arg(doc = "Whether only a new user gets the password. The task then needs no superuser.")
          boolean noPasswordChanges,
      @Arg(
              doc =
                  "With state absent: whether a user that still has objects or privileges is an error; else it stays. Default: true.",
              example = "false",
              aliases = "fail_on_role")
          Optional<Boolean> failOnUser,
      @Arg(doc = "Parameters for the user's sessions.", example = "{work_mem: 16MB}")
          Map<String, String> configuration,
      @Arg(doc = "Whether other parameters are reset.") boolean resetUnspecifiedConfiguration,
      @Arg(
              doc =
                  "Whether each value is one string; false allows the list of search_path. Default: true.",
              example = "false")
          Optional<Boolean> quoteConfigurationValues,
      @Arg(
              doc =
                  "Privileges to grant on login_db and its tables, separated by slashes. Others are kept; postgresql_privs has all kinds.",
              example = "CONNECT/orders:SELECT,INSERT")
          Optional<String> priv)
      implements StatesEffects {

    Spec {
      login.checkInput(name, password, expires, roleAttrFlags, comment, sessionRole);
      priv.ifPresent(PostgresUserPrivileges::parse);
      expires = expires.filter(time -> !time.isEmpty());
      if (configuration.keySet().stream().anyMatch(parameter -> !parameter.matches("[\\w.]+"))) {
        throw new IllegalArgumentException("must have names of parameters in \"configuration\"");
      }
      roleAttrFlags =
          roleAttrFlags.stream()
              .flatMap(flags -> Stream.of(flags.split("[,\\s]+")))
              .filter(flag -> !flag.isEmpty())
              .map(flag -> flag.toUpperCase(Locale.ROOT))
              .toList();
      for (String flag : roleAttrFlags) {
        if (!FLAGS.containsKey(flag.replaceFirst("^NO(?!$)", "")) && !FLAGS.containsKey(flag)) {
          throw new IllegalArgumentException(
              "must have flags such as CREATEDB or NOCREATEDB, but was given \"" + flag + "\"");
        }
      }
    }

    Command psql(String statements) {
      Command psql = login.psql(loginDb, PostgresLogin.setRole(sessionRole) + statements);
      return password.map(own -> login.setting(name, own, psql)).orElse(psql);
    }

    List<PostgresUserPrivileges> privileges() {
      return PostgresUserPrivileges.parse(priv.orElse(""));
    }

    private Stream<ResourceUse> grants() {
      boolean exists = state == Presence.PRESENT;
      return Stream.concat(
          privileges().stream().flatMap(some -> some.uses(loginDb, name, exists)),
          roleAttrFlags.stream()
              .filter(flag -> flag.matches("(NO)?(" + POWERS + ")"))
              .map(flag ->
                  PostgresGrants.use(
                      flag.replaceFirst("^NO", ""), name, exists && !flag.startsWith("NO"))));
    }

    List<PostgresSetting> settings() {
      String object = "ROLE " + quoted(name);
      if (state == Presence.ABSENT) {
        return failOnUser.orElse(true)
            ? List.of()
            : List.of(
                new PostgresSetting(
                    IN_USE,
                    "",
                    "NOT EXISTS (SELECT FROM pg_shdepend WHERE refobjid = pg_roles.oid)",
                    ""));
      }
      List<PostgresSetting> settings = new ArrayList<>();
      comment.ifPresent(text ->
          settings.add(
              PostgresSetting.comment(text, object, "shobj_description(oid, 'pg_authid')")));
      expires.ifPresent(time ->
          settings.add(
              new PostgresSetting(
                  "expires",
                  time,
                  "rolvaliduntil = %s::timestamptz".formatted(literal(time)),
                  "ALTER %s VALID UNTIL %s".formatted(object, literal(time)))));
      if (!configuration.isEmpty() || resetUnspecifiedConfiguration) {
        settings.add(parameters(object));
      }
      privileges().forEach(some -> settings.add(some.setting(loginDb, name)));
      return settings;
    }

    /** The server stores names in its own case, and lists with its own quotes and spaces. */
    private PostgresSetting parameters(String object) {
      List<String> statements =
          new ArrayList<>(
              resetUnspecifiedConfiguration
                  ? List.of("ALTER " + object + " RESET ALL")
                  : List.of());
      List<String> entries = new ArrayList<>();
      new TreeMap<>(configuration)
          .forEach((parameter, value) -> {
            Stream<String> items =
                quoteConfigurationValues.orElse(true)
                    ? Stream.of(value)
                    : Stream.of(value.split(","))
                        .map(item -> item.strip().replaceAll("^['\"]|['\"]$", ""));
            statements.add(
                "ALTER %s SET %s TO %s"
                    .formatted(
                        object,
                        parameter,
                        items.map(PostgresLogin::literal).collect(Collectors.joining(", "))));
            entries.add(
                literal(parameter.toLowerCase(Locale.ROOT) + "=" + value.replaceAll("[\"' ]", "")));
          });
      String stored =
          "ARRAY(SELECT lower(split_part(c, '=', 1)) || translate(substr(c, strpos(c, '=')), '\"'' ', '') FROM unnest(rolconfig) c)";
      String desired = "ARRAY[%s]::text[]".formatted(String.join(", ", entries));
      return new PostgresSetting(
          "configuration",
          String.join(", ", new TreeSet<>(configuration.keySet())),
          stored
              + " @> "
              + desired
              + (resetUnspecifiedConfiguration ? " AND " + stored + " <@ " + desired : ""),
          String.join(";\n", statements));
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      if (state == Presence.ABSENT) {
        effects.add(HostEffect.Kind.REMOVE, "database role " + name);
        return;
      }
      boolean logsIn = roleAttrFlags.stream().noneMatch("NOLOGIN"::equalsIgnoreCase);
      if (logsIn && (effects.has("user") || (password.isPresent() && effects.has("password")))) {
        effects.gives(name, "a database login");
      }
      for (String written : roleAttrFlags) {
        String flag = written.strip().toUpperCase(Locale.ROOT);
        if (flag.matches(POWERS)
            && effects.has(change ->
                change.property().matches("user|flags")
                    && !List.of(change.before().split(" ")).contains(flag))) {
          effects.gives(name, flag);
        }
      }
      for (PostgresUserPrivileges some : privileges()) {
        String object = some.table().orElse(loginDb);
        if (effects.has("user", "privileges on " + object)) {
          effects.gives(name, String.join(", ", some.names()) + " on " + object);
        }
      }
    }
  }

  /**
   * A user that exists.
   *
   * @param flags the flags that are set
   * @param hasPassword whether the password is the wanted one, if any
   * @param differing the names of the settings that it lacks
   */
  record DatabaseRole(
      SortedSet<String> flags, int limit, boolean hasPassword, Set<String> differing) {

    DatabaseRole(SortedSet<String> flags, int limit, boolean hasPassword) {
      this(flags, limit, hasPassword, Set.of());
    }
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("postgresql_user", Spec.class, "Manages users (roles) of PostgreSQL.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(
            ResourceUse.of(Resource.of("PostgreSQL role", spec.name()), spec.state())
                .with("password", spec.password())
                .with("role_attr_flags", spec.roleAttrFlags())
                .with("conn_limit", spec.connLimit()))
        .with(spec.grants());
  }

  @Override
  public Probe<Optional<DatabaseRole>> probe(Spec spec) {
    // Only a superuser may read the hashes of passwords.
    String table =
        spec.password().isPresent() && !spec.noPasswordChanges() && spec.state() == Presence.PRESENT
            ? "CASE WHEN has_table_privilege('pg_authid', 'SELECT') THEN 'pg_authid' ELSE 'pg_roles' END"
            : "'pg_roles'";
    String sql =
        "SELECT %s AS roles \\gset\nSELECT %s, rolconnlimit, coalesce(rolpassword, '') FROM :roles WHERE rolname = %s"
            .formatted(table, String.join(", ", FLAGS.values()), literal(spec.name()));
    return Probe.output(spec.psql(sql))
        .and(
            PostgresSetting.differing(
                spec.settings(),
                "FROM pg_roles WHERE rolname = " + literal(spec.name()),
                spec::psql),
            (row, differing) ->
                parse(spec, row)
                    .map(role ->
                        new DatabaseRole(
                            role.flags(),
                            role.limit(),
                            role.hasPassword(),
                            row.endsWith("|********") ? with(differing, HIDDEN) : differing)));
  }

  private static Set<String> with(Set<String> names, String name) {
    return Stream.concat(names.stream(), Stream.of(name)).collect(Collectors.toSet());
  }

  @Override
  public Plan<Optional<DatabaseRole>> recheck(Spec spec, Optional<DatabaseRole> after) {
    return plan(
        spec,
        after.map(role ->
            new DatabaseRole(
                role.flags(),
                role.limit(),
                role.hasPassword() || role.differing().contains(HIDDEN),
                role.differing())));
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
            .filter(_ -> !spec.noPasswordChanges())
            // An empty password removes the password.
            .map(password ->
                password.reveal().isEmpty()
                    ? stored.isEmpty()
                    : PostgresPassword.matches(password.reveal(), spec.name(), stored))
            .orElse(true);
    return Optional.of(new DatabaseRole(flags, Integer.parseInt(fields[column]), same));
  }

  @Override
  public Plan<Optional<DatabaseRole>> plan(Spec spec, Optional<DatabaseRole> found) {
    String role = quoted(spec.name());
    if (spec.state() == Presence.ABSENT) {
      return found.filter(user -> !user.differing().contains(IN_USE)).isEmpty()
          ? Plan.inSync()
          : Plan.of(
              List.of(Change.of("user", "present", "absent", run(spec, drop(spec)))),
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
      changes.add(
          new NewThing()
              .with("flags", flags)
              .withPassword(spec.password().filter(given -> !given.reveal().isEmpty()).isPresent())
              .describe(Change.of("user", "absent", "present")));
    } else {
      DatabaseRole now = found.get();
      Change.addDifference(
          changes, "flags", String.join(" ", now.flags()), String.join(" ", flags));
      Change.addDifference(changes, "connection limit", now.limit(), limit);
      if (!now.hasPassword()) {
        changes.add(Change.of("password", "another one", "set"));
      }
    }
    List<PostgresSetting> due =
        spec.settings().stream()
            .filter(
                setting -> found.map(now -> now.differing().contains(setting.name())).orElse(true))
            .toList();
    due.forEach(setting -> changes.add(setting.change()));
    if (changes.isEmpty()) {
      return Plan.inSync();
    }
    StringBuilder sql = new StringBuilder(found.isEmpty() ? "CREATE ROLE " : "ALTER ROLE ");
    sql.append(role).append(" WITH");
    FLAGS.keySet().forEach(flag -> appendFlag(sql, flag, flags.contains(flag), found));
    // A user can change its own password, but not name its limit.
    if (found.filter(now -> now.limit() == limit).isEmpty()) {
      sql.append(" CONNECTION LIMIT ").append(limit);
    }
    if (found.filter(DatabaseRole::hasPassword).isEmpty()) {
      spec.password()
          .ifPresent(password -> sql.append(" PASSWORD ").append(literal(password.reveal())));
    }
    List<String> all = new ArrayList<>(due.stream().map(PostgresSetting::statement).toList());
    if (changes.size() > due.size()) {
      all.addFirst(sql.toString());
    }
    String statements =
        due.isEmpty() ? sql.toString() : "BEGIN;\n" + String.join(";\n", all) + ";\nCOMMIT";
    return Plan.of(Change.withSteps(changes, List.of(run(spec, statements))), wanted);
  }

  private static String drop(Spec spec) {
    String drop = "DROP ROLE " + quoted(spec.name());
    return spec.privileges().isEmpty()
        ? drop
        : spec.privileges().stream()
            .map(some -> some.revocation(spec.loginDb(), spec.name()) + ";\n")
            .collect(Collectors.joining("", "BEGIN;\n", drop + ";\nCOMMIT"));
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
    return new Step.Run(spec.psql(statement));
  }

  @Override
  public Map<String, Value> result(Spec spec, Optional<DatabaseRole> found, List<Exec> ran) {
    return result(spec, found, found, ran);
  }

  @Override
  public Map<String, Value> result(
      Spec spec, Optional<DatabaseRole> before, Optional<DatabaseRole> after, List<Exec> ran) {
    return Value.object(
            "user", spec.name(), "queries", PostgresSetting.statementsOf(plan(spec, before)))
        .map();
  }
}
