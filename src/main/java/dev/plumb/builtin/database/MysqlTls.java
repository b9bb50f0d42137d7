package dev.plumb.builtin.database;

import static dev.plumb.builtin.database.MysqlLogin.literal;

import dev.plumb.value.Value;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The clause REQUIRE of a user of MySQL or MariaDB: the connections that the server accepts. */
final class MysqlTls {

  /** What a user without the clause has. */
  static final String NONE = "NONE";

  /** The columns of {@code mysql.user} with the requirement, and their keywords. */
  static final String COLUMNS = "ssl_type, ssl_cipher, x509_issuer, x509_subject";

  private static final List<String> KEYWORDS = List.of("CIPHER", "ISSUER", "SUBJECT");

  private MysqlTls() {}

  /**
   * Returns what follows REQUIRE.
   *
   * @throws IllegalArgumentException if the value is not a mapping with the known keys
   */
  static String declared(Value value) {
    if (!(value instanceof Value.Entries entries)) {
      throw new IllegalArgumentException("must have a mapping as \"tls_requires\"");
    }
    Map<String, String> given = new TreeMap<>();
    entries.map().forEach((key, one) -> given.put(key.toUpperCase(Locale.ROOT), one.toString()));
    if (given.keySet().stream()
        .anyMatch(key -> !KEYWORDS.contains(key) && !key.matches("SSL|X509"))) {
      throw new IllegalArgumentException(
          "must have the keys SSL, X509, CIPHER, ISSUER and SUBJECT in \"tls_requires\"");
    }
    String details = details(given);
    return !details.isEmpty()
        ? details
        : given.containsKey("X509") ? "X509" : given.containsKey("SSL") ? "SSL" : NONE;
  }

  private static String details(Map<String, String> given) {
    return KEYWORDS.stream()
        .filter(key -> !given.getOrDefault(key, "").isEmpty())
        .map(key -> key + " " + literal(given.getOrDefault(key, "")))
        .collect(Collectors.joining(" AND "));
  }

  /** Reads the values of {@link #COLUMNS}. */
  static String parse(String... fields) {
    return switch (fields[0]) {
      case "" -> NONE;
      case "ANY" -> "SSL";
      case "SPECIFIED" ->
          details(Map.of("CIPHER", fields[1], "ISSUER", fields[2], "SUBJECT", fields[3]));
      default -> fields[0];
    };
  }
}
