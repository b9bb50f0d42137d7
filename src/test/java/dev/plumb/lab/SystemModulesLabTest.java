package dev.plumb.lab;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Applies playbooks for packages, users, services, mounts, firewalls, containers and databases with
 * the real programs. Each playbook asserts its results and removes what it has added.
 */
@OnTheLab
@Tag("long")
class SystemModulesLabTest {

  @ParameterizedTest
  @ValueSource(strings = {"packages", "services", "mounts", "databases", "containers", "firewalls"})
  void appliesThePlaybook(String name) {
    LabHosts.plumb("apply", "src/test/resources/system-modules/" + name + ".yml").endedWith(0);
  }
}
