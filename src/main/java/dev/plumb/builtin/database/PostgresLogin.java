package dev.plumb.builtin.database;

import dev.plumb.module.Arg;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Secret;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The arguments that define how psql connects to the server. */
public record PostgresLogin(
    @Arg(
            doc = "The user to connect as. Usually the task runs as that user of the host, too.",
            example = "admin",
            defaultValue = "postgres",
            aliases = "login")
        String loginUser,
    @Arg(doc = "The password to connect with.", example = "${db_password}")
        Optional<Secret> loginPassword,
    @Arg(
            doc = "The server. Default: the one on the host.",
            example = "192.0.2.10",
            aliases = "host")
        Optional<String> loginHost,
    @Arg(doc = "The port of the server.", example = "5433", aliases = "port")
        Optional<Integer> loginPort,
    @Arg(
            doc = "The directory of the server's socket.",
            example = "/run/postgresql",
            aliases = "unix_socket")
        Optional<String> loginUnixSocket,
    @Arg(
            doc = "Whether the connection uses TLS, and what it verifies. Default: prefer.",
            example = "verify-full")
        Optional<SslMode> sslMode,
    @Arg(
            doc = "The certificate of the server's CA.",
            example = "/etc/ssl/db-ca.pem",
            aliases = "ssl_rootcert")
        Optional<RemotePath> caCert,
    @Arg(doc = "The certificate of the client.", example = "/etc/ssl/client.pem")
        Optional<RemotePath> sslCert,
    @Arg(doc = "The private key of the client.", example = "/etc/ssl/client.key")
        Optional<RemotePath> sslKey,
    @Arg(doc = "Further connection parameters of libpq.", example = "{connect_timeout: 10}")
        Map<String, String> connectParams,
    @Arg(
            doc =
                "With false, names and values that look like SQL are an error. They are always quoted. Default: true.",
            example = "false")
        Optional<Boolean> trustInput) {

  /** The values of libpq's sslmode. */
  public enum SslMode {
    DISABLE,
    ALLOW,
    PREFER,
    REQUIRE,
    VERIFY_CA,
    VERIFY_FULL
  }

  /** Tries the password that the task gives to the login user itself, if the old one fails. */
  private static final String WITH_NEW_PASSWORD =
      """
      # with login:
      "$@" -w -c '' </dev/null 2>/dev/null || export PGPASSWORD="$PLUMB_NEW_PASSWORD"
      exec "$@"
      """;

  /** A quote before a comment, a further query, or a further statement. */
  private static final Pattern LIKE_SQL =
      Pattern.compile(
          "(?i)['\"].*--|(union|intersect|except).*select|;.*(select|update|insert|delete|drop|truncate|alter)");

  public PostgresLogin {
    loginUser = loginUser.isEmpty() ? "postgres" : loginUser;
    loginHost = loginHost.filter(name -> !name.isEmpty());
    loginUnixSocket = loginUnixSocket.filter(path -> !path.isEmpty());
    if (connectParams.keySet().stream()
        .anyMatch(name -> !name.matches("[a-z_]+") || name.endsWith("password"))) {
      throw new IllegalArgumentException(
          "must have parameters of libpq, and no password, in \"connect_params\"");
    }
  }

  /**
   * Rejects arguments that look like SQL, if the task does not trust them.
   *
   * @param arguments strings, or optionals or lists of them
   */
  void checkInput(Object... arguments) {
    if (!trustInput.orElse(true) && Stream.of(arguments).anyMatch(PostgresLogin::looksLikeSql)) {
      throw new IllegalArgumentException(
          "must not have a name or value that looks like SQL with \"trust_input: false\"");
    }
  }

  private static boolean looksLikeSql(Object argument) {
    return switch (argument) {
      case Optional<?> one -> one.filter(PostgresLogin::looksLikeSql).isPresent();
      case List<?> all -> all.stream().anyMatch(PostgresLogin::looksLikeSql);
      case Secret secret -> looksLikeSql(secret.reveal());
      default -> LIKE_SQL.matcher(argument.toString()).find();
    };
  }

  /** Returns psql with statements as its input: arguments would show passwords to other users. */
  Command psql(String database, String statements) {
    return client(database, "psql", "-X", "-q", "-A", "-t", "-v", "ON_ERROR_STOP=1")
        .withInput(Bytes.utf8(statements + ";\n"));
  }

  /** Returns a psql that still connects after its task has changed the login user's password. */
  Command setting(String user, Secret password, Command psql) {
    return user.equals(loginUser)
        ? Command.shell(WITH_NEW_PASSWORD, psql.words().toArray(String[]::new))
            .withInput(psql.input())
            .withEnvironment(psql.environment())
            .withEnvironment(Map.of("PLUMB_NEW_PASSWORD", password.reveal()))
        : psql;
  }

  /** Returns a client program, such as pg_dump, with the options for the connection. */
  Command client(String database, String... program) {
    CommandBuilder client =
        new CommandBuilder(program)
            .add("-U", loginUser, "-d", connection(database.isEmpty() ? "postgres" : database))
            // As in Ansible, this host's socket is meant if both are given.
            .option(
                "-h",
                loginHost
                    .filter(host -> loginUnixSocket.isEmpty() || !host.equals("localhost"))
                    .or(() -> loginUnixSocket))
            .option("-p", loginPort);
    Map<String, String> environment = new TreeMap<>();
    // Without a terminal, psql assumes the encoding of the database.
    environment.put("PGCLIENTENCODING", "UTF8");
    loginPassword.ifPresent(password -> environment.put("PGPASSWORD", password.reveal()));
    sslMode.ifPresent(mode ->
        environment.put("PGSSLMODE", mode.name().toLowerCase(Locale.ROOT).replace('_', '-')));
    caCert.ifPresent(file -> environment.put("PGSSLROOTCERT", file.value()));
    sslCert.ifPresent(file -> environment.put("PGSSLCERT", file.value()));
    sslKey.ifPresent(file -> environment.put("PGSSLKEY", file.value()));
    return client.build().withEnvironment(environment);
  }

  /** libpq reads a name with "=" or "://" as a list of parameters. */
  private String connection(String database) {
    if (connectParams.isEmpty() && !database.contains("=") && !database.contains("://")) {
      return database;
    }
    Map<String, String> parameters = new TreeMap<>(connectParams);
    parameters.putIfAbsent("dbname", database);
    return parameters.entrySet().stream()
        .map(entry ->
            entry.getKey()
                + "='"
                + entry.getValue().replace("\\", "\\\\").replace("'", "\\'")
                + "'")
        .collect(Collectors.joining(" "));
  }

  /** Returns the statement that begins a session as another role, if there is one. */
  static String setRole(Optional<String> role) {
    return role.filter(name -> !name.isEmpty())
        .map(name -> "SET ROLE " + quoted(name) + ";\n")
        .orElse("");
  }

  /** A name as SQL writes it. */
  static String quoted(String text) {
    return "\"" + text.replace("\"", "\"\"") + "\"";
  }

  /** A text as SQL writes it. */
  static String literal(String text) {
    return (text.contains("\\") ? " E'" : "'")
        + text.replace("\\", "\\\\").replace("'", "''")
        + "'";
  }
}
