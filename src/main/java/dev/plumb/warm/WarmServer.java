package dev.plumb.warm;

import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.Prompter;
import dev.plumb.process.Signals;
import java.io.IOException;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntBiFunction;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/** Runs the commands of {@link WarmClient}, one at a time, until it was idle for a while. */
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

  private final ProcessEnvironment own;
  private final ToIntBiFunction<ProcessEnvironment, String[]> plumb;
  private final KeptHosts hosts = KeptHosts.ofUser();
  private final Semaphore free = new Semaphore(1);
  private final BlockingQueue<Optional<String>> answers = new LinkedBlockingQueue<>();

  /** The client whose command runs. Connections of earlier runs ask it for passwords, too. */
  private volatile @Nullable WarmChannel client;

  private volatile long lastUse = System.nanoTime();

  /**
   * Creates a server.
   *
   * @param own its environment, which commands must share
   */
  public WarmServer(ProcessEnvironment own, ToIntBiFunction<ProcessEnvironment, String[]> plumb) {
    this.own = own;
    this.plumb = plumb;
  }

  /** Returns whether a server has announced itself for the working directory. */
  public static boolean exists(ProcessEnvironment environment) {
    return Files.exists(WarmAddress.of(environment).file());
  }

  /** Ends all servers of the user, each after its current command. */
  public static void stopAll(ProcessEnvironment environment) throws IOException {
    for (Path address : WarmAddress.all(environment)) {
      stop(address);
    }
  }

  private static void stop(Path address) throws IOException {
    try (SocketChannel server =
        SocketChannel.open(UnixDomainSocketAddress.of(Files.readString(address)))) {
      new WarmChannel(server).send(WarmChannel.STOP, "");
    } catch (IOException _) {
      // It was killed.
      Files.deleteIfExists(address);
    }
  }

  /**
   * Serves the working directory until no command came for some time.
   *
   * @throws IOException if the socket cannot be created
   */
  public void serve(Duration idle) throws IOException {
    WarmAddress address = WarmAddress.of(own);
    String context = ProcessContext.describe();
    Path socket = address.newSocket();
    try (ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      listener.bind(UnixDomainSocketAddress.of(socket));
      Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-------"));
      address.publish(socket);
      Thread.ofPlatform().daemon().start(() -> closeWhenIdle(listener, idle));
      while (true) {
        SocketChannel next = listener.accept();
        Thread.ofPlatform().daemon().start(() -> answer(next, listener, context));
      }
    } catch (ClosedChannelException _) {
      hosts.closeAll();
    } finally {
      address.remove(socket);
    }
  }

  private void closeWhenIdle(ServerSocketChannel listener, Duration idle) {
    try {
      while (true) {
        TimeUnit.SECONDS.sleep(1);
        // No command begins between the test and the close.
        free.acquire();
        if (System.nanoTime() - lastUse >= idle.toNanos()) {
          listener.close();
          return;
        }
        free.release();
      }
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Runs the command of a client. Another one that comes meanwhile runs without this server. */
  private void answer(SocketChannel socket, ServerSocketChannel listener, String context) {
    try (socket) {
      String user = socket.getOption(ExtendedSocketOptions.SO_PEERCRED).user().getName();
      if (!user.equals(System.getProperty("user.name"))) {
        return;
      }
      WarmChannel channel = new WarmChannel(socket);
      int message = channel.receive();
      if (message == WarmChannel.STOP) {
        // After the current command.
        free.acquireUninterruptibly();
        listener.close();
      } else if (message == WarmChannel.COMMAND && free.tryAcquire()) {
        try {
          WarmRequest request = WarmRequest.receive(channel);
          if (!request.context().equals(context)
              || !relevant(request.variables()).equals(relevant(own.variables()))) {
            listener.close();
          } else if (!CallerFiles.areNeeded(request, own.workingDirectory())) {
            hosts.closeIfOutdated();
            run(request, channel);
          }
        } finally {
          lastUse = System.nanoTime();
          free.release();
        }
      }
    } catch (IOException _) {
      // The client has ended.
    }
  }

  private static Map<String, String> relevant(Map<String, String> variables) {
    Map<String, String> relevant = new TreeMap<>(variables);
    relevant.keySet().removeAll(OF_TERMINALS);
    return relevant;
  }

  private void run(WarmRequest request, WarmChannel channel) throws IOException {
    client = channel;
    answers.clear();
    channel.send(WarmChannel.STARTED, "");
    // Until the socket is closed.
    Thread.ofPlatform().daemon().start(() -> listen(channel));
    try {
      ProcessEnvironment environment =
          ProcessEnvironment.of(
                  output(WarmChannel.OUT),
                  output(WarmChannel.ERR),
                  new ProcessEnvironment.Terminals(
                      request.terminal(0) == 1,
                      request.terminal(1) == 1,
                      request.terminal(3),
                      request.terminal(2)),
                  request.variables(),
                  own.workingDirectory(),
                  own.home(),
                  this)
              .withConnections(hosts);
      int status = plumb.applyAsInt(environment, request.command().toArray(String[]::new));
      client = null;
      channel.send(WarmChannel.ENDED, Integer.toString(status));
    } finally {
      client = null;
    }
  }

  /** Receives signals and answers while a command runs. */
  private void listen(WarmChannel channel) {
    try {
      for (int message = channel.receive(); message >= 0; message = channel.receive()) {
        String text = channel.text();
        switch (message) {
          case WarmChannel.INTERRUPT -> Signals.raise("INT");
          case WarmChannel.ANSWER -> answers.add(Optional.of(text));
          default -> answers.add(Optional.empty());
        }
      }
    } catch (IOException _) {
      // As at the end of the messages.
    }
    if (client == channel) {
      answers.add(Optional.empty());
      Signals.raise("INT");
    }
  }

  private OutputStream output(int message) {
    return new OutputStream() {
      @Override
      public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        WarmChannel to = client;
        if (to != null) {
          to.send(message, bytes, offset, length);
        }
      }
    };
  }

  @Override
  public synchronized Optional<String> prompt(String text, boolean hidden) {
    WarmChannel to = client;
    if (to == null) {
      return Optional.empty();
    }
    try {
      to.send(hidden ? WarmChannel.PROMPT_HIDDEN : WarmChannel.PROMPT, text);
      return answers.take();
    } catch (IOException _) {
      return Optional.empty();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /** An empty question only asks whether there is a terminal. */
  @Override
  public boolean isInteractive() {
    return prompt("", false).isPresent();
  }
}
