package dev.plumb.diagnostic;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes encrypted content, so that it is never treated as the content itself. */
public final class Ciphertext {

  /** This many bytes at the beginning of a file show whether it is encrypted. */
  public static final int BEGINNING = 256;

  /** The most that a vault file can hold, in bytes. */
  public static final int MAX_VAULT_CONTENT = 100 << 20;

  /** The format is hexadecimal twice, with a line end after 80 digits. */
  static final int MAX_VAULT_FILE = MAX_VAULT_CONTENT / 20 * 83;

  private static final String HEADER = "$ANSIBLE_VAULT;";

  /** The output of encrypt-string begins with the tag. */
  private static final Pattern VAULT =
      Pattern.compile("\\s*+(?:!vault \\|-?\\s++)?\\$ANSIBLE_VAULT;");

  private static final String GIT_CRYPT = "\0GITCRYPT\0";

  private static final String SOPS_VALUE = "ENC[AES256_GCM,data:";

  /** The entry that sops adds to YAML, JSON, INI and dotenv files. */
  private static final Pattern SOPS_MAC =
      Pattern.compile("(?:\\b|_)mac\"?\\s*+[:=]\\s*+\"?ENC\\[AES256_GCM,data:");

  private Ciphertext() {}

  /** Returns whether a text is in the format of Ansible Vault. */
  public static boolean isVault(String text) {
    return VAULT.matcher(text).lookingAt();
  }

  /** Returns whether bytes are, or begin, a vault file in any encoding. */
  public static boolean isVault(byte[] bytes) {
    String beginning = InputFile.signature(Arrays.copyOf(bytes, Math.min(bytes.length, BEGINNING)));
    return beginning.contains(HEADER) && isVault(beginning);
  }

  /** Returns whether bytes begin a file of a repository that git-crypt has not unlocked. */
  public static boolean isGitCrypt(byte[] bytes) {
    return bytes.length > 0
        && bytes[0] == 0
        && new String(bytes, StandardCharsets.US_ASCII).startsWith(GIT_CRYPT);
  }

  /** Returns whether a text is a value that sops encrypted. */
  public static boolean isSopsValue(String text) {
    return text.startsWith(SOPS_VALUE) && text.endsWith("]") && text.contains(",iv:");
  }

  /**
   * Returns what is wrong with a file that another program encrypted.
   *
   * @param text the text of the file, or its beginning and its end
   * @return sentences that continue "the file"
   */
  public static Optional<String> ofOtherProgram(String text) {
    if (text.startsWith(GIT_CRYPT)) {
      return Optional.of("is encrypted by git-crypt. Run \"git-crypt unlock\".");
    }
    return text.contains(SOPS_VALUE) && SOPS_MAC.matcher(text).find()
        ? Optional.of(
            "is encrypted by sops, which plumb cannot decrypt. Decrypt it, and encrypt it with"
                + " \"plumb vault encrypt\".")
        : Optional.empty();
  }
}
