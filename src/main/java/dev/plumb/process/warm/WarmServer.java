package dev.plumb.process.warm;

import dev.plumb.process.InterruptHandler;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.Prompter;
import dev.plumb.process.Signals;
import java.io.BufferedReader;
import java.io.FileReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToIntBiFunction;
import org.jspecify.annotations.Nullable;

/** Runs the commands of launchers, one at a time, until it was idle for a while. */
public final class WarmServer implements Prompter {

  /** Variables that differ between terminals and runs, and that programs of a run do not need. */
  private static final Set<String> OF_TERMINALS =
      Set.of(
          "_",
          "COLORTERM",
          "COLUMNS",
          "GPG_TTY",
          "LINES",
          "OLDPWD",
          "PLUMB_WARM",
          "SHLVL",
          "SSH_CLIENT",
          "SSH_CONNECTION",
          "SSH_TTY",
          "TERM",
          "TMUX_PANE",
          "WINDOWID",
          "XDG_SESSION_ID");

  /** A line among the calls. */
  private static final String STOP = "stop";

  /** The next command may come before the last one has released the server. */
  private static final long RELEASE_MILLIS = 100;

  private final ProcessEnvironment own;
  private final ToIntBiFunction<ProcessEnvironment, String[]> plumb;
  private final WarmSetting setting;
  private final KeptHosts hosts;
  private final CallerTerminal terminal = new CallerTerminal(this::retire);
  private final Semaphore free = new Semaphore(1);
  private final CountDownLatch ending = new CountDownLatch(1);

  /** The call whose command runs. Connections of earlier runs ask it for passwords, too. */
  private volatile @Nullable WarmCall client;

  private volatile long lastUse = System.nanoTime();

  /**
   * Creates a server.
   *
   * @param own its environment, which commands must share
   */
  public WarmServer(
      ProcessEnvironment own,
      WarmSetting setting,
      ToIntBiFunction<ProcessEnvironment, String[]> plumb) {
    this.own = own;
    this.setting = setting;
    this.hosts = KeptHosts.ofUser(Optional.of(setting));
    this.plumb = plumb;
  }

  /** Ends all servers of the user, each after its current command. */
  public static void stopAll(ProcessEnvironment environment) throws IOException {
    for (Path address : WarmAddress.all(environment)) {
      stop(address);
    }
  }

  static void stop(Path address) throws IOException {
    Path stem = Path.of(Files.readString(address));
    if (Files.exists(WarmAddress.calls(stem))) {
      // Opened also for reading, it does not wait for a server that was killed.
      try (RandomAccessFile calls = new RandomAccessFile(WarmAddress.calls(stem).toFile(), "rw")) {
        calls.write((STOP + "\n").getBytes(StandardCharsets.UTF_8));
      }
    }
    Files.deleteIfExists(address);
  }

  /**
   * Serves the working directory until no command came for some time.
   *
   * @throws IOException if the pipes cannot be created
   */
  public void serve() throws IOException {
    disableCaches();
    WarmAddress address = WarmAddress.of(own);
    String context = ProcessContext.ofThis();
    Path stem = address.createPipes();
    // Until the first run installs its handler.
    Signals.on(List.of(InterruptHandler.FORWARDED), () -> Signals.raise("INT"));
    try (RandomAccessFile _ = new RandomAccessFile(WarmAddress.alive(stem).toFile(), "rw");
        RandomAccessFile calls = new RandomAccessFile(WarmAddress.calls(stem).toFile(), "rw")) {
      BufferedReader lines = new BufferedReader(new FileReader(calls.getFD()));
      Thread.ofPlatform().daemon().start(() -> listen(lines, stem, context));
      address.publish(stem);
      try {
        awaitEnd();
      } finally {
        // Before the launchers learn of the end: they may leave a new server.
        address.remove(stem);
      }
      hosts.closeAll();
    }
  }

  /** Hides this server from further commands, which would wait for it while it is stopped. */
  private void retire() {
    ending.countDown();
    try {
      WarmAddress.of(own).withdraw();
    } catch (IOException _) {
      // They wait until its job continues.
    }
  }

