package dev.plumb.value;

import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.util.Comparator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An IP address with the length of its network's prefix. Equal addresses have one text form, that
 * of RFC 5952. Never resolves names.
 *
 * @param prefix the number of leading bits that all addresses of the network share
 * @param bits 32, or 128 for IPv6
 */
public record IpNetwork(BigInteger address, int prefix, int bits) {

  /**
   * Reads an address, or an address with a prefix length or netmask.
   *
   * @throws IllegalArgumentException with a sentence that starts with "must"
   */
  public static IpNetwork of(String text) {
    String[] parts = text.split("/", 2);
    try {
      int bits = parts[0].contains(":") ? 128 : 32;
      int prefix = parts.length == 1 ? bits : prefix(parts[1]);
      if (prefix >= 0 && prefix <= bits) {
        return new IpNetwork(bits == 32 ? v4(parts[0]) : v6(parts[0]), prefix, bits);
      }
    } catch (IllegalArgumentException _) {
      // The message below has the whole text.
    }
    throw new IllegalArgumentException(
        "must be an address or network such as \"192.0.2.0/24\", but was \"" + text + "\"");
  }

  /** Returns -1 for a netmask with gaps. */
  private static int prefix(String text) {
    return text.matches("\\d+")
        ? Integer.parseInt(text)
        : isContiguous(v4(text)) ? v4(text).bitCount() : -1;
  }

  /** The JDK would also accept short forms such as 10.1. */
  private static BigInteger v4(String text) {
    return new BigInteger(
        1, Inet4Address.ofLiteral(text.matches("(\\d+\\.){3}\\d+") ? text : "").getAddress());
  }

  /** The JDK would also accept brackets and zones, and returns ::ffff:192.0.2.1 as IPv4. */
  private static BigInteger v6(String text) {
    byte[] bytes =
        Inet6Address.ofLiteral(text.matches("[\\p{XDigit}:.]+") ? text : "").getAddress();
    return new BigInteger(1, bytes).or(BigInteger.valueOf(bytes.length == 4 ? 0xffffL << 32 : 0));
  }

  /** Returns whether an IPv4 netmask has no gaps, and thus a prefix length. */
  public static boolean isContiguous(BigInteger mask) {
    return Integer.numberOfLeadingZeros(~mask.intValue()) == mask.bitCount();
  }

  public boolean isV6() {
    return bits == 128;
  }

  /** The number of addresses. */
  public BigInteger size() {
    return BigInteger.ONE.shiftLeft(bits - prefix);
  }

  /** The same network with the host bits cleared. */
  public IpNetwork network() {
    int host = bits - prefix;
    return new IpNetwork(address.shiftRight(host).shiftLeft(host), prefix, bits);
  }

  public IpNetwork netmask() {
    return new IpNetwork(BigInteger.ONE.shiftLeft(bits).subtract(size()), bits, bits);
  }

  /** Whether all addresses of the other network are in this one. */
  public boolean contains(IpNetwork other) {
    return bits == other.bits
        && prefix <= other.prefix
        && new IpNetwork(other.address, prefix, bits).network().equals(network());
  }

  /** The address without the prefix length. */
  public String addressText() {
    int width = isV6() ? 16 : 8;
    String full =
        IntStream.range(0, bits / width)
            .map(i -> address.shiftRight(bits - width * (i + 1)).intValue() & (1 << width) - 1)
            .mapToObj(part -> Integer.toString(part, isV6() ? 16 : 10))
            .collect(Collectors.joining(isV6() ? ":" : "."));
    // The JDK does not leave out the first of the longest runs of zero groups.
    return Pattern.compile("\\b0(:0)+\\b")
        .matcher(full)
        .results()
        .max(Comparator.comparingInt(run -> run.end() - run.start()))
        .map(run ->
            full.substring(0, Math.max(run.start() - 1, 0))
                + "::"
                + full.substring(Math.min(run.end() + 1, full.length())))
        .orElse(full);
  }

  @Override
  public String toString() {
    return addressText() + "/" + prefix;
  }
}
