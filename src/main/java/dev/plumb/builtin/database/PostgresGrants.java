package dev.plumb.builtin.database;

import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.restore.Thing;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Single privileges as resources. A task only adds them, so one that an edit drops is a leftover.
 */
final class PostgresGrants {

  /** What ALL means, by the kind of object. */
  private static final Map<String, String> ALL =
      Map.of(
          "TABLE", "SELECT INSERT UPDATE DELETE TRUNCATE REFERENCES TRIGGER",
          "SEQUENCE", "USAGE SELECT UPDATE",
          "DATABASE", "CREATE CONNECT TEMPORARY",
          "SCHEMA", "USAGE CREATE",
          "FUNCTION", "EXECUTE",
          "PROCEDURE", "EXECUTE",
          "TABLESPACE", "CREATE",
          "PARAMETER", "SET ALTER_SYSTEM");

  private PostgresGrants() {}

  /** Returns the privileges that a kind of object has. */
  static List<String> all(String kind) {
    return List.of(ALL.getOrDefault(kind, "USAGE").split(" "));
  }

  /** Returns the privileges that a word of GRANT stands for. */
  static Stream<String> expanded(String word, String kind) {
    String name = word.toUpperCase(Locale.ROOT);
    return name.matches("ALL ?(PRIVILEGES)?")
        ? all(kind).stream()
        : Stream.of(name.equals("TEMP") ? "TEMPORARY" : name);
  }

  /** Returns the name of an object of a database, which is the same with and without "public". */
  static String object(String name, String database) {
    return name.replaceFirst("^public\\.", "") + " in " + database;
  }

  static ResourceUse use(String privilege, String role, boolean isGranted) {
    return ResourceUse.of(Resource.of(Thing.POSTGRES_GRANT, privilege + " for " + role), isGranted);
  }
}
