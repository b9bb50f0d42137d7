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
import java.util.stream.Stream;

/** Manages schemas of a PostgreSQL database. */
public final class PostgresqlSchemaModule
    implements TaskModule<PostgresqlSchemaModule.Spec, Optional<Set<String>>>, StoresData {

  record Spec(
      @Arg(doc = "The schema.", example = "sales", aliases = "schema") String name,
      @Arg(
              doc = "The database.",
              example = "app",
              defaultValue = "postgres",
              aliases = {"db", "database"})
          String loginDb,
      @Arg(doc = "Whether it exists.", example = "absent", defaultValue = "present") Presence state,
      @Arg(doc = "Its owner. Left unchanged by default.", example = "app") Optional<String> owner,
      @Arg(
              doc = "Its comment; an empty one removes it. Left unchanged by default.",
              example = "Orders and customers")
          Optional<String> comment,
      @Arg(doc = "With state absent: whether to drop the objects in it too.") boolean cascadeDrop,
      @Arg(doc = "The role to work as after the connection.", example = "owner")
          Optional<String> sessionRole,
      PostgresLogin login)
      implements StatesEffects {

    Spec {
      login.checkInput(name, owner, sessionRole, comment);
      // Ansible needs SQL's quotes around a name with a dot.
      if (name.matches("\"([^\"]|\"\")+\"")) {
        name = name.substring(1, name.length() - 1).replace("\"\"", "\"");
      }
      owner = owner.filter(role -> !role.isEmpty());
    }

    Command psql(String statements) {
      return login.psql(loginDb, PostgresLogin.setRole(sessionRole) + statements);
    }

    List<PostgresSetting> settings() {
      String object = "SCHEMA " + quoted(name);
      return Stream.concat(
              owner.stream()
                  .map(role ->
                      new PostgresSetting(
                          "owner",
                          role,
                          "pg_get_userbyid(nspowner) = " + literal(role),
                          "ALTER %s OWNER TO %s".formatted(object, quoted(role)))),
              comment.stream()
                  .map(text ->
                      PostgresSetting.comment(
                          text, object, "obj_description(oid, 'pg_namespace')")))
          .toList();
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.removesIf(state == Presence.ABSENT, "schema " + name + " of database " + loginDb);
    }
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "postgresql_schema", Spec.class, "Manages schemas of a PostgreSQL database.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(
            ResourceUse.of(
                    Resource.of("PostgreSQL schema", spec.loginDb() + "." + spec.name()),
                    spec.state())
                .with("owner", spec.owner()))
        .needs(Resource.of("PostgreSQL database", spec.loginDb()));
  }

  /** Returns the names of the settings that the schema lacks, if it exists. */
  @Override
  public Probe<Optional<Set<String>>> probe(Spec spec) {
    String row = "FROM pg_namespace WHERE nspname = " + literal(spec.name());
    return Probe.output(spec.psql("SELECT 1 " + row))
        .and(
            PostgresSetting.differing(spec.settings(), row, spec::psql),
            (found, differing) -> found.isEmpty() ? Optional.empty() : Optional.of(differing));
  }

  @Override
  public Plan<Optional<Set<String>>> plan(Spec spec, Optional<Set<String>> found) {
    if (spec.state() == Presence.ABSENT) {
      Step drop =
          new Step.Run(
              spec.psql(
                  "DROP SCHEMA " + quoted(spec.name()) + (spec.cascadeDrop() ? " CASCADE" : "")));
      return found.isEmpty()
          ? Plan.inSync()
          : Plan.of(List.of(Change.of("schema", "present", "absent", drop)), Optional.empty());
    }
    List<Change> changes = new ArrayList<>();
    List<String> statements = new ArrayList<>();
    if (found.isEmpty()) {
      changes.add(Change.of("schema", "absent", "present"));
      statements.add("CREATE SCHEMA " + quoted(spec.name()));
    }
    for (PostgresSetting setting : spec.settings()) {
      if (found.map(differing -> differing.contains(setting.name())).orElse(true)) {
        found.ifPresent(_ -> changes.add(setting.change()));
        statements.add(setting.statement());
      }
    }
    Step all = new Step.Run(spec.psql("BEGIN;\n" + String.join(";\n", statements) + ";\nCOMMIT"));
    return changes.isEmpty()
        ? Plan.inSync()
        : Plan.of(Change.withSteps(changes, List.of(all)), Optional.of(Set.of()));
  }

  @Override
  public Map<String, Value> result(Spec spec, Optional<Set<String>> found, List<Exec> ran) {
    return result(spec, found, found, ran);
  }

  @Override
  public Map<String, Value> result(
      Spec spec, Optional<Set<String>> before, Optional<Set<String>> after, List<Exec> ran) {
    return Value.object(
            "schema", spec.name(), "queries", PostgresSetting.statementsOf(plan(spec, before)))
        .map();
  }
}
