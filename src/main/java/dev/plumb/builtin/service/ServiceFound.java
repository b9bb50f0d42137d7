package dev.plumb.builtin.service;

import dev.plumb.host.systemd.UnitState;
import java.util.Map;

/**
 * What is found of a service.
 *
 * @param properties all that {@code systemctl show} prints; read only for a registered result
 */
record ServiceFound(UnitState unit, Map<String, String> properties) {

  ServiceFound(UnitState unit) {
    this(unit, Map.of());
  }
}
