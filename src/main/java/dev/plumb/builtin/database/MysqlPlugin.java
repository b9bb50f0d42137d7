package dev.plumb.builtin.database;

import dev.plumb.module.Arg;
import dev.plumb.value.Secret;
import java.util.Optional;

/** The arguments of mysql_user for an authentication plugin. */
record MysqlPlugin(
    @Arg(doc = "The authentication plugin.", example = "unix_socket") Optional<String> plugin,
    @Arg(
            doc = "The password for the plugin, or for pam the service.",
            example = "${app_db_password}")
        Optional<Secret> pluginAuthString,
    @Arg(doc = "The hash as the plugin stores it.", example = "${app_db_hash}")
        Optional<Secret> pluginHashString) {

  MysqlPlugin {
    plugin = plugin.filter(name -> !name.isEmpty());
    pluginAuthString = pluginAuthString.filter(text -> !text.reveal().isEmpty());
    pluginHashString = pluginHashString.filter(text -> !text.reveal().isEmpty());
    if (plugin.filter(name -> !name.matches("\\w+")).isPresent()
        || (plugin.isEmpty() && (pluginAuthString.isPresent() || pluginHashString.isPresent()))) {
      throw new IllegalArgumentException("must have the name of a plugin as \"plugin\"");
    }
  }

  /** Returns the clause IDENTIFIED; MariaDB and MySQL name a password differently. */
  Optional<String> clause(boolean mariadb) {
    return plugin.map(name ->
        " IDENTIFIED WITH "
            + name
            + pluginHashString
                .map(hash -> " AS " + MysqlLogin.literal(hash.reveal()))
                .or(() ->
                    pluginAuthString.map(text ->
                        (name.equals("pam") ? " AS %s" : mariadb ? " AS PASSWORD(%s)" : " BY %s")
                            .formatted(MysqlLogin.literal(text.reveal()))))
                .orElse(""));
  }

  /** Returns whether an account has the plugin, and its secret as far as that can be compared. */
  boolean matches(String storedPlugin, String stored) {
    return plugin.filter(storedPlugin::equals).isPresent()
        && pluginHashString
            .map(hash -> hash.reveal().equals(stored))
            .or(() ->
                pluginAuthString.map(text ->
                    switch (storedPlugin) {
                      case "mysql_native_password", "caching_sha2_password" ->
                          MysqlPassword.matches(text.reveal(), stored);
                      case "pam" -> text.reveal().equals(stored);
                      default -> true;
                    }))
            .orElse(true);
  }
}
