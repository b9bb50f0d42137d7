package dev.plumb.tool.savedplan;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.process.PrivateFiles;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.ProjectDirectory;
import dev.plumb.value.Secret;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The key that signs plans and digests what they contain: without it, nobody can alter a plan, or
 * guess a password by its digest.
 */
final class PlanKey {

  /** For machines that do not share the file. */
  static final String VARIABLE = "PLUMB_PLAN_KEY";

  static final Path FILE = ProjectDirectory.NAME.resolve("plan-key");

  private final SecretKeySpec key;

  PlanKey(String text) {
    this.key = new SecretKeySpec(text.getBytes(StandardCharsets.UTF_8), "HmacSHA256");
  }

  /** Returns the key, if there is one. */
  static Optional<PlanKey> find(ProcessEnvironment environment) {
    Path file = environment.workingDirectory().resolve(FILE);
    Optional<String> text =
        Optional.ofNullable(environment.variables().get(VARIABLE))
            .filter(value -> !value.isBlank())
            .or(() ->
                Files.exists(file)
                    ? Optional.of(PrivateFiles.read(checked(file, environment), FILE.toString()))
                    : Optional.empty())
            .map(String::strip);
    if (text.filter(String::isEmpty).isPresent()) {
      throw new BadInputException(
          "Key of plans not usable",
          "The file %s is empty. Restore it, or delete it to get a new key; plans of the earlier key cannot be applied then."
              .formatted(FILE));
    }
    text.map(Secret::of).ifPresent(environment.redaction()::register);
    return text.map(PlanKey::new);
  }

  static PlanKey findOrCreate(ProcessEnvironment environment) {
    return find(environment).orElseGet(() -> create(environment));
  }

  private static PlanKey create(ProcessEnvironment environment) {
    byte[] random = new byte[32];
    new SecureRandom().nextBytes(random);
    Path file = checked(environment.workingDirectory().resolve(FILE), environment);
    PrivateFiles.write(file, HexFormat.of().formatHex(random) + "\n");
    return find(environment).orElseThrow();
  }

  /** Returns the file if only the user can write its directory. */
  private static Path checked(Path file, ProcessEnvironment environment) {
    try {
      ProjectDirectory.create("", environment);
      return file;
    } catch (IOException e) {
      throw new BadInputException(
          "Key of plans not usable",
          "The file %s is not safe or not accessible: %s\nTo use another key, set %s."
              .formatted(FILE, e.getMessage(), VARIABLE));
    }
  }

  /** Returns the keyed digest of a text in hexadecimal digits. */
  String digest(String text) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(key);
      return HexFormat.of().formatHex(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Every Java platform has HmacSHA256.", e);
    }
  }
}
