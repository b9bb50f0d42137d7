package dev.plumb.builtin.database;

import dev.plumb.diagnostic.Language;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Arg;
import dev.plumb.remote.Cleanup;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.ShellScript;
import dev.plumb.value.Bytes;
import dev.plumb.value.Canonical;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Secret;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The arguments that define how the client connects to a server of MySQL or MariaDB. */
record MysqlLogin(
    @Arg(doc = "The user to connect as. Default: the configuration of the host.", example = "root")
        Optional<String> loginUser,
    @Arg(doc = "The password to connect with.", example = "${mysql_root_password}")
        Optional<Secret> loginPassword,
    @Arg(doc = "The server.", example = "192.0.2.10") Optional<String> loginHost,
    @Arg(doc = "The port of the server.", example = "3307") Optional<Integer> loginPort,
    @Arg(doc = "The socket of the server.", example = "/run/mysqld/mysqld.sock")
        Optional<String> loginUnixSocket,
    @Arg(
            doc =
                "The option file with user and password; a missing one is skipped. Default: ~/.my.cnf.",
            example = "/etc/mysql/debian.cnf")
        Optional<RemotePath> configFile,
    @Arg(doc = "Whether to try root without a password first, as a new server has it.")
        boolean checkImplicitAdmin,
    @Arg(doc = "The timeout for the connection.", example = "10") Optional<Duration> connectTimeout,
    @Arg(
            doc = "The certificate of the server's CA.",
            example = "/etc/mysql/ca.pem",
            aliases = "ssl_ca")
        Optional<RemotePath> caCert,
    @Arg(
            doc = "The certificate of the client.",
            example = "/etc/mysql/client.pem",
            aliases = "ssl_cert")
        Optional<RemotePath> clientCert,
    @Arg(
            doc = "The private key of the client.",
            example = "/etc/mysql/client.key",
            aliases = "ssl_key")
        Optional<RemotePath> clientKey,
    @Arg(
            doc =
                "Whether the server's certificate must have its name. Default: the client's configuration.",
            example = "true")
        Optional<Boolean> checkHostname,
    @Canonical.Omitted Language language) {

  MysqlLogin {
    loginUser = loginUser.filter(name -> !name.isEmpty());
    loginHost = loginHost.filter(name -> !name.isEmpty());
    loginUnixSocket = loginUnixSocket.filter(path -> !path.isEmpty());
  }

  private static final ShellScript CHOOSE = ShellScript.of(MysqlLogin.class, "mysql-login.sh");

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
    return authenticated(client(statements));
  }

  /**
   * As {@link #mysql}, for a task that sets the password of a user. If that is the login user, the
   * old password stops working during the task.
   */
  Command mysqlSetting(String user, Secret password, String statements) {
    return loginUser.orElse("root").equals(user)
        ? choosing(client(statements))
            .withEnvironment(Map.of("PLUMB_ACCOUNT", user, "PLUMB_NEW_PASSWORD", password.reveal()))
        : mysql(statements);
  }

  /** As {@link #mysql}, with a line {@code NAME: VALUE} for each column. */
  Command columns(String query) {
    return authenticated(client(query, "--column-names", "--vertical"));
  }

  private Command client(String statements, String... format) {
    return new CommandBuilder("mysql", "--batch", "--skip-column-names", "--raw")
        .add(format)
        .add(options().toArray(String[]::new))
        .add(
            connectTimeout.stream()
                .map(time -> "--connect-timeout=" + time.toSeconds())
                .toArray(String[]::new))
        .build()
        .withInput(Bytes.utf8(statements + ";\n"));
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
    if (AnsibleRule.MYSQL_ON_LOCALHOST.appliesTo(language)) {
      if (loginHost.isEmpty() || loginUnixSocket.isPresent()) {
        options.add("--host=localhost");
      } else if (loginPort.isEmpty() && !loginHost.get().equals("localhost")) {
        // With localhost, a port would make the client leave its socket.
        options.add("--port=3306");
      }
    }
    loginPort.ifPresent(port -> options.add("--port=" + port));
    loginUnixSocket.ifPresent(socket -> options.add("--socket=" + socket));
    caCert.ifPresent(file -> options.add("--ssl-ca=" + file));
    clientCert.ifPresent(file -> options.add("--ssl-cert=" + file));
    clientKey.ifPresent(file -> options.add("--ssl-key=" + file));
    // MariaDB's client has the first option, MySQL's the second; "loose" skips the other one.
    checkHostname.ifPresent(
        check -> options.add("--loose-ssl-verify-server-cert=" + (check ? 1 : 0)));
    checkHostname
        .filter(check -> check)
        .ifPresent(_ -> options.add("--loose-ssl-mode=VERIFY_IDENTITY"));
    return options;
  }

  /** Gives a command the password, which arguments would show to others. */
  Command authenticated(Command command) {
    if (configFile.isPresent() || checkImplicitAdmin) {
      return choosing(command);
    }
    return loginPassword
        .map(password ->
            Command.shell(WITH_PASSWORD, command.words().toArray(String[]::new))
                .withInput(command.input())
                .withEnvironment(Map.of("MYSQL_PWD", password.reveal())))
        .orElse(command);
  }

  private Command choosing(Command command) {
    Map<String, String> environment = new TreeMap<>();
    environment.put("PLUMB_OPTIONS", String.join("\n", options()));
    environment.put("PLUMB_CONFIG", configFile.map(RemotePath::value).orElse(""));
    environment.put("PLUMB_IMPLICIT_ADMIN", checkImplicitAdmin ? "yes" : "");
    loginPassword.ifPresent(password -> environment.put("MYSQL_PWD", password.reveal()));
    return CHOOSE
        .command(command.words().toArray(String[]::new))
        .withInput(command.input())
        .withEnvironment(environment);
  }

  /** A name as SQL writes it. */
  static String quoted(String text) {
    return "`" + text.replace("`", "``") + "`";
  }

  /** A text as SQL writes it. */
  static String literal(String text) {
    return "'" + text.replace("\\", "\\\\").replace("'", "''") + "'";
  }

  /** Returns a login that takes its server from option files. */
  MysqlLogin withServerOfOptionFiles() {
    return new MysqlLogin(
        loginUser,
        loginPassword,
        loginHost.filter(host -> !host.equals("localhost")),
        Optional.empty(),
        loginUnixSocket,
        configFile,
        checkImplicitAdmin,
        connectTimeout,
        caCert,
        clientCert,
        clientKey,
        checkHostname,
        Language.FREEMARKER);
  }
}
