package dev.plumb.remote.ssh;

import java.util.List;

/** The summaries of the errors that end a login. */
public final class LoginRejection {

  public static final String NOT_ACCEPTED = "Login not accepted";
  public static final String TOO_MANY_FAILURES = "Too many authentication failures";
  public static final String NO_SHELL = "No shell on the host";
  public static final String NO_ESCALATION = "Privilege escalation failed";

  public static final String UNKNOWN_NAME = "Unknown host name";

  public static final String UNUSABLE_KEY = "Private key cannot be used";
  public static final String FAILED_HOSTS_COMMAND = "KnownHostsCommand failed";
  public static final String UNUSABLE_HOSTS_FILE = "Known hosts file cannot be used";
  public static final String INVALID_CERTIFICATE = "Host certificate not valid";
  public static final String UNKNOWN_HOST_KEY = "Unknown host key";
  public static final String CHANGED_HOST_KEY = "Host key changed";
  public static final String REVOKED_HOST_KEY = "Host key revoked";

  public static final String REFUSED = "Connection refused";
  public static final String TIMED_OUT = "Connection timed out";
  public static final String NO_ROUTE = "No route to the host";

  private LoginRejection() {}

  /** Returns whether sshd has rejected the user, the keys or the password. */
  public static boolean isOfCredentials(String summary) {
    return summary.equals(NOT_ACCEPTED) || summary.equals(TOO_MANY_FAILURES);
  }

  /** Returns whether another attempt would end in the same way. */
  public static boolean isFinal(String summary) {
    return isOfCredentials(summary) || summary.equals(NO_SHELL) || summary.equals(NO_ESCALATION);
  }

  /** Returns whether this side has ended the login: it distrusts the host, or cannot use a key. */
  public static boolean isOfClient(String summary) {
    return List.of(
            UNUSABLE_KEY,
            FAILED_HOSTS_COMMAND,
            UNUSABLE_HOSTS_FILE,
            INVALID_CERTIFICATE,
            UNKNOWN_HOST_KEY,
            CHANGED_HOST_KEY,
            REVOKED_HOST_KEY)
        .contains(summary);
  }

  /** Returns whether the login has not reached sshd. */
  public static boolean isOfNetwork(String summary) {
    return List.of(REFUSED, TIMED_OUT, NO_ROUTE).contains(summary);
  }
}
