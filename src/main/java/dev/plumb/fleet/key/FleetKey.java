package dev.plumb.fleet.key;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.InputFile;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * The key of a user: submitters sign with theirs, workers decrypt with theirs. The public key is
 * beside it, as a line for the lists of those who trust it.
 *
 * @param publicKey in base64
 */
public record FleetKey(PrivateKey privateKey, String publicKey) {

  /** The algorithm of submitters. */
  public static final String SIGNS = "Ed25519";

  /** The algorithm of workers. */
  public static final String DECRYPTS = "X25519";

  /** Reads a key, or creates one for its owner only. Other processes may do the same. */
  public static FleetKey at(Path file, String algorithm, String owner) {
    try {
      if (!Files.exists(file)) {
        create(file, algorithm, owner);
      }
      List<String> lines = InputFile.text(file).strip().lines().toList();
      byte[] key = Base64.getDecoder().decode(lines.getFirst());
      return new FleetKey(
          KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(key)),
          publicKey(lines.getLast()));
    } catch (IOException
        | GeneralSecurityException
        | IllegalArgumentException
        | NoSuchElementException e) {
      throw new BadInputException(
          "Key not usable", "The key %s cannot be read or created: %s.".formatted(file, e));
    }
  }

  private static void create(Path file, String algorithm, String owner)
      throws IOException, GeneralSecurityException {
    KeyPair pair = KeyPairGenerator.getInstance(algorithm).generateKeyPair();
    String publicLine = base64(pair.getPublic().getEncoded()) + " " + owner + "\n";
    Path folder = Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
    // Only its owner can read a temporary file.
    Path complete = Files.createTempFile(folder, "key", "");
    try {
      Files.writeString(complete, base64(pair.getPrivate().getEncoded()) + "\n" + publicLine);
      Files.createLink(file, complete);
      Files.writeString(Path.of(file + ".pub"), publicLine);
    } catch (FileAlreadyExistsException _) {
      // Another process was faster.
    } finally {
      Files.delete(complete);
    }
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static String publicKey(String line) {
    return line.strip().split("\\s", 2)[0];
  }

  static PublicKey decode(String algorithm, String publicKey) throws GeneralSecurityException {
    return KeyFactory.getInstance(algorithm)
        .generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(publicKey)));
  }

  /** Returns the public keys of a file with one on each line; none if it does not exist. */
  public static List<String> listed(Path file) {
    try {
      return InputFile.text(file)
          .lines()
          .map(FleetKey::publicKey)
          .filter(key -> !key.isEmpty())
          .toList();
    } catch (NoSuchFileException _) {
      return List.of();
    } catch (IOException e) {
      throw new BadInputException(
          "Keys not readable", "The list of keys %s cannot be read: %s.".formatted(file, e));
    }
  }

  /** Returns the signature of a message in base64. */
  public String sign(byte[] message) {
    try {
      Signature signature = Signature.getInstance(SIGNS);
      signature.initSign(privateKey);
      signature.update(message);
      return base64(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns whether a message is signed by one of the keys. */
  public static boolean isSigned(
      byte[] message, String publicKey, String signed, List<String> allowed) {
    if (!allowed.contains(publicKey)) {
      return false;
    }
    try {
      Signature signature = Signature.getInstance(SIGNS);
      signature.initVerify(decode(SIGNS, publicKey));
      signature.update(message);
      return signature.verify(Base64.getDecoder().decode(signed));
    } catch (GeneralSecurityException | IllegalArgumentException _) {
      return false;
    }
  }
}
