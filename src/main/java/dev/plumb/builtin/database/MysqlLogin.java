package dev.plumb.builtin.database;

import dev.plumb.module.Arg;
import dev.plumb.remote.Cleanup;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.value.Bytes;
import dev.plumb.value.Secret;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The arguments that define how the client connects to a server of MySQL or MariaDB. */
record MysqlLogin(
    @Arg(doc = "The user to connect as. Default: the configuration of the host.", example = "root")
        Optional<String> loginUser,
    @Arg(doc = "The password to connect with.", example = "${mysql_root_password}")
        Optional<Secret> loginPassword,
    @Arg(doc = "The server.", example = "192.0.2.10") Optional<String> loginHost,
    @Arg(doc = "The port of the server.", example = "3307") Optional<Integer> loginPort,
    @Arg(doc = "The socket of the server.", example = "/run/mysqld/mysqld.sock")
        Optional<String> loginUnixSocket) {

  // A password in ~/.my.cnf would override that of the environment; its other settings apply.
  private static final String WITH_PASSWORD =
      "# with login_password:\n"
          + Cleanup.FUNCTIONS
          + """
      [ -f ~/.my.cnf ] || exec "$@"
      temporary || exit
      sed '/^[[:space:]]*pass/d' ~/.my.cnf >"$_tmp/.my.cnf" && HOME=$_tmp "$@"
      """;

  /** Returns the client with statements as its input: arguments would show passwords to others. */
  Command mysql(String statements) {
    return authenticated(
        new CommandBuilder("mysql", "--batch", "--skip-column-names", "--raw")
            .add(options().toArray(String[]::new))
            .build()
            .withInput(Bytes.utf8(statements + ";\n")));
  }

  /** Returns the options that the client and its siblings, such as mysqldump, have in common. */
  List<String> options() {
    List<String> options = new ArrayList<>();
    // Otherwise the client takes latin1 from the locale C.
    options.add("--default-character-set=utf8mb4");
    loginUser.ifPresent(user -> options.add("--user=" + user));
    // As in Ansible, the socket takes precedence.
    loginHost
        .filter(_ -> loginUnixSocket.isEmpty())
        .ifPresent(host -> options.add("--host=" + host));
    loginPort.ifPresent(port -> options.add("--port=" + port));
    loginUnixSocket.ifPresent(socket -> options.add("--socket=" + socket));
    return options;
  }

  /** Gives a command the password, which arguments would show to others. */
  Command authenticated(Command command) {
    return loginPassword
        .map(
            password ->
                Command.shell(WITH_PASSWORD, command.words().toArray(String[]::new))
                    .withInput(command.input())
                    .withEnvironment(Map.of("MYSQL_PWD", password.reveal())))
        .orElse(command);
  }

  /** A name as SQL writes it. */
  static String quoted(String text) {
    return "`" + text.replace("`", "``") + "`";
  }

  /** A text as SQL writes it. */
  static String literal(String text) {
    return "'" + text.replace("\\", "\\\\").replace("'", "''") + "'";
  }
}
