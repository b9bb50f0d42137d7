package dev.plumb.transport.local;

import dev.plumb.remote.Target;
import dev.plumb.transport.HostConnection;
import dev.plumb.transport.RemoteProcess;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Starts processes on the control machine or in a container on it, always connected. */
final class LocalConnection implements HostConnection {

  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(1);

  private final String user;
  private final List<String> prefix;
  private final File directory;
  private final Set<LocalProcess> pipes = ConcurrentHashMap.newKeySet();

  /**
   * @param prefix starts a program in a container; empty for the control machine itself
   */
  private LocalConnection(String user, List<String> prefix) {
    this(user, prefix, "");
  }

  private LocalConnection(String user, List<String> prefix, String directory) {
    this.directory = new File(directory);
    this.user = user;
    this.prefix = prefix;
  }

  /**
   * Returns the connection to a target.
   *
   * @param localUser the user who runs plumb; in a container it is root unless a variable sets it
   */
  static LocalConnection to(Target target, String localUser) {
    String user = target.login().user().orElse("root");
    String name = target.address();
    return switch (target.kind()) {
      case CHROOT -> new LocalConnection(user, List.of("chroot", "--userspec=" + user, name));
      case DOCKER, PODMAN ->
          new LocalConnection(
              user,
              List.of(
                  target.kind() == Target.Kind.DOCKER ? "docker" : "podman",
                  "exec",
                  "-i",
                  "-u",
                  user,
                  name));
      case NSPAWN ->
          new LocalConnection(
              user, List.of("systemd-run", "-qP", "--machine=" + name, "--uid=" + user, "--"));
      case LOCAL, SSH -> new LocalConnection(localUser, List.of(), name);
    };
  }

  @Override
  public boolean discardLost() {
    return false;
  }

  @Override
  public String loginUser() {
    return user;
  }

  @Override
  public RemoteProcess start(List<String> words, byte[] input) throws IOException {
    LocalProcess pipe =
        new LocalProcess(
            prefix.isEmpty()
                ? new ProcessBuilder(words)
                    .directory(directory.isDirectory() ? directory : null)
                    .redirectError(Redirect.DISCARD)
                    .start()
                // Until the shell runs, it is the reason why the container is not reachable.
                : new ProcessBuilder(Stream.concat(prefix.stream(), words.stream()).toList())
                    .redirectErrorStream(true)
                    .start());
    pipes.removeIf(old -> !old.process.isAlive());
    pipes.add(pipe);
    return pipe.withInput(input);
  }

  @Override
  public boolean answers() {
    return true;
  }

  @Override
  public void close() {
    List<LocalProcess> open = List.copyOf(pipes);
    abort();
    // A run that starts while this one's shell still has the lock must probe twice.
    long deadline = System.nanoTime() + EXIT_TIMEOUT.toNanos();
    try {
      for (LocalProcess each : open) {
        each.process.waitFor(Duration.ofNanos(deadline - System.nanoTime()));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void abort() {
    pipes.forEach(LocalProcess::close);
    pipes.clear();
  }

  private static final class LocalProcess implements RemoteProcess {

    private final Process process;

    LocalProcess(Process process) {
      this.process = process;
    }

    @Override
    public OutputStream input() {
      return process.getOutputStream();
    }

    @Override
    public InputStream output() {
      return process.getInputStream();
    }

    @Override
    public String errors() {
      return "";
    }

    @Override
    public void close() {
      process.toHandle().destroy();
      // A process of another user cannot be killed, but its streams can be closed. That may wait
      // for a writer, and the writer for the process.
      Thread.ofPlatform().daemon().start(process::destroy);
    }
  }
}
