package dev.plumb.transport.ssh;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.remote.ssh.LoginRejection;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.schmizz.sshj.common.DisconnectReason;
import net.schmizz.sshj.common.SSHException;

/** Explains why a connection failed. */
final class SshConnectErrors {

  /** sshj's words: the kind of algorithm, those of the client and those of the server. */
  private static final Pattern UNSETTLED =
      Pattern.compile("settlement of ([^:]*?)(?: algorithms)?: \\[(.*)] and \\[(.*)]");

  private static final Pattern CLOSED = Pattern.compile("EOF|(?<!Socket )closed|reset|Broken pipe");

  private SshConnectErrors() {}

  static Diagnostic timedOut(SshSettings settings) {
    return Diagnostic.error(
        LoginRejection.TIMED_OUT,
        "%s did not answer within %d s. Check its address, that it is running, and that no firewall drops the connection."
            .formatted(address(settings), Math.max(1, settings.connectTimeout().toSeconds())));
  }

  static Diagnostic throughCommand(Diagnostic problem, ProxyCommand proxy) {
    return Diagnostic.error(
        problem.summary(),
        problem.detail()
            + "\nThe connection goes through the ProxyCommand of the ssh configuration."
            + (proxy.errors().isEmpty() ? "" : " It printed:" + proxy.errors()));
  }

  static Diagnostic notForwarded(SshSettings settings, SshSettings jump, IOException problem) {
    return Diagnostic.error(
        "Jump host does not connect",
        "%s did not connect to %s: %s. Check the address, and that its sshd allows forwarding (AllowTcpForwarding)."
            .formatted(address(jump), address(settings), problem.getMessage()));
  }

  /** Returns whether the host accepted a connection and closed it before the login ended. */
  static boolean isClosedByHost(Throwable problem) {
    for (Throwable cause = problem; cause != null; cause = cause.getCause()) {
      if (cause instanceof ConnectException) {
        return false;
      }
      if (CLOSED.matcher(String.valueOf(cause.getMessage())).find()) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the host ended the connection because it did not expect a packet. */
  static boolean isProtocolError(Throwable problem) {
    return problem instanceof SSHException ended
        && ended.getDisconnectReason() == DisconnectReason.PROTOCOL_ERROR
        && !isTooManyFailures(problem);
  }

  /** Returns whether sshd ended the login after MaxAuthTries rejected keys or passwords. */
  static boolean isTooManyFailures(Throwable problem) {
    return String.valueOf(problem.getMessage()).contains("Too many authentication failures");
  }

  static Diagnostic of(SshSettings settings, Throwable problem) {
    if (isTooManyFailures(problem)) {
      return Diagnostic.error(
          LoginRejection.TOO_MANY_FAILURES,
          "%s rejected as many keys as its MaxAuthTries allows. Name the right key with ansible_ssh_private_key_file or --private-key."
              .formatted(address(settings)));
    }
    for (Throwable cause = problem; cause != null; cause = cause.getCause()) {
      if (cause instanceof UnknownHostException) {
        return Diagnostic.error(
            LoginRejection.UNKNOWN_NAME,
            "The name \"%s\" of %s does not resolve to an address. Check ansible_host, HostName in ~/.ssh/config, and the name service."
                .formatted(settings.address(), settings.label()));
      }
      if (cause instanceof SocketTimeoutException) {
        return timedOut(settings);
      }
      if (cause instanceof NoRouteToHostException) {
        return Diagnostic.error(
            LoginRejection.NO_ROUTE,
            "There is no route to %s: %s. Check its address, and that it is running."
                .formatted(address(settings), cause.getMessage()));
      }
      if (cause instanceof ConnectException) {
        return Diagnostic.error(
            LoginRejection.REFUSED,
            "%s refused the connection: %s. Check that sshd listens on this port."
                // Some builds of the JDK add these words.
                .formatted(
                    address(settings),
                    String.valueOf(cause.getMessage()).replace(" (connect failed)", "")));
      }
    }
    if (isClosedByHost(problem)) {
      return Diagnostic.error(
          "Connection closed during the login",
          "%s closed each connection before the login ended. Its sshd may limit the number of logins (MaxStartups, PerSourcePenalties): see its log, and use fewer --forks."
              .formatted(address(settings)));
    }
    String message = String.valueOf(problem.getMessage());
    Matcher unsettled = UNSETTLED.matcher(message);
    if (unsettled.find()) {
      return Diagnostic.error(
          "No algorithm in common",
          "%s and plumb have no %s algorithm in common.\n    The host offers: %s\n    plumb offers: %s\nAllow one of plumb's in the sshd_config of the host."
              .formatted(
                  address(settings), unsettled.group(1), unsettled.group(3), unsettled.group(2)));
    }
    return Diagnostic.error(
        "Connection failed",
        "The connection to %s failed: %s."
            .formatted(address(settings), problem instanceof IOException ? message : problem));
  }

  private static String address(SshSettings settings) {
    return "%s (%s, port %d)".formatted(settings.label(), settings.address(), settings.port());
  }
}
