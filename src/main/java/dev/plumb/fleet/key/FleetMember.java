package dev.plumb.fleet.key;

import java.nio.file.Path;
import java.util.Map;

/**
 * A process that belongs to a fleet.
 *
 * @param url the address of the broker
 * @param variables the environment, which names the user's files
 * @param name shown to people
 * @param version of plumb; submitters and workers must have the same
 */
public record FleetMember(String url, Map<String, String> variables, String name, String version) {

  /** Returns a file of the user's configuration. */
  public Path file(String file) {
    String home = variables.getOrDefault("HOME", "/root");
    return Path.of(variables.getOrDefault("XDG_CONFIG_HOME", home + "/.config"), "plumb", file);
  }

  /** Returns the key that this user signs runs with; the first call creates it. */
  public FleetKey submitterKey() {
    return FleetKey.at(file("fleet.key"), FleetKey.SIGNS, name);
  }
}
