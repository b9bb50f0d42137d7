package dev.plumb.transport.ssh;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.remote.TransportObserver;
import dev.plumb.remote.UnreachableException;
import dev.plumb.remote.ssh.LoginRejection;
import dev.plumb.transport.ssh.internal.EarlyLogin;
import dev.plumb.transport.ssh.internal.SmallClient;
import dev.plumb.value.Secret;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import net.schmizz.sshj.Service;
import net.schmizz.sshj.common.SSHRuntimeException;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.userauth.UserAuth;
import net.schmizz.sshj.userauth.UserAuthException;
import net.schmizz.sshj.userauth.method.AuthKeyboardInteractive;
import net.schmizz.sshj.userauth.method.AuthMethod;
import net.schmizz.sshj.userauth.method.AuthNone;
import net.schmizz.sshj.userauth.method.AuthPassword;
import net.schmizz.sshj.userauth.password.PasswordFinder;
import net.schmizz.sshj.userauth.password.PasswordUtils;
import org.jspecify.annotations.Nullable;

/** One login: tries keys, then the password, then the host's questions. */
final class Login {

  /** As often as ssh asks. */
  private static final int MAX_TYPED = 3;

  /** sshd ends the connection with the sixth failure (MaxAuthTries). */
  private static final int MAX_FAILURES = 5;

  private final SmallClient client;
  private final @Nullable EarlyLogin early;
  private final UserAuth auth;
  private final SshSettings settings;
  private final Identities identities;
  private final TransportObserver observer;
  private final List<String> tried = new ArrayList<>();
  private final List<Identity> rsaKeys = new ArrayList<>();
  private final Function<String, Optional<Secret>> terminal;
  private final List<PublicKeyLogin> offers = new ArrayList<>();
  private byte[] accepted = {};
  private boolean wasTyped;
  private Optional<String> unanswered = Optional.empty();

  /**
   * @param early null for a host that gets each request after the answer to the previous one
   * @param terminal asks the user; empty if there is no terminal
   */
  Login(
      SmallClient client,
      @Nullable EarlyLogin early,
      SshSettings settings,
      Identities identities,
      TransportObserver observer,
      Function<String, Optional<Secret>> terminal) {
    this.terminal = terminal;
    this.observer = observer;
    this.client = client;
    this.early = early;
    this.auth = early == null ? client.getUserAuth() : early;
    this.settings = settings;
    this.identities = identities;
  }

  /**
   * Logs in.
   *
   * @throws UnreachableException if the host accepts none of the methods
   * @throws KeyFile.LockedException if the host accepts a key that must be unlocked first
   * @throws TransportException if the connection is lost
   */
  void run() throws TransportException, KeyFile.LockedException {
    List<String> rsa = RsaSignatures.of(settings.options(), client.isOpenSsh());
    if (!tryKeys(rsa.getFirst())
        && !tryPassword()
        && !tryWithoutPassword()
        && !tryRsaKeysAgain(rsa.subList(1, rsa.size()))) {
      throw new UnreachableException(refused());
    }
  }

  /**
   * Returns the key that the host has accepted, in Base64; an empty string for a password alone.
   */
  String key() {
    return Base64.getEncoder().encodeToString(accepted);
  }

  /** Returns in the same form all keys that have neither expired nor failed to sign. */
  Set<String> usableKeys() {
    Set<String> usable = new HashSet<>();
    for (Iterator<Identity> keys = identities.inOrder(); keys.hasNext(); ) {
      try {
        byte[] key = keys.next().publicKey();
        boolean works = !CertifiedKey.hasExpired(key, System.currentTimeMillis() / 1000);
        for (PublicKeyLogin offer : offers) {
          works &= !offer.lacksSignatureOf(key);
        }
        if (works) {
          usable.add(Base64.getEncoder().encodeToString(key));
        }
      } catch (IOException _) {
        // It is locked or damaged.
      }
    }
    return usable;
  }

  boolean wasTyped() {
    return wasTyped;
  }

  private boolean tryKeys(String rsaAlgorithm) throws TransportException, KeyFile.LockedException {
    Set<ByteBuffer> offered = new HashSet<>();
    Iterator<Identity> keys = identities.inOrder();
    while (accepts("publickey") && keys.hasNext()) {
      Identity key = keys.next();
      try {
        if (!offered.add(ByteBuffer.wrap(key.publicKey()))) {
          continue;
        }
        boolean hadPart = auth.hadPartialSuccess();
        offers.add(new PublicKeyLogin(key, rsaAlgorithm, early));
        boolean isComplete = attempt(key.description(), offers.getLast());
        if (isComplete || auth.hadPartialSuccess() != hadPart) {
          accepted = key.publicKey();
        }
        if (isComplete) {
          return true;
        }
        if (PublicKeyLogin.type(key.publicKey()).startsWith("ssh-rsa")) {
          rsaKeys.add(key);
        }
      } catch (KeyFile.LockedException e) {
        throw e;
      } catch (IOException e) {
        tried.add(key.description() + ": " + e.getMessage());
      }
    }
    return false;
  }

