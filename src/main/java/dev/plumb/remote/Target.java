package dev.plumb.remote;

import dev.plumb.value.HostName;
import java.time.Duration;

/**
 * The address of a host, and how to log in.
 *
 * @param host its name in the inventory
 * @param address a name or an IP address; of a container its name, of a chroot its directory; of
 *     the control machine the directory in which tasks begin
 */
public record Target(
    HostName host, Kind kind, String address, LoginOptions login, BecomeOptions become) {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

  /** How the host is reached. */
  public enum Kind {
    SSH,
    /** The control machine itself. */
    LOCAL,
    /** The others are on the control machine. */
    CHROOT,
    DOCKER,
    NSPAWN,
    PODMAN
  }

  /** The limit for connecting. */
  public Duration connectTimeout() {
    return login.connectTimeout().orElse(CONNECT_TIMEOUT);
  }
}
