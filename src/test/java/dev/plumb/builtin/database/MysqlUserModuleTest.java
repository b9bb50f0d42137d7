package dev.plumb.builtin.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.database.MysqlUserModule.Account;
import dev.plumb.change.Plan;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Reading;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MysqlUserModuleTest {

  private static final Optional<Account> NOBODY = Optional.empty();

  private final ModuleHarness<MysqlUserModule.Spec, Optional<Account>> user =
      ModuleHarness.of(new MysqlUserModule()).withReadOnly("mysql");

  private static Optional<Account> with(String... grants) {
    return Optional.of(new Account(true, MysqlGrants.parse(List.of(grants)), "NONE"));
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
    Optional<Account> found =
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
  void requiresWhatConnectionsMustHave() {
    Optional<Account> found = with("GRANT USAGE ON *.* TO `app`@`localhost`");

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

    assertThat(
            probe.read(
                List.of(
                    Exec.Exited.of(0, "\t\t\t\t" + MysqlPassword.nativeHash("pencil") + "\n", ""),
                    Exec.Exited.of(0, "GRANT USAGE ON *.* TO `app`@`localhost`\n", ""))))
        .isEqualTo(Reading.of(with()));
    assertThat(
            probe.read(
                List.of(
                    Exec.Exited.of(0, "", ""),
                    Exec.Exited.of(
                        1, "", "ERROR 1141 (42000) at line 1: There is no such grant defined\n"))))
        .isEqualTo(Reading.of(NOBODY));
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
}
