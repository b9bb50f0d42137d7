package dev.plumb.language.function;

import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyNumbers;
import dev.plumb.language.function.python.StringMethods;
import dev.plumb.value.IpNetwork;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The input of the filter {@code ipaddr}, which answers its queries.
 *
 * @param written what a query that selects addresses returns
 * @param hasPrefix whether it was written with a slash
 */
record GivenAddress(IpNetwork network, String written, boolean hasPrefix) {

  /** What IANA's registries of special addresses do not mark as globally reachable. */
  private static final String NOT_GLOBAL =
      "0.0.0.0/8 10.0.0.0/8 100.64.0.0/10 127.0.0.0/8 169.254.0.0/16 172.16.0.0/12 192.0.0.0/24"
          + " 192.0.2.0/24 192.168.0.0/16 198.18.0.0/15 198.51.100.0/24 203.0.113.0/24 240.0.0.0/4"
          + " ::/127 ::ffff:0:0/96 64:ff9b:1::/48 100::/64 2001::/23 2001:db8::/32 2002::/16 fc00::/7 fe80::/10";

  private static final String MULTICAST = "224.0.0.0/4 ff00::/8";

  static Optional<GivenAddress> of(Object value) {
    if (!(value instanceof String || value instanceof Number) || !Py.truth(value)) {
      return Optional.empty();
    }
    String text = Py.str(value);
    try {
      if (!text.matches("\\d{1,39}(/\\d+)?")) {
        return Optional.of(new GivenAddress(IpNetwork.of(text), text, text.contains("/")));
      }
      BigInteger number = new BigInteger(text.replaceFirst("/.*", ""));
      if (number.bitLength() > 128) {
        return Optional.empty();
      }
      int bits = number.bitLength() > 32 ? 128 : 32;
      IpNetwork network =
          IpNetwork.of(
              new IpNetwork(number, bits, bits).addressText() + text.replaceFirst("\\d+", ""));
      return Optional.of(new GivenAddress(network, network.toString(), text.contains("/")));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  BigInteger first() {
    return network.network().address();
  }

  BigInteger last() {
    return first().add(network.size()).subtract(BigInteger.ONE);
  }

  private int hostBits() {
    return network.bits() - network.prefix();
  }

  /** Networks of one or two addresses have no reserved ones. */
  private BigInteger reserved() {
    return hostBits() > 1 ? BigInteger.ONE : BigInteger.ZERO;
  }

  boolean isUsable(BigInteger address) {
    return address.compareTo(first().add(reserved())) >= 0
        && address.compareTo(last().subtract(reserved())) <= 0;
  }

  String at(BigInteger address) {
    if (address.signum() < 0 || address.bitLength() > network.bits()) {
      throw PyError.failure("The result is beyond the range of addresses.");
    }
    return new IpNetwork(address, network.prefix(), network.bits()).addressText();
  }

  Object usableNeighbor(long distance) {
    BigInteger address = network.address().add(BigInteger.valueOf(distance));
    return when(hostBits() > 0 && isUsable(address), () -> at(address));
  }

  /** Returns the address with a number in the network; a negative one counts from its end. */
  Optional<String> numbered(String number) {
    return Optional.of(number)
        .filter(digits -> digits.matches("-?\\d+"))
        .map(BigInteger::new)
        .map(index -> index.signum() < 0 ? index.add(network.size()) : index)
        .filter(index -> index.signum() >= 0 && index.compareTo(network.size()) < 0)
        .map(index -> at(first().add(index)));
  }

  private static Object when(boolean known, Supplier<Object> answer) {
    return known ? answer.get() : Py.NONE;
  }

  private boolean isIn(String networks) {
    IpNetwork single = new IpNetwork(network.address(), network.bits(), network.bits());
    return Stream.of(networks.split(" "))
        .map(IpNetwork::of)
        .anyMatch(range -> range.contains(single));
  }

  Object answer(String query) {
    String address = network.addressText();
    String netmask = network.netmask().addressText();
    String hostmask = at(network.size().subtract(BigInteger.ONE));
    boolean isFirst = network.address().equals(first());
    boolean isHost = !isFirst || hostBits() < 2;
    return switch (query) {
      case "" -> hasPrefix ? network.toString() : address;
      case "bool" -> true;
      case "address", "ip" -> when(isHost || network.isV6(), () -> address);
      case "address/prefix", "host/prefix", "gateway", "gw", "hostnet", "router" ->
          isUsable(network.address()) ? network.toString() : false;
      case "host" -> when(isHost, network::toString);
      case "ip/prefix" -> when(isHost && hostBits() > 0, network::toString);
      case "ip_netmask" -> when(isHost && hostBits() > 0, () -> address + " " + netmask);
      case "cidr" -> network.toString();
      case "net" -> when(isFirst && hostBits() > 0, network::toString);
      case "subnet", "network/prefix" -> network.network().toString();
      case "network", "network_id" -> at(first());
      case "network_netmask" -> at(first()) + " " + netmask;
      case "network_wildcard" -> at(first()) + " " + hostmask;
      case "netmask" -> netmask;
      case "hostmask", "wildcard" -> hostmask;
      case "broadcast" -> when(hostBits() > 1, () -> at(last()));
      case "prefix" -> (long) network.prefix();
      case "size" -> PyNumbers.of(network.size());
      case "size_usable" ->
          hostBits() == 0 ? 0L : PyNumbers.of(network.size().subtract(reserved().shiftLeft(1)));
      case "int" ->
          hasPrefix ? network.address() + "/" + network.prefix() : PyNumbers.of(network.address());
      case "type" -> isFirst && hostBits() > 0 ? "network" : "address";
      case "version" -> network.isV6() ? 6L : 4L;
      case "wrap" ->
          network.isV6()
              ? "[" + address + "]" + (hasPrefix ? "/" + network.prefix() : "")
              : written;
      case "revdns" -> reverseName();
      case "ipv4", "v4" ->
          !network.isV6() ? written : isIn("::/96 ::ffff:0:0/96") ? asVersion4() : false;
      case "ipv6", "v6" ->
          network.isV6() ? written : "::ffff:" + address + "/" + (network.prefix() + 96);
      case "link-local" -> when(isIn("169.254.0.0/16 fe80::/10"), () -> written);
      case "lo", "loopback" -> when(isIn("127.0.0.0/8 ::1"), () -> written);
      case "multicast" -> when(isIn(MULTICAST), () -> written);
      case "unicast" -> when(!isIn(MULTICAST), () -> written);
      case "private" -> when(isIn(NOT_GLOBAL), () -> written);
      case "public" -> when(!isIn(NOT_GLOBAL + " " + MULTICAST), () -> written);
      case "first_usable",
          "last_usable",
          "range_usable",
          "next_usable",
          "previous_usable",
          "peer" ->
          usable(query);
      default -> other(query);
    };
  }

  private String asVersion4() {
    return new IpNetwork(
            BigInteger.valueOf(network.address().longValue() & 0xffffffffL),
            Math.max(0, network.prefix() - 96),
            32)
        .toString();
  }

  private String reverseName() {
    String hex = network.address().toString(16);
    return network.isV6()
        ? StringMethods.join(".", Py.items("0".repeat(32 - hex.length()) + hex).reversed())
            + ".ip6.arpa."
        : String.join(".", List.of(network.addressText().split("\\.")).reversed())
            + ".in-addr.arpa.";
  }

  private Object usable(String query) {
    if (!hasPrefix
        || (query.equals("peer")
            && (hostBits() == 0 || hostBits() > 2 || !isUsable(network.address())))) {
      throw PyError.failure("\"%s\" has no answer for %s.".formatted(written, query));
    }
    String low = at(first().add(reserved()));
    String high = at(last().subtract(reserved()));
    return switch (query) {
      case "next_usable" -> usableNeighbor(1);
      case "previous_usable" -> usableNeighbor(-1);
      case "peer" -> at(network.address().xor(network.size().subtract(BigInteger.ONE)));
      default ->
          when(
              hostBits() > 0,
              () ->
                  query.startsWith("first")
                      ? low
                      : query.startsWith("last") ? high : low + "-" + high);
    };
  }

  /** Answers the number of an address, or a network that must contain this one. */
  private Object other(String query) {
    if (query.matches("-?\\d+")) {
      return hostBits() == 0
          ? answer("")
          : numbered(query).<Object>map(found -> found + "/" + network.prefix()).orElse(false);
    }
    GivenAddress outer =
        of(query)
            .orElseThrow(() -> PyError.failure("The query \"" + query + "\" is not supported."));
    return when(outer.network().contains(network), () -> written);
  }
}
