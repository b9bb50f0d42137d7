package dev.plumb.transport.ssh;

import dev.plumb.remote.ssh.SshOptions;
import dev.plumb.remote.ssh.SshPatterns;
import java.util.ArrayList;
import java.util.List;

/** Selects the algorithms for RSA keys. sshj discards the list that a host announces. */
final class RsaSignatures {

  private RsaSignatures() {}

  /**
   * Returns the algorithms to try, in order, and at least one. SHA-1 must be named in {@code
   * PubkeyAcceptedAlgorithms}.
   */
  static List<String> of(SshOptions options, boolean isOpenSsh) {
    // Dropbear has no SHA-512.
    List<String> usual =
        isOpenSsh
            ? List.of("rsa-sha2-512", "rsa-sha2-256")
            : List.of("rsa-sha2-256", "rsa-sha2-512");
    String list = options.text("pubkeyacceptedalgorithms").orElse("");
    if (list.isEmpty()) {
      return usual;
    }
    char sign = list.charAt(0);
    List<String> patterns = List.of(list.substring("+-^".indexOf(sign) < 0 ? 0 : 1).split(","));
    List<String> selected = new ArrayList<>();
    for (String name : usual) {
      if (sign == '+' || sign == '^' || SshPatterns.matchesAny(name, patterns) != (sign == '-')) {
        selected.add(name);
      }
    }
    if (sign != '-' && patterns.contains("ssh-rsa")) {
      selected.add(sign == '^' ? 0 : selected.size(), "ssh-rsa");
    }
    return selected.isEmpty() ? usual : selected;
  }
}
