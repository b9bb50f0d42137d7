package dev.plumb.engine.vars;

import java.util.List;
import java.util.stream.Stream;

/**
 * An option of a connection or a become method, which several variables can set. The first name
 * wins.
 */
enum PluginOption {
  ADDRESS("host ssh_host", "*_host host"),
  PORT("port ssh_port", "ssh_port port"),
  USER("user ssh_user", "*_user user ssh_user"),
  KEY_FILE("ssh_private_key_file private_key_file", "ssh_private_key_file private_key_file"),
  PASSPHRASE(
      "ssh_private_key_passphrase private_key_passphrase",
      "ssh_private_key_passphrase private_key_passphrase"),
  PASSWORD("password ssh_pass ssh_password", "ssh_password ssh_pass password"),
  HOST_KEY_CHECKING(
      "host_key_checking ssh_host_key_checking", "ssh_host_key_checking host_key_checking"),
  TIMEOUT("ssh_timeout timeout", "ssh_timeout timeout"),
  BECOME_USER("become_user", "*_user become_user"),
  BECOME_PROGRAM("become_exe sudo_exe su_exe", "*_exe become_exe"),
  BECOME_FLAGS("become_flags sudo_flags su_flags", "*_flags become_flags"),
  BECOME_PASSWORD(
      "become_password become_pass sudo_pass su_pass",
      "*_pass become_pass become_password sudo_pass su_pass");

  private final String inPlumb;
  private final String inAnsible;

  /** Takes the names without {@code ansible_}; a star stands for the plugin. */
  PluginOption(String inPlumb, String inAnsible) {
    this.inPlumb = inPlumb;
    this.inAnsible = inAnsible;
  }

  List<String> names() {
    return variables(inPlumb);
  }

  /**
   * @param plugin the connection or the become method, without its collection
   */
  List<String> namesInAnsible(String plugin) {
    return variables(inAnsible.replace("*", plugin));
  }

  private static List<String> variables(String names) {
    return Stream.of(names.split(" ")).map(name -> "ansible_" + name).distinct().toList();
  }
}
