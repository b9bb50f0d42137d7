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
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.module.internal.StoresData;
import dev.plumb.module.internal.UnnamedLoss;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Grants privileges of PostgreSQL, or revokes them. */
public final class PostgresqlPrivsModule
    implements TaskModule<PostgresqlPrivsModule.Spec, PostgresqlPrivsModule.Trial>,
        UnnamedLoss.Finder<PostgresqlPrivsModule.Spec, PostgresqlPrivsModule.Trial>,
        StoresData {

  private static final String ALL_IN_SCHEMA = "ALL_IN_SCHEMA";

  /** The kinds of objects. */
  enum Type {
    TABLE,
    SEQUENCE,
    FUNCTION,
    PROCEDURE,
    DATABASE,
    SCHEMA,
    LANGUAGE,
    TABLESPACE,
    TYPE,
    FOREIGN_DATA_WRAPPER,
    FOREIGN_SERVER,
    GROUP,
    DEFAULT_PRIVS,
    PARAMETER;

    String sql() {
      return name().replace('_', ' ');
    }

    boolean isInSchema() {
      return this == TABLE
          || this == SEQUENCE
          || this == FUNCTION
          || this == PROCEDURE
          || this == TYPE;
    }
  }

  record Spec(
      @Arg(
              doc = "The database to connect to.",
              example = "app",
              aliases = {"db", "login_db"})
          String database,
      @Arg(
              doc = "The roles, or PUBLIC, CURRENT_USER, CURRENT_ROLE or SESSION_USER.",
              example = "[app, reports]",
              aliases = "role")
          List<String> roles,
      @Arg(
              doc = "The privileges, separated by commas. Not for the type group.",
              example = "SELECT,INSERT",
              aliases = "priv")
          List<String> privs,
      @Arg(doc = "The kind of the objects.", example = "schema", defaultValue = "table") Type type,
      @Arg(
              doc =
                  "The objects, separated by commas, or ALL_IN_SCHEMA. For the type group: the"
                      + " roles that become available. For default_privs: TABLES, SEQUENCES,"
                      + " FUNCTIONS, TYPES or SCHEMAS. Default: the database.",
              example = "[orders, customers]",
              aliases = "obj")
          List<String> objs,
      @Arg(
              doc =
                  "The schema of the objects. Default: public. For default_privs, not-specified means all.",
              example = "sales")
          Optional<String> schema,
      @Arg(doc = "For default_privs: the roles whose new objects it is about.", example = "[owner]")
          List<String> targetRoles,
      @Arg(
              doc = "Whether the roles may grant the privileges to others.",
              example = "true",
              aliases = "admin_option")
          Optional<Boolean> grantOption,
      @Arg(
              doc = "Whether the roles have the privileges.",
              example = "absent",
              defaultValue = "present")
          Presence state,
      @Arg(doc = "The role to work as after the connection.", example = "owner")
          Optional<String> sessionRole,
      @Arg(
              doc = "Whether a role that does not exist is an error; else it is omitted.",
              example = "false",
              defaultValue = "true")
          boolean failOnRole,
      PostgresLogin login)
      implements StatesEffects {

    Spec {
      login.checkInput(roles, targetRoles, sessionRole, schema);
      // A comma in parentheses separates columns.
      privs =
          privs.stream()
              .flatMap(text -> Stream.of(text.split(",(?![^()]*\\))")))
              .map(String::strip)
              .filter(name -> !name.isEmpty())
              .toList();
      schema = schema.filter(name -> !name.isEmpty());
      if (roles.isEmpty()) {
        throw new IllegalArgumentException("must have a role in \"roles\"");
      }
      if ((type == Type.GROUP) != privs.isEmpty()) {
        throw new IllegalArgumentException(
            "must have \"privs\", except for the type group, which has none");
      }
      if (privs.stream().anyMatch(name -> !name.matches("[A-Za-z_ ]+(\\([^;]*\\))?"))) {
        throw new IllegalArgumentException("must have privileges such as SELECT in \"privs\"");
      }
      if (objs.isEmpty() && type != Type.DATABASE) {
        throw new IllegalArgumentException("must have \"objs\"");
      }
    }

    /** The statements of a session. */
    String statements() {
      return PostgresLogin.setRole(sessionRole)
          + (failOnRole
              ? sql(roles)
              : roles.stream().map(this::sqlIfExists).collect(Collectors.joining(";\n")));
    }

    private String sqlIfExists(String role) {
      return isKeyword(role)
          ? sql(List.of(role))
          : "DO $plumb$ BEGIN IF EXISTS (SELECT FROM pg_roles WHERE rolname = %s) THEN\n%s;\nEND IF; END $plumb$"
              .formatted(literal(role), sql(List.of(role)));
    }

    private static boolean isKeyword(String role) {
      return role.matches("(?i)PUBLIC|CURRENT_ROLE|CURRENT_USER|SESSION_USER");
    }

    private static String names(List<String> roles) {
      return roles.stream()
          .map(name -> isKeyword(name) ? name.toUpperCase(Locale.ROOT) : quoted(name))
          .collect(Collectors.joining(", "));
    }

    /** Returns what is granted or revoked, for people. */
    String subject() {
      String what =
          switch (type) {
            case GROUP -> "membership in " + String.join(", ", objs);
            case DEFAULT_PRIVS -> String.join(", ", privs) + " on new " + String.join(", ", objs);
            default -> String.join(", ", privs) + " on " + objects().replace("\"", "");
          };
      return what + " for " + String.join(", ", roles);
    }

    private String objects() {
      List<String> names = objs.isEmpty() ? List.of(database) : objs;
      if (names.equals(List.of(ALL_IN_SCHEMA))) {
        return "ALL %sS IN SCHEMA %s".formatted(type.sql(), quoted(schema.orElse("public")));
      }
      String prefix =
          type.isInSchema() ? schema.map(name -> quoted(name) + ".").orElse("public.") : "";
      return type.sql()
          + " "
          + names.stream().map(name -> prefix + object(name)).collect(Collectors.joining(", "));
    }

    /**
     * A function has the types of its arguments behind its name; Ansible writes a colon for a
     * comma.
     */
    private static String object(String name) {
      int arguments = (name + "(").indexOf('(');
      return quoted(name.substring(0, arguments)) + name.substring(arguments).replace(':', ',');
    }

    private String defaults(String kind) {
      String in = schema.orElse("public");
      return "ALTER DEFAULT PRIVILEGES"
          + (targetRoles.isEmpty() ? "" : " FOR ROLE " + names(targetRoles))
          + (kind.equals("SCHEMAS") || in.equals("not-specified")
              ? ""
              : " IN SCHEMA " + quoted(in));
    }

    private Stream<String> defaultKinds() {
      return objs.stream()
          .map(kind -> kind.toUpperCase(Locale.ROOT))
          .flatMap(kind ->
              kind.equals("ALL_DEFAULT")
                  ? Stream.of("TABLES", "SEQUENCES", "FUNCTIONS", "TYPES")
                  : Stream.of(kind));
    }

    /** Of several kinds, each takes only its own privileges. */
    private Optional<String> revoked(String kind, String what) {
      if (defaultKinds().count() == 1 || what.startsWith("ALL")) {
        return Optional.of(what);
      }
      return Stream.of(what.split(", "))
          .filter(PostgresGrants.all(kind.replaceFirst("S$", ""))::contains)
          .reduce((first, next) -> first + ", " + next);
    }

    /** Returns nothing for defaults, of which no former one stays. */
    private Stream<String> grants() {
      return switch (type) {
        case DEFAULT_PRIVS -> Stream.empty();
        case GROUP -> objs.stream().map(group -> "membership in " + group);
        default ->
            (objs.isEmpty() ? List.of(database) : objs)
                .stream()
                    .flatMap(object ->
                        privs.stream()
                            .flatMap(word -> PostgresGrants.expanded(word, type.name()))
                            .map(privilege -> privilege + " on " + shown(object)));
      };
    }

    private String shown(String object) {
      String kind = type == Type.TABLE ? "" : type.sql().toLowerCase(Locale.ROOT) + " ";
      String prefix = type.isInSchema() ? schema.map(name -> name + ".").orElse("") : "";
      return type == Type.DATABASE
          ? object
          : kind + PostgresGrants.object(prefix + object, database);
    }

    /** The statements that grant or revoke. */
    private String sql(List<String> to) {
      boolean grants = state == Presence.PRESENT;
      String roles = (grants ? " TO " : " FROM ") + names(to);
      boolean only = grantOption.isPresent() && !grantOption.get() && grants;
      String option = grants && grantOption.orElse(false) ? " WITH GRANT OPTION" : "";
      if (type == Type.GROUP) {
        return (grants ? "GRANT " : "REVOKE ")
            + objs.stream().map(PostgresLogin::quoted).collect(Collectors.joining(", "))
            + roles
            + (option.isEmpty() ? "" : " WITH ADMIN OPTION")
            + (only ? ";\nREVOKE ADMIN OPTION FOR " + names(objs) + " FROM " + names(to) : "");
      }
      String what =
          privs.stream()
              .map(one -> one.toUpperCase(Locale.ROOT).replace("ALTER_SYSTEM", "ALTER SYSTEM"))
              .collect(Collectors.joining(", "));
      if (type == Type.DEFAULT_PRIVS) {
        // As in Ansible, a grant replaces the defaults of its roles.
        return defaultKinds()
            .flatMap(kind ->
                grants
                    ? Stream.of(
                        "%s REVOKE ALL ON %s FROM %s".formatted(defaults(kind), kind, names(to)),
                        "%s GRANT %s ON %s%s%s"
                            .formatted(defaults(kind), what, kind, roles, option))
                    : revoked(kind, what)
                        .map(some ->
                            "%s REVOKE %s ON %s%s".formatted(defaults(kind), some, kind, roles))
                        .stream())
            .collect(Collectors.joining(";\n"));
      }
      String statement =
          (grants ? "GRANT " : "REVOKE ") + what + " ON " + objects() + roles + option;
      return only
          ? statement
              + ";\nREVOKE GRANT OPTION FOR "
              + what
              + " ON "
              + objects()
              + " FROM "
              + names(to)
          : statement;
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.add(
          state == Presence.PRESENT ? HostEffect.Kind.GRANT : HostEffect.Kind.REMOVE, subject());
    }
  }

  /**
   * What the statements would do.
   *
   * @param lostDefaults the default privileges that they take away
   */
  record Trial(boolean changesNothing, List<String> lostDefaults) {
    static final Trial IN_SYNC = new Trial(true, List.of());

    /** Compares two rows, each with a digest and then the default privileges. */
    static Trial of(String before, String after) {
      List<String> kept = List.of(after.split("\\|"));
      return new Trial(
          before.equals(after),
          Stream.of(before.split("\\|"))
              .skip(1)
              .filter(entry -> !kept.contains(entry))
              .map(entry -> entry.substring(entry.lastIndexOf(' ') + 1))
              .distinct()
              .toList());
    }
  }

  private static final String DEFAULTS =
      "SELECT string_agg(concat_ws(' ', defaclrole, defaclnamespace, defaclobjtype, grantee, privilege_type), '|' ORDER BY defaclrole, defaclnamespace, defaclobjtype, grantee, privilege_type) FROM pg_default_acl, aclexplode(defaclacl)";

  /** All access control lists of the database and of the server, as one digest. */
  private static final String LISTS =
      "SELECT md5(string_agg(entry, ' ' ORDER BY entry)) FROM ("
          + Stream.of(
                  "pg_class relacl",
                  "pg_attribute attacl",
                  "pg_namespace nspacl",
                  "pg_database datacl",
                  "pg_proc proacl",
                  "pg_type typacl",
                  "pg_language lanacl",
                  "pg_tablespace spcacl",
                  "pg_foreign_data_wrapper fdwacl",
                  "pg_foreign_server srvacl")
              .map(column -> {
                String[] parts = column.split(" ");
                return "SELECT '%1$s ' || t.%3$s || ' ' || t.%2$s::text AS entry FROM %1$s t WHERE t.%2$s IS NOT NULL"
                    .formatted(
                        parts[0],
                        parts[1],
                        parts[0].equals("pg_attribute") ? "attrelid || '.' || attnum" : "oid");
              })
              .collect(Collectors.joining(" UNION ALL "))
          // A row of these gets a new oid when it is replaced.
          + " UNION ALL SELECT concat_ws(' ', 'default', defaclrole, defaclnamespace, defaclobjtype, unnest(defaclacl)) FROM pg_default_acl"
          + " UNION ALL SELECT 'member ' || roleid || ' ' || member || ' ' || admin_option FROM"
          + " pg_auth_members) lists";

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "postgresql_privs", Spec.class, "Grants privileges of PostgreSQL, or revokes them.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(
            ResourceUse.of(
                    Resource.of(
                        "PostgreSQL privilege",
                        List.of(spec.database(), spec.roles(), spec.type(), spec.objs())),
                    spec.state())
                .with("privs", spec.privs())
                .with("grant_option", spec.grantOption()))
        .with(
            spec.roles().stream()
                .flatMap(role ->
                    spec.grants()
                        .map(each ->
                            PostgresGrants.use(each, role, spec.state() == Presence.PRESENT))))
        .needs(Resource.of("PostgreSQL database", spec.database()));
  }

  @Override
  public Footprint footprint(Spec spec, Trial found) {
    Footprint all =
        footprint(spec)
            .with(
                spec.roles().stream()
                    .map(role ->
                        ResourceUse.of(
                            ResourceUse.Access.NEEDS, Resource.of("PostgreSQL role", role))));
    // An extension brings tables and functions.
    return spec.objs().contains(ALL_IN_SCHEMA)
        ? all.reads(Resource.all("PostgreSQL extension"))
        : all;
  }

  /** Tries the statements in a transaction that is taken back, and compares the lists. */
  @Override
  public Probe<Trial> probe(Spec spec) {
    // This catalog exists since PostgreSQL 15.
    String lists =
        spec.type() == Type.PARAMETER
            ? "SELECT md5(coalesce(string_agg(parname || paracl::text, ' ' ORDER BY parname), '')) FROM pg_parameter_acl"
            : spec.type() == Type.DEFAULT_PRIVS
                ? "SELECT (%s), (%s)".formatted(LISTS, DEFAULTS)
                : LISTS;
    String trial = String.join(";\n", "BEGIN", lists, spec.statements(), lists, "ROLLBACK");
    return Probe.output(spec.login().psql(spec.database(), trial))
        .flatMap(out -> {
          List<String> digests = out.lines().toList();
          return digests.size() == 2
              ? Reading.of(Trial.of(digests.getFirst(), digests.getLast()))
              : Reading.unreadable("psql printed something that plumb does not know: " + out);
        });
  }

  @Override
  public Plan<Trial> plan(Spec spec, Trial trial) {
    boolean grants = spec.state() == Presence.PRESENT;
    return trial.changesNothing()
        ? Plan.inSync()
        : Plan.of(
            List.of(
                Change.of(
                        "as declared",
                        "no",
                        "yes",
                        new Step.Run(spec.login().psql(spec.database(), spec.statements())))
                    .describedAs(
                        spec.subject(),
                        grants ? "not all granted" : "granted",
                        grants ? "granted" : "revoked")),
            Trial.IN_SYNC);
  }

  @Override
  public Optional<UnnamedLoss> unnamedLoss(Spec spec, Trial trial) {
    return Optional.of(trial.lostDefaults())
        .filter(lost -> !lost.isEmpty() && spec.state() == Presence.PRESENT)
        .map(lost ->
            new UnnamedLoss(
                List.of(),
                "%s would lose the default privileges %s. To keep them, add them to \"privs\". Otherwise revoke them first, with \"state: absent\"."
                    .formatted(String.join(", ", spec.roles()), String.join(", ", lost))));
  }

  @Override
  public Map<String, Value> result(Spec spec, Trial found, List<Exec> ran) {
    return result(spec, found, found, ran);
  }

  @Override
  public Map<String, Value> result(Spec spec, Trial before, Trial after, List<Exec> ran) {
    return Value.object("queries", PostgresSetting.statementsOf(plan(spec, before))).map();
  }
}
