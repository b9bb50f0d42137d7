package dev.plumb.language.function;

import dev.plumb.diagnostic.Ciphertext;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.json.JsonReader;
import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyValues;
import dev.plumb.language.function.python.ScalarMethods;
import dev.plumb.language.function.python.Signatures;
import dev.plumb.language.function.python.StringMethods;
import dev.plumb.value.Bytes;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import dev.plumb.vault.Vault;
import dev.plumb.vault.VaultPassword;
import dev.plumb.yaml.YamlReader;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Filters that write and read data formats, and digests. */
final class EncodingFilters {

  static final FunctionFamily FAMILY =
      new FunctionFamily(
          EncodingFilters::apply,
          """
          to_json(value profile vault_to_text preprocess_unsafe indent sort_keys separators ensure_ascii
            allow_nan check_circular skipkeys)
          to_nice_json(value indent sort_keys profile vault_to_text preprocess_unsafe separators
            ensure_ascii allow_nan check_circular skipkeys)
          tojson(value indent) from_json(value profile strict) from_yaml(value) from_yaml_all(value)
          to_yaml(value * default_flow_style indent width sort_keys default_style explicit_start
            explicit_end canonical line_break vault_behavior)
          to_nice_yaml(value indent * default_flow_style width sort_keys default_style explicit_start
            explicit_end canonical line_break vault_behavior)
          b64encode(value encoding urlsafe) b64decode(value encoding urlsafe) hash(value hashtype)
          md5(value) sha1|checksum(value) to_uuid(value namespace)
          password_hash(value hashtype salt salt_size rounds ident)
          vault(value secret salt vault_id wrap_object) unvault(value secret vault_id)
          register_secret(value validation_action) mask_secrets(value mask_placeholder)
          """);

  /** Ansible's namespace of generated UUIDs. */
  private static final String NAMESPACE = "361e6d51faec444a9079341386da8e2e";

  private EncodingFilters() {}

  private static Object apply(String name, CallArgs args, Surroundings around) {
    Object value = args.get("value");
    return switch (name) {
      case "to_json" -> JsonDump.of(args, Py.NONE, false).write(value);
      case "to_nice_json" -> {
        JsonDump given = JsonDump.of(args, 4L, true);
        yield new JsonDump(given.indent(), ",", ": ", given.sorted(), given.ascii()).write(value);
      }
      case "register_secret" -> registerSecret(value, args, around);
      case "mask_secrets" ->
          around
              .redaction()
              .withoutCredentials()
              .replaceSecrets(Py.string(value), args.string("mask_placeholder", "$REDACTED$"));
      case "tojson" ->
          Pattern.compile("[<>&']")
              .matcher(JsonDump.of(args, Py.NONE, true).write(value))
              .replaceAll(found -> "\\\\u" + HexFormat.of().toHexDigits(found.group().charAt(0)));
      case "from_json" ->
          PyValues.of(
              JsonReader.read(Py.string(value))
                  .orElseThrow(() -> PyError.failure("The string is not one JSON value.")));
      case "from_yaml" -> {
        List<Object> documents = value instanceof String text ? documents(text) : List.of(value);
        if (documents.size() > 1) {
          throw PyError.failure("The string has several documents. Use from_yaml_all.");
        }
        yield documents.isEmpty() ? Py.NONE : documents.getFirst();
      }
      case "from_yaml_all" ->
          value instanceof String text
              ? documents(text)
              : value == Py.NONE ? new ArrayList<>() : value;
      case "to_yaml", "to_nice_yaml" -> YamlDump.write(value, args, name.equals("to_nice_yaml"));
      case "b64encode" ->
          (args.flag("urlsafe") ? Base64.getUrlEncoder() : Base64.getEncoder())
              .encodeToString(bytes(value, args.string("encoding", "utf-8")));
      case "b64decode" -> decode(Py.str(value), args);
      case "hash", "md5", "sha1" ->
          secretIfRandom(
              HexFormat.of()
                  .formatHex(
                      digest(name.equals("hash") ? args.string("hashtype", "sha1") : name)
                          .digest(bytes(value, "utf-8"))),
              around);
      case "to_uuid" ->
          secretIfRandom(uuid(args.string("namespace", NAMESPACE), bytes(value, "utf-8")), around);
      case "password_hash" ->
          PasswordHashes.hash(
              Py.string(value), args.string("hashtype", "sha512"), args, around.varying());
      case "vault" ->
          Vault.encrypt(
              Bytes.utf8(Py.string(value)),
              password(args),
              Optional.of(args.has("salt") ? Bytes.utf8(Py.str(args.get("salt"))) : salt(around)));
      case "unvault" -> unvault(Py.string(value), password(args), around);
      default -> throw Signatures.unimplemented(name);
    };
  }

