package dev.plumb.language.function;

import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyNumbers;
import dev.plumb.language.function.python.Signatures;
import dev.plumb.value.IpNetwork;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/** The filters and tests of the collection ansible.utils for addresses and networks. */
final class AddressFilters {

  static final FunctionFamily FAMILY =
      new FunctionFamily(
          AddressFilters::apply,
          """
          ipaddr(value query version alias) ipv4(value query) ipv6(value query) ipwrap(value query)
          ipsubnet(value query index) ipmath(value amount) nthhost(value query)
          next_nth_usable(value offset) previous_nth_usable(value offset)
          network_in_network(value test) network_in_usable(value test) reduce_on_network(value network)
          """);

  private AddressFilters() {}

  private static Object apply(String name, CallArgs args, Surroundings around) {
    Object value = args.get("value");
    String query =
        args.flag("query") || args.get("query", "").equals(0L) ? Py.str(args.get("query")) : "";
    Optional<GivenAddress> given = GivenAddress.of(value);
    return switch (name) {
      case "ipaddr" -> answer(value, query, args.flag("version") ? args.integer("version") : 0);
      case "ipv4" -> answer(value, query, 4);
      case "ipv6" -> answer(value, query, 6);
      case "ipwrap" ->
          value instanceof List<?> list
              ? Py.list(list.stream().map(AddressFilters::wrapped).toList())
              : wrapped(value);
      case "ipmath" ->
          required(value)
              .at(required(value).network().address().add(PyNumbers.big(args.get("amount"))));
      case "ipsubnet" -> given.isEmpty() ? false : subnet(given.get(), query, args);
      case "nthhost" ->
          given.flatMap(address -> address.numbered(query)).map(Object.class::cast).orElse(false);
      case "next_nth_usable", "previous_nth_usable" ->
          given.isEmpty()
              ? false
              : given
                  .get()
                  .usableNeighbor(args.integer("offset") * (name.startsWith("next") ? 1 : -1));
      case "network_in_network" ->
          required(value).network().contains(required(args.get("test")).network());
      case "network_in_usable" -> {
        GivenAddress inner = required(args.get("test"));
        yield required(value).isUsable(inner.first()) && required(value).isUsable(inner.last());
      }
      case "reduce_on_network" ->
          Py.list(
              Py.items(value).stream()
                  .filter(item ->
                      required(args.get("network")).network().contains(required(item).network()))
                  .toList());
      default -> throw Signatures.unimplemented(name);
    };
  }

  static boolean test(String name, CallArgs args) {
    return GivenAddress.of(args.get("value"))
        .filter(address ->
            name.equals("in_network")
                ? required(args.get("network")).network().contains(address.network())
                : !name.contains(address.network().isV6() ? "4" : "6")
                    && !(name.endsWith("_address") && address.hasPrefix()))
        .isPresent();
  }

  private static GivenAddress required(Object value) {
    return GivenAddress.of(value)
        .orElseThrow(() -> PyError.failure(Py.repr(value) + " is not an address or network."));
  }

  /**
   * @param version 4 or 6 to accept only that one, otherwise 0
   */
  private static Object answer(Object value, String query, long version) {
    if (value instanceof List<?> list) {
      return Py.list(
          list.stream().map(item -> answer(item, query, version)).filter(Py::truth).toList());
    }
    return GivenAddress.of(value)
        .filter(address -> version == 0 || address.network().isV6() == (version == 6))
        .map(address -> address.answer(query))
        .orElse(false);
  }

  private static Object wrapped(Object value) {
    return GivenAddress.of(value).map(address -> address.answer("wrap")).orElse(value);
  }

  private static Object subnet(GivenAddress given, String query, CallArgs args) {
    IpNetwork network = given.network().network();
    int bits = network.bits();
    if (query.isEmpty()) {
      return network.toString();
    }
    if (!query.matches("\\d{1,9}")) {
      IpNetwork outer = required(query).network().network();
      if (!outer.contains(network)) {
        throw PyError.failure(network + " is not in the network " + outer + ".");
      }
      return network
          .address()
          .subtract(outer.address())
          .shiftRight(bits - network.prefix())
          .add(BigInteger.ONE)
          .toString();
    }
    int prefix = Integer.parseInt(query);
    if (prefix > bits) {
      return false;
    }
    long index =
        args.has("index") ? Py.integer(NumberFilters.toInteger(args.get("index"), 10, Py.NONE)) : 0;
    if (network.prefix() == bits) {
      long length = index < 0 ? bits + index : prefix + index;
      return length < prefix || length >= bits
          ? false
          : new IpNetwork(network.address(), (int) length, bits).network().toString();
    }
    if (prefix < network.prefix() && !args.has("index")) {
      throw PyError.failure("A subnet of " + network + " cannot have the prefix " + prefix + ".");
    }
    BigInteger count = BigInteger.ONE.shiftLeft(prefix - network.prefix());
    BigInteger number = BigInteger.valueOf(index).add(index < 0 ? count : BigInteger.ZERO);
    if (!args.has("index")) {
      return count.toString();
    }
    return number.signum() < 0 || number.compareTo(count) >= 0
        ? false
        : new IpNetwork(network.address().add(number.shiftLeft(bits - prefix)), prefix, bits)
            .toString();
  }
}
