package dev.plumb.fleet.key;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.InputFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** The certificates with which a broker and its clients recognize each other. */
public final class Certificates {

  private static final Pattern PRIVATE_KEY =
      Pattern.compile("-----BEGIN PRIVATE KEY-----([^-]+)-----END PRIVATE KEY-----");

  private Certificates() {}

  /**
   * Makes certificates for a broker, for submitters, workers and watchers, and the broker's
   * configuration.
   *
   * @param folder is created
   * @param broker its name or address
   */
  public static void create(Path folder, String broker) {
    try (InputStream script = Certificates.class.getResourceAsStream("certificates.sh")) {
      Process shell =
          new ProcessBuilder("sh", "-s", "--", folder.toString(), broker)
              .redirectErrorStream(true)
              .start();
      try (OutputStream input = shell.getOutputStream()) {
        Objects.requireNonNull(script).transferTo(input);
      }
      String problem = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (shell.waitFor() != 0) {
        throw new IOException(problem.strip());
      }
    } catch (IOException e) {
      throw new BadInputException(
          "Certificates not created",
          "The certificates in %s cannot be created: %s".formatted(folder, e.getMessage()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /**
   * Reads a file in PEM format: the certificate of the broker's CA, and before it, if the broker
   * verifies its clients, a private key and its certificate.
   */
  public static SSLContext read(Path file) {
    try {
      String text = InputFile.text(file);
      Matcher key = PRIVATE_KEY.matcher(text);
      boolean hasKey = key.find();
      List<Certificate> certificates =
          new ArrayList<>(
              CertificateFactory.getInstance("X.509")
                  .generateCertificates(
                      new ByteArrayInputStream(
                          key.replaceAll("").strip().getBytes(StandardCharsets.US_ASCII))));
      KeyStore own = KeyStore.getInstance(KeyStore.getDefaultType());
      own.load(null);
      if (hasKey) {
        key.reset().find();
        Certificate certificate = certificates.removeFirst();
        own.setKeyEntry(
            "own",
            privateKey(key.group(1), certificate),
            new char[0],
            new Certificate[] {certificate});
      }
      KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
      trusted.load(null);
      for (Certificate each : certificates) {
        trusted.setCertificateEntry("ca" + trusted.size(), each);
      }
      KeyManagerFactory keys =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(own, new char[0]);
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(trusted);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
      return context;
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      throw new BadInputException(
          "Certificates not usable",
          "The file %s of the variable PLUMB_FLEET_TLS cannot be used: %s. It must contain a private key, its certificate, and the certificate of the broker's CA."
              .formatted(file, e));
    }
  }

  private static PrivateKey privateKey(String base64, Certificate certificate)
      throws GeneralSecurityException {
    return KeyFactory.getInstance(certificate.getPublicKey().getAlgorithm())
        .generatePrivate(new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(base64)));
  }
}
