package dev.plumb.module.internal;

import java.util.Optional;

/** The arguments of a task that can name an address at which a host is meant to accept logins. */
public interface NamesLogin {

  /**
   * @param port that of sshd
   */
  Optional<String> addressOf(int port);
}
