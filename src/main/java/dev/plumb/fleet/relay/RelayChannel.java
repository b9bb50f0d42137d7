package dev.plumb.fleet.relay;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.fleet.key.FleetKey;
import dev.plumb.fleet.key.RunKey;
import dev.plumb.remote.Exec;
import dev.plumb.remote.UnreachableException;
import dev.plumb.value.Bytes;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The requests of a submitter about one connection. Each is encrypted, numbered, and repeated until
 * the worker replies; the worker executes it once. Any thread may call it.
 */
public final class RelayChannel {

  /** The name under which a worker is asked for a new channel. */
  static final String OPEN = "open";

  private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(200);

  /** Sends requests to one worker. */
  @FunctionalInterface
  public interface Requester {
    /** Returns the reply of {@link RelayServer#reply}; nothing if it does not arrive in time. */
    Optional<byte[]> request(String name, byte[] body, Duration timeout);
  }

  private final Requester worker;
  private final RunKey key;
  private final String id;
  private final Duration patience;
  private final AtomicInteger requests = new AtomicInteger();

  /** The requests whose replies the worker no longer has to keep. */
  private final BlockingQueue<Integer> received = new LinkedBlockingQueue<>();

  private volatile boolean lost;

  private RelayChannel(Requester worker, RunKey key, String id, Duration patience) {
    this.worker = worker;
    this.key = key;
    this.id = id;
    this.patience = patience;
  }

  /**
   * Asks a worker for a channel; returns nothing if it does not reply, or is being stopped.
   *
   * @param workerKey the public key of a worker that the submitter trusts
   * @param patience after how long a silent worker is lost
   * @throws UnreachableException if the worker does not trust the submitter
   */
  public static Optional<RelayChannel> open(
      Requester worker, String workerKey, FleetKey submitter, Duration patience) {
    RunKey key = RunKey.create();
    String encrypted = key.forWorker(workerKey);
    RelayMessage request =
        RelayMessage.of(
            "key", encrypted,
            "submitter", submitter.publicKey(),
            "signature", submitter.sign(signed(encrypted)));
    Optional<RelayMessage> reply =
        worker.request(OPEN, request.encode(), patience.dividedBy(3)).flatMap(RelayMessage::decode);
    if (reply.filter(found -> found.has("refused")).isPresent()) {
      throw new UnreachableException(
          Diagnostic.error(
              "Relay refused",
              "The key of the submitter is not in the file that a worker names with --allow."));
    }
    return reply
        .flatMap(found -> found.find("channel"))
        .filter(id -> id.matches("[0-9a-f-]{36}"))
        .map(id -> new RelayChannel(worker, key, id, patience));
  }

  /** Returns what a submitter signs to open a channel. No unit begins like this. */
  static byte[] signed(String encryptedKey) {
    return Bytes.utf8("relay " + encryptedKey).toArray();
  }

  /**
   * Executes an operation, however long it lasts.
   *
   * @throws IOException if it fails, or the channel is lost
   * @throws UnreachableException if the worker cannot connect to the host
   */
  RelayMessage call(RelayOperation operation, RelayMessage request) throws IOException {
    int number = requests.incrementAndGet();
    String name = id + "." + number;
    List<Integer> confirmed = new ArrayList<>();
    received.drainTo(confirmed);
    byte[] body =
        key.encrypt(
            request.with("operation", operation.name()).with("received", confirmed).encode(), name);
    long replied = System.nanoTime();
    while (!lost) {
      Optional<byte[]> encrypted = worker.request(name, body, patience.dividedBy(3));
      Optional<RelayMessage> reply =
          encrypted
              .flatMap(bytes -> key.decrypt(bytes, "reply " + name))
              .flatMap(RelayMessage::decode);
      if (reply.isPresent() && !reply.get().has("pending")) {
        received.add(number);
        return reply.get().orThrow();
      }
      if (reply.isPresent()) {
        replied = System.nanoTime();
      } else if (encrypted.isPresent() || System.nanoTime() - replied > patience.toNanos()) {
        lost = true;
      } else {
        pause();
      }
    }
    throw new IOException(Exec.Lost.RELAY);
  }

  /** Executes an operation whose failure means that nothing is left to close. */
  void callToClose(RelayOperation operation, RelayMessage request) {
    try {
      call(operation, request);
    } catch (IOException _) {
      // A worker closes the connection of a channel that is silent.
    }
  }

  /** Waits before a request is repeated. */
  public static void pause() throws InterruptedIOException {
    try {
      Thread.sleep(BETWEEN_ATTEMPTS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the run was interrupted");
    }
  }

  boolean isLost() {
    return lost;
  }
}
