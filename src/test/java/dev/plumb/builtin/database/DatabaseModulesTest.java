package dev.plumb.builtin.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.database.PostgresqlDbModule.Database;
import dev.plumb.builtin.database.PostgresqlUserModule.DatabaseRole;
import dev.plumb.change.Plan;
import dev.plumb.module.ModuleHarness;
import dev.plumb.module.internal.Creation;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Reading;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class DatabaseModulesTest {

  private final ModuleHarness<PostgresqlDbModule.Spec, PostgresqlDbModule.Found> database =
      ModuleHarness.of(new PostgresqlDbModule()).withReadOnly("psql");
  private final ModuleHarness<PostgresqlUserModule.Spec, Optional<DatabaseRole>> user =
      ModuleHarness.of(new PostgresqlUserModule()).withReadOnly("psql");
  private final ModuleHarness<MysqlDbModule.Spec, Set<String>> mysql =
      ModuleHarness.of(new MysqlDbModule()).withReadOnly("mysql");

  /** The statements that a plan sends to the client. */
  private static String sql(Plan<?> plan) {
    StringBuilder sql = new StringBuilder();
    for (var change : ((Plan.Needed<?>) plan).changes()) {
      change.steps().forEach(step -> sql.append(((Step.Run) step).command().input().utf8()));
    }
    return sql.toString();
  }

  @Test
  void createsADatabase() {
    assertThat(
            sql(
                database
                    .plan(
                        "{name: a\"b, owner: app, encoding: UTF-8, template: template0}",
                        new PostgresqlDbModule.Found(Optional.empty(), false))
                    .plan()))
        .isEqualTo(
            "CREATE DATABASE \"a\"\"b\" OWNER \"app\" TEMPLATE \"template0\" ENCODING 'UTF-8';\n");
  }

  @Test
  void changesTheOwnerButNeverTheEncoding() {
    var found =
        new PostgresqlDbModule.Found(
            Optional.of(new Database("postgres", "UTF8", "C.UTF-8", "C.UTF-8", -1)), false);
    assertThat(sql(database.plan("{name: a, owner: app, encoding: utf-8}", found).plan()))
        .isEqualTo("ALTER DATABASE \"a\" OWNER TO \"app\";\n");
    database.plan("{name: a, encoding: LATIN1}", found).isBlocked("Database has another encoding");
    assertThat(sql(database.plan("{name: a, state: absent}", found).plan()))
        .isEqualTo("DROP DATABASE \"a\";\n");
  }

  @Test
  void readsADatabase() {
    assertThat(
            database
                .module()
                .probe(database.read("name: a"))
                .read(List.of(Exec.Exited.of(0, "app|UTF8|C|C|-1\n", ""))))
        .isEqualTo(
            Reading.of(
                new PostgresqlDbModule.Found(
                    Optional.of(new Database("app", "UTF8", "C", "C", -1)), false)));
  }

  /** The values are those of the example in RFC 7677. */
  @Test
  void comparesPasswords() {
    assertThat(
            PostgresPassword.matches(
                "pencil",
                "user",
                "SCRAM-SHA-256$4096:W22ZaJ0SNY7soEsUEjb6gQ==$WG5d8oPm3OtcPnkdi4Uo7BkeZkBFzpcXkuLmtbsT4qY=:wfPLwcE6nTWhTAmQ7tl2KeoiWGPlZqQxSrmfPwDl2dU="))
        .isTrue();
    assertThat(
            PostgresPassword.matches("secret", "app", "md5" + "4de9ee4cd1ae1a39a4f8a4e3fd0d3e9b"))
        .isFalse();
  }

  @Test
  void createsAUserWithoutShowingThePassword() {
    Plan<Optional<DatabaseRole>> plan =
        user.plan("{name: app, password: p'w, role_attr_flags: CREATEDB}", Optional.empty())
            .describes("user: absent -> present, flags [CREATEDB, INHERIT, LOGIN], with a password")
            .plan();

    assertThat(sql(plan))
        .isEqualTo(
            "CREATE ROLE \"app\" WITH CREATEDB LOGIN CONNECTION LIMIT -1 PASSWORD 'p''w';\n");
    assertThat(plan.toString()).doesNotContain("p'w");
  }

  @Test
  void changesOnlyWhatDiffers() {
    DatabaseRole role =
        new DatabaseRole(new TreeSet<>(List.of("INHERIT", "LOGIN", "CREATEDB")), -1, true);
    user.plan("{name: app, password: x, role_attr_flags: CREATEDB}", Optional.of(role)).isInSync();
    assertThat(sql(user.plan("{name: app, role_attr_flags: NOCREATEDB}", Optional.of(role)).plan()))
        .isEqualTo("ALTER ROLE \"app\" WITH NOCREATEDB;\n");
    user.rejects(
        "{name: app, role_attr_flags: ADMIN}",
        "Invalid arguments: The module postgresql_user must have flags such as CREATEDB or"
            + " NOCREATEDB, but was given \"ADMIN\".");
  }

  @Test
  void prefersTheSocketOfTheHost() {
    String login = "{name: a, login_host: %s, login_unix_socket: /run/x}";
    assertThat(database.read(login.formatted("localhost")).login().psql("a", "").words())
        .containsSequence("-h", "/run/x");
    assertThat(database.read(login.formatted("db.example.org")).login().psql("a", "").words())
        .containsSequence("-h", "db.example.org");
    assertThat(mysql.read(login.formatted("localhost")).login().options())
        .containsExactly("--default-character-set=utf8mb4", "--socket=/run/x");
  }

  @Test
  void createsADatabaseOfMysql() {
    assertThat(sql(mysql.plan("{name: app, encoding: utf8mb4}", Set.of()).plan()))
        .isEqualTo("CREATE DATABASE `app` CHARACTER SET utf8mb4;\n");
    mysql.plan("name: app", Set.of("app")).isInSync();
  }

  @Test
  void dumpsAndImportsADatabaseOfMysql() {
    mysql
        .plan("{name: app, state: dump, target: /b/app.sql.gz, login_user: root}", Set.of("app"))
        .acts(
            Plan.CheckVerdict.CHANGES,
            """
            dump: as it is -> written
              run dump database to /b/app.sql.gz mysqldump --default-character-set=utf8mb4 --user=root -- app
            """);
    mysql
        .plan("{name: app, state: dump, target: /b/app.sql}", Set.of())
        .isBlocked("No such database");
    mysql
        .plan("{name: app, state: import, target: /b/app.sql}", Set.of())
        .acts(
            Plan.CheckVerdict.CHANGES,
            """
            database exists: no -> yes
              run mysql --batch --skip-column-names --raw --default-character-set=utf8mb4
            content: as it is -> imported
              run import database from /b/app.sql mysql --default-character-set=utf8mb4 --one-database -- app
            """);
    mysql.rejects(
        "{name: app, state: dump}",
        "Invalid arguments: The module mysql_db must have a \"target\" with the states dump and"
            + " import: a file on the host.");
  }

  @Test
  void restoresADatabaseOfPostgresqlAsTheSessionRole() {
    var database =
        ModuleHarness.of(new PostgresqlDbModule()).withReadOnly("psql").withReadOnly("/bin/sh");
    String task = "{name: app, state: restore, session_role: owner, target: /b/app.%s}";
    var found =
        new PostgresqlDbModule.Found(
            Optional.of(new Database("owner", "UTF8", "C", "C", -1)), false);

    assertThat(database.plan(task.formatted("sql"), found).plan().toString())
        .contains("SET ROLE \"owner\"");
    assertThat(database.plan(task.formatted("pgc"), found).plan().toString())
        .contains("--role=owner");
  }

  @Test
  void takesTheNameOfASchemaInQuotes() {
    assertThat(ModuleHarness.of(new PostgresqlSchemaModule()).read("{name: '\"a.\"\"b\"'}").name())
        .isEqualTo("a.\"b");
  }

  @Test
  void refusesADatabaseWithAnotherLocale() {
    var found = new PostgresqlDbModule.Database("app", "UTF8", "C", "C", -1, Set.of("icu_locale"));

    ModuleHarness.of(new PostgresqlDbModule())
        .withReadOnly("psql")
        .plan(
            "{name: shop, icu_locale: de-DE}",
            new PostgresqlDbModule.Found(Optional.of(found), false))
        .isBlocked("Database has another locale");
  }

  @Test
  void startsNothingWithoutAPrimary() {
    MysqlReplicationModule module = new MysqlReplicationModule();
    MysqlReplicationModule.Server alone =
        new MysqlReplicationModule.Server("10.11.0-MariaDB", Map.of());
    assertThat(module.plan(ModuleHarness.of(module).read("mode: startreplica"), alone))
        .isInstanceOf(Plan.Blocked.class);
    assertThat(
            module.plan(
                ModuleHarness.of(module).read("{mode: startreplica, fail_on_error: false}"), alone))
        .isInstanceOf(Plan.InSync.class);
  }

  @Test
  void takesNoServerFromAnOptionFileInAnsibleContent() {
    var ansible = ModuleHarness.of(new MysqlDbModule()).inAnsibleContent();

    assertThat(ansible.read("name: a").login().options()).contains("--host=localhost");
    assertThat(ansible.read("{name: a, login_host: db}").login().options())
        .contains("--host=db", "--port=3306");
    assertThat(ansible.read("{name: a, config_overrides_defaults: true}").login().options())
        .noneMatch(word -> word.startsWith("--host"));
  }

  @Test
  void notesTheEncodingThatAnExistingDatabaseKeeps() {
    var spec = mysql.read("{name: [old, new], encoding: utf8mb4}");

    assertThat(Creation.all(mysql.module(), spec, Set.of("old")))
        .filteredOn(Creation::exists)
        .flatMap(Creation::arguments)
        .filteredOn(Creation.Argument::isSet)
        .map(Creation.Argument::name)
        .containsExactly("encoding");
  }
}
