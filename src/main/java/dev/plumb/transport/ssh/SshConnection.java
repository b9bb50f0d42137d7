package dev.plumb.transport.ssh;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.remote.LoginOptions;
import dev.plumb.remote.Target;
import dev.plumb.remote.TransportObserver;
import dev.plumb.remote.UnreachableException;
import dev.plumb.remote.ssh.LoginRejection;
import dev.plumb.remote.ssh.SshConfig;
import dev.plumb.shell.ShellQuote;
import dev.plumb.transport.ControlMachine;
import dev.plumb.transport.HostConnection;
import dev.plumb.transport.RemoteProcess;
import dev.plumb.transport.ssh.algorithm.Algorithms;
import dev.plumb.transport.ssh.internal.ChannelProcess;
import dev.plumb.transport.ssh.internal.ChannelStreams;
import dev.plumb.transport.ssh.internal.EarlyLogin;
import dev.plumb.transport.ssh.internal.SmallClient;
import dev.plumb.transport.ssh.internal.Watchdog;
import dev.plumb.value.Bytes;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import net.schmizz.sshj.Config;
import net.schmizz.sshj.ConfigImpl;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.common.SSHRuntimeException;
import net.schmizz.sshj.connection.channel.OpenFailException;
import net.schmizz.sshj.connection.channel.direct.DirectConnection;
import net.schmizz.sshj.connection.channel.direct.Session;
import net.schmizz.sshj.transport.TransportException;
import org.jspecify.annotations.Nullable;

/** An SSH connection to a host; each process is a channel. */
final class SshConnection implements HostConnection {

  /** The output of a channel that may wait in memory. */
  private static final int WINDOW_SIZE = 256 * 1024;

  /** sshj holds two buffers of this size for each channel. */
  private static final int PACKET_SIZE = 8 * 1024;

  private static final int MAX_LOGINS = 6;

  private final Target target;
  private final ControlMachine control;
  private final SshConfig config;
  private final Consumer<Diagnostic> warnings;
  private final KeyFiles keyFiles;
  private final Duration answerTimeout;
  private @Nullable SshSettings settings;
  private volatile @Nullable SmallClient client;
  private volatile @Nullable Socket socket;
  private volatile boolean connectsOnStart;
  private volatile Optional<String> loginKey = Optional.empty();
  private volatile boolean hasTypedLogin;
  private volatile TransportObserver observer = TransportObserver.NONE;

  /** Whether the current connection has started a process. */
  private volatile boolean hasStarted;

  /** Takes the processes for which this connection has no room (MaxSessions of sshd). */
  private volatile @Nullable SshConnection overflow;

  private final ReentrantLock overflowing = new ReentrantLock();

  /** Whether the host closed a connection on which it got requests before it had answered. */
  private boolean refusesEarly;

  /**
   * Whether the host ended a login after too many rejected keys, before it got the agent's keys.
   */
  private boolean agentFirst;

  /**
   * @param answerTimeout how long the host may take to answer once it is connected
   */
  SshConnection(
      Target target,
      ControlMachine control,
      SshConfig config,
      KeyFiles keyFiles,
      Consumer<Diagnostic> warnings,
      Duration answerTimeout) {
    this.answerTimeout = answerTimeout;
    this.target = target;
    this.control = control;
    this.config = config;
    this.warnings = warnings;
    this.keyFiles = keyFiles;
  }

  @Override
  public void observe(TransportObserver other) {
    observer = other;
  }

  @Override
  public boolean hasTypedLogin() {
    return hasTypedLogin;
  }

  @Override
  public Optional<String> loginKey() {
    return loginKey;
  }

  @Override
  public String loginUser() {
    return settings().user();
  }

  private synchronized SshSettings settings() {
    SshSettings known = settings;
    if (known == null) {
      try {
        known = new SshSettings(target, control, config);
        if (known.hostKeys() == LoginOptions.HostKeys.OFF) {
          warnings.accept(HostKeyCheck.UNCHECKED);
        }
      } catch (BadInputException e) {
        throw new UnreachableException(e.diagnostics().getFirst());
      }
      known.options().warnings().forEach(warnings);
      settings = known;
    }
    return known;
  }

