package dev.plumb.builtin.database;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.effect.HostEffect;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.PathUse;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.Creation;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.module.internal.StoresData;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Manages databases of MySQL and MariaDB. */
public final class MysqlDbModule
    implements TaskModule<MysqlDbModule.Spec, Set<String>>,
        Creation.Source<MysqlDbModule.Spec, Set<String>>,
        StoresData {

  /** What happens to a database. */
  enum State {
    PRESENT,
    ABSENT,
    DUMP,
    IMPORT
  }

  record Spec(
      @Arg(
              doc = "The databases. With dump and import, all means each one.",
              example = "app",
              aliases = "db")
          List<String> name,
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
                      + " ends in .gz, .bz2, .xz or .zst. Only its owner may read a new one.",
              example = "/var/backups/app.sql.gz")
          Optional<RemotePath> target,
      @Arg(
              doc = "The character set of a database, a dump or an import." + Creation.DOC,
              example = "utf8mb4")
          Optional<String> encoding,
      @Arg(doc = "The collation." + Creation.DOC, example = "utf8mb4_unicode_ci")
          Optional<String> collation,
      MysqlLogin login,
      @Arg(
              doc = "Whether the changes go to the binary log, and so to replicas. Default: true.",
              example = "false")
          Optional<Boolean> sqlLogBin,
      MysqlDumpOptions transfer)
      implements StatesEffects {

    Spec {
      if (transfer.configOverridesDefaults()
          && AnsibleRule.MYSQL_ON_LOCALHOST.appliesTo(login.language())) {
        if (!login.loginHost().orElse("localhost").equals("localhost")
            || login.loginPort().orElse(3306) != 3306) {
          throw new IllegalArgumentException(
              "must name its server either in the task or, with config_overrides_defaults, in the option file");
        }
        login = login.withServerOfOptionFiles();
      }
      name = name.stream().map(String::strip).filter(one -> !one.isEmpty()).distinct().toList();
      encoding = encoding.filter(text -> !text.isEmpty());
      collation = collation.filter(text -> !text.isEmpty());
      if (name.isEmpty() || (state == State.IMPORT && name.size() > 1)) {
        throw new IllegalArgumentException(
            "must have a database as \"name\", and only one for an import");
      }
      if (!(encoding.orElse("x") + collation.orElse("x")).matches("\\w+")) {
        throw new IllegalArgumentException("must have names of a character set and a collation");
      }
      if ((state == State.DUMP || state == State.IMPORT) && target.isEmpty()) {
        throw new IllegalArgumentException(
            "must have a \"target\" with the states dump and import: a file on the host");
      }
    }

    boolean isAll() {
      return name.equals(List.of("all")) && (state == State.DUMP || state == State.IMPORT);
    }

    /**
     * Returns the last arguments of the client. A dump may also have statements for other
     * databases.
     */
    List<String> selection() {
      if (isAll()) {
        return state == State.DUMP ? List.of("--all-databases") : List.of();
      }
      List<String> options =
          state == State.IMPORT
              ? List.of("--one-database", "--")
              : name.size() > 1 ? List.of("--databases", "--") : List.of("--");
      return Stream.concat(options.stream(), name.stream()).toList();
    }

    Step run(String statement) {
      return new Step.Run(
          login.mysql((sqlLogBin.orElse(true) ? "" : "SET sql_log_bin = 0;\n") + statement));
    }

    /** Returns the statement that creates or drops a database. */
    String statement(String database) {
      return state == State.ABSENT
          ? "DROP DATABASE " + MysqlLogin.quoted(database)
          : "CREATE DATABASE "
              + MysqlLogin.quoted(database)
              + encoding.map(to -> " CHARACTER SET " + to).orElse("")
              + collation.map(to -> " COLLATE " + to).orElse("");
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      for (String database : name) {
        effects.removesIf(
            state == State.ABSENT
                && (name.size() == 1
                    || effects.has(
                        change -> List.of(change.property().split(" ")).contains(database))),
            "database " + database);
        effects.addIf(
            state == State.IMPORT, HostEffect.Kind.REPLACE, "the content of database " + database);
      }
    }
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("mysql_db", Spec.class, "Manages databases of MySQL and MariaDB.");
  }

  @Override
  public List<Creation> creations(Spec spec, Set<String> existing) {
    return spec.name().stream()
        .filter(_ -> spec.state() == State.PRESENT)
        .map(name ->
            Creation.of(
                    "The database %s exists already".formatted(name),
                    existing.contains(name),
                    "Change it with ALTER DATABASE, and convert each of its tables.")
                .with("encoding", spec.encoding(), Creation.Found.UNKNOWN)
                .with("collation", spec.collation(), Creation.Found.UNKNOWN))
        .toList();
  }

  @Override
  public Footprint footprint(Spec spec) {
    Function<ResourceUse.Access, Stream<ResourceUse>> uses =
        access -> databases(spec).map(database -> ResourceUse.of(access, database));
    return switch (spec.state()) {
      case PRESENT, ABSENT ->
          Footprint.NONE.with(
              databases(spec)
                  .map(database -> ResourceUse.of(database, spec.state() == State.PRESENT)));
      case DUMP ->
          Footprint.NONE
              .with(uses.apply(ResourceUse.Access.NEEDS))
              .with(PathUse.Access.AFFECTS, spec.target().stream());
      case IMPORT ->
          Footprint.NONE
              .with(uses.apply(ResourceUse.Access.AFFECTS))
              .with(PathUse.Access.READS, spec.target().stream());
    };
  }

  private static Stream<Resource> databases(Spec spec) {
    return spec.name().stream().map(name -> Resource.of("MySQL database", name));
  }

  /** Returns those of the databases that exist. */
  @Override
  public Probe<Set<String>> probe(Spec spec) {
    String queries =
        spec.name().stream()
            .map(name ->
                "SELECT COUNT(*) FROM information_schema.schemata WHERE schema_name = "
                    + MysqlLogin.literal(name))
            .collect(Collectors.joining(";\n"));
    return Probe.output(spec.login().mysql(queries))
        .map(printed -> {
          List<String> counts = printed.lines().toList();
          return IntStream.range(0, spec.name().size())
              .filter(i -> spec.isAll() || !counts.get(i).equals("0"))
              .mapToObj(spec.name()::get)
              .collect(Collectors.toSet());
        });
  }

  @Override
  public Plan<Set<String>> plan(Spec spec, Set<String> existing) {
    boolean present = spec.state() != State.ABSENT;
    List<String> due = due(spec, existing);
    List<Change> changes = new ArrayList<>();
    for (String name : due) {
      String property =
          spec.name().size() == 1 ? "database exists" : "database " + name + " exists";
      changes.add(
          Change.of(
              property,
              present ? "no" : "yes",
              present ? "yes" : "no",
              spec.run(spec.statement(name))));
    }
    return switch (spec.state()) {
      case PRESENT, ABSENT -> Plan.of(changes, present ? Set.copyOf(spec.name()) : Set.of());
      case DUMP ->
          due.isEmpty()
              ? new Plan.Action<>(
                  List.of(Change.of("dump", "as it is", "written", transfer(spec))),
                  Plan.CheckVerdict.CHANGES)
              : Plan.blocked(
                  "No such database",
                  "The server has no database %s.".formatted(String.join(", ", due)));
      case IMPORT -> {
        changes.add(Change.of("content", "as it is", "imported", transfer(spec)));
        yield new Plan.Action<>(changes, Plan.CheckVerdict.CHANGES);
      }
    };
  }

  private static List<String> due(Spec spec, Set<String> existing) {
    return spec.name().stream()
        .filter(name -> existing.contains(name) == (spec.state() == State.ABSENT))
        .toList();
  }

  private static Step transfer(Spec spec) {
    boolean dumps = spec.state() == State.DUMP;
    Command program =
        new CommandBuilder(dumps ? "mysqldump" : "mysql")
            // The login puts config_file there.
            .addIf(spec.transfer().restrictConfigFile(), "--defaults-file=~/.my.cnf")
            .add(spec.login().options().toArray(String[]::new))
            .addIf(
                spec.encoding().isPresent(),
                "--default-character-set=" + spec.encoding().orElse(""))
            .addIf(dumps, spec.transfer().forDump())
            .addIf(!dumps && spec.transfer().force(), "--force")
            .addIf(!dumps && !spec.sqlLogBin().orElse(true), "--init-command=SET sql_log_bin = 0")
            .add(spec.selection().toArray(String[]::new))
            .build();
    RemotePath file = spec.target().orElseThrow();
    Command command =
        spec.login()
            .authenticated(dumps ? DumpFile.write(file, program) : DumpFile.read(file, program))
            .withTimeout(DumpFile.TIMEOUT);
    return new Step.Run(
        spec.transfer()
            .chdir()
            .map(directory -> command.inFolder(directory.value()))
            .orElse(command));
  }

  @Override
  public Map<String, Value> result(Spec spec, Set<String> existing, List<Exec> ran) {
    return result(spec, existing, existing, ran);
  }

  @Override
  public Map<String, Value> result(
      Spec spec, Set<String> before, Set<String> after, List<Exec> ran) {
    return Value.object(
            "db",
            String.join(" ", spec.name()),
            "db_list",
            spec.name(),
            "executed_commands",
            due(spec, before).stream().map(spec::statement).toList())
        .map();
  }
}