  /** The JVM would remember the addresses of hosts, and the scripts in a rebuilt jar of modules. */
  private static void disableCaches() {
    Security.setProperty("networkaddress.cache.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
    URLConnection.setDefaultUseCaches("jar", false);
  }

  /** Returns when the server must end; no command runs or begins afterwards. */
  private void awaitEnd() {
    try {
      while (true) {
        boolean ends = ending.await(1, TimeUnit.SECONDS);
        free.acquire();
        if (ends || System.nanoTime() - lastUse >= setting.idle().toNanos()) {
          return;
        }
        free.release();
        hosts.closeIdle(setting.logins());
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void listen(BufferedReader calls, Path stem, String context) {
    try {
      for (String line = calls.readLine(); line != null; line = calls.readLine()) {
        if (line.equals(STOP)) {
          break;
        }
        long caller = Long.parseLong(line);
        Thread.ofPlatform().daemon().start(() -> answer(stem, caller, context));
      }
    } catch (IOException _) {
      // The server is ending.
    } finally {
      ending.countDown();
    }
  }

  /** Runs the command of a launcher. Another one that comes meanwhile runs without this server. */
  private void answer(Path stem, long caller, String context) {
    try (WarmCall call = new WarmCall(Path.of(stem + "." + caller), caller)) {
      if (ending.getCount() == 0 || !free.tryAcquire(RELEASE_MILLIS, TimeUnit.MILLISECONDS)) {
        call.refuse("the warm process was busy");
        return;
      }
      try {
        Optional<String> refusal = refusal(call, caller, context);
        if (refusal.isEmpty()) {
          hosts.closeIfOutdated();
          run(call);
        } else {
          terminal.leave();
          call.refuse(refusal.get());
        }
      } finally {
        terminal.leave();
        free.release();
      }
    } catch (IOException _) {
      // The launcher has ended.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns why a command would not do here what it does in a process of its own. */
  private Optional<String> refusal(WarmCall call, long caller, String context) {
    WarmRequest request = call.request();
    if (!setting.appliesTo(request.terminals(), request.variables())) {
      return Optional.of(WarmSetting.NOT_AT_TERMINAL);
    }
    try {
      Optional<String> difference = joinUnlessDifferent(call, caller, context);
      if (difference.isEmpty()) {
        return CallerFiles.need(request, own.workingDirectory());
      }
      // The command leaves a new server. Not lint, which editors and hooks run beside the user.
      if (!request.command().getFirst().equals("lint")) {
        ending.countDown();
      }
      return Optional.of("the warm process had " + difference.get());
    } catch (IOException _) {
      return Optional.of("the warm process could not examine the command");
    }
  }

  /** Takes the caller's terminal, or returns what this process has inherited differently. */
  private Optional<String> joinUnlessDifferent(WarmCall call, long caller, String context)
      throws IOException {
    WarmRequest request = call.request();
    if (!call.hasProcessId() || !ProcessContext.ofLauncher(caller, request).equals(context)) {
      return Optional.of("another build, directory, user, group, umask, limit or namespace");
    }
    Set<String> names = new TreeSet<>(own.variables().keySet());
    names.addAll(request.variables().keySet());
    names.removeAll(OF_TERMINALS);
    names.removeIf(
        name -> Objects.equals(own.variables().get(name), request.variables().get(name)));
    if (!names.isEmpty()) {
      return Optional.of("other environment variables: " + String.join(", ", names));
    }
    return terminal.join(caller, request) ? Optional.empty() : Optional.of("another terminal");
  }

  private void run(WarmCall call) throws IOException {
    WarmRequest request = call.request();
    ProcessEnvironment environment =
        ProcessEnvironment.of(
                output(WarmCall::out),
                output(WarmCall::err),
                request.terminals(),
                request.variables(),
                own.workingDirectory(),
                own.home(),
                this)
            .withConnections(hosts);
    call.start();
    int status;
    client = call;
    try {
      status = plumb.applyAsInt(environment, request.command().toArray(String[]::new));
    } finally {
      client = null;
      lastUse = System.nanoTime();
    }
    terminal.leave();
    call.end(status);
  }

  private OutputStream output(Function<WarmCall, OutputStream> stream) {
    return new OutputStream() {
      @Override
      public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        WarmCall to = client;
        if (to != null) {
          stream.apply(to).write(bytes, offset, length);
        }
      }
    };
  }

  @Override
  public Optional<String> prompt(String text, boolean hidden) {
    WarmCall to = client;
    if (hidden && setting.isAuto() && isInteractive()) {
      // After this command. A JVM cannot erase a password from its memory.
      ending.countDown();
    }

    return to == null ? Optional.empty() : to.prompt(text, hidden);
  }

  @Override
  public boolean isInteractive() {
    WarmCall to = client;
    return to != null && to.isInteractive();
  }
}
