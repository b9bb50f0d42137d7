package dev.plumb.builtin.crypto;

import dev.plumb.builtin.crypto.x509.CertificateFields;
import dev.plumb.builtin.crypto.x509.CertificateTime;
import dev.plumb.effect.HostEffect;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.FileLabels;
import dev.plumb.host.files.FileOptions;
import dev.plumb.host.files.LabelledModule;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.files.WriteOptions;
import dev.plumb.module.Arg;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Presence;
import dev.plumb.module.internal.Creation;
import dev.plumb.module.internal.DiffersFromAnsible;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.security.cert.CertificateException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Signs a certificate, by its own key or by an authority's. */
public final class X509CertificateModule
    implements DiffersFromAnsible<X509CertificateModule.Spec, DerivedFile.Found>,
        DerivedFileModule<X509CertificateModule.Spec>,
        Creation.Source<X509CertificateModule.Spec, DerivedFile.Found> {

  /** Who signs. */
  enum Provider {
    SELFSIGNED,
    OWNCA
  }

  /** Whether a certificate gets an identifier of its key. */
  enum KeyIdentifier {
    ALWAYS_CREATE,
    CREATE_IF_NOT_PROVIDED,
    NEVER_CREATE
  }

  private static final String TEN_YEARS = "+3650d";
  private static final String DIGEST = "sha256";

  private static final Pattern PERIOD = Pattern.compile("\\+(?:(\\d{1,5})w)?(?:(\\d{1,6})d)?");

  record Spec(
      @Arg(doc = "The file of the certificate.", example = "/etc/ssl/web.crt") RemotePath path,
      @Arg(
              doc =
                  "The request that it answers. Without one, a self-signed certificate has no subject.",
              example = "/etc/ssl/web.csr")
          Optional<RemotePath> csrPath,
      @Arg(
              doc = "Who signs: selfsigned for the key of the request, ownca for an own authority.",
              example = "selfsigned")
          Optional<Provider> provider,
      @Arg(doc = "With provider selfsigned: the private key.", example = "/etc/ssl/private/web.key")
          Optional<RemotePath> privatekeyPath,
      @Arg(doc = "Its passphrase.", example = "${key_passphrase}")
          Optional<Secret> privatekeyPassphrase,
      @Arg(
              doc = "The end of its validity: from now, or as 20301231235959Z." + Creation.DOC,
              example = "+52w",
              defaultValue = TEN_YEARS)
          String selfsignedNotAfter,
      @Arg(
              doc = "The digest of its signature." + Creation.DOC,
              example = "sha512",
              defaultValue = DIGEST)
          String selfsignedDigest,
      @Arg(
              doc = "With provider ownca: the certificate of the authority.",
              example = "/etc/ssl/ca.crt")
          Optional<RemotePath> owncaPath,
      @Arg(doc = "The private key of the authority.", example = "/etc/ssl/private/ca.key")
          Optional<RemotePath> owncaPrivatekeyPath,
      @Arg(doc = "Its passphrase.", example = "${ca_passphrase}")
          Optional<Secret> owncaPrivatekeyPassphrase,
      @Arg(
              doc = "The end of its validity: from now, or as 20301231235959Z." + Creation.DOC,
              example = "+52w",
              defaultValue = TEN_YEARS)
          String owncaNotAfter,
      @Arg(
              doc = "The digest of its signature." + Creation.DOC,
              example = "sha512",
              defaultValue = DIGEST)
          String owncaDigest,
      @Arg(doc = "Whether the certificate exists.", example = "absent", defaultValue = "present")
          Presence state,
      @Arg(doc = "Whether to replace a current certificate. Always a change.") boolean force,
      @Arg(
              doc =
                  "With provider selfsigned: whether it gets an identifier of its key, also if the request has one.",
              example = "never_create",
              defaultValue = "always_create",
              ansibleDefault = "create_if_not_provided")
          KeyIdentifier selfsignedCreateSubjectKeyIdentifier,
      @Arg(
              doc = "The same with provider ownca.",
              example = "never_create",
              defaultValue = "always_create",
              ansibleDefault = "create_if_not_provided")
          KeyIdentifier owncaCreateSubjectKeyIdentifier,
      @Arg(
              doc = "With provider ownca: whether it gets the identifier of the authority's key.",
              defaultValue = "true")
          boolean owncaCreateAuthorityKeyIdentifier,
      @Arg(doc = "Whether the result has the certificate.") boolean returnContent,
      @Arg(
              doc =
                  "With provider selfsigned: the start of its validity (default: now)."
                      + Creation.DOC,
              example = "-1d",
              aliases = "selfsigned_notBefore")
          Optional<CertificateTime> selfsignedNotBefore,
      @Arg(doc = "The same with provider ownca." + Creation.DOC, example = "20250101000000Z")
          Optional<CertificateTime> owncaNotBefore,
      CryptoBackend backend,
      Permissions access,
      WriteOptions write,
      FileLabels labels)
      implements LabelledModule.Labelled, StatesEffects {

    Spec {
      if (state == Presence.PRESENT
          && (provider.isEmpty() || (csrPath.isEmpty() && !isSelfSigned(provider)))) {
        throw new IllegalArgumentException("must have a \"csr_path\" and a \"provider\"");
      }
      if (state == Presence.PRESENT
          && ((isSelfSigned(provider) && privatekeyPath.isEmpty())
              || isSelfSigned(provider)
                  == (owncaPath.isPresent() && owncaPrivatekeyPath.isPresent()))) {
        throw new IllegalArgumentException(
            "must have \"privatekey_path\" with the provider selfsigned, and \"ownca_path\" and"
                + " \"ownca_privatekey_path\" with ownca");
      }
      for (String period : List.of(selfsignedNotAfter, owncaNotAfter)) {
        try {
          var _ = CertificateTime.of(period);
        } catch (IllegalArgumentException e) {
          throw new IllegalArgumentException(
              "must have a time such as \"+52w\" or \"20301231235959Z\", but was given \""
                  + period
                  + "\"",
              e);
        }
      }
      if (!(selfsignedDigest + owncaDigest).matches("\\w+")) {
        throw new IllegalArgumentException("must have the name of a digest");
      }
    }

    private static boolean isSelfSigned(Optional<Provider> provider) {
      return provider.orElseThrow() == Provider.SELFSIGNED;
    }

    boolean isSelfSigned() {
      return isSelfSigned(provider);
    }

    private String notAfter() {
      return isSelfSigned() ? selfsignedNotAfter : owncaNotAfter;
    }

    int days() {
      Matcher period = PERIOD.matcher(notAfter());
      return period.matches() ? 7 * number(period.group(1)) + number(period.group(2)) : 1;
    }

    /**
     * Returns start and end as two sums for the shell, unless the period is whole days from now.
     */
    String dates() {
      Optional<CertificateTime> start = isSelfSigned() ? selfsignedNotBefore : owncaNotBefore;
      return start.isEmpty() && PERIOD.matcher(notAfter()).matches()
          ? ""
          : start.map(Spec::seconds).orElse("now") + " " + seconds(CertificateTime.of(notAfter()));
    }

    private static String seconds(CertificateTime time) {
      return (time.isRelative() ? "now+" : "") + time.from(Instant.EPOCH).getEpochSecond();
    }

    private static int number(String digits) {
      return digits == null ? 0 : Integer.parseInt(digits);
    }

    RemotePath key() {
      return (isSelfSigned() ? privatekeyPath : owncaPrivatekeyPath).orElseThrow();
    }

    /**
     * Returns the lines of openssl's configuration for the key identifiers; by default it adds
     * those that are missing.
     */
    String identifiers() {
      KeyIdentifier own =
          isSelfSigned() ? selfsignedCreateSubjectKeyIdentifier : owncaCreateSubjectKeyIdentifier;
      if (isSelfSigned() && own == KeyIdentifier.CREATE_IF_NOT_PROVIDED) {
        return "";
      }
      boolean ofAuthority =
          isSelfSigned() ? own != KeyIdentifier.NEVER_CREATE : owncaCreateAuthorityKeyIdentifier;
      return switch (own) {
            case ALWAYS_CREATE -> "subjectKeyIdentifier = hash\n";
            case CREATE_IF_NOT_PROVIDED -> "";
            case NEVER_CREATE -> "subjectKeyIdentifier = none\n";
          }
          + "authorityKeyIdentifier = "
          + (!ofAuthority ? "none" : own == KeyIdentifier.ALWAYS_CREATE ? "keyid:always" : "keyid");
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.removesIf(state == Presence.ABSENT, "the certificate " + path);
      effects.addIf(
          state == Presence.PRESENT
              && (force
                  || effects
                      .found(DerivedFile.Found.class)
                      .filter(now -> now.file() instanceof FileEntry.Present)
                      .isPresent())
              && effects.has(change ->
                  change.property().equals("content") && !change.before().equals("absent")),
          HostEffect.Kind.REPLACE,
          "the certificate " + path);
    }
  }

  private static final ShellScript FUNCTIONS =
      ShellScript.of(X509CertificateModule.class, "x509-certificate-functions.sh");

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
            "x509_certificate",
            Spec.class,
            "Signs a certificate, by its own key or by an authority's. The host needs openssl 3.")
        .alias("openssl_certificate");
  }

  @Override
  public Probe<Optional<String>> difference(Spec spec, DerivedFile.Found found) {
    return DerivedFile.withoutBackup(
        spec.state() == Presence.ABSENT && spec.write().backup(), spec.path(), found.file());
  }

  /** Clients may trust the old certificate itself, so an edit does not replace it unasked. */
  @Override
  public List<Creation> creations(Spec spec, DerivedFile.Found found) {
    if (spec.state() == Presence.ABSENT) {
      return List.of();
    }
    Creation certificate =
        Creation.of(
            "The certificate %s exists already".formatted(spec.path()),
            found.content() == DerivedFile.Comparison.SAME && !spec.force(),
            "To sign a new one, apply the task once with \"force: true\".");
    Creation.Found unknown = Creation.Found.UNKNOWN;
    return List.of(
        spec.isSelfSigned()
            ? certificate
                .with("selfsigned_not_before", spec.selfsignedNotBefore(), unknown)
                .with("selfsigned_not_after", spec.selfsignedNotAfter(), TEN_YEARS, unknown)
                .with("selfsigned_digest", spec.selfsignedDigest(), DIGEST, unknown)
            : certificate
                .with("ownca_not_before", spec.owncaNotBefore(), unknown)
                .with("ownca_not_after", spec.owncaNotAfter(), TEN_YEARS, unknown)
                .with("ownca_digest", spec.owncaDigest(), DIGEST, unknown));
  }

  @Override
  public DerivedFile file(Spec spec) {
    FileOptions options =
        new FileOptions(spec.path(), spec.access(), spec.write(), Optional.empty(), false, true);
    if (spec.state() == Presence.ABSENT) {
      return DerivedFile.absent(options);
    }

    return new DerivedFile(
        "certificate",
        options,
        spec.state(),
        spec.force(),
        spec.csrPath().isPresent() ? "csr" : "privatekey",
        Stream.of(spec.csrPath(), Optional.of(spec.key()), spec.owncaPath())
            .flatMap(Optional::stream)
            .toList(),
        FUNCTIONS.text(),
        Map.of(
            "PLUMB_CSR",
            spec.csrPath().map(RemotePath::value).orElse(""),
            "PLUMB_IDENTIFIERS",
            spec.identifiers(),
            "PLUMB_CA",
            spec.owncaPath().map(RemotePath::value).orElse(""),
            "PLUMB_KEY",
            spec.key().value(),
            "PLUMB_DIGEST",
            spec.isSelfSigned() ? spec.selfsignedDigest() : spec.owncaDigest(),
            "PLUMB_DATES",
            spec.dates(),
            "PLUMB_DAYS",
            String.valueOf(spec.days())),
        Bytes.utf8(
            (spec.isSelfSigned()
                        ? spec.privatekeyPassphrase().or(spec::owncaPrivatekeyPassphrase)
                        : spec.owncaPrivatekeyPassphrase().or(spec::privatekeyPassphrase))
                    .map(Secret::reveal)
                    .orElse("")
                + "\n"));
  }

  @Override
  public Map<String, Value> describe(Spec spec, String content) {
    Map<String, Value> result = new LinkedHashMap<>();
    if (spec.returnContent()) {
      result.put("certificate", content.isEmpty() ? Value.nothing() : Value.text(content));
    }
    try {
      Map<String, Value> fields =
          CertificateFields.read(Bytes.utf8(content), CertificateFields.NameEncoding.IGNORE)
              .toMap();
      Map.of("serial_number", "serial_number", "notBefore", "not_before", "notAfter", "not_after")
          .forEach((key, field) -> result.put(key, fields.getOrDefault(field, Value.nothing())));
    } catch (CertificateException | IllegalArgumentException _) {
      // There is no certificate yet, or one that the task replaces.
    }
    return result;
  }
}
