package dev.plumb.builtin.crypto;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.host.files.FileAttributes;
import dev.plumb.host.files.FileCommands;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.FileErrors;
import dev.plumb.host.files.FileLabels;
import dev.plumb.host.files.FileOptions;
import dev.plumb.host.files.LabelledModule;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.files.PlacementScript;
import dev.plumb.host.files.WriteOptions;
import dev.plumb.module.Arg;
import dev.plumb.module.ChangesFiles;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.PathUse;
import dev.plumb.module.Presence;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.Canonical;
import dev.plumb.value.FileMode;
import dev.plumb.value.ModeChange;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Creates a private key for certificates. */
public final class OpensslPrivatekeyModule
    implements TaskModule<OpensslPrivatekeyModule.Spec, OpensslPrivatekeyModule.Found>,
        ChangesFiles<OpensslPrivatekeyModule.Spec> {

  /** The type of a key. */
  enum KeyType {
    RSA,
    ECC,
    ED25519,
    ED448
  }

  record Spec(
      @Arg(doc = "The file of the key.", example = "/etc/ssl/private/web.key") RemotePath path,
      @Arg(doc = "The type of the key.", example = "ECC", defaultValue = "RSA") KeyType type,
      @Arg(doc = "The size of an RSA key, in bits.", example = "2048", defaultValue = "4096")
          int size,
      @Arg(doc = "The curve of an ECC key.", example = "secp384r1") Optional<String> curve,
      @Arg(doc = "The passphrase that protects the key.", example = "${key_passphrase}")
          Optional<Secret> passphrase,
      @Arg(doc = "The cipher for the passphrase.", example = "aes256", defaultValue = "auto")
          String cipher,
      @Arg(doc = "Whether the key exists.", example = "absent", defaultValue = "present")
          Presence state,
      @Arg(doc = "Whether to replace an existing key. Always a change.") boolean force,
      @Arg(
              doc =
                  "What happens to an existing key of another type or size: never keeps it, fail"
                      + " reports an error, the others replace it. always replaces any key. One"
                      + " that cannot be read is never replaced without force.",
              example = "fail",
              defaultValue = "full_idempotence")
          KeyRegeneration regenerate,
      @Canonical.Added CryptoBackend backend,
      Permissions access,
      WriteOptions write,
      FileLabels labels)
      implements LabelledModule.Labelled {

    Spec {
      if ((type == KeyType.ECC) != curve.isPresent()) {
        throw new IllegalArgumentException("must have a \"curve\" for the type ECC only");
      }
      if (!(cipher + curve.orElse("")).matches("[\\w-]+")) {
        throw new IllegalArgumentException("must have names of a \"cipher\" and a \"curve\"");
      }
    }

    /** Only the owner can read the key, unless the task declares another mode. */
    FileOptions options() {
      Permissions permissions =
          access.mode().isPresent()
              ? access
              : new Permissions(
                  Optional.of(ModeChange.to(new FileMode(0600))), access.owner(), access.group());
      return new FileOptions(path, permissions, write, Optional.empty(), false, true);
    }

    /** The kind of key as the probe reports it. */
    String kind() {
      return switch (type) {
        case RSA -> "RSA " + size;
        case ECC -> "ECC " + curve.orElseThrow().replace("secp256r1", "prime256v1");
        case ED25519, ED448 -> type.name();
      };
    }

    Bytes input() {
      return Bytes.utf8(passphrase.map(Secret::reveal).orElse("") + "\n");
    }
  }

  /**
   * The key.
   *
   * @param kind type, and size or curve; empty if it does not exist
   */
  record Found(FileEntry file, String kind) {}

  private static final String QUERY =
      "# private key\n"
          + FileErrors.EXISTS
          + """
          is_file "$1" || exit 0
          openssl pkey -in "$1" -passin stdin -noout -text_pub
          """;

  private static final Pattern BITS = Pattern.compile("\\((\\d+) bit");
  private static final Pattern CURVE = Pattern.compile("ASN1 OID: (\\S+)");

  private static final String HOOKS =
      """
      fill() {
        set -- -algorithm "$PLUMB_ALGORITHM"
        [ -z "$PLUMB_PARAMETER" ] || set -- "$@" -pkeyopt "$PLUMB_PARAMETER"
        [ -z "$PLUMB_CIPHER" ] || set -- "$@" "-$PLUMB_CIPHER" -pass stdin
        exec openssl genpkey "$@"
      }
      received() { :; }
      """;

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "openssl_privatekey",
        Spec.class,
        "Creates a private key for certificates. The host needs openssl.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return spec.options().footprint(PathUse.Access.CREATES, spec.state());
  }

  @Override
  public Probe<Found> probe(Spec spec) {
    return Probe.combine(
        FileEntry.probeFollowingLinks(spec.path().value()),
        Probe.of(
            Command.shell(QUERY, spec.path().value()).withInput(spec.input()),
            answer ->
                answer.succeeded()
                    ? Reading.of(kind(answer.out()))
                    : Reading.unreadable(
                        "%s cannot be read as a private key%s:\n    %s"
                            .formatted(
                                spec.path(),
                                spec.passphrase().isPresent() ? " with the passphrase" : "",
                                answer.err().strip()))),
        Found::new);
  }

  /** Returns the kind of a key that openssl prints. */
  static String kind(String text) {
    Matcher curve = CURVE.matcher(text);
    Matcher bits = BITS.matcher(text);
    return text.isBlank()
        ? ""
        : curve.find()
            ? "ECC " + curve.group(1)
            : bits.find() ? "RSA " + bits.group(1) : text.split("[ \n]", 2)[0];
  }

  @Override
  public List<ChangedPath> targets(Spec spec) {
    return List.of(spec.options().target(Optional.empty()));
  }

  @Override
  public Plan<Found> plan(Spec spec, Found found) {
    if (!(found.file() instanceof FileEntry.Present file)) {
      return spec.state() == Presence.ABSENT ? Plan.inSync() : create(spec, "absent", NEW);
    }
    if (spec.state() == Presence.ABSENT) {
      return Plan.of(
          List.of(
              Change.of("key", found.kind(), "absent", FileCommands.remove(spec.path(), false))),
          new Found(new FileEntry.Missing(), ""));
    }
    if (spec.force() || spec.regenerate() == KeyRegeneration.ALWAYS) {
      return create(spec, found.kind(), file) instanceof Plan.Needed<Found>(var changes, var _)
          ? new Plan.Action<>(changes, Plan.CheckVerdict.CHANGES)
          : Plan.inSync();
    }
    if (found.kind().equals(spec.kind()) || spec.regenerate() == KeyRegeneration.NEVER) {
      Permissions access = spec.options().access();
      return Plan.of(
          access.changes(spec.path(), file), new Found(access.appliedTo(file), found.kind()));
    }
    return spec.regenerate().replaces()
        ? create(spec, found.kind(), file)
        : Plan.failed(
            "Key has another type or size",
            "%s is a key of the kind %s. To replace it, set:\n    force: true"
                .formatted(spec.path(), found.kind()));
  }

  private static final FileEntry.Present NEW =
      new FileEntry.Regular(FileAttributes.ofNewFile(Permissions.NEW_FILE));

  private static Plan<Found> create(Spec spec, String before, FileEntry.Present file) {
    Permissions access = spec.options().access();
    Command command =
        PlacementScript.withHooks(
                "create private key",
                HOOKS,
                spec.path().value(),
                spec.options(),
                access.modeFor(file.attributes().mode(), false))
            .withEnvironment(
                Map.of(
                    "PLUMB_ALGORITHM",
                    spec.type() == KeyType.ECC ? "EC" : spec.type().name(),
                    "PLUMB_PARAMETER",
                    switch (spec.type()) {
                      case RSA -> "rsa_keygen_bits:" + spec.size();
                      case ECC -> "ec_paramgen_curve:" + spec.kind().substring(4);
                      case ED25519, ED448 -> "";
                    },
                    "PLUMB_CIPHER",
                    spec.passphrase()
                        .map(_ -> spec.cipher().equals("auto") ? "aes256" : spec.cipher())
                        .orElse("")))
            .withInput(spec.input())
            .withTimeout(Duration.ofMinutes(10));
    return Plan.of(
        List.of(Change.of("key", before, spec.kind(), new Step.Run(command))),
        new Found(access.appliedTo(file), spec.kind()));
  }

  @Override
  public Map<String, Value> result(Spec spec, Found found, List<Exec> ran) {
    Map<String, Value> result = found.file().result(spec.path());
    result.put("filename", Value.text(spec.path().value()));
    result.put("type", Value.text(spec.type().name()));
    result.put("size", Value.number(spec.size()));
    spec.curve().ifPresent(curve -> result.put("curve", Value.text(curve)));
    return result;
  }
}
