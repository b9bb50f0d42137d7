package dev.plumb.process.warm;

import dev.plumb.process.ConnectionPool;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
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
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Keeps the connections of a run for the next one. */
public final class KeptHosts implements ConnectionPool {

  private static final int MAX = 500;

  /**
   * A connection between two runs.
   *
   * @param keys the versions of the files that its target names
   */
  private record KeptLogin(RemoteHost host, Instant opened, Instant lastUse, List<String> keys) {}

  private final Map<Target, KeptLogin> idle = new ConcurrentHashMap<>();
  private final Set<Target> used = ConcurrentHashMap.newKeySet();

  private final List<Path> settings;
  private final Optional<WarmSetting> warm;
  private final InstantSource clock;
  private List<String> versions = List.of();

  /**
   * @param settings the files and directories that decide where a connection leads and whether it
   *     is made
   * @param warm that of a warm process, whose runs must get what a new login would give them
   * @param clock must go on while the machine sleeps
   */
  KeptHosts(List<Path> settings, Optional<WarmSetting> warm, InstantSource clock) {
    this.settings = settings;
    this.warm = warm;
    this.clock = clock;
  }

  /** Returns a pool for connections that the OpenSSH configuration of this user describes. */
  public static KeptHosts ofUser() {
    return ofUser(Optional.empty());
  }

  /** Runs a command whose runs pass their logins on, because a host may limit those. */
  public static int during(
      ProcessEnvironment environment, ToIntFunction<ProcessEnvironment> command) {
    if (!environment.connections().equals(ConnectionPool.NONE)) {
      return command.applyAsInt(environment);
    }
    KeptHosts hosts = ofUser();
    try {
      return command.applyAsInt(environment.withConnections(hosts));
    } finally {
      hosts.closeAll();
    }
  }

  static KeptHosts ofUser(Optional<WarmSetting> warm) {
    return new KeptHosts(
        List.of(
            Path.of(System.getProperty("user.home"), ".ssh"),
            Path.of("/etc/ssh"),
            Path.of("/etc/hosts")),
        warm,
        InstantSource.system());
  }

  /** Closes the connections that no run has used for some time. */
  void closeIdle(Duration limit) {
    Instant oldest = clock.instant().minus(limit);
    idle.forEach((target, login) -> {
      if (login.lastUse().isBefore(oldest) && idle.remove(target, login)) {
        login.host().close();
      }
    });
  }

  /** Closes the connections that no run has used since the last call. */
  public void closeUnused() {
    for (Target target : Set.copyOf(idle.keySet())) {
      if (!used.contains(target)) {
        Objects.requireNonNull(idle.remove(target)).host().close();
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

  private static List<String> keyVersions(Target target) {
    List<String> found = new ArrayList<>();
    Stream.concat(target.login().keys().stream(), target.login().knownHosts().stream())
        .map(name ->
            name.startsWith("~/") ? System.getProperty("user.home") + name.substring(1) : name)
        .forEach(name -> addVersions(new File(name), 0, found));
    return found;
  }

  @Override
  public RemoteHost get(Target target, Supplier<RemoteHost> connector) {
    used.add(target);
    return new Borrowed(target, Optional.ofNullable(idle.remove(target)), connector);
  }

  public void closeAll() {
    idle.values().forEach(login -> login.host().close());
    idle.clear();
  }

  private final class Borrowed implements RemoteHost {

    private final Target target;
    private final Supplier<RemoteHost> connector;
    private volatile RemoteHost host;
    private volatile TransportObserver observer = TransportObserver.NONE;
    private volatile boolean isAborted;
    private Instant opened;
    private int earlierRoundTrips;

    /** The login of an earlier run, until the first request has examined it. */
    private Optional<KeptLogin> unexamined;

    /** The lock belongs to the shell on the host, so it lasts as long as the connection. */
    private boolean mayHaveLock;

    Borrowed(Target target, Optional<KeptLogin> kept, Supplier<RemoteHost> connector) {
      this.target = target;
      this.connector = connector;
      this.host = kept.map(KeptLogin::host).orElseGet(connector);
      this.opened = kept.map(KeptLogin::opened).orElseGet(clock::instant);
      this.unexamined = kept.filter(_ -> warm.isPresent());
      this.earlierRoundTrips = host.roundTrips();
      host.beginRun();
    }

    /** Replaces a kept login that differs from a new one. This is part of connecting. */
    private void renewIfOutdated() {
      if (unexamined.isEmpty()) {
        return;
      }
      KeptLogin kept = unexamined.get();
      unexamined = Optional.empty();
      boolean isCurrent = false;
      host.observe(TransportObserver.NONE);
      try {
        isCurrent =
            kept.keys().equals(keyVersions(target))
                && LoginInputs.areUnchanged(
                    host.send(LoginInputs.probe()).answers().getFirst(),
                    Duration.between(opened, clock.instant()));
      } finally {
        if (!isCurrent) {
          host.close();
          host = connector.get();
          opened = clock.instant();
        }
        earlierRoundTrips = host.roundTrips();
        host.beginRun();
        host.observe(observer);
      }
      observer.connecting(
          isCurrent
              ? "using the login of an earlier run"
              : "closed the login of an earlier run: it is lost, or its keys or rights may have changed");
    }

    @Override
    public List<Reply> send(List<Request> requests) {
      isAborted = false;
      renewIfOutdated();
      if (isAborted) {
        return requests.stream().map(Borrowed::abandoned).toList();
      }
      mayHaveLock |=
          requests.stream()
              .flatMap(request -> request.steps().stream())
              .anyMatch(step -> step instanceof Step.Lock);
      return host.send(requests);
    }

    private static Reply abandoned(Request request) {
      Exec lost = new Exec.Lost("the request was abandoned");
      return request.steps().isEmpty()
          ? new Reply(List.of(), Collections.nCopies(request.questions().size(), lost))
          : new Reply(List.of(lost), List.of());
    }

    @Override
    public StreamedProcess stream(RunAs as, Command command) {
      renewIfOutdated();
      return host.stream(as, command);
    }

    @Override
    public boolean hasTypedLogin() {
      return host.hasTypedLogin();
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
    public void observe(TransportObserver other) {
      observer = other;
      host.observe(other);
    }

    @Override
    public void renewShells() {
      host.renewShells();
    }

    @Override
    public void abort() {
      isAborted = true;
      host.abort();
    }

    @Override
    public void close() {
      host.observe(TransportObserver.NONE);
      // A shell on this machine stays in the process group of this run, without the next terminal.
      boolean isKept =
          !mayHaveLock
              && target.kind() != Target.Kind.LOCAL
              && target.kind() != Target.Kind.CHROOT
              && warm.map(setting -> setting.keeps(target)).orElse(true);
      if (isKept) {
        // By the next run, their users may have other groups.
        host.renewShells();
      }
      KeptLogin login =
          unexamined.orElseGet(
              () -> new KeptLogin(host, opened, clock.instant(), keyVersions(target)));
      if (!isKept || idle.size() >= MAX || idle.putIfAbsent(target, login) != null) {
        host.close();
      }
    }
  }
}
