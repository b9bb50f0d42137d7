package dev.plumb.builtin.database;

import dev.plumb.module.Arg;
import dev.plumb.value.Secret;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The arguments of mysql_replication that define the primary. */
record MysqlPrimary(
    @Arg(doc = "The address of the primary.", example = "192.0.2.10", aliases = "master_host")
        Optional<String> primaryHost,
    @Arg(doc = "Its port.", example = "3306", aliases = "master_port")
        Optional<Integer> primaryPort,
    @Arg(doc = "The user for the replication.", example = "replica", aliases = "master_user")
        Optional<String> primaryUser,
    @Arg(
            doc = "The password of that user.",
            example = "${replication_password}",
            aliases = "master_password")
        Optional<Secret> primaryPassword,
    @Arg(
            doc = "The seconds between attempts to connect.",
            example = "10",
            aliases = "master_connect_retry")
        Optional<Integer> primaryConnectRetry,
    @Arg(
            doc = "The binary log to begin with.",
            example = "mysql-bin.000009",
            aliases = "master_log_file")
        Optional<String> primaryLogFile,
    @Arg(doc = "The position in that log.", example = "4578", aliases = "master_log_pos")
        Optional<Long> primaryLogPos,
    @Arg(
            doc = "The seconds that the replica stays behind.",
            example = "3600",
            aliases = "master_delay")
        Optional<Integer> primaryDelay,
    @Arg(
            doc = "On MySQL: whether GTIDs decide the position.",
            example = "true",
            aliases = "master_auto_position")
        Optional<Boolean> primaryAutoPosition,
    @Arg(
            doc = "On MariaDB: the GTID position to begin with.",
            example = "replica_pos",
            aliases = "master_use_gtid")
        Optional<Gtid> primaryUseGtid,
    @Arg(doc = "Whether the connection must use TLS.", example = "true", aliases = "master_ssl")
        Optional<Boolean> primarySsl,
    @Arg(
            doc = "The certificate of the primary's CA.",
            example = "/etc/mysql/ca.pem",
            aliases = "master_ssl_ca")
        Optional<String> primarySslCa,
    @Arg(
            doc = "A directory of such certificates.",
            example = "/etc/ssl/certs",
            aliases = "master_ssl_capath")
        Optional<String> primarySslCapath,
    @Arg(
            doc = "The certificate of the replica.",
            example = "/etc/mysql/client.pem",
            aliases = "master_ssl_cert")
        Optional<String> primarySslCert,
    @Arg(
            doc = "The private key of the replica.",
            example = "/etc/mysql/client.key",
            aliases = "master_ssl_key")
        Optional<String> primarySslKey,
    @Arg(
            doc = "The allowed ciphers.",
            example = "ECDHE-RSA-AES256-GCM-SHA384",
            aliases = "master_ssl_cipher")
        Optional<String> primarySslCipher,
    @Arg(
            doc = "Whether to verify the primary's certificate.",
            example = "true",
            aliases = "master_ssl_verify_server_cert")
        Optional<Boolean> primarySslVerifyServerCert,
    @Arg(doc = "The relay log to begin with.", example = "relay-bin.000002")
        Optional<String> relayLogFile,
    @Arg(doc = "The position in that log.", example = "4") Optional<Long> relayLogPos) {

  /** The values of MariaDB's MASTER_USE_GTID. */
  enum Gtid {
    CURRENT_POS,
    REPLICA_POS,
    DISABLED
  }

  /**
   * Returns the options of CHANGE MASTER TO.
   *
   * @param prefix MASTER or SOURCE
   */
  List<String> options(String prefix) {
    Map<String, Optional<?>> all = new LinkedHashMap<>();
    all.put(prefix + "_HOST", primaryHost);

    all.put(prefix + "_USER", primaryUser);
    all.put(prefix + "_PASSWORD", primaryPassword);
    all.put(prefix + "_PORT", primaryPort);
    all.put(prefix + "_CONNECT_RETRY", primaryConnectRetry);
    all.put(prefix + "_LOG_FILE", primaryLogFile);
    all.put(prefix + "_LOG_POS", primaryLogPos);
    all.put(prefix + "_DELAY", primaryDelay);
    all.put(prefix + "_USE_GTID", primaryUseGtid);
    all.put(prefix + "_SSL", primarySsl);
    all.put(prefix + "_SSL_CA", primarySslCa);
    all.put(prefix + "_SSL_CAPATH", primarySslCapath);
    all.put(prefix + "_SSL_CERT", primarySslCert);
    all.put(prefix + "_SSL_KEY", primarySslKey);
    all.put(prefix + "_SSL_CIPHER", primarySslCipher);
    all.put(prefix + "_SSL_VERIFY_SERVER_CERT", primarySslVerifyServerCert);
    // MariaDB refuses this option even with 0.
    all.put(prefix + "_AUTO_POSITION", primaryAutoPosition.filter(automatic -> automatic));
    all.put("RELAY_LOG_FILE", relayLogFile);
    all.put("RELAY_LOG_POS", relayLogPos);
    List<String> options = new ArrayList<>();
    all.forEach((name, value) -> value.ifPresent(given -> options.add(name + "=" + sql(given))));
    return options;
  }

  private static String sql(Object value) {
    return switch (value) {
      case Secret secret -> MysqlLogin.literal(secret.reveal());
      case String text -> MysqlLogin.literal(text);
      case Boolean truth -> truth ? "1" : "0";
      case Gtid gtid ->
          gtid == Gtid.DISABLED ? "no" : gtid == Gtid.REPLICA_POS ? "slave_pos" : "current_pos";
      default -> value.toString();
    };
  }
}
