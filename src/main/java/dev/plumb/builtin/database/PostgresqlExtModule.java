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
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.module.internal.StoresData;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Manages extensions of a PostgreSQL database. */
public final class PostgresqlExtModule
    implements TaskModule<PostgresqlExtModule.Spec, Optional<PostgresqlExtModule.Extension>>,
        StoresData {

  record Spec(
      @Arg(doc = "The extension.", example = "pgcrypto", aliases = "ext") String name,
      @Arg(doc = "The database.", example = "app", aliases = "login_db") String db,
      @Arg(doc = "Whether it is installed.", example = "absent", defaultValue = "present")
          Presence state,
      @Arg(doc = "The schema for its objects.", example = "extensions") Optional<String> schema,
      @Arg(
              doc = "Its version; latest is the newest that the server has. Default: any.",
              example = "latest")
          Optional<String> version,
      @Arg(doc = "Whether to also install what it needs, or remove what needs it.") boolean cascade,
      PostgresLogin login,
      @Arg(doc = "The role to work as after the connection.", example = "owner")
          Optional<String> sessionRole,
      @Arg(
              doc = "Its comment; an empty one removes it. Left unchanged by default.",
              example = "For the search")
          Optional<String> comment)
      implements StatesEffects {

    Spec {
      login.checkInput(name, schema, version, sessionRole, comment);
      schema = schema.filter(text -> !text.isEmpty());
      version = version.filter(text -> !text.isEmpty());
    }

    Command psql(String statements) {
      return login.psql(db, PostgresLogin.setRole(sessionRole) + statements);
    }

    List<PostgresSetting> settings() {
      return comment.stream()
          .map(text ->
              PostgresSetting.comment(
                  text, "EXTENSION " + quoted(name), "obj_description(oid, 'pg_extension')"))
          .toList();
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.removesIf(state == Presence.ABSENT, "extension " + name + " of database " + db);
    }
  }

  /**
   * An extension that is installed.
   *
   * @param newest the newest version that the server has
   * @param differing the names of the settings that it lacks
   */
  record Extension(String version, String schema, String newest, Set<String> differing) {}

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "postgresql_ext", Spec.class, "Manages extensions of a PostgreSQL database.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(
            ResourceUse.of(
                    Resource.of("PostgreSQL extension", spec.db() + "." + spec.name()),
                    spec.state())
                .with("version", spec.version()))
        .needs(Resource.of("PostgreSQL database", spec.db()));
  }

  @Override
  public Probe<Optional<Extension>> probe(Spec spec) {
    return Probe.output(
            spec.psql(
                "SELECT extversion, nspname, coalesce(default_version, extversion)"
                    + " FROM pg_extension e JOIN pg_namespace n ON n.oid = extnamespace"
                    + " LEFT JOIN pg_available_extensions a ON a.name = extname"
                    + " WHERE extname = "
                    + literal(spec.name())))
        .and(
            PostgresSetting.differing(
                spec.settings(),
                "FROM pg_extension WHERE extname = " + literal(spec.name()),
                spec::psql),
            (row, differing) -> {
              String[] fields = row.strip().split("\\|", -1);
              return fields.length == 3
                  ? Optional.of(new Extension(fields[0], fields[1], fields[2], differing))
                  : Optional.empty();
            });
  }

  @Override
  public Plan<Optional<Extension>> plan(Spec spec, Optional<Extension> found) {
    String name = quoted(spec.name());
    String cascade = spec.cascade() ? " CASCADE" : "";
    if (spec.state() == Presence.ABSENT) {
      return found.isEmpty()
          ? Plan.inSync()
          : Plan.of(
              List.of(
                  Change.of(
                      "extension",
                      found.get().version(),
                      "absent",
                      run(spec, "DROP EXTENSION " + name + cascade))),
              Optional.empty());
    }
    Optional<String> version = spec.version().filter(wanted -> !wanted.equals("latest"));
    if (found.isEmpty()) {
      String create =
          "CREATE EXTENSION "
              + name
              + spec.schema().map(schema -> " SCHEMA " + quoted(schema)).orElse("")
              + version.map(wanted -> " VERSION " + literal(wanted)).orElse("")
              + cascade
              + spec.settings().stream()
                  .map(setting -> ";\n" + setting.statement())
                  .collect(Collectors.joining());
      Extension made = new Extension(version.orElse(""), spec.schema().orElse(""), "", Set.of());
      return Plan.of(
          List.of(Change.of("extension", "absent", version.orElse("present"), run(spec, create))),
          Optional.of(made));
    }
    Extension now = found.get();
    String wanted = spec.version().isEmpty() ? now.version() : version.orElse(now.newest());
    List<Change> changes = new ArrayList<>();
    if (!wanted.equals(now.version())) {
      changes.add(
          Change.of(
              "version",
              now.version(),
              wanted,
              run(spec, "ALTER EXTENSION " + name + " UPDATE TO " + literal(wanted))));
    }
    String schema = spec.schema().orElse(now.schema());
    if (!schema.equals(now.schema())) {
      changes.add(
          Change.of(
              "schema",
              now.schema(),
              schema,
              run(spec, "ALTER EXTENSION " + name + " SET SCHEMA " + quoted(schema))));
    }
    spec.settings().stream()
        .filter(setting -> now.differing().contains(setting.name()))
        .forEach(setting -> changes.add(setting.change(run(spec, setting.statement()))));
    return Plan.of(changes, Optional.of(new Extension(wanted, schema, now.newest(), Set.of())));
  }

  private static Step run(Spec spec, String statement) {
    return new Step.Run(spec.psql(statement));
  }

  @Override
  public Map<String, Value> result(Spec spec, Optional<Extension> found, List<Exec> ran) {
    return result(spec, found, found, ran);
  }

  @Override
  public Map<String, Value> result(
      Spec spec, Optional<Extension> before, Optional<Extension> after, List<Exec> ran) {
    return Value.object(
            "prev_version",
            before.map(Extension::version).orElse(""),
            "version",
            after.map(Extension::version).orElse(""),
            "queries",
            PostgresSetting.statementsOf(plan(spec, before)))
        .map();
  }
}
