package dev.plumb.builtin.crypto;

import dev.plumb.builtin.crypto.x509.CertificateFields;
import dev.plumb.builtin.crypto.x509.CertificateTime;
import dev.plumb.change.Plan;
import dev.plumb.host.files.FileProblems;
import dev.plumb.host.files.TextFile;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.PathUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.ChangesNothing;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.security.cert.CertificateException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reports the fields of a certificate. */
public final class X509CertificateInfoModule
    implements TaskModule<X509CertificateInfoModule.Spec, X509CertificateInfoModule.Found>,
        ChangesNothing {

  record Spec(
      @Arg(
              doc =
                  "The file of the certificate, in PEM or DER format. Of a chain, the first one is read.",
              example = "/etc/ssl/web.crt")
          Optional<RemotePath> path,
      @Arg(doc = "The certificate in PEM format, instead of path.", example = "${web_certificate}")
          Optional<String> content,
      @Arg(
              doc =
                  "Times by name; the result reports for each whether the certificate is valid then.",
              example = "{next_month: +30d}")
          Map<String, CertificateTime> validAt,
      @Arg(
              doc = "How DNS names are reported: as stored, in ASCII (idna) or in Unicode.",
              example = "unicode",
              defaultValue = "ignore")
          CertificateFields.NameEncoding nameEncoding,
      CryptoBackend backend) {

    Spec {
      if (path.isPresent() == content.isPresent()) {
        throw new IllegalArgumentException("must have either \"path\" or \"content\"");
      }
    }
  }

  /**
   * The certificate.
   *
   * @param now the time of the host
   */
  record Found(TextFile file, Instant now) {}

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
            "x509_certificate_info", Spec.class, "Reports the fields of a certificate.")
        .alias("openssl_certificate_info");
  }

  @Override
  public Probe<Found> probe(Spec spec) {
    return Probe.combine(
        spec.path()
            .map(TextFile::probe)
            .orElseGet(() ->
                Probe.constant(new TextFile.Present(Bytes.utf8(spec.content().orElseThrow())))),
        Probe.output("date", "+%s").map(seconds -> Instant.ofEpochSecond(Long.parseLong(seconds))),
        Found::new);
  }

  @Override
  public Plan<Found> plan(Spec spec, Found found) {
    if (found.file() instanceof TextFile.Missing) {
      return Plan.blocked(
          FileProblems.missingFile(spec.path().orElseThrow(), "Create it in an earlier task."));
    }
    return fields(spec, found).isEmpty()
        ? Plan.blocked(
            "Invalid certificate",
            "%s is not a certificate in PEM or DER format."
                .formatted(spec.path().map(RemotePath::value).orElse("The content")))
        : Plan.inSync();
  }

  @Override
  public Map<String, Value> result(Spec spec, Found found, List<Exec> ran) {
    return fields(spec, found);
  }

  /** Returns no fields for anything but a certificate. */
  private static Map<String, Value> fields(Spec spec, Found found) {
    try {
      CertificateFields certificate =
          CertificateFields.read(found.file().content(), spec.nameEncoding());
      Map<String, Value> validAt = new LinkedHashMap<>();
      spec.validAt()
          .forEach((name, time) ->
              validAt.put(name, Value.bool(certificate.isValidAt(time.from(found.now())))));
      Map<String, Value> result = certificate.toMap();
      result.put("expired", Value.bool(certificate.notAfter().isBefore(found.now())));
      result.put("valid_at", Value.map(validAt));
      return result;
    } catch (CertificateException | IllegalArgumentException _) {
      return Map.of();
    }
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE.with(PathUse.Access.READS, spec.path().stream());
  }
}
