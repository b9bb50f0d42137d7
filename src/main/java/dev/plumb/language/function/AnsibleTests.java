package dev.plumb.language.function;

import dev.plumb.diagnostic.Ciphertext;
import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyNumbers;
import dev.plumb.language.function.python.PyOperators;
import dev.plumb.language.function.python.Signatures;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The tests that Ansible adds: results of tasks, patterns, versions, sets, files. */
final class AnsibleTests {

  static final FunctionFamily FAMILY =
      new FunctionFamily(
          AnsibleTests::apply,
          """
          failed|failure(value) succeeded|success|successful(value) changed|change(value)
          skipped|skip(value) reachable(value) unreachable(value) timedout(value) started(value)
          finished(value) match(value pattern ignorecase multiline)
          search(value pattern ignorecase multiline) regex(value pattern ignorecase multiline match_type)
          version|version_compare(value version operator strict version_type) any(value) all(value)
          truthy(value convert_bool) falsy(value convert_bool) subset|issubset(value b)
          superset|issuperset(value b) contains(seq value) nan|isnan(value) uri(value schemes)
          url(value schemes) urn(value) abs|is_abs(value) exists(value) link_exists(value)
          file|is_file(value) directory|is_dir(value) link|is_link(value) mount|is_mount(value)
          same_file|is_same_file(value other) vaulted_file(value) vault_encrypted(value)
          ip(value) ipv4(value) ipv6(value) ip_address(value) ipv4_address(value) ipv6_address(value)
          in_network(value network)
          """);

  private AnsibleTests() {}

  private static Object apply(String name, CallArgs args, Surroundings around) {
    Object value = args.get("value");
    return switch (name) {
      case "failed", "skipped", "unreachable" -> key(value, name, false);
      case "succeeded" -> !key(value, "failed", false);
      case "reachable" -> !key(value, "unreachable", false);
      case "started", "finished" -> key(value, name, true);
      case "timedout" ->
          key(value, name, false) && key(PyOperators.item(value, name), "period", false);
      case "changed" ->
          Py.mapping(value).containsKey(name)
              ? key(value, name, false)
              : Py.mapping(value).get("results") instanceof List<?> results
                  && results.stream().anyMatch(each -> key(each, name, false));
      case "match", "search", "regex" ->
          matches(args.string("match_type", name.equals("match") ? name : "search"), args);
      case "version" -> version(args);
      case "any" -> Py.items(value).stream().anyMatch(Py::truth);
      case "all" -> Py.items(value).stream().allMatch(Py::truth);
      case "truthy", "falsy" ->
          ValueFilters.asBoolean(args.flag("convert_bool") ? value : "")
                  .orElseGet(() -> Py.truth(value))
              == name.equals("truthy");
      case "subset" -> isSubset(value, args.get("b"));
      case "superset" -> isSubset(args.get("b"), value);
      case "contains" -> Py.contains(args.get("seq"), value);
      case "nan" -> PyNumbers.isNan(value);
      case "uri", "url", "urn" -> value instanceof String text && isUri(name, text, args);
      case "abs" -> Py.string(value).startsWith("/");
      case "vault_encrypted" -> value instanceof String text && around.redaction().isSecret(text);
      case "ip", "ipv4", "ipv6", "ip_address", "ipv4_address", "ipv6_address", "in_network" ->
          AddressFilters.test(name, args);
      default -> isFile(name, Py.string(value), args, around.controller());
    };
  }

  private static boolean key(Object result, String name, boolean otherwise) {
    return Py.truth(Objects.requireNonNullElse(Py.mapping(result).get(name), otherwise));
  }

  private static boolean matches(String how, CallArgs args) {
    return RegexFilters.search(
        args.string("pattern", ""),
        Py.str(args.get("value")),
        args,
        matcher ->
            switch (how) {
              case "search" -> matcher.find();
              case "match" -> matcher.lookingAt();
              case "fullmatch" -> matcher.matches();
              default ->
                  throw PyError.failure("\"match_type\" must be search, match or fullmatch.");
            });
  }

  private static boolean version(CallArgs args) {
    if (args.has("strict") && args.has("version_type")) {
      throw PyError.failure("\"strict\" and \"version_type\" exclude each other.");
    }
    if (!args.flag("value") || !Py.truth(args.get("version"))) {
      throw PyError.failure("A version must not be empty.");
    }
    int order =
        VersionSchemes.compare(
            args.string("version_type", args.flag("strict") ? "strict" : "loose"),
            Py.str(args.get("value")),
            Py.str(args.get("version")));
    return switch (args.string("operator", "eq")) {
      case "<", "lt" -> order < 0;
      case "<=", "le" -> order <= 0;
      case "==", "=", "eq" -> order == 0;
      case "!=", "<>", "ne" -> order != 0;
      case ">=", "ge" -> order >= 0;
      case ">", "gt" -> order > 0;
      default ->
          throw PyError.failure(
              "The operator must be <, <=, ==, !=, >=, > or lt, le, eq, ne, ge, gt.");
    };
  }

  private static boolean isSubset(Object part, Object whole) {
    List<Object> all = Py.items(whole);
    return Py.items(part).stream().allMatch(item -> Py.contains(all, item));
  }

  private static boolean isUri(String name, String text, CallArgs args) {
    Map<Object, Object> parts = PathFilters.urlParts(text);
    Object scheme = PyOperators.item(parts, "scheme");
    Object schemes = name.equals("urn") ? List.of("urn") : args.get("schemes", Py.NONE);
    return (!Py.truth(schemes) || Py.contains(schemes, scheme))
        && (!name.equals("url")
            || Py.truth(PyOperators.item(parts, "netloc"))
            || scheme.equals("file"));
  }

  private static boolean isFile(
      String name, String path, CallArgs args, ControllerAccess controller) {
    Optional<ControllerAccess.PathStatus> status =
        path.isEmpty() ? Optional.empty() : controller.status(path, !name.matches("link.*|mount"));
    return switch (name) {
      case "exists", "link_exists" -> status.isPresent();
      case "file" -> status.filter(found -> found.attributes().isRegularFile()).isPresent();
      case "directory" -> status.filter(found -> found.attributes().isDirectory()).isPresent();
      case "link" -> status.filter(found -> found.attributes().isSymbolicLink()).isPresent();
      case "mount" ->
          status.filter(found -> found.attributes().isDirectory()).isPresent()
              && controller
                  .status(path + "/..", true)
                  .filter(parent ->
                      parent.number("dev") != status.get().number("dev")
                          || parent.isSame(status.get()))
                  .isPresent();
      case "same_file" ->
          required(status, path)
              .isSame(
                  required(controller.status(args.string("other"), true), args.string("other")));
      case "vaulted_file" -> Ciphertext.isVault(controller.bytes(path).text());
      default -> throw Signatures.unimplemented(name);
    };
  }

  private static ControllerAccess.PathStatus required(
      Optional<ControllerAccess.PathStatus> status, String path) {
    return status.orElseThrow(() -> PyError.failure("The file \"" + path + "\" does not exist."));
  }
}