  /** A host rejects an algorithm that it lacks like a key that it does not accept. */
  private boolean tryRsaKeysAgain(List<String> algorithms)
      throws TransportException, KeyFile.LockedException {
    for (String algorithm : algorithms) {
      for (Identity key : rsaKeys) {
        if (tried.size() < MAX_FAILURES
            && accepts("publickey")
            && attempt(
                key.description() + " with " + algorithm,
                new PublicKeyLogin(key, algorithm, early))) {
          accepted = publicKey(key);
          return true;
        }
      }
    }
    return false;
  }

  private static byte[] publicKey(Identity key) {
    try {
      return key.publicKey();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean tryPassword() throws TransportException, KeyFile.LockedException {
    Optional<Secret> password = settings.password();
    if (password.isEmpty()) {
      return false;
    }
    boolean hadPart = auth.hadPartialSuccess();
    return (accepts("password") && attempt("password", new AuthPassword(finder(password.get()))))
        || tryQuestions("password (keyboard-interactive)", auth.hadPartialSuccess() != hadPart);
  }

  /**
   * Without a password, questions are answered only where a key cannot be enough. Otherwise each
   * host that rejects the key would ask for a password, and count a failed login.
   */
  private boolean tryWithoutPassword() throws TransportException, KeyFile.LockedException {
    if (settings.password().isPresent()) {
      return false;
    }
    if (tried.isEmpty() && auth.getAllowedMethods().isEmpty()) {
      // No rejected key has shown the host's methods. A host may also need none.
      if (attempt("no credentials", new AuthNone())) {
        return true;
      }
      tried.clear();
    }
    return (auth.hadPartialSuccess() || !accepts("publickey"))
        && tryQuestions("keyboard-interactive", false);
  }

  private boolean tryQuestions(String description, boolean hasUsedPassword)
      throws TransportException, KeyFile.LockedException {
    Optional<Secret> password = settings.password();
    for (int i = 0; i < MAX_TYPED && accepts("keyboard-interactive"); i++) {
      InteractiveAnswers answers =
          new InteractiveAnswers(
              settings.user() + "@" + settings.label(), password, hasUsedPassword, terminal);
      boolean hadPart = auth.hadPartialSuccess();
      boolean isComplete = attempt(description, new AuthKeyboardInteractive(answers));
      wasTyped |= answers.wasTyped();
      if (isComplete) {
        return true;
      }
      unanswered = answers.unanswered();
      if (auth.hadPartialSuccess() != hadPart && accepts("publickey")) {
        // This host asks before it accepts a key.
        return tryKeys(RsaSignatures.of(settings.options(), client.isOpenSsh()).getFirst());
      }
      if (!answers.wasTyped()) {
        if (password.isEmpty() || !auth.hadPartialSuccess()) {
          break;
        }
        // After the key, the only question may be for a code.
        password = Optional.empty();
      }
    }
    return false;
  }

  private static PasswordFinder finder(Secret password) {
    return PasswordUtils.createOneOff(password.reveal().toCharArray());
  }

  /** Returns whether the host may accept a method. It names them when it rejects the first one. */
  private boolean accepts(String method) {
    Collection<String> accepted = auth.getAllowedMethods();
    return (accepted.isEmpty() || accepted.contains(method)) && settings.allows(method);
  }

  private boolean attempt(String description, AuthMethod method)
      throws TransportException, KeyFile.LockedException {
    String cause = "";
    if (!client.isConnected()) {
      throw new IllegalStateException("not connected");
    }
    try {
      if (auth.authenticate(
          settings.user(),
          (Service) client.getConnection(),
          method,
          client.getTransport().getTimeoutMs())) {
        observer.connecting("logged in as " + settings.user() + " with " + description);
        return true;
      }
    } catch (UserAuthException e) {
      for (Throwable t = e; t != null; t = t.getCause()) {
        if (t instanceof KeyFile.LockedException locked) {
          throw locked;
        }
        cause = ": " + t.getMessage();
      }
      if (!client.isConnected()) {
        throw new TransportException(
            cause.isEmpty() ? String.valueOf(e.getMessage()) : cause.substring(2), e);
      }
    } catch (SSHRuntimeException e) {
      cause = ": " + e.getMessage();
    }
    observer.connecting("not accepted for " + settings.user() + ": " + description + cause);
    tried.add(description + cause);
    return false;
  }

  private Diagnostic refused() {
    StringBuilder detail = new StringBuilder();
    detail
        .append(settings.label())
        .append(" rejected the login of ")
        .append(settings.user())
        .append(".");
    if (tried.isEmpty()) {
      detail.append(" No key and no password is available.");
    } else {
      detail.append(" These methods were tried:");
      tried.forEach(way -> detail.append("\n    ").append(way));
    }
    if (!identities.unusable().isEmpty()) {
      detail.append("\nThese keys cannot be used:");
      identities.unusable().forEach(key -> detail.append("\n    ").append(key));
    }
    String accepted = String.join(", ", auth.getAllowedMethods());
    if (!accepted.isEmpty()) {
      detail.append("\nThe host accepts: ").append(accepted).append(".");
    }
    detail.append(
        unanswered
            .map(question ->
                "\nThe host asked \""
                    + question
                    + "\". Run plumb at a terminal, without BatchMode, or log in as a user who needs no answer.")
            .orElse(
                "\nCheck ansible_user and ansible_ssh_private_key_file, and that the public key is in"
                    + " ~/.ssh/authorized_keys of that user."));
    return Diagnostic.error(LoginRejection.NOT_ACCEPTED, detail.toString());
  }
}