  @Override
  public boolean discardLost() {
    SSHClient old = client;
    if (old != null && old.isConnected() && old.isAuthenticated()) {
      return false;
    }
    client = null;
    hasStarted = false;
    connectsOnStart = true;
    return true;
  }

  private Connected open(SshSettings host, EarlyLogin.@Nullable FirstProcess first) {
    return keyFiles.inTurn(host, () -> logIn(host, first));
  }

  private Connected logIn(SshSettings host, EarlyLogin.@Nullable FirstProcess first) {
    Connected opened = null;
    for (int attempt = 1; opened == null; attempt++) {
      opened = logIn(host, first, attempt);
    }
    return opened;
  }

  /**
   * A connection after the login.
   *
   * @param early null if the host gets each request after the answer to the previous one
   */
  private record Connected(SmallClient client, @Nullable EarlyLogin early) {}

  /**
   * Connects and logs in.
   *
   * @param first started with the login if the host accepts that
   * @return null if the login is to be repeated: sshd limits the number of simultaneous logins, and
   *     a key may have to be unlocked
   */
  private @Nullable Connected logIn(
      SshSettings host, EarlyLogin.@Nullable FirstProcess first, int attempt) {
    HostKeyCheck check = new HostKeyCheck(host, keyFiles.knownHosts());
    Config algorithms = Algorithms.config(host.options(), check.acceptsCertificates());
    keyFiles.curve().beginLogin((ConfigImpl) algorithms);
    SessionProof session = new SessionProof(algorithms);
    SmallClient fresh = new SmallClient(algorithms, host.aliveInterval());
    int limit = Math.toIntExact(Math.max(1, host.connectTimeout().toMillis()));
    fresh.setConnectTimeout(limit);
    // The watchdog ends a login without progress.
    fresh.getTransport().setTimeoutMs(Integer.MAX_VALUE);
    fresh.addHostKeyVerifier(check);
    // Watchdogs and the timeouts of commands end the wait for a host.
    fresh.getConnection().setTimeoutMs(Integer.MAX_VALUE);
    fresh.getConnection().setWindowSize(WINDOW_SIZE);
    fresh.getConnection().setMaxPacketSize(PACKET_SIZE);
    Watchdog guard = fresh.watchdog(this::closeSocket);
    ProxyCommand proxy = null;
    EarlyLogin early = null;
    String address = host.address();
    try {
      Optional<String> proxied = host.proxyCommand();
      Optional<SshSettings> jump = host.jumpHost();
      if (proxied.isPresent()) {
        proxy = new ProxyCommand(proxied.get());
        Socket through = proxy.socket(host.port(), fresh);
        socket = through;
        fresh.setSocketFactory(new SshSocketFactory(() -> through));
      } else if (jump.isPresent()) {
        Socket through = through(jump.get(), host, fresh);
        fresh.setSocketFactory(new SshSocketFactory(() -> through));
      } else {
        fresh.setSocketFactory(
            SshSocketFactory.direct(made -> socket = made, fresh::input, fresh::output));
        address = host.networkAddress();
      }
      guard.start(limit);
      observer.connecting(
          "connecting to "
              + address
              + " port "
              + host.port()
              + (proxied.isPresent()
                  ? " through the ProxyCommand " + proxied.get()
                  : jump.map(other -> " through the jump host " + other.label()).orElse(""))
              + (attempt > 1 ? ", attempt " + attempt : ""));
      fresh.connect(address, host.port());
      observer.connecting(
          "connected to "
              + fresh.getTransport().getServerVersion()
              + (proxied.isEmpty() && jump.isEmpty() && socket != null
                  ? " at " + socket.getInetAddress().getHostAddress()
                  : "")
              + "; its host key "
              + (host.hostKeys() == LoginOptions.HostKeys.OFF ? "is not checked" : "is accepted"));
      if (!refusesEarly && acceptsEarlyLogin(fresh, host)) {
        early = new EarlyLogin(fresh, first);
      }
      Login login =
          new Login(
              fresh,
              early,
              host,
              new Identities(host, keyFiles, session, agentFirst),
              observer,
              question ->
                  host.isBatchMode()
                      ? Optional.empty()
                      : guard.during(() -> keyFiles.ask(question)));
      try {
        login.run();
      } catch (TransportException | UnreachableException e) {
        // No key gets past a jump host that rejects the login.
        observer.loginFailed(first == null ? Set.of() : login.usableKeys());
        throw e;
      }
      loginKey = Optional.of(login.key());
      hasTypedLogin = login.wasTyped();
      // A jump host, which has no first process, only passes on encrypted data.
      fresh.expectLargeData(first != null && host.options().flag("compression", true));
    } catch (KeyFile.LockedException e) {
      guard.stop();
      disconnect(fresh);
      unlock(host, e.key());
      return null;
    } catch (IOException | SSHRuntimeException | IllegalStateException e) {
      closeSocket();
      boolean unopened = proxy == null && socket != null && !socket.isConnected();
      if (unopened
          && attempt < host.connectionAttempts()
          && !Thread.currentThread().isInterrupted()) {
        RetryPauses.afterConnect();
        return null;
      }
      Exception reason = fresh.reason(e);
      if (!agentFirst
          && SshConnectErrors.isTooManyFailures(reason)
          && Identities.hasFilesBeforeAgent(host)) {
        agentFirst = true;
        return null;
      }
      if (attempt < MAX_LOGINS
          && proxy == null
          && !guard.hasFired()
          && check.refusal().isEmpty()
          && (SshConnectErrors.isClosedByHost(reason)
              || (early != null && SshConnectErrors.isProtocolError(reason)))) {
        refusesEarly |= early != null;
        RetryPauses.afterLogin(attempt);
        return null;
      }
      Diagnostic problem =
          guard.hasFired() ? SshConnectErrors.timedOut(host) : SshConnectErrors.of(host, reason);
      throw new UnreachableException(
          check
              .refusal()
              .orElse(proxy == null ? problem : SshConnectErrors.throughCommand(problem, proxy)));
    } catch (UnreachableException e) {
      disconnect(fresh);
      throw guard.hasFired() ? new UnreachableException(SshConnectErrors.timedOut(host)) : e;
    } finally {
      guard.stop();
    }
    return new Connected(fresh, early);
  }

