package dev.plumb.remote.ssh;

/** The summaries of the errors with which a reachable host turns a login down. */
public final class LoginRejection {

  public static final String NOT_ACCEPTED = "Login not accepted";
  public static final String TOO_MANY_FAILURES = "Too many authentication failures";
  public static final String NO_SHELL = "No shell on the host";
  public static final String NO_ESCALATION = "Privilege escalation failed";

  public static final String UNKNOWN_NAME = "Unknown host name";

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
    return summary.matches("(?i).*(host key|host certificate|known ?hosts|private key).*");
  }

  /** Returns whether the login has not reached sshd. */
  public static boolean isOfNetwork(String summary) {
    return summary.matches("Connection (refused|timed out)|No route to the host");
  }
}