  private static byte[] bytes(Object value, String encoding) {
    return (value instanceof Bytes bytes
            ? bytes
            : StringMethods.encode(Py.str(value), encoding, "strict"))
        .toArray();
  }

  private static String decode(String text, CallArgs args) {
    String digits =
        (args.flag("urlsafe") ? text.replace('-', '+').replace('_', '/') : text)
            .replaceAll("[^A-Za-z0-9+/=]", "");
    String data = digits.replace("=", "");
    if (digits.length() < Math.ceilDiv(data.length(), 4) * 4) {
      throw PyError.failure("The string is not base64: it is incomplete.");
    }
    return ScalarMethods.decode(
        Bytes.of(Base64.getDecoder().decode(data)),
        args.string("encoding", "utf-8"),
        "surrogateescape");
  }

  /** Returns the digest that Python has under a name. */
  private static MessageDigest digest(String name) {
    try {
      return MessageDigest.getInstance(
          name.toUpperCase(Locale.ROOT)
              .replace("SHA3_", "SHA3-")
              .replaceFirst("^SHA(1|224|256|384|512)", "SHA-$1")
              .replace('_', '/'));
    } catch (NoSuchAlgorithmException _) {
      throw PyError.failure(
          "The algorithm must be md5, sha1, sha224, sha256, sha384, sha512 or one of sha3, but was \"%s\"."
              .formatted(name));
    }
  }

  private static String uuid(String namespace, byte[] name) {
    String digits = namespace.replaceAll("[-{}]|urn:uuid:", "");
    if (!digits.matches("\\p{XDigit}{32}")) {
      throw PyError.failure("The namespace must be a UUID, but was \"" + namespace + "\".");
    }
    // Version 5 of RFC 9562: a SHA-1 digest of the namespace and the name.
    MessageDigest sha1 = digest("sha1");
    sha1.update(HexFormat.of().parseHex(digits));
    byte[] digest = sha1.digest(name);
    digest[6] = (byte) ((digest[6] & 0x0f) | 0x50);
    digest[8] = (byte) ((digest[8] & 0x3f) | 0x80);
    return HexFormat.of()
        .formatHex(digest, 0, 16)
        .replaceFirst("(.{8})(.{4})(.{4})(.{4})", "$1-$2-$3-$4-");
  }

  private static VaultPassword password(CallArgs args) {
    return new VaultPassword(
        args.string("vault_id", "filter_default"), Secret.of(args.string("secret")));
  }

  private static String unvault(String text, VaultPassword password, Surroundings around) {
    if (!Ciphertext.isVault(text)) {
      return text;
    }
    String plain =
        new Vault(List.of(password))
            .decrypt(text, Place.NONE, new Diagnostics())
            .orElseThrow(() -> PyError.failure("The secret does not decrypt the string."));
    around.redaction().register(Secret.of(plain));
    return plain;
  }

  private static Object registerSecret(Object value, CallArgs args, Surroundings around) {
    String action = args.string("validation_action", "error");
    if (!action.matches("error|warn|ignore")) {
      throw PyError.failure("\"validation_action\" must be error, warn or ignore.");
    }
    if (value instanceof String text && !text.isBlank()) {
      around.redaction().register(Secret.of(text));
    } else if (action.equals("error")) {
      throw PyError.failure("A secret must be a string that is not empty.");
    }
    return value;
  }

  private static List<Object> documents(String text) {
    List<Object> documents = new ArrayList<>();
    for (String document : text.split("(?m)^(?=---(?:\\s|$))")) {
      if (documents.isEmpty()
          && document.lines().allMatch(line -> line.isBlank() || line.strip().matches("[#%].*"))) {
        continue;
      }
      Diagnostics problems = new Diagnostics();
      Value value =
          YamlReader.readData(new SourceText("the string", document), problems)
              .orElse(Value.nothing());
      if (problems.hasErrors()) {
        throw PyError.failure("The string is not YAML: " + problems.all().getFirst().detail());
      }
      documents.add(PyValues.of(value));
    }
    return documents;
  }

  /** The digest of a random number is a common way to make a password, which no plan may show. */
  private static String secretIfRandom(String digest, Surroundings around) {
    if (around.varying().hasKeptRandom()) {
      // Playbooks cut it to the length that they need.
      for (int length : List.of(8, 10, 12, 16, 20, 24, 32, 40, 48, 64, digest.length())) {
        around
            .redaction()
            .register(Secret.of(digest.substring(0, Math.min(length, digest.length()))));
      }
    }
    return digest;
  }

  private static Bytes salt(Surroundings around) {
    byte[] salt = new byte[32];
    around.varying().random().nextBytes(salt);
    return Bytes.of(salt);
  }
}
