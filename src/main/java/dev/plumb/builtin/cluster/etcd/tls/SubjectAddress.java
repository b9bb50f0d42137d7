package dev.plumb.builtin.cluster.etcd.tls;

/** Addresses of members, as URLs have them and as certificates do. */
final class SubjectAddress {

  private static final String IP = "[0-9.]+|[0-9a-fA-F.]*:[0-9a-fA-F:.]+";

  private SubjectAddress() {}

  static boolean isValid(String address) {
    return bare(address).matches(IP + "|[A-Za-z0-9_][A-Za-z0-9._-]*");
  }

  /** Returns the address as a subject alternative name of openssl. */
  static String alternativeName(String address) {
    return (bare(address).matches(IP) ? "IP:" : "DNS:") + bare(address);
  }

  private static String bare(String address) {
    return address.replaceFirst("^\\[(.*)]$", "$1");
  }
}
