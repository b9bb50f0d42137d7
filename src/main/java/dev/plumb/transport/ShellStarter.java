package dev.plumb.transport;

import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Target;
import dev.plumb.remote.TransportObserver;
import dev.plumb.remote.UnreachableException;
import dev.plumb.transport.shell.BecomeCommand;
import dev.plumb.transport.shell.Script;
import dev.plumb.transport.shell.ShellLoop;
import dev.plumb.transport.shell.Timeouts;
import dev.plumb.value.Secret;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Starts the shells of a host. */
final class ShellStarter {

  /** More are hardly ever a small script, and would be compiled twice. */
  private static final int MAX_EARLY_QUESTIONS = 2000;

  private final Target target;
  private final HostConnection link;
  private final Timeouts limits;
  private final BooleanSupplier isLate;
  private final SecureRandom random = new SecureRandom();
  private volatile TransportObserver observer = TransportObserver.NONE;
  private volatile boolean needsTerminal;

  /**
   * @param isLate whether other shells have answered questions before
   */
  ShellStarter(Target target, HostConnection link, Timeouts limits, BooleanSupplier isLate) {
    this.target = target;
    this.link = link;
    this.limits = limits;
    this.isLate = isLate;
  }

  void observe(TransportObserver other) {
    observer = other;
  }

  /** Returns whether the start of a shell may ask for a password. */
  boolean mayAsk(RunAs user) {
    return user.user().isPresent() && target.become().mayAsk();
  }

  /**
   * Starts a shell.
   *
   * @param first the first request. It is sent with the start if it has only questions: a start
   *     that fails is repeated.
   */
  Shell start(RunAs as, Optional<Request> first) throws IOException {
    String greeting = ShellLoop.greeting(isLate.getAsBoolean(), target, nonce());
    String prompt = as.user().isEmpty() ? nonce() : BecomeCommand.prompt(target.become(), nonce());
    Optional<Secret> password = as.user().flatMap(_ -> target.become().password());
    List<String> words =
        as.user().isEmpty()
            ? ShellLoop.loginCommand(greeting)
            : BecomeCommand.of(target.become(), as.toString(), greeting, prompt);
    if (needsTerminal && as.user().isPresent()) {
      words = BecomeCommand.inTerminal(words);
    }
    Optional<Script> script =
        first
            .filter(request ->
                request.steps().isEmpty() && request.questions().size() <= MAX_EARLY_QUESTIONS)
            .map(request -> Script.of(request, nonce(), limits))
            .filter(ScriptSender::isSmall);
    RemoteProcess process = link.start(words, script.map(ScriptSender::bytes).orElse(new byte[0]));
    observer.connecting(
        as.user().isEmpty()
            ? "starting a shell as the login user"
            : "starting a shell as "
                + as
                + " with "
                + target.become().method()
                + (password.isPresent() ? " and a password" : ", without a password"));
    return new Shell(
        process,
        new Shell.Handshake(greeting, prompt, password),
        script,
        limits.grace(),
        link::answers);
  }

  Shell startGreeted(RunAs user) throws IOException, Shell.StartException {
    Shell shell = start(user, Optional.empty());
    shell.awaitGreeting(limits.question());
    return shell;
  }

  void awaitGreeting(RunAs user, Shell shell) throws IOException {
    try {
      shell.awaitGreeting(limits.question());
    } catch (Shell.StartException e) {
      if (e.connectionLost) {
        throw new IOException(e.output());
      }
      throw failed(user, e);
    }
  }

  /**
   * Runs work that starts shells, and runs it again if sudo turns out to require a terminal. A
   * shell that does not start has run nothing.
   */
  <T> T withTerminalIfRequired(Supplier<T> work) {
    boolean hadTerminal = needsTerminal;
    try {
      return work.get();
    } catch (UnreachableException e) {
      if (hadTerminal || !needsTerminal) {
        throw e;
      }
      return work.get();
    }
  }

  UnreachableException failed(RunAs user, Shell.StartException e) {
    if (e.output().contains(ConnectErrors.NEEDS_TERMINAL)) {
      needsTerminal = true;
    }
    return new UnreachableException(
        ConnectErrors.shellFailed(target, link.loginUser(), user, e), user.user().isPresent());
  }

  /** Returns unguessable hexadecimal digits. */
  String nonce() {
    byte[] bytes = new byte[16];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }
}
