package dev.plumb.builtin.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.module.ModuleHarness;
import dev.plumb.module.TaskModule;
import dev.plumb.restore.ProbedCall;
import dev.plumb.restore.Thing;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A grant only adds, so one that an edit has dropped must become a leftover. */
class PostgresGrantsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          priv: 'orders:SELECT,DELETE'          | priv: 'orders:SELECT'    | DELETE on orders in db for app
          priv: 'CONNECT/orders:SELECT'         | priv: CONNECT            | SELECT on orders in db for app
          priv: 'CONNECT,CREATE'                | priv: CONNECT            | CREATE on db for app
          role_attr_flags: [SUPERUSER, LOGIN]   | role_attr_flags: [LOGIN] | SUPERUSER for app
          role_attr_flags: [SUPERUSER]          | role_attr_flags: [NOSUPERUSER] |
          role_attr_flags: [NOLOGIN]            | role_attr_flags: []      |
          priv: 'orders:SELECT'                 | priv: 'orders:ALL'       |
          """)
  void namesWhatAUserKeeps(String first, String second, String left) {
    assertLeft(
        new PostgresqlUserModule(),
        Optional.empty(),
        "{name: app, db: db, %s}",
        first,
        second,
        left);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          objs: orders, privs: 'SELECT,delete' | objs: orders, privs: SELECT | DELETE on orders in db for app
          objs: orders, privs: ALL             | objs: orders, privs: 'SELECT,INSERT,UPDATE,DELETE,REFERENCES,TRIGGER' | TRUNCATE on orders in db for app
          objs: 'a,b', privs: SELECT           | objs: a, privs: SELECT      | SELECT on b in db for app
          objs: a, privs: SELECT               | objs: 'a,b', privs: ALL     |
          objs: a, privs: SELECT               | objs: a, privs: SELECT, schema: public |
          objs: a, privs: SELECT               | objs: a, privs: ALL, state: absent |
          type: group, objs: 'a,b'             | type: group, objs: a        | membership in b for app
          type: default_privs, objs: TABLES, privs: ALL | type: default_privs, objs: TABLES, privs: SELECT |
          """)
  void namesWhatAGrantLeaves(String first, String second, String left) {
    assertLeft(
        new PostgresqlPrivsModule(),
        PostgresqlPrivsModule.Trial.IN_SYNC,
        "{roles: app, db: db, %s}",
        first,
        second,
        left);
  }

  private static <S extends Record, T> void assertLeft(
      TaskModule<S, T> module, T state, String task, String first, String second, String left) {
    ModuleHarness<S, T> harness = ModuleHarness.of(module);
    Map<String, Thing> before =
        new ProbedCall<>(module, harness.read(task.formatted(first)), state).things();
    Map<String, Thing> after =
        new ProbedCall<>(module, harness.read(task.formatted(second)), state).things();

    assertThat(before.values())
        .filteredOn(thing -> !thing.isAbsent() && !after.containsKey(thing.id()))
        .filteredOn(Thing::grantsAccess)
        .map(Thing::name)
        .isEqualTo(Optional.ofNullable(left).stream().toList());
  }
}
