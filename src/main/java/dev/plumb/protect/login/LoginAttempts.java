package dev.plumb.protect.login;

import dev.plumb.diagnostic.Place;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.session.HostSessions;
import dev.plumb.remote.LoginOptions;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Target;
import dev.plumb.remote.TransportObserver;
import dev.plumb.remote.ssh.LoginRejection;
import dev.plumb.remote.ssh.SshDirective;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Tries logins until one works. A rejected one is not repeated: sshd and fail2ban count those. */
final class LoginAttempts {

  /** How long a restart of sshd may take. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** A login, and the user that it must be able to become. */
  record PossibleLogin(Target target, RunAs as) {

    /** Returns the same login, which fails where it would ask the user. */
    PossibleLogin unattended() {
      List<SshDirective> options = new ArrayList<>(target.login().options());
      // With BatchMode, PAM would log a failure, which fail2ban counts.
      options.addFirst(SshDirective.parse("KbdInteractiveAuthentication no", Place.NONE));
      return with(target.login().port(), target.login().user(), as, options);
    }

    /** Returns the same login at another address, where only the known host key is accepted. */
    PossibleLogin at(String address) {
      int port = target.login().port().orElse(22);
      List<SshDirective> options = new ArrayList<>(target.login().options());
      options.add(
          SshDirective.parse(
              "HostKeyAlias "
                  + (port == 22 ? target.address() : "[%s]:%d".formatted(target.address(), port)),
              Place.NONE));
      Target known = with(target.login().port(), target.login().user(), as, options).target();
      return new PossibleLogin(
          new Target(known.host(), known.kind(), address, known.login(), known.become()), as);
    }

    PossibleLogin onPort(Optional<Integer> port) {
      return with(port.or(target.login()::port), target.login().user(), as);
    }

    /**
     * @param becomes false if sudo may ask this user for a password, which plumb does not know
     */
    PossibleLogin ofUser(String user, boolean becomes) {
      return with(target.login().port(), Optional.of(user), becomes ? as : RunAs.LOGIN);
    }

    private PossibleLogin with(Optional<Integer> port, Optional<String> user, RunAs become) {
      return with(port, user, become, target.login().options());
    }

    private PossibleLogin with(
        Optional<Integer> port,
        Optional<String> user,
        RunAs become,
        List<SshDirective> directives) {
      LoginOptions old = target.login();
      LoginOptions options =
          new LoginOptions(
              port,
              user,
              old.keys(),
              old.passphrase(),
              old.password(),
              old.knownHosts(),
              old.hostKeys(),
              old.connectTimeout(),
              directives);
      return new PossibleLogin(
          new Target(target.host(), target.kind(), target.address(), options, target.become()),
          become);
    }

    /** Returns the indented variables that select it. */
    String variables() {
      return target.login().user().map(user -> "\n    ansible_user: " + user).orElse("")
          + target.login().port().map(port -> "\n    ansible_port: " + port).orElse("");
    }

    @Override
    public String toString() {
      return target.login().user().map(user -> user + "@").orElse("")
          + target.address()
          + target.login().port().map(port -> " port " + port).orElse("");
    }
  }

  private final HostSessions sessions;
  private final Map<PossibleLogin, String> failures = new LinkedHashMap<>();

  /** For each login that sshd has turned down, the keys that the control machine could use. */
  private final Map<PossibleLogin, Set<String>> usable = new HashMap<>();

  LoginAttempts(HostSessions sessions) {
    this.sessions = sessions;
  }

  private Optional<PossibleLogin> patiently(List<PossibleLogin> logins) {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    for (int pause = 1; ; pause = Math.min(pause * 3, 9)) {
      Optional<PossibleLogin> working = once(logins);
      if (working.isPresent() || areRejected(logins) || System.nanoTime() > deadline) {
        return working;
      }
      sessions.pause(Duration.ofSeconds(pause));
    }
  }

  /**
   * Returns the first login that works. Its own attempts keep a rate limit shut, so a last one
   * follows a pause.
   */
  Optional<PossibleLogin> first(List<PossibleLogin> logins, HostSession open, RunAs root) {
    Optional<PossibleLogin> working = patiently(logins);
    int quiet =
        working.isEmpty() && hasFailure(LoginRejection::isOfNetwork) && !sessions.isInterrupted()
            ? NewLogin.quietSeconds(open, root)
            : 0;
    if (quiet == 0) {
      return working;
    }
    sessions.pause(Duration.ofSeconds(quiet + 1L));
    return once(logins);
  }

  /** Returns the first login that works at the first attempt. */
  Optional<PossibleLogin> once(List<PossibleLogin> logins) {
    for (PossibleLogin login : logins.stream().distinct().toList()) {
      if (!isRejected(login) && works(login)) {
        return Optional.of(login);
      }
    }
    return Optional.empty();
  }

  private boolean works(PossibleLogin login) {
    TransportObserver observer =
        new TransportObserver() {
          @Override
          public void loginFailed(Set<String> usableKeys) {
            usable.put(login, usableKeys);
          }
        };
    Optional<String> failure = sessions.tryLogin(login.target(), login.as(), observer);
    failure.ifPresent(why -> failures.put(login, why));
    return failure.isEmpty();
  }

  /**
   * Returns why the failures show nothing about the host of a session, if the cause is on this
   * side.
   */
  Optional<String> causeOnControlMachine(HostSession open) {
    List<?> keyFiles = open.target().orElseThrow().login().keys();
    // A login with other key files is not meant to have the session's key.
    List<Set<String>> own =
        usable.entrySet().stream()
            .filter(each -> each.getKey().target().login().keys().equals(keyFiles))
            .map(Map.Entry::getValue)
            .toList();
    return open.loginKey()
        .filter(key ->
            !key.isEmpty() && !own.isEmpty() && own.stream().noneMatch(keys -> keys.contains(key)))
        .map(_ ->
            "The control machine cannot use the key of the first login any more. It may have left the ssh-agent, or have expired. Make it available, and try a login.");
  }

  boolean areRejected(List<PossibleLogin> logins) {
    return logins.stream().allMatch(this::isRejected);
  }

  boolean hasFailure(Predicate<String> summary) {
    return failures.values().stream().anyMatch(summary);
  }

  /** Tries a login once; returns whether sshd accepts it, but it cannot become its user. */
  boolean lacksRoot(PossibleLogin login) {
    return !works(login) && hasFailedToBecome(login);
  }

  boolean haveFailed(Target at, String summary) {
    return failures.entrySet().stream()
        .anyMatch(each ->
            each.getKey().target().address().equals(at.address())
                && each.getValue().equals(summary));
  }

  boolean hasFailedToBecome(PossibleLogin login) {
    return LoginRejection.NO_ESCALATION.equals(failures.get(login));
  }

  boolean hasWrongCredentials(PossibleLogin login) {
    return LoginRejection.isOfCredentials(failures.getOrDefault(login, ""));
  }

  boolean hasRejection() {
    return failures.keySet().stream().anyMatch(this::isRejected);
  }

  private boolean isRejected(PossibleLogin login) {
    return LoginRejection.isFinal(failures.getOrDefault(login, ""));
  }

  /** Returns an indented line for each login that has failed. */
  String failures() {
    return failures.entrySet().stream()
        .map(each -> "    " + each.getKey() + ": " + each.getValue())
        .distinct()
        .collect(Collectors.joining("\n"));
  }
}
