package dev.plumb.remote.ssh;

import java.util.Map;
import java.util.Optional;

/** What OpenSSH's configuration can ask of the control machine. Few configurations do. */
public interface LocalMachine {

  /** A machine of which nothing is known. */
  LocalMachine UNKNOWN = new LocalMachine() {};

  /** The environment variables. */
  default Map<String, String> variables() {
    return Map.of();
  }

  /** The name of the machine, as gethostname(2) returns it. */
  default Optional<String> name() {
    return Optional.empty();
  }

  /** The number of the user who runs plumb. */
  default Optional<String> userId() {
    return Optional.empty();
  }

  /** Runs a line for the shell and returns whether it succeeds; empty if it cannot be run. */
  default Optional<Boolean> succeeds(String line) {
    return Optional.empty();
  }
}
