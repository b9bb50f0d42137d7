package dev.plumb.builtin.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.database.PostgresqlPrivsModule.Trial;
import dev.plumb.module.ModuleHarness;
import dev.plumb.module.internal.UnnamedLoss;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostgresqlPrivsModuleTest {

  private final ModuleHarness<PostgresqlPrivsModule.Spec, Trial> privileges =
      ModuleHarness.of(new PostgresqlPrivsModule()).withReadOnly("psql");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {privs: 'select,INSERT', objs: 'a,b', schema: s} | GRANT SELECT, INSERT ON TABLE "s"."a", "s"."b" TO "app"
          {privs: ALL, type: database}                     | GRANT ALL ON DATABASE "db" TO "app"
          {privs: ALL, type: database, state: absent}      | REVOKE ALL ON DATABASE "db" FROM "app"
          {privs: USAGE, type: schema, objs: s, grant_option: true} | GRANT USAGE ON SCHEMA "s" TO "app" WITH GRANT OPTION
          {privs: SELECT, objs: ALL_IN_SCHEMA}             | GRANT SELECT ON ALL TABLES IN SCHEMA "public" TO "app"
          {privs: ALTER_SYSTEM, type: parameter, objs: work_mem} | GRANT ALTER SYSTEM ON PARAMETER "work_mem" TO "app"
          {type: group, objs: admins}                      | GRANT "admins" TO "app"
          {privs: EXECUTE, type: function, objs: ['f(int:text)']} | GRANT EXECUTE ON FUNCTION public."f"(int,text) TO "app"
          {privs: ALL, type: database, session_role: 'o"p'} | SET ROLE "o""p";~GRANT ALL ON DATABASE "db" TO "app"
          {privs: ALL, type: database, fail_on_role: false} | DO $plumb$ BEGIN IF EXISTS (SELECT FROM pg_roles WHERE rolname = 'app') THEN~GRANT ALL ON DATABASE "db" TO "app";~END IF; END $plumb$
          {privs: SELECT, type: default_privs, objs: TABLES, target_roles: [o], schema: s} | ALTER DEFAULT PRIVILEGES FOR ROLE "o" IN SCHEMA "s" REVOKE ALL ON TABLES FROM "app";~ALTER DEFAULT PRIVILEGES FOR ROLE "o" IN SCHEMA "s" GRANT SELECT ON TABLES TO "app"
          {privs: INSERT, type: default_privs, objs: TABLES, state: absent} | ALTER DEFAULT PRIVILEGES IN SCHEMA "public" REVOKE INSERT ON TABLES FROM "app"
          {privs: 'SELECT,EXECUTE', type: default_privs, objs: ALL_DEFAULT, state: absent, schema: not-specified} | ALTER DEFAULT PRIVILEGES REVOKE SELECT ON TABLES FROM "app";~ALTER DEFAULT PRIVILEGES REVOKE SELECT ON SEQUENCES FROM "app";~ALTER DEFAULT PRIVILEGES REVOKE EXECUTE ON FUNCTIONS FROM "app"
          """)
  void writesStatements(String args, String sql) {
    assertThat(
            privileges
                .read("{database: db, roles: app, %s".formatted(args.substring(1)))
                .statements())
        .isEqualTo(sql.replace('~', '\n'));
  }

  @Test
  void comparesTheListsAroundATrial() {
    String task = "{database: db, roles: app, privs: ALL, type: database}";
    var probe = privileges.module().probe(privileges.read(task));

    assertThat(probe.questions().getFirst().input().utf8())
        .startsWith("BEGIN;\nSELECT md5(")
        .endsWith(";\nROLLBACK;\n");
    assertThat(probe.read(List.of(Exec.Exited.of(0, "1f\n1f\n", ""))))
        .isEqualTo(Reading.of(Trial.IN_SYNC));
    assertThat(probe.read(List.of(Exec.Exited.of(0, "1f\n2e\n", ""))))
        .isEqualTo(Reading.of(new Trial(false, List.of())));
    privileges.plan(task, Trial.IN_SYNC).isInSync();
  }

  @Test
  void doesNotQuoteTheRolesThatAreKeywords() {
    assertThat(
            privileges
                .read(
                    "{database: db, roles: [session_user, Current_Role, app], privs: ALL, type: database}")
                .statements())
        .isEqualTo("GRANT ALL ON DATABASE \"db\" TO SESSION_USER, CURRENT_ROLE, \"app\"");
  }

  @Test
  void namesTheDefaultPrivilegesThatAGrantWouldReplace() {
    String task = "{database: db, roles: app, privs: SELECT, type: default_privs, objs: TABLES%s}";
    Trial trial =
        Trial.of(
            "1f|10 0 r 7 INSERT|10 0 r 7 SELECT|10 0 r 8 DELETE",
            "2e|10 0 r 7 SELECT|10 0 r 8 DELETE");

    assertThat(UnnamedLoss.of(privileges.module(), privileges.read(task.formatted("")), trial))
        .hasValueSatisfying(loss ->
            assertThat(loss.detail()).startsWith("app would lose the default privileges INSERT."));
    assertThat(
            UnnamedLoss.of(
                privileges.module(), privileges.read(task.formatted(", state: absent")), trial))
        .isEmpty();
    assertThat(Trial.of("1f|", "2e|10 0 r 7 SELECT").lostDefaults()).isEmpty();
  }
}
