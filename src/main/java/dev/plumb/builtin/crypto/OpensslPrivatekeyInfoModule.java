package dev.plumb.builtin.crypto;

import dev.plumb.builtin.crypto.x509.PublicKeyInfo;
import dev.plumb.change.Plan;
import dev.plumb.host.files.FileErrors;
import dev.plumb.host.files.FileProblems;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.PathUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.ChangesNothing;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports the public part of a private key, which itself stays on the host. */
public final class OpensslPrivatekeyInfoModule
    implements TaskModule<OpensslPrivatekeyInfoModule.Spec, OpensslPrivatekeyInfoModule.Found>,
        ChangesNothing {

  record Spec(
      @Arg(doc = "The file of the key.", example = "/etc/ssl/private/web.key")
          Optional<RemotePath> path,
      @Arg(doc = "The key in PEM format, instead of path.", example = "${web_key}")
          Optional<Secret> content,
      @Arg(doc = "The passphrase of the key.", example = "${key_passphrase}")
          Optional<Secret> passphrase,
      @Arg(doc = "Whether to check that the parts of the key match.") boolean checkConsistency,
      @Arg(doc = "Whether the result has the private numbers too. Use no_log with it.")
          boolean returnPrivateKeyData,
      CryptoBackend backend) {

    Spec {
      if (path.isPresent() == content.isPresent()) {
        throw new IllegalArgumentException("must have either \"path\" or \"content\"");
      }
    }
  }

  /** What openssl makes of the key. */
  sealed interface Found {
    record Missing() implements Found {}

    record Invalid(String why) implements Found {}

    record Key(PublicKeyInfo publicKey, boolean consistent, Optional<Secret> privateKey)
        implements Found {}
  }

  private static final int MISSING = 3;
  private static final int INVALID = 4;
  private static final int INCONSISTENT = 5;

  // Arguments: the file, or nothing for standard input; whether to check the key; whether to print
  // it.
  private static final String QUERY =
      "# public key of\n"
          + FileErrors.EXISTS
          + """
          command -v openssl >/dev/null || { echo 'The host has no openssl.' >&2; exit 2; }
          if [ "$1" ]; then is_file "$1" || exit 3; exec <"$1"; fi
          key=$(base64) || exit 2
          pkey() { printf '%s\\n' "$key" | base64 -d | openssl pkey -passin env:PLUMB_PASSPHRASE "$@"; }
          pkey -pubout || exit 4
          [ -z "$3" ] || pkey || exit 4
          [ -z "$2" ] || pkey -check -noout >/dev/null || exit 5
          """;

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "openssl_privatekey_info",
        Spec.class,
        "Reports the type and the public part of a private key. The host needs openssl.");
  }

  @Override
  public Probe<Found> probe(Spec spec) {
    return Probe.of(
        Command.shell(
                QUERY,
                spec.path().map(RemotePath::value).orElse(""),
                spec.checkConsistency() ? "yes" : "",
                spec.returnPrivateKeyData() ? "yes" : "")
            .withEnvironment(
                Map.of("PLUMB_PASSPHRASE", spec.passphrase().map(Secret::reveal).orElse("")))
            .withInput(Bytes.utf8(spec.content().map(Secret::reveal).orElse(""))),
        OpensslPrivatekeyInfoModule::parse);
  }

  private static Reading<Found> parse(Exec.Exited answer) {
    return switch (answer.status()) {
      case 0, INCONSISTENT -> {
        String[] blocks = answer.out().split("(?=-----BEGIN PRIVATE)");
        yield Reading.of(
            new Found.Key(
                PublicKeyInfo.of(der(blocks[0])),
                answer.succeeded(),
                Stream.of(blocks).skip(1).findFirst().map(Secret::of)));
      }
      case MISSING -> Reading.of(new Found.Missing());
      case INVALID -> Reading.of(new Found.Invalid(answer.err().lines().findFirst().orElse("")));
      default -> Reading.unreadable("The key could not be read: " + answer.err().strip());
    };
  }

  private static byte[] der(String pem) {
    return Base64.getMimeDecoder().decode(pem.replaceAll("-----.*", ""));
  }

  @Override
  public Plan<Found> plan(Spec spec, Found found) {
    return switch (found) {
      case Found.Missing _ ->
          Plan.blocked(
              FileProblems.missingFile(spec.path().orElseThrow(), "Create it in an earlier task."));
      case Found.Invalid(String why) ->
          Plan.blocked(
              "Invalid private key",
              "openssl cannot read the key. Check its passphrase.\n    " + why);
      case Found.Key(var _, boolean consistent, var _) ->
          consistent
              ? Plan.inSync()
              : Plan.blocked(
                  "Invalid private key", "The parts of the key do not match. Create a new key.");
    };
  }

  @Override
  public Map<String, Value> result(Spec spec, Found found, List<Exec> ran) {
    Map<String, Value> result = new LinkedHashMap<>();
    result.put("can_load_key", Value.bool(!(found instanceof Found.Missing)));
    result.put("can_parse_key", Value.bool(found instanceof Found.Key));
    if (found instanceof Found.Key(PublicKeyInfo key, boolean consistent, var privateKey)) {
      privateKey.ifPresent(pem -> result.put("private_data", key.privateData(der(pem.reveal()))));
      result.put(
          "key_is_consistent", spec.checkConsistency() ? Value.bool(consistent) : Value.nothing());
      result.put("type", Value.text(key.type()));
      result.put("public_key", Value.text(key.pem()));
      result.put("public_data", key.data());
      result.put("public_key_fingerprints", key.fingerprints());
    }
    return result;
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE.with(PathUse.Access.READS, spec.path().stream());
  }
}
