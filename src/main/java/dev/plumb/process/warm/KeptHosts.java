package dev.plumb.process.warm;

import dev.plumb.process.ConnectionPool;
import dev.plumb.remote.Command;
import dev.plumb.remote.RemoteHost;
import dev.plumb.remote.Reply;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import dev.plumb.remote.StreamedProcess;
import dev.plumb.remote.Target;
import dev.plumb.remote.TransportObserver;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Keeps the connections of a run for the next one. */
public final class KeptHosts implements ConnectionPool {

  private static final int MAX = 500;

  private final Map<Target, RemoteHost> idle = new ConcurrentHashMap<>();
  private final Set<Target> used = ConcurrentHashMap.newKeySet();

  private final List<Path> settings;
  private List<String> versions = List.of();

  /**
   * @param settings the files and directories that decide where a connection leads and whether it
   *     is made
   */
  KeptHosts(List<Path> settings) {
    this.settings = settings;
  }

  /** Returns a pool for connections that the OpenSSH configuration of this user describes. */
  public static KeptHosts ofUser() {
    return new KeptHosts(
        List.of(
            Path.of(System.getProperty("user.home"), ".ssh"),
            Path.of("/etc/ssh"),
            Path.of("/etc/hosts")));
  }

  /** Closes the connections that no run has used since the last call. */
  public void closeUnused() {
    for (Target target : Set.copyOf(idle.keySet())) {
      if (!used.contains(target)) {
        Objects.requireNonNull(idle.remove(target)).close();
      }
    }
    used.clear();
  }

  /** Closes all connections if a file of the settings has changed since the last call. */
  public void closeIfOutdated() {
    List<String> now = new ArrayList<>();
    settings.forEach(path -> addVersions(path.toFile(), 2, now));
    if (!now.equals(versions)) {
      closeAll();
    }
    versions = now;
  }

  private static void addVersions(File file, int depth, List<String> versions) {
    File[] entries = depth > 0 ? file.listFiles() : null;
    if (entries != null) {
      Stream.of(entries).sorted().forEach(entry -> addVersions(entry, depth - 1, versions));
    } else if (file.isFile()) {
      versions.add(file + " " + file.length() + " " + file.lastModified());
    }
  }

  @Override
  public RemoteHost get(Target target, Supplier<RemoteHost> connector) {
    used.add(target);
    RemoteHost kept = idle.remove(target);
    return new Borrowed(target, kept == null ? connector.get() : kept);
  }

  public void closeAll() {
    idle.values().forEach(RemoteHost::close);
    idle.clear();
  }

  private final class Borrowed implements RemoteHost {

    private final Target target;
    private final RemoteHost host;
    private final int earlierRoundTrips;

    /** The lock belongs to the shell on the host, so it lasts as long as the connection. */
    private boolean mayHaveLock;

    Borrowed(Target target, RemoteHost host) {
      this.target = target;
      this.host = host;
      this.earlierRoundTrips = host.roundTrips();
    }

    @Override
    public List<Reply> send(List<Request> requests) {
      mayHaveLock |=
          requests.stream()
              .flatMap(request -> request.steps().stream())
              .anyMatch(step -> step instanceof Step.Lock);
      return host.send(requests);
    }

    @Override
    public StreamedProcess stream(RunAs as, Command command) {
      return host.stream(as, command);
    }

    @Override
    public Optional<String> loginKey() {
      return host.loginKey();
    }

    @Override
    public int roundTrips() {
      return host.roundTrips() - earlierRoundTrips;
    }

    @Override
    public void observe(TransportObserver observer) {
      host.observe(observer);
    }

    @Override
    public void renewShells() {
      host.renewShells();
    }

    @Override
    public void abort() {
      host.abort();
    }

    @Override
    public void close() {
      host.observe(TransportObserver.NONE);
      // A shell on this machine stays in the process group of this run, without the next terminal.
      boolean isKept =
          !mayHaveLock && target.kind() != Target.Kind.LOCAL && target.kind() != Target.Kind.CHROOT;
      if (isKept) {
        // By the next run, their users may have other groups.
        host.renewShells();
      }
      if (!isKept || idle.size() >= MAX || idle.putIfAbsent(target, host) != null) {
        host.close();
      }
    }
  }
}
