package dev.plumb.builtin.crypto;

import dev.plumb.diagnostic.Language;
import dev.plumb.host.files.FileLabels;
import dev.plumb.host.files.FileOptions;
import dev.plumb.host.files.LabelledModule;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.files.WriteOptions;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Arg;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Presence;
import dev.plumb.module.internal.DiffersFromAnsible;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.net.IDN;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Creates a request for a certificate. */
public final class OpensslCsrModule
    implements DiffersFromAnsible<OpensslCsrModule.Spec, DerivedFile.Found>,
        DerivedFileModule<OpensslCsrModule.Spec> {

  record Spec(
      @Arg(doc = "The file of the request.", example = "/etc/ssl/web.csr") RemotePath path,
      @Arg(
              doc = "The private key. Required unless the request is absent.",
              example = "/etc/ssl/private/web.key")
          Optional<RemotePath> privatekeyPath,
      @Arg(doc = "The passphrase of the private key.", example = "${key_passphrase}")
          Optional<Secret> privatekeyPassphrase,
      Subject subject,
      @Arg(
              doc = "The names that the certificate is for. Default: common_name as a DNS name.",
              example = "['DNS:www.example.com', 'IP:192.0.2.1']",
              aliases = "subjectAltName")
          List<String> subjectAltName,
      @Arg(
              doc = "Whether common_name is the default of subject_alt_name.",
              defaultValue = "true",
              aliases = "useCommonNameForSAN")
          boolean useCommonNameForSan,
      @Arg(
              doc = "What the key may be used for.",
              example = "[digitalSignature, keyEncipherment]",
              aliases = "keyUsage")
          List<String> keyUsage,
      @Arg(doc = "Whether software must know key_usage.", aliases = "keyUsage_critical")
          boolean keyUsageCritical,
      @Arg(
              doc = "What the certificate may be used for.",
              example = "[serverAuth]",
              aliases = {"extKeyUsage", "extendedKeyUsage"})
          List<String> extendedKeyUsage,
      @Arg(
              doc = "Whether the certificate belongs to a certificate authority.",
              example = "['CA:TRUE']",
              aliases = "basicConstraints")
          List<String> basicConstraints,
      @Arg(
              doc = "Whether software must know basic_constraints.",
              aliases = "basicConstraints_critical")
          boolean basicConstraintsCritical,
      @Arg(doc = "The digest of the signature.", example = "sha512", defaultValue = "sha256")
          String digest,
      @Arg(doc = "Whether the request exists.", example = "absent", defaultValue = "present")
          Presence state,
      @Arg(doc = "Whether to replace a current request. Always a change.") boolean force,
      @Arg(
              doc = "Whether software must know subject_alt_name.",
              aliases = "subjectAltName_critical")
          boolean subjectAltNameCritical,
      @Arg(
              doc = "Whether software must know extended_key_usage.",
              aliases = {"extKeyUsage_critical", "extendedKeyUsage_critical"})
          boolean extendedKeyUsageCritical,
      @Arg(
              doc = "Whether servers must send the status of the certificate with it.",
              aliases = "ocspMustStaple")
          boolean ocspMustStaple,
      @Arg(
              doc = "Whether software must know ocsp_must_staple.",
              aliases = "ocspMustStaple_critical")
          boolean ocspMustStapleCritical,
      @Arg(doc = "Whether the request has an identifier of its key.")
          boolean createSubjectKeyIdentifier,
      @Arg(doc = "For an authority: the names that it may sign.", example = "['DNS:.example.com']")
          List<String> nameConstraintsPermitted,
      @Arg(
              doc = "For an authority: the names that it must not sign.",
              example = "['DNS:.example.org']")
          List<String> nameConstraintsExcluded,
      @Arg(doc = "Whether software must know these constraints.") boolean nameConstraintsCritical,
      FurtherParts further,
      CsrReferences references,
      @Arg(doc = "Whether the result has the request.") boolean returnContent,
      Language language,
      CryptoBackend backend,
      Permissions access,
      WriteOptions write,
      FileLabels labels)
      implements LabelledModule.Labelled, StatesEffects {

    Spec {
      if (state == Presence.PRESENT && privatekeyPath.isEmpty()) {
        throw new IllegalArgumentException("must have a \"privatekey_path\"");
      }
      if (!digest.matches("\\w+")) {
        throw new IllegalArgumentException("must have the name of a \"digest\"");
      }
      if (createSubjectKeyIdentifier && references.subjectKeyIdentifier().isPresent()) {
        throw new IllegalArgumentException(
            "must have either \"subject_key_identifier\" or \"create_subject_key_identifier\", not both");
      }
      new OpensslConfig().name("dn", further.after(subject));
      if (Stream.of(
              subjectAltName,
              keyUsage,
              extendedKeyUsage,
              basicConstraints,
              nameConstraintsPermitted,
              nameConstraintsExcluded)
          .anyMatch(values -> String.join("", values).matches("(?s).*[\\r\\n].*"))) {
        throw new IllegalArgumentException("must have values without line breaks");
      }
    }

    List<Map.Entry<String, String>> distinguishedName() {
      return further.after(subject);
    }

    /** The configuration of openssl. */
    String configuration() {
      OpensslConfig config = new OpensslConfig();
      config.name("dn", distinguishedName());
      List<String> names =
          subjectAltName.isEmpty() && useCommonNameForSan
              ? distinguishedName().stream()
                  .filter(part -> part.getKey().matches("CN|commonName"))
                  .limit(1)
                  .map(part -> "DNS:" + part.getValue())
                  .toList()
              : subjectAltName;
      config.extension(
          "subjectAltName",
          subjectAltNameCritical,
          config.generalNames(names.stream().map(OpensslCsrModule::inAscii).toList()));
      config.extension("keyUsage", keyUsageCritical, keyUsage);
      config.extension("extendedKeyUsage", extendedKeyUsageCritical, extendedKeyUsage);
      config.extension(
          "tlsfeature",
          ocspMustStapleCritical,
          ocspMustStaple ? List.of("status_request") : List.of());
      config.extension(
          "subjectKeyIdentifier",
          false,
          createSubjectKeyIdentifier
              ? List.of("hash")
              : references.subjectKeyIdentifier().stream().toList());
      config.extension(
          "nameConstraints",
          nameConstraintsCritical,
          Stream.concat(
                  nameConstraintsPermitted.stream()
                      .map(name -> "permitted;" + OpensslConfig.withNetmask(name)),
                  nameConstraintsExcluded.stream()
                      .map(name -> "excluded;" + OpensslConfig.withNetmask(name)))
              .toList());
      config.extension("basicConstraints", basicConstraintsCritical, basicConstraints);
      references.addTo(config);
      return config.forRequest();
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.removesIf(state == Presence.ABSENT, path);
    }
  }

  /** The parts of the name that have no argument of their own. */
  record FurtherParts(
      @Arg(
              doc = "Further parts of the name; a list repeats a part.",
              example = "{OU: [Operations, Web], title: Proxy}")
          Map<String, Value> subject,
      @Arg(doc = "As subject, in an order that counts.", example = "[{DC: example}, {CN: web}]")
          List<Map<String, Value>> subjectOrdered) {
    FurtherParts {
      if (!subject.isEmpty() && !subjectOrdered.isEmpty()) {
        throw new IllegalArgumentException(
            "must have either \"subject\" or \"subject_ordered\", not both");
      }
    }

    List<Map.Entry<String, String>> after(Subject parts) {
      List<Map.Entry<String, String>> all = new ArrayList<>(parts.all().entrySet());
      Stream.concat(Stream.of(subject), subjectOrdered.stream())
          .flatMap(map -> map.entrySet().stream())
          .forEach(part -> {
            List<Value> values =
                part.getValue() instanceof Value.Items items
                    ? items.list()
                    : List.of(part.getValue());
            if (values.stream()
                .anyMatch(value ->
                    !value.isScalar()
                        || value instanceof Value.Null
                        || value.toString().isEmpty())) {
              throw new IllegalArgumentException(
                  "must have a string or a list of strings for \"%s\" of the subject"
                      .formatted(part.getKey()));
            }
            values.forEach(value -> all.add(Map.entry(part.getKey(), value.toString())));
          });
      return all;
    }
  }

  /** The distinguished name. */
  record Subject(
      @Arg(
              doc = "The name of the host or person.",
              example = "www.example.com",
              aliases = {"CN", "commonName"})
          Optional<String> commonName,
      @Arg(
              doc = "The country, as two letters.",
              example = "NL",
              aliases = {"C", "countryName"})
          Optional<String> countryName,
      @Arg(
              doc = "The state or province.",
              example = "Utrecht",
              aliases = {"ST", "stateOrProvinceName"})
          Optional<String> stateOrProvinceName,
      @Arg(
              doc = "The city.",
              example = "Utrecht",
              aliases = {"L", "localityName"})
          Optional<String> localityName,
      @Arg(
              doc = "The organization.",
              example = "Example",
              aliases = {"O", "organizationName"})
          Optional<String> organizationName,
      @Arg(
              doc = "The department.",
              example = "Operations",
              aliases = {"OU", "organizationalUnitName"})
          Optional<String> organizationalUnitName,
      @Arg(
              doc = "The email address.",
              example = "admin@example.com",
              aliases = {"E", "emailAddress"})
          Optional<String> emailAddress) {

    /** The given parts by their names in openssl, in the usual order. */
    Map<String, String> all() {
      Map<String, String> all = new LinkedHashMap<>();
      countryName.ifPresent(value -> all.put("C", value));
      stateOrProvinceName.ifPresent(value -> all.put("ST", value));
      localityName.ifPresent(value -> all.put("L", value));
      organizationName.ifPresent(value -> all.put("O", value));
      organizationalUnitName.ifPresent(value -> all.put("OU", value));
      commonName.ifPresent(value -> all.put("CN", value));
      emailAddress.ifPresent(value -> all.put("emailAddress", value));
      return all;
    }
  }

  private static final ShellScript FUNCTIONS =
      ShellScript.of(OpensslCsrModule.class, "csr-functions.sh");

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "openssl_csr", Spec.class, "Creates a request for a certificate. The host needs openssl.");
  }

  @Override
  public Probe<Optional<String>> difference(Spec spec, DerivedFile.Found found) {
    return DerivedFile.withoutBackup(
        spec.state() == Presence.ABSENT && spec.write().backup(), spec.path(), found.file());
  }

  @Override
  public DerivedFile file(Spec spec) {
    FileOptions options =
        new FileOptions(spec.path(), spec.access(), spec.write(), Optional.empty(), false, true);
    if (spec.state() == Presence.ABSENT) {
      return DerivedFile.absent(options);
    }
    return new DerivedFile(
        "certificate request",
        options,
        spec.state(),
        spec.force(),
        "privatekey",
        List.of(spec.privatekeyPath().orElseThrow()),
        FUNCTIONS.text(),
        Map.of(
            "PLUMB_ANY_ORDER",
            !AnsibleRule.CSR_IN_ANY_ORDER.appliesTo(spec.language())
                ? ""
                : spec.further().subjectOrdered().isEmpty() ? "all" : "lists",
            "PLUMB_DIGEST",
            spec.digest(),
            "PLUMB_KEY",
            spec.privatekeyPath().orElseThrow().value(),
            "PLUMB_EMPTY",
            spec.distinguishedName().isEmpty() ? "-subj /" : "",
            "PLUMB_CONFIGURATION",
            spec.configuration()),
        Bytes.utf8(spec.privatekeyPassphrase().map(Secret::reveal).orElse("") + "\n"));
  }

  @Override
  public Map<String, Value> describe(Spec spec, String content) {
    return spec.returnContent()
        ? Map.of("csr", content.isEmpty() ? Value.nothing() : Value.text(content))
        : Map.of();
  }

  /** A certificate has international domain names in Punycode. */
  private static String inAscii(String name) {
    return name.matches("DNS:.*\\P{ASCII}.*")
        ? "DNS:" + IDN.toASCII(name.substring("DNS:".length()), IDN.ALLOW_UNASSIGNED)
        : name;
  }
}
