package dev.plumb.value;

import inet.ipaddr.AddressStringParameters.RangeParameters;
import inet.ipaddr.IPAddress;
import inet.ipaddr.IPAddressString;
import inet.ipaddr.IPAddressStringParameters;
import inet.ipaddr.ipv4.IPv4Address;
import inet.ipaddr.ipv6.IPv6Address;
import java.math.BigInteger;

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
    IPAddress address = Syntax.parse(parts[0], text);
    int bits = address.getBitCount();
    Integer prefix =
        parts.length == 1
            ? Integer.valueOf(bits)
            : parts[1].matches("\\d{1,9}")
                ? Integer.valueOf(parts[1])
                : parts[1].contains(":")
                    ? null
                    : Syntax.parse(parts[1], text).getBlockMaskPrefixLength(true);
    if (prefix == null || prefix > bits) {
      throw invalid(text);
    }
    return new IpNetwork(address.getValue(), prefix, bits);
  }

  /** Single addresses in their usual forms. Only a run that reads one loads the library. */
  private static final class Syntax {
    private static final IPAddressStringParameters PLAIN =
        new IPAddressStringParameters.Builder()
            .allowEmpty(false)
            .allowAll(false)
            .allowSingleSegment(false)
            .allowPrefix(false)
            .allowMask(false)
            .allow_inet_aton(false)
            .getIPv4AddressParametersBuilder()
            .allowBinary(false)
            .getParentBuilder()
            .setRangeOptions(RangeParameters.NO_RANGE)
            .getIPv6AddressParametersBuilder()
            .allowZone(false)
            .allowBase85(false)
            .allowBinary(false)
            .getParentBuilder()
            .toParams();

    static IPAddress parse(String address, String whole) {
      IPAddress parsed = new IPAddressString(address, PLAIN).getAddress();
      // The library ignores white space around an address.
      if (parsed == null || !address.equals(address.trim())) {
        throw invalid(whole);
      }
      return parsed;
    }

    static String format(IpNetwork of) {
      return (of.isV6() ? new IPv6Address(of.address) : new IPv4Address(of.address.intValue()))
          .toCanonicalString();
    }
  }

  private static IllegalArgumentException invalid(String text) {
    return new IllegalArgumentException(
        "must be an address or network such as \"192.0.2.0/24\", but was \"" + text + "\"");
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
    return Syntax.format(this);
  }

  @Override
  public String toString() {
    return addressText() + "/" + prefix;
  }
}
