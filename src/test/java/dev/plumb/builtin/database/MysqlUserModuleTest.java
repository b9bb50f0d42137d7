package dev.plumb.builtin.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.database.MysqlUserModule.Account;
import dev.plumb.change.Plan;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MysqlUserModuleTest {

  private static final MysqlUserModule.Found NOBODY =
      new MysqlUserModule.Found(true, new TreeMap<>());

  private final ModuleHarness<MysqlUserModule.Spec, MysqlUserModule.Found> user =
      ModuleHarness.of(new MysqlUserModule()).withReadOnly("mysql");

  private static MysqlUserModule.Found with(String... grants) {
    return new MysqlUserModule.Found(
        true,
        new TreeMap<>(
            Map.of(
                "localhost",
                new Account(true, MysqlGrants.parse(List.of(grants)), "NONE", List.of()))));
  }

  private static String sql(Plan<?> plan) {
    StringBuilder sql = new StringBuilder();
    for (var change : ((Plan.Needed<?>) plan).changes()) {
      change.steps().forEach(step -> sql.append(((Step.Run) step).command().input().utf8()));
    }
    return sql.toString();
  }

  @Test
  void createsAUserWithPrivileges() {
    Plan<?> plan =
        user.plan(
                "{name: app, host: '%', password: \"p'w\", priv: 'app.*:ALL,GRANT/x.t:select (a,"
                    + " b)'}",
                NOBODY)
            .plan();

    assertThat(sql(plan))
        .isEqualTo(
            """
            CREATE USER 'app'@'%' IDENTIFIED BY 'p''w';
            GRANT ALL PRIVILEGES ON `app`.* TO 'app'@'%' WITH GRANT OPTION;
            GRANT SELECT (a, b) ON `x`.`t` TO 'app'@'%';
            """);
    assertThat(plan.toString()).doesNotContain("p'w", "p''w");
  }

  @Test
  void grantsAndRevokesOnlyWhatDiffers() {
    var found =
        with(
            "GRANT USAGE ON *.* TO `app`@`localhost` IDENTIFIED BY PASSWORD '*00'",
            "GRANT SELECT, INSERT ON `app`.* TO `app`@`localhost`",
            "GRANT ALL PRIVILEGES ON `old`.* TO `app`@`localhost` WITH GRANT OPTION");

    user.plan("{name: app, priv: {app.*: 'INSERT,SELECT', old.*: 'ALL,GRANT'}}", found).isInSync();
    user.plan("name: app", found).isInSync();
    user.plan("{name: app, priv: 'app.*:SELECT', append_privs: true}", found).isInSync();
    assertThat(sql(user.plan("{name: app, priv: 'app.*:SELECT,UPDATE'}", found).plan()))
        .isEqualTo(
            """
            REVOKE INSERT ON `app`.* FROM 'app'@'localhost';
            REVOKE ALL PRIVILEGES ON `old`.* FROM 'app'@'localhost';
            REVOKE GRANT OPTION ON `old`.* FROM 'app'@'localhost';
            GRANT UPDATE ON `app`.* TO 'app'@'localhost';
            """);
  }

  @Test
  void acceptsTheSpellingOfTheServer() {
    var found = with("GRANT REPLICATION SLAVE, BINLOG MONITOR ON *.* TO `app`@`localhost`");

    user.plan(
            "{name: app, host: LocalHost, priv: '*.*:REPLICATION CLIENT,REPLICATION REPLICA'}",
            found)
        .isInSync();
  }

  @Test
  void requiresWhatConnectionsMustHave() {
    var found = with("GRANT USAGE ON *.* TO `app`@`localhost`");

    user.plan("{name: app, tls_requires: {}}", found).isInSync();
    assertThat(sql(user.plan("{name: app, tls_requires: {SSL: null}}", found).plan()))
        .isEqualTo("ALTER USER 'app'@'localhost' REQUIRE SSL;\n");
    assertThat(
            sql(
                user.plan("{name: app, tls_requires: {subject: /CN=a, cipher: b, x509: ''}}", found)
                    .plan()))
        .isEqualTo("ALTER USER 'app'@'localhost' REQUIRE CIPHER 'b' AND SUBJECT '/CN=a';\n");
    assertThat(MysqlTls.parse("ANY", "", "", "")).isEqualTo("SSL");
    assertThat(MysqlTls.parse("SPECIFIED", "b", "", "/CN=a"))
        .isEqualTo("CIPHER 'b' AND SUBJECT '/CN=a'");
    user.rejects(
        "{name: app, tls_requires: {tls: 1}}",
        "Invalid arguments: The module mysql_user must have the keys SSL, X509, CIPHER, ISSUER and"
            + " SUBJECT in \"tls_requires\".");
  }

  @Test
  void readsWhatMysqlListsForAllPrivileges() {
    assertThat(
            MysqlGrants.parse(
                    List.of(
                        "GRANT SELECT, INSERT, RELOAD, SHUTDOWN, FILE, SUPER, CREATE USER, EVENT,"
                            + " TRIGGER, CREATE ROLE ON *.* TO `root`@`localhost` WITH GRANT"
                            + " OPTION",
                        "GRANT BACKUP_ADMIN,CLONE_ADMIN ON *.* TO `root`@`localhost`",
                        "GRANT PROXY ON ``@`` TO `root`@`localhost`"))
                .toString())
        .isEqualTo("*.*:ALL PRIVILEGES,GRANT OPTION");
  }

  @Test
  void readsAUser() {
    var probe = user.module().probe(user.read("{name: app, password: pencil}"));
    String version = "10.11.14-MariaDB\n";
    String hash =
        HexFormat.of().formatHex(Bytes.utf8(MysqlPassword.nativeHash("pencil")).toArray());
    String account =
        "\036localhost\t\t\t\t\tmysql_native_password\t"
            + hash
            + "\nGRANT USAGE ON *.* TO `app`@`localhost`\nGRANT SELECT ON `test`.* TO PUBLIC\n";

    assertThat(probe.read(List.of(Exec.Exited.of(0, version + account, ""))))
        .isEqualTo(Reading.of(with()));
    assertThat(probe.read(List.of(Exec.Exited.of(0, version, "")))).isEqualTo(Reading.of(NOBODY));
  }

  /** The hashes are those that MariaDB and openssl print. */
  @Test
  void comparesPasswords() {
    assertThat(MysqlPassword.nativeHash("password"))
        .isEqualTo("*2470C0C06DEE42FD1618BB99005ADCA2EC9D1E19");
    assertThat(MysqlPassword.crypt("Hello world!", "saltstring", 5000))
        .isEqualTo("5B8vYYiY.CVt1RlTTf8KbXBH3hsxY/GNooZaBBGWEc5");
    String salt = "0123456789abcdefghij";
    String stored = "$A$005$" + salt + MysqlPassword.crypt("x", salt, 5000);
    assertThat(MysqlPassword.matches("x", stored)).isTrue();
    assertThat(MysqlPassword.matches("y", stored)).isFalse();
  }

  @Test
  void rejectsPrivilegesWithoutAnObject() {
    user.rejects(
        "{name: app, priv: ALL}",
        "Invalid arguments: The module mysql_user must have privileges such as"
            + " \"app.*:SELECT,INSERT\", but was given \"ALL\".");
  }

  @Test
  void ignoresQuotesAroundAPrivilege() {
    assertThat(MysqlGrants.declared("*.*:\"REPLICATION SLAVE\",SELECT"))
        .isEqualTo(MysqlGrants.declared("*.*:REPLICATION SLAVE,SELECT"));
  }
}
