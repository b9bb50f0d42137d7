package dev.plumb.builtin.database;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** Compares a password with what PostgreSQL stores, so that an unchanged one is not set again. */
final class PostgresPassword {

  private static final Pattern SCRAM =
      Pattern.compile("SCRAM-SHA-256\\$(\\d{1,7}):([^$]+)\\$([^:]+):.+");

  private PostgresPassword() {}

  static boolean matches(String password, String user, String stored) {
    if (password.equals(stored)) {
      return true;
    }
    try {
      Matcher scram = SCRAM.matcher(stored);
      return scram.matches()
          ? storedKey(
                  password,
                  Base64.getDecoder().decode(scram.group(2)),
                  Integer.parseInt(scram.group(1)))
              .equals(scram.group(3))
          : stored.equals("md5" + md5(password + user));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("The JDK lacks SHA-256 or MD5.", e);
    }
  }

  /** As RFC 5802 defines it. */
  private static String storedKey(String password, byte[] salt, int iterations)
      throws GeneralSecurityException {
    byte[] salted =
        SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
            .generateSecret(new PBEKeySpec(password.toCharArray(), salt, iterations, 256))
            .getEncoded();
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(salted, "HmacSHA256"));
    byte[] clientKey = mac.doFinal("Client Key".getBytes(StandardCharsets.UTF_8));
    return Base64.getEncoder()
        .encodeToString(MessageDigest.getInstance("SHA-256").digest(clientKey));
  }

  private static String md5(String text) throws GeneralSecurityException {
    return HexFormat.of()
        .formatHex(MessageDigest.getInstance("MD5").digest(text.getBytes(StandardCharsets.UTF_8)));
  }
}
