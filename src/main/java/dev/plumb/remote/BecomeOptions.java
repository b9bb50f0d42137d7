package dev.plumb.remote;

import dev.plumb.value.Secret;
import java.util.Optional;

/**
 * How to become another user on a host.
 *
 * @param program the program and its first arguments, if it differs from the name of the method
 * @param flags further options of the program, without special characters of the shell
 * @param password the password that the program asks for
 */
public record BecomeOptions(
    Method method, Optional<String> program, String flags, Optional<Secret> password) {

  /** By sudo, without a password. */
  public static final BecomeOptions SUDO = sudo(Optional.empty());

  /** The programs that start a command as another user. */
  public enum Method {
    SUDO,
    SU,
    DOAS,
    RUN0;

    /** The name of the program. */
    @Override
    public String toString() {
      return switch (this) {
        case SUDO -> "sudo";
        case SU -> "su";
        case DOAS -> "doas";
        case RUN0 -> "run0";
      };
    }
  }

  /** Returns whether the program may ask for a password. */
  public boolean mayAsk() {
    return password.isPresent() || method == Method.SU;
  }

  public static BecomeOptions sudo(Optional<Secret> password) {
    return new BecomeOptions(Method.SUDO, Optional.empty(), "", password);
  }
}
