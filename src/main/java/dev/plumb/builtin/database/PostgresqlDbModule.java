package dev.plumb.builtin.database;

import static dev.plumb.builtin.database.PostgresLogin.literal;
import static dev.plumb.builtin.database.PostgresLogin.quoted;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.effect.HostEffect;
import dev.plumb.host.text.QuotedWords;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.PathUse;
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
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Manages databases of PostgreSQL. */
public final class PostgresqlDbModule
    implements TaskModule<PostgresqlDbModule.Spec, PostgresqlDbModule.Found>, StoresData {

  /** What happens to a database. */
  enum State {
    PRESENT,
    ABSENT,
    DUMP,
    RESTORE,
    RENAME
  }

  record Spec(
      @Arg(doc = "The database.", example = "app", aliases = "db") String name,
      @Arg(
              doc =
                  "Whether it exists. dump writes it to \"target\" and restore reads that file; both are always a change. rename gives it the name \"target\".",
              example = "absent",
              defaultValue = "present")
          State state,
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
      @Arg(
              doc = "The database to connect to.",
              example = "template1",
              defaultValue = "postgres",
              aliases = "maintenance_db")
          String loginDb,
      PostgresLogin login,
      @Arg(doc = "The role to work as after the connection.", example = "owner")
          Optional<String> sessionRole,
      @Arg(
              doc = "Its comment; an empty one removes it. Left unchanged by default.",
              example = "The shop")
          Optional<String> comment,
      @Arg(doc = "Its tablespace.", example = "fast") Optional<String> tablespace,
      @Arg(doc = "libc or icu; only for a new one.", example = "icu")
          Optional<String> localeProvider,
      @Arg(doc = "Its ICU locale; only for a new one.", example = "de-DE")
          Optional<String> icuLocale,
      @Arg(doc = "With state absent: whether to end the sessions that use it. Needs PostgreSQL 13.")
          boolean force,
      @Arg(
              doc =
                  "The new name, or the file on the host: SQL, compressed if its name ends in .gz, .bz2, .xz or .zst; or an archive of pg_dump, with .tar or .pgc. Only its owner can read a new one.",
              example = "/var/backups/app.sql.gz",
              from = Arg.Source.HOST_PATH)
          Optional<String> target,
      @Arg(doc = "Further options of pg_dump, pg_restore or psql.", example = "--no-owner")
          Optional<String> targetOpts,
      @Arg(doc = "Further options of pg_dump.", example = "--exclude-table=log")
          Optional<String> dumpExtraArgs)
      implements StatesEffects {

    Spec {
      login.checkInput(name, owner, encoding, template, tablespace, sessionRole, comment);
      owner = given(owner);
      encoding = given(encoding);
      lcCollate = given(lcCollate);
      lcCtype = given(lcCtype);
      template = given(template);
      tablespace = given(tablespace);
      localeProvider = given(localeProvider);
      icuLocale = given(icuLocale);
      target = given(target);
      if ((state == State.RENAME && target.isEmpty())
          || ((state == State.DUMP || state == State.RESTORE)
              && target.filter(path -> path.startsWith("/") && !path.endsWith(".dir")).isEmpty())) {
        throw new IllegalArgumentException(
            "must have a \"target\": the new name for the state rename, and the absolute path of a file for dump and restore");
      }
    }

    private static Optional<String> given(Optional<String> text) {
      return text.filter(value -> !value.isEmpty());
    }

    Optional<RemotePath> file() {
      return target.filter(_ -> state == State.DUMP || state == State.RESTORE).map(RemotePath::of);
    }

    Command psql(String statements) {
      return login.psql(loginDb, PostgresLogin.setRole(sessionRole) + statements);
    }

    /**
     * Returns the settings that no statement changes. Their columns differ between versions of
     * PostgreSQL.
     */
    List<PostgresSetting> locale() {
      return Stream.concat(
              localeProvider.stream()
                  .map(provider ->
                      new PostgresSetting(
                          "locale_provider",
                          provider,
                          "coalesce(to_jsonb(pg_database) ->> 'datlocprovider', 'c') = "
                              + literal(
                                  provider.equalsIgnoreCase("libc")
                                      ? "c"
                                      : provider.substring(0, 1).toLowerCase(Locale.ROOT)),
                          "")),
              icuLocale.stream()
                  .map(locale ->
                      new PostgresSetting(
                          "icu_locale",
                          locale,
                          "lower(translate(coalesce(to_jsonb(pg_database) ->> 'daticulocale', to_jsonb(pg_database) ->> 'datlocale'), '_', '-')) = "
                              + literal(locale.toLowerCase(Locale.ROOT).replace('_', '-')),
                          "")))
          .toList();
    }

    List<PostgresSetting> settings() {
      String object = "DATABASE " + quoted(name);
      return Stream.concat(
              comment.stream()
                  .map(text ->
                      PostgresSetting.comment(
                          text, object, "shobj_description(oid, 'pg_database')")),
              tablespace.stream()
                  .map(space ->
                      new PostgresSetting(
                          "tablespace",
                          space,
                          "dattablespace = (SELECT t.oid FROM pg_tablespace t WHERE spcname = %s)"
                              .formatted(literal(space)),
                          "ALTER %s SET TABLESPACE %s".formatted(object, quoted(space)))))
          .toList();
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.removesIf(state == State.ABSENT, "database " + name);
      effects.addIf(
          state == State.RESTORE, HostEffect.Kind.REPLACE, "the content of database " + name);
      effects.removesIf(state == State.RENAME, "the name of database " + name);
      if (state == State.PRESENT && effects.has("database", "owner")) {
        owner.ifPresent(role -> effects.gives(role, "the database " + name));
      }
    }
  }

  /**
   * A database that exists.
   *
   * @param differing the names of the settings that it lacks
   */
  record Database(
      String owner,
      String encoding,
      String collate,
      String ctype,
      int limit,
      Set<String> differing) {

    Database(String owner, String encoding, String collate, String ctype, int limit) {
      this(owner, encoding, collate, ctype, limit, Set.of());
    }
  }

  /**
   * What the server has.
   *
   * @param hasTarget for the state rename: whether the new name exists
   */
  record Found(Optional<Database> database, boolean hasTarget) {}

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("postgresql_db", Spec.class, "Manages databases of PostgreSQL.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    Resource database = Resource.of("PostgreSQL database", spec.name());
    if (spec.state() == State.DUMP) {
      return Footprint.NONE.needs(database).with(PathUse.Access.AFFECTS, spec.file().stream());
    }
    if (spec.state() == State.RESTORE) {
      return Footprint.NONE
          .with(ResourceUse.of(ResourceUse.Access.AFFECTS, database))
          .with(PathUse.Access.READS, spec.file().stream());
    }
    if (spec.state() == State.RENAME) {
      return Footprint.NONE
          .with(ResourceUse.of(database, false))
          .with(
              ResourceUse.of(
                  Resource.of("PostgreSQL database", spec.target().orElseThrow()), true));
    }
    return Footprint.NONE.with(
        ResourceUse.of(database, spec.state() == State.PRESENT)
            .with("owner", spec.owner())
            .with("conn_limit", spec.connLimit()));
  }

  @Override
  public Probe<Found> probe(Spec spec) {
    String row = "FROM pg_database WHERE datname = " + literal(spec.name());
    // The server knows the other names of an encoding, such as UNICODE.
    String encoding =
        spec.encoding()
            .map(name ->
                "CASE encoding WHEN pg_char_to_encoding(%1$s) THEN %1$s ELSE pg_encoding_to_char(encoding) END"
                    .formatted(literal(name)))
            .orElse("pg_encoding_to_char(encoding)");
    return Probe.combine(
        Probe.output(
            spec.psql(
                "SELECT pg_get_userbyid(datdba), %s, datcollate, datctype, datconnlimit %s"
                    .formatted(encoding, row))),
        PostgresSetting.differing(
            Stream.concat(spec.settings().stream(), spec.locale().stream()).toList(),
            row,
            spec::psql),
        spec.state() == State.RENAME
            ? Probe.output(
                spec.psql(
                    "SELECT 1 FROM pg_database WHERE datname = "
                        + literal(spec.target().orElseThrow())))
            : Probe.constant(""),
        (fields, differing, target) -> new Found(parse(fields, differing), !target.isEmpty()));
  }

  private static Optional<Database> parse(String row, Set<String> differing) {
    String[] fields = row.split("\\|", -1);
    return fields.length == 5
        ? Optional.of(
            new Database(
                fields[0], fields[1], fields[2], fields[3], Integer.parseInt(fields[4]), differing))
        : Optional.empty();
  }

  @Override
  public Plan<Found> plan(Spec spec, Found found) {
    return switch (spec.state()) {
      case PRESENT, ABSENT ->
          converge(spec, found.database()).map(database -> new Found(database, false));
      case RENAME -> rename(spec, found);
      case DUMP, RESTORE ->
          found.database().isEmpty()
              ? noDatabase(spec)
              : new Plan.Action<>(
                  List.of(
                      Change.of(
                          spec.state() == State.DUMP ? "dump" : "content",
                          "as it is",
                          spec.state() == State.DUMP ? "written" : "restored",
                          transfer(spec))),
                  Plan.CheckVerdict.CHANGES);
    };
  }

  private static Plan<Found> noDatabase(Spec spec) {
    return Plan.blocked(
        "No such database", "The server has no database %s.".formatted(spec.name()));
  }

  private static Plan<Found> rename(Spec spec, Found found) {
    String target = spec.target().orElseThrow();
    if (found.database().isEmpty() || target.equals(spec.name())) {
      return found.hasTarget() ? Plan.inSync() : noDatabase(spec);
    }
    return found.hasTarget()
        ? Plan.blocked(
            "Database exists",
            "The server has both %s and %s. Remove one of them.".formatted(spec.name(), target))
        : Plan.of(
            List.of(
                Change.of(
                    "name",
                    spec.name(),
                    target,
                    run(
                        spec,
                        "ALTER DATABASE %s RENAME TO %s"
                            .formatted(quoted(spec.name()), quoted(target))))),
            new Found(Optional.empty(), true));
  }

  private static Step transfer(Spec spec) {
    RemotePath file = spec.file().orElseThrow();
    String format =
        file.name().endsWith(".tar") ? "tar" : file.name().endsWith(".pgc") ? "custom" : "plain";
    boolean dumps = spec.state() == State.DUMP;
    List<String> words =
        new ArrayList<>(
            dumps
                ? List.of("pg_dump", "--format=" + format)
                : format.equals("plain")
                    ? List.of("psql", "-X", "-q", "-v", "ON_ERROR_STOP=1")
                    : List.of("pg_restore"));
    spec.sessionRole()
        .filter(role -> !role.isEmpty())
        .ifPresent(role ->
            words.addAll(
                words.getFirst().equals("psql")
                    ? List.of("-c", "SET ROLE " + quoted(role), "-f", "-")
                    : List.of("--role=" + role)));
    Stream.concat(spec.targetOpts().stream(), spec.dumpExtraArgs().filter(_ -> dumps).stream())
        .map(QuotedWords::split)
        .forEach(words::addAll);
    Command program = spec.login().client(spec.name(), words.toArray(String[]::new));
    return new Step.Run(dumps ? DumpFile.write(file, program) : DumpFile.read(file, program));
  }

  private static Plan<Optional<Database>> converge(Spec spec, Optional<Database> found) {
    if (spec.state() == State.ABSENT) {
      return found.isEmpty()
          ? Plan.inSync()
          : Plan.of(
              List.of(
                  Change.of(
                      "database",
                      "present",
                      "absent",
                      run(
                          spec,
                          "DROP DATABASE "
                              + quoted(spec.name())
                              + (spec.force() ? " WITH (FORCE)" : "")))),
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
          List.of(
              new NewThing()
                  .with("owner", spec.owner())
                  .with("encoding", spec.encoding())
                  .describe(Change.of("database", "absent", "present", run(spec, create(spec))))),
          Optional.of(made));
    }
    Database now = found.get();
    if (differs(spec.encoding().map(PostgresqlDbModule::plain), plain(now.encoding()))
        || differs(spec.lcCollate().map(PostgresqlDbModule::plain), plain(now.collate()))
        || differs(spec.lcCtype().map(PostgresqlDbModule::plain), plain(now.ctype()))) {
      return Plan.failed(
          "Database has another encoding",
          "The database %s has the encoding %s with collation %s and character classes %s, which cannot be changed. Dump it, drop it and create it again."
              .formatted(spec.name(), now.encoding(), now.collate(), now.ctype()));
    }
    for (PostgresSetting setting : spec.locale()) {
      if (now.differing().contains(setting.name())) {
        return Plan.failed(
            "Database has another locale",
            "The database %s does not have the %s %s, which cannot be changed. Dump it, drop it and create it again."
                .formatted(spec.name(), setting.name(), setting.desired()));
      }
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
    spec.settings().stream()
        .filter(setting -> now.differing().contains(setting.name()))
        .forEach(setting -> changes.add(setting.change(run(spec, setting.statement()))));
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

  /** PostgreSQL reads UTF-8, utf8 and UTF8 as the same, also in a locale. */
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
    spec.localeProvider().ifPresent(to -> sql.append(" LOCALE_PROVIDER ").append(literal(to)));
    spec.icuLocale().ifPresent(to -> sql.append(" ICU_LOCALE ").append(literal(to)));
    spec.settings().forEach(setting -> sql.append(";\n").append(setting.statement()));
    return sql.toString();
  }

  private static Step run(Spec spec, String statement) {
    return new Step.Run(spec.psql(statement));
  }

  @Override
  public Map<String, Value> result(Spec spec, Found found, List<Exec> ran) {
    return result(spec, found, found, ran);
  }

  @Override
  public Map<String, Value> result(Spec spec, Found before, Found after, List<Exec> ran) {
    return Value.object(
            "db",
            spec.name(),
            "executed_commands",
            PostgresSetting.statementsOf(plan(spec, before)))
        .map();
  }
}