  /** Connects to the last jump host, and from there to the host. */
  private Socket through(SshSettings jump, SshSettings host, SmallClient next) {
    SSHClient before = open(jump, null).client();
    Watchdog guard = new Watchdog(this::closeSocket, () -> 0);
    try {
      guard.start(next.getConnectTimeout());
      DirectConnection channel = before.newDirectConnection(host.address(), host.port());
      return new StreamSocket(
          next.counted(channel.getInputStream()),
          next.output(ChannelStreams.output(channel)),
          host.port(),
          before::disconnect);
    } catch (IOException e) {
      disconnect(before);
      throw new UnreachableException(
          guard.hasFired()
              ? SshConnectErrors.timedOut(host)
              : SshConnectErrors.notForwarded(host, jump, e));
    } finally {
      guard.stop();
    }
  }

  private void unlock(SshSettings host, KeyFile key) {
    try {
      keyFiles.unlock(key, host.passphrase());
    } catch (IOException e) {
      throw new UnreachableException(
          Diagnostic.error(
              LoginRejection.UNUSABLE_KEY,
              "The key file %s for %s %s.".formatted(key.file(), host.label(), e.getMessage())));
    }
  }

  @Override
  public RemoteProcess start(List<String> words, byte[] input) throws IOException {
    String command = "exec " + ShellQuote.line(words);
    SmallClient connected = client;
    EarlyLogin early = null;
    if (connected == null) {
      if (!connectsOnStart) {
        throw new IOException("not connected");
      }
      connectsOnStart = false;
      Connected opened = connect(new EarlyLogin.FirstProcess(command, Bytes.of(input)));
      connected = opened.client();
      early = opened.early();
      client = connected;
    }
    Watchdog guard = connected.watchdog(this::closeSocket);
    try {
      guard.start(answerTimeout.toMillis());
      RemoteProcess process = early == null ? null : early.process();
      if (process == null) {
        Session session = AgentForwarding.startSession(connected, settings());
        process = new ChannelProcess(session, session.exec(command)).withInput(input);
      }
      hasStarted = true;
      return process;
    } catch (OpenFailException e) {
      if (!hasStarted) {
        refusesEarly |= early != null;
        throw new IOException(e.getMessage() + " (see MaxSessions in its sshd_config)", e);
      }
    } catch (IOException | IllegalStateException | SSHRuntimeException e) {
      refusesEarly |= early != null;
      throw e instanceof IOException lost ? lost : new IOException(e.getMessage(), e);
    } finally {
      guard.stop();
    }
    return startInOverflow(words, input);
  }

