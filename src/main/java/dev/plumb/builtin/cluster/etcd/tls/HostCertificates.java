package dev.plumb.builtin.cluster.etcd.tls;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a host has. It holds no key.
 *
 * @param hasOpenssl without it, nothing else is known
 * @param ca the fingerprint of ca.crt, if that is a certificate
 * @param flags what else holds on the host
 * @param faults by the name of a pair of files, why it must be issued; a good pair has no entry
 * @param modes by the name of a file, its mode and owner, such as {@code 600 root}
 * @param advertised the addresses in the member's current settings, and those that its packets can
 *     come from
 */
record HostCertificates(
    boolean hasOpenssl,
    Optional<String> ca,
    Set<Flag> flags,
    Map<String, String> faults,
    Map<String, String> modes,
    List<String> advertised) {

  enum Flag {
    /** ca.key belongs to ca.crt. */
    CA_KEY,
    CA_EXPIRED,
    /** The CA ends within the days of renewal. */
    CA_EXPIRING,
    /** The member has data. */
    DATA,
    /** The member's settings refer to ca.crt. */
    TRUSTS,
    RUNNING
  }

  HostCertificates {
    flags = Set.copyOf(flags);
    faults = Map.copyOf(faults);
    modes = Map.copyOf(modes);
    advertised = List.copyOf(advertised);
  }

  boolean has(Flag flag) {
    return flags.contains(flag);
  }
}
