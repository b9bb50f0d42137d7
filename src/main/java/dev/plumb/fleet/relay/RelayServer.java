package dev.plumb.fleet.relay;

import dev.plumb.fleet.key.FleetKey;
import dev.plumb.fleet.key.RunKey;
import dev.plumb.transport.HostConnection;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** Replies to the requests of submitters whose connections a worker relays. Thread-safe. */
public final class RelayServer implements AutoCloseable {

  private final FleetKey key;
  private final Path allowed;
  private final HostConnection.Factory connections;
  private final Duration patience;
  private final Map<String, RelaySession> sessions = new ConcurrentHashMap<>();
  private final ReceivedFiles loginFiles = new ReceivedFiles();
  private final Thread watchdog;
  private volatile boolean draining;

  /**
   * @param allowed a file with the public keys of submitters
   * @param patience after how long the connections of a silent submitter are closed
   */
  public RelayServer(
      FleetKey key, Path allowed, HostConnection.Factory connections, Duration patience) {
    this.key = key;
    this.allowed = allowed;
    this.connections = connections;
    this.patience = patience;
    this.watchdog = Thread.startVirtualThread(this::closeSilentSessions);
  }

  /** Returns the reply to a request, within a sixth of the patience; empty if it is not valid. */
  public byte[] reply(String name, byte[] body) {
    Optional<byte[]> reply =
        name.equals(RelayChannel.OPEN)
            ? RelayMessage.decode(body)
                .filter(_ -> !draining)
                .flatMap(this::open)
                .map(RelayMessage::encode)
            : Optional.ofNullable(sessions.get(name.split("\\.", 2)[0]))
                .flatMap(session -> session.reply(name, body, patience.dividedBy(6)));
    return reply.orElse(new byte[0]);
  }

  private Optional<RelayMessage> open(RelayMessage request) {
    if (!FleetKey.isSigned(
        RelayChannel.signed(request.text("key")),
        request.text("submitter"),
        request.text("signature"),
        FleetKey.listed(allowed))) {
      return Optional.of(RelayMessage.of("refused", true));
    }
    // Requests are bound to this name, so those of a recorded channel are of no use.
    String id = UUID.randomUUID().toString();
    return RunKey.decrypt(request.text("key"), key)
        .map(shared -> {
          sessions.put(
              id, new RelaySession(shared, connections, loginFiles, () -> sessions.remove(id)));
          return RelayMessage.of("channel", id);
        });
  }

  /** The connection of a lost submitter may hold the lock of its host. */
  private void closeSilentSessions() {
    try {
      while (true) {
        Thread.sleep(patience.dividedBy(6));
        sessions.values().stream()
            .filter(each -> each.isSilentFor(patience))
            .forEach(RelaySession::close);
      }
    } catch (InterruptedException _) {
      // The server is closed.
    }
  }

  /** Accepts no more connections, and waits until those that are open are closed. */
  public void drain() {
    draining = true;
    try {
      while (!sessions.isEmpty()) {
        RelayChannel.pause();
      }
    } catch (InterruptedIOException _) {
      close();
    }
  }

  /** Closes all connections. */
  @Override
  public void close() {
    draining = true;
    watchdog.interrupt();
    sessions.values().forEach(RelaySession::close);
  }
}
