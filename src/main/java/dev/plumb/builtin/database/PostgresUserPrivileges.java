package dev.plumb.builtin.database;

import static dev.plumb.builtin.database.PostgresLogin.literal;
import static dev.plumb.builtin.database.PostgresLogin.quoted;

import dev.plumb.module.ResourceUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One part of the argument priv of postgresql_user, {@code CONNECT/orders:SELECT,INSERT}.
 *
 * @param table empty for the database
 */
record PostgresUserPrivileges(Optional<String> table, List<String> names) {

  static List<PostgresUserPrivileges> parse(String text) {
    List<PostgresUserPrivileges> all = new ArrayList<>();
    for (String part : text.isBlank() ? new String[0] : text.split("/")) {
      int colon = part.lastIndexOf(':');
      String listed = part.substring(colon + 1).toUpperCase(Locale.ROOT).replace(" ", "");
      if (!listed.matches("[A-Z]+(,[A-Z]+)*")) {
        throw new IllegalArgumentException(
            "must have a \"priv\" such as CONNECT/orders:SELECT,INSERT");
      }
      all.add(
          new PostgresUserPrivileges(
              colon < 0 ? Optional.empty() : Optional.of(part.substring(0, colon)),
              Stream.of(listed.split(","))
                  .flatMap(word -> PostgresGrants.expanded(word, colon < 0 ? "DATABASE" : "TABLE"))
                  .toList()));
    }
    return all;
  }

  /** Returns the setting for a row of pg_roles. */
  PostgresSetting setting(String database, String user) {
    String list =
        table
            .map(_ ->
                "SELECT relacl FROM pg_class c WHERE c.oid = %s::regclass"
                    .formatted(literal(qualified())))
            .orElse("SELECT datacl FROM pg_database WHERE datname = current_database()");
    return new PostgresSetting(
        "privileges on " + table.orElse(database),
        String.join(",", names),
        "ARRAY(SELECT privilege_type FROM aclexplode((%s)) WHERE grantee = pg_roles.oid) @> %s"
            .formatted(list, literal("{" + String.join(",", names) + "}")),
        "GRANT %s TO %s".formatted(on(database), quoted(user)));
  }

  Stream<ResourceUse> uses(String database, String user, boolean isGranted) {
    String object = table.map(name -> PostgresGrants.object(name, database)).orElse(database);
    return names.stream().map(name -> PostgresGrants.use(name + " on " + object, user, isGranted));
  }

  String revocation(String database, String user) {
    return "REVOKE %s FROM %s".formatted(on(database), quoted(user));
  }

  private String on(String database) {
    return String.join(", ", names)
        + (table.isPresent() ? " ON TABLE " + qualified() : " ON DATABASE " + quoted(database));
  }

  private String qualified() {
    return Stream.of(table.orElseThrow().split("\\.", 2))
        .map(PostgresLogin::quoted)
        .collect(Collectors.joining("."));
  }
}
