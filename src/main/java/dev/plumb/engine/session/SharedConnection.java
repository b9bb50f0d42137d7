package dev.plumb.engine.session;

import dev.plumb.remote.Command;
import dev.plumb.remote.RemoteHost;
import dev.plumb.remote.Reply;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.StreamedProcess;
import dev.plumb.remote.TransportObserver;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A connection that a run lends to its stages. They need no further login, which a host may limit,
 * and they reach a host that accepts no new one. Only one run may use it at a time. For the lock
 * they are one run, because they share answers.
 */
final class SharedConnection {

  private volatile RemoteHost host;
  private volatile @Nullable Use current;

  SharedConnection(RemoteHost host) {
    this.host = host;
  }

  /** Returns the connection for one run, whose end leaves it open. */
  RemoteHost use() {
    return new Use();
  }

  /** Lets all its users continue over another connection. */
  synchronized void replace(RemoteHost other) {
    Use last = current;
    if (last != null) {
      last.earlier = last.roundTrips();
    }
    current = null;
    host.abort();
    host = other;
  }

  void close() {
    host.close();
  }

  private final class Use implements RemoteHost {
    private volatile TransportObserver observer = TransportObserver.NONE;

    /** The round trips of its earlier turns, and the connection's when its present turn began. */
    private volatile int earlier;

    private volatile int start;

    private RemoteHost take() {
      synchronized (SharedConnection.this) {
        Use last = current;
        if (!equals(last)) {
          if (last != null) {
            last.earlier = last.roundTrips();
          }
          start = host.roundTrips();
          current = this;
          host.observe(observer);
        }
        return host;
      }
    }

    @Override
    public List<Reply> send(List<Request> requests) {
      return take().send(requests);
    }

    @Override
    public StreamedProcess stream(RunAs as, Command command) {
      return take().stream(as, command);
    }

    @Override
    public int roundTrips() {
      return equals(current) ? earlier + host.roundTrips() - start : earlier;
    }

    @Override
    public void observe(TransportObserver other) {
      observer = other;
    }

    @Override
    public void abort() {
      host.abort();
    }

    @Override
    public void renewShells() {
      host.renewShells();
    }

    @Override
    public Optional<String> loginKey() {
      return host.loginKey();
    }

    @Override
    public boolean hasTypedLogin() {
      return host.hasTypedLogin();
    }

    @Override
    public void close() {}
  }
}