  private RemoteProcess startInOverflow(List<String> words, byte[] input) throws IOException {
    overflowing.lock();
    try {
      SshConnection next = overflow;
      if (next == null) {
        next = new SshConnection(target, control, config, keyFiles, _ -> {}, answerTimeout);
        overflow = next;
      }
      boolean _ = next.discardLost();
      return next.start(words, input);
    } catch (UnreachableException e) {
      throw new IOException(
          "the host allows no more sessions (MaxSessions), and a second login failed: "
              + e.reason().summary(),
          e);
    } finally {
      overflowing.unlock();
    }
  }

  private Connected connect(EarlyLogin.FirstProcess first) {
    try {
      return open(settings(), first);
    } catch (BadInputException e) {
      throw new UnreachableException(e.diagnostics().getFirst());
    }
  }

  @Override
  public boolean answers() {
    SmallClient connected = client;
    if (connected == null) {
      return false;
    }
    Watchdog guard = connected.watchdog(this::closeSocket);
    try {
      guard.start(answerTimeout.toMillis());
      connected
          .getConnection()
          .sendGlobalRequest("keepalive@openssh.com", true, new byte[0])
          .retrieve();
    } catch (IOException _) {
      // A refusal is an answer, too; a closed socket ends the connection.
    } finally {
      guard.stop();
    }
    return !guard.hasFired() && connected.isConnected();
  }

  @Override
  public void close() {
    Optional.ofNullable(overflow).ifPresent(SshConnection::close);
    SmallClient connected = client;
    client = null;
    if (connected != null) {
      // Disconnecting waits for a writer, and that may wait for the host.
      Watchdog guard = new Watchdog(this::closeSocket, () -> 0);
      guard.start(answerTimeout.toMillis());
      disconnect(connected);
      guard.stop();
    }
    closeSocket();
  }

  @Override
  public void abort() {
    Optional.ofNullable(overflow).ifPresent(SshConnection::abort);
    client = null;
    closeSocket();
  }

  /** Closing the connection properly would wait for a thread that is writing to it. */
  private void closeSocket() {
    Socket open = socket;
    if (open != null) {
      try {
        open.close();
      } catch (IOException _) {
        // The socket is not used any more.
      }
    }
  }

  private static void disconnect(SSHClient client) {
    try {
      client.disconnect();
    } catch (IOException _) {
      // Gone already.
    }
  }

  /**
   * Returns whether the connected host accepts early requests. Compression begins with the answer
   * to the login, and an agent must be requested before the process.
   */
  private static boolean acceptsEarlyLogin(SmallClient client, SshSettings host) {
    return !host.options().flag("compression", false)
        && host.forwardedAgent().isEmpty()
        && client.isOpenSsh();
  }
}
