package dev.plumb.protect.login;

import dev.plumb.value.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The {@link LoginFiles} of a host at one moment. It holds password hashes. */
final class LoginCopy {

  private static final String END_OF_ACCOUNT = "\nfiles\n";
  private static final int HASH = 1;
  private static final int LAST_CHANGE = 2;
  private static final int EXPIRY = 7;

  private final Bytes bytes;
  private final List<String> account;
  private final Bytes files;

  /**
   * @param bytes the output of login-files-save.sh
   */
  LoginCopy(Bytes bytes) {
    this.bytes = bytes;
    byte[] all = bytes.toArray();
    int end = Math.max(0, new String(all, StandardCharsets.ISO_8859_1).indexOf(END_OF_ACCOUNT));
    this.files = Bytes.of(all, end, all.length);
    // The other members of a group do not matter to the login.
    this.account =
        Bytes.of(all, 0, end)
            .utf8()
            .lines()
            .map(line -> line.startsWith("group ") ? line.replaceFirst(":.*", "") : line)
            .toList();
  }

  Bytes bytes() {
    return bytes;
  }

  /** Returns whether the login depends on the file with an absolute path. */
  boolean has(String path) {
    return files.utf8().lines().anyMatch(line -> line.endsWith(" " + path.substring(1)));
  }

  boolean isSameAs(LoginCopy other) {
    return account.equals(other.account) && hasFilesOf(other);
  }

  boolean hasFilesOf(LoginCopy other) {
    return files.equals(other.files);
  }

  /** Returns whether the user still has the shell and all groups of an earlier copy. */
  boolean keepsAccountOf(LoginCopy earlier) {
    return earlier.account.stream()
        .filter(line -> !line.startsWith("shadow "))
        .allMatch(account::contains);
  }

  /** Returns whether a user has another password than before, which somebody can type. */
  boolean hasNewPassword(String user, LoginCopy earlier) {
    return hasPassword(user)
        && !field(user, HASH).equals(earlier.field(user, HASH))
        && field(user, EXPIRY).equals(earlier.field(user, EXPIRY));
  }

  /** Returns whether a user had a password that works, and now has none. */
  boolean locks(String user, LoginCopy earlier) {
    return earlier.hasPassword(user) && !hasPassword(user);
  }

  private boolean hasPassword(String user) {
    return field(user, HASH).filter(hash -> hash.matches("\\$\\w+\\$.*\\$.+")).isPresent()
        && !field(user, LAST_CHANGE).equals(Optional.of("0"));
  }

  private Optional<String> field(String user, int index) {
    return account.stream()
        .filter(line -> line.startsWith("shadow " + user + ":"))
        .map(line -> line.split(":", -1))
        .filter(fields -> fields.length > index)
        .map(fields -> fields[index])
        .findFirst();
  }
}
