package dev.plumb.builtin.database;

import dev.plumb.module.Arg;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.value.Bytes;
import dev.plumb.value.Secret;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The arguments that define how psql connects to the server. */
public record PostgresLogin(
    @Arg(
            doc = "The user to connect as. Usually the task runs as that user of the host, too.",
            example = "admin",
            defaultValue = "postgres")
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
        Optional<String> loginUnixSocket) {

  /** Returns psql with statements as its input: arguments would show passwords to other users. */
  Command psql(String database, String statements) {
    CommandBuilder psql =
        new CommandBuilder("psql", "-X", "-q", "-A", "-t", "-v", "ON_ERROR_STOP=1")
            .add("-U", loginUser, "-d", database)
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
    return psql.build().withInput(Bytes.utf8(statements + ";\n")).withEnvironment(environment);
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
