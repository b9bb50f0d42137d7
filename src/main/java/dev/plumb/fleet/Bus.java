package dev.plumb.fleet;

import dev.plumb.value.Value;
import io.nats.client.Connection;
import io.nats.client.JetStreamApiException;
import io.nats.client.KeyValue;
import io.nats.client.Message;
import io.nats.client.ObjectStore;
import io.nats.client.PublishOptions;
import io.nats.client.PurgeOptions;
import io.nats.client.api.KeyValueEntry;
import io.nats.client.api.KeyValueOperation;
import io.nats.client.api.MessageGetRequest;
import io.nats.client.api.MessageInfo;
import io.nats.client.api.StreamInfoOptions;
import io.nats.client.impl.Headers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The connection to the broker, with the streams and buckets of the fleet in it. Requests are
 * repeated while the broker does not answer, up to the time after which a silent worker counts as
 * lost; then each is tried once. Any thread may call it.
 */
final class Bus implements AutoCloseable {

  static final String UNITS = "plumb-units";
  static final String EVENTS = "plumb-events";
  static final String HOSTS = "plumb-hosts";
  static final String ACTIONS = "plumb-actions";
  static final String RUNS = "plumb-runs";
  static final String BUNDLES = "plumb-bundles";
  static final String ALIVE = "plumb-alive";
  static final String LEADER_READ = "$JS.API.STREAM.MSG.GET.";

  private static final int NO_MESSAGE = 10037;

  /** The status of a broker that cannot answer now, as in a cluster without a majority. */
  private static final int UNAVAILABLE = 503;

  private static final int TOO_MANY_REQUESTS = 429;

  /** The errors "stream is offline" and "consumer is offline", whose status is 500. */
  private static final Set<Integer> OFFLINE = Set.of(10118, 10119);

  /** The errors "wrong last sequence", with and without the number. */
  private static final Set<Integer> CONFLICTS = Set.of(10071, 10164);

  /** For the headers of a message, and for what encryption adds. */
  private static final int OVERHEAD = 1024;

  /** Something that is asked of the broker. */
  interface BrokerRequest<T> {
    T send()
        throws IOException, JetStreamApiException, InterruptedException, GeneralSecurityException;
  }

  private final Connection connection;
  private final Duration patience;
  private volatile boolean lost;

  /** What was opened: it costs a request. */
  private final Map<String, KeyValue> buckets = new ConcurrentHashMap<>();

  Bus(Connection connection, Duration patience) {
    this.connection = connection;
    this.patience = patience;
  }

  /** Returns the time after which a silent worker is lost. */
  Duration patience() {
    return patience;
  }

  /** Returns whether a request was given up: what this process did since then, nobody may know. */
  boolean isLost() {
    return lost;
  }

  Connection connection() {
    return connection;
  }

  /** The signs of life of workers and submissions; entries vanish after {@link #patience}. */
  KeyValue alive() {
    return bucketOf(ALIVE);
  }

  /** Returns an entry, if it exists. */
  Optional<KeyValueEntry> find(KeyValue bucket, String entry) {
    return ask(() ->
        readsFromLeader()
            ? findAtLeader(bucket.getBucketName(), entry)
            : Optional.ofNullable(bucket.get(entry)));
  }

  /** A configuration that forbids it also forbids workers to add replicas. */
  private boolean readsFromLeader() {
    return isCluster()
        && !(connection.getOptions().getErrorListener() instanceof Broker.Denials denials
            && denials.includeLeaderReads());
  }

  /** The client's own request goes to any replica, which may lack the latest claim or lease. */
  private Optional<KeyValueEntry> findAtLeader(String bucket, String entry)
      throws IOException, InterruptedException, JetStreamApiException {
    String stream = "KV_" + bucket;
    Message reply =
        connection.request(
            LEADER_READ + stream,
            MessageGetRequest.lastForSubject("$KV." + bucket + "." + entry).serialize(),
            connection.getOptions().getConnectionTimeout());
    if (reply == null) {
      throw new IOException("no leader of " + stream + " answers");
    }
    MessageInfo found = new MessageInfo(reply, stream, false);
    return found.getApiErrorCode() == NO_MESSAGE
        ? Optional.empty()
        : Optional.of(new KeyValueEntry(found.throwOnHasError()))
            .filter(each -> each.getOperation() == KeyValueOperation.PUT);
  }

  /** Returns the number of messages for each subject of a stream that matches a pattern. */
  Map<String, Long> subjects(String stream, String pattern) {
    return ask(() ->
            connection
                .jetStreamManagement()
                .getStreamInfo(stream, StreamInfoOptions.filterSubjects(pattern)))
        .getStreamState()
        .getSubjectMap();
  }

  /**
   * Returns the entries whose keys match a pattern, each read when it is needed. The client's own
   * listing needs a consumer, which a cluster may place on a broker that is lost.
   */
  Stream<KeyValueEntry> entries(KeyValue bucket, String pattern) {
    String prefix = "$KV." + bucket.getBucketName() + ".";
    return subjects("KV_" + bucket.getBucketName(), prefix + pattern).keySet().stream()
        .flatMap(subject -> find(bucket, subject.substring(prefix.length())).stream());
  }

  boolean isCluster() {
    String cluster = connection.getServerInfo().getCluster();
    return cluster != null && !cluster.isEmpty();
  }

  /** Returns why requests get no answer, as a sentence without its period. */
  String silence() {
    return isCluster() && connection.getStatus() == Connection.Status.CONNECTED
        ? "The broker at %s is running, but its cluster has no majority for the fleet's streams: start the brokers that are down"
            .formatted(connection.getConnectedUrl())
        : "The broker does not answer";
  }

  /** Returns whether a submission waits for the end of the run. */
  boolean isSupervised(String run) {
    return find(alive(), SignOfLife.ofRun(run)).isPresent();
  }

  /** Returns whether the run has not ended: it may have lost its submission, but continue. */
  boolean isOpen(String run) {
    return isSupervised(run) || find(runs(), run).isPresent();
  }

  /** Returns the number of workers in a zone. */
  int workers(String zone) {
    return (int) entries(alive(), "worker." + zone + ".*").count();
  }

  boolean hasWorker(String zone) {
    return entries(alive(), "worker." + zone + ".*").findAny().isPresent();
  }

  /**
   * Returns how processes describe themselves, by their entries.
   *
   * @param entries a pattern, such as {@code worker.ZONE.*}
   */
  Map<String, Value.Entries> described(String entries) {
    Map<String, Value.Entries> found = new TreeMap<>();
    entries(alive(), entries)
        .forEach(entry ->
            SignOfLife.read(entry)
                .ifPresent(description -> found.put(entry.getKey(), description)));
    return found;
  }

  /** The leases on hosts. */
  KeyValue hosts() {
    return bucketOf(HOSTS);
  }

  /** The actions that began. */
  KeyValue actions() {
    return bucketOf(ACTIONS);
  }

  /** What a submission needs to continue a run. */
  KeyValue runs() {
    return bucketOf(RUNS);
  }

  private KeyValue bucketOf(String name) {
    return buckets.computeIfAbsent(name, _ -> ask(() -> connection.keyValue(name)));
  }

  ObjectStore bundles() {
    return ask(() -> connection.objectStore(BUNDLES));
  }

  /**
   * Publishes a message once, however often it is repeated.
   *
   * @param id identifies the message
   */
  void publish(String subject, Headers headers, byte[] body, String id) {
    publish(subject, headers, body, PublishOptions.builder().messageId(id));
  }

  /**
   * Publishes a message like {@link #publish}.
   *
   * @throws RefusedRequestException if the queue has a message with the same subject
   */
  void publishNew(String subject, Headers headers, byte[] body, String id) {
    publish(
        subject,
        headers,
        body,
        PublishOptions.builder().messageId(id).expectedLastSubjectSequence(0));
  }

  private void publish(
      String subject, Headers headers, byte[] body, PublishOptions.Builder options) {
    ask(() -> connection.jetStream().publish(subject, headers, body, options.build()));
  }

  /** Asks another process once; returns nothing if it does not reply in time. */
  Optional<byte[]> request(String subject, byte[] body, Duration timeout) {
    try {
      return Optional.ofNullable(connection.request(subject, body, timeout)).map(Message::getData);
    } catch (IllegalStateException _) {
      return Optional.empty();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /**
   * Replies to requests, each in a separate thread.
   *
   * @param prefix the beginning of their subjects
   * @param server gets the rest of the subject, and the body
   */
  void serve(String prefix, BiFunction<String, byte[], byte[]> server) {
    Consumer<Message> handler =
        request ->
            reply(
                request,
                server.apply(request.getSubject().substring(prefix.length()), request.getData()));
    connection
        .createDispatcher(request -> Thread.startVirtualThread(() -> handler.accept(request)))
        .subscribe(prefix + ">");
  }

  /** Confirms each command of {@code plumb fleet}, then passes on who sent it. */
  void onCommand(String subject, Consumer<String> action) {
    connection
        .createDispatcher(request -> {
          reply(request, new byte[0]);
          action.accept(new String(request.getData(), StandardCharsets.UTF_8));
        })
        .subscribe(subject);
  }

  private void reply(Message request, byte[] body) {
    try {
      connection.publish(request.getReplyTo(), body);
    } catch (IllegalStateException _) {
      // The connection is closed; the sender repeats its request.
    }
  }

  /** Takes back the units of a run that no worker of a zone has begun. */
  void withdrawUnits(String zone, String run) {
    String units = "plumb.unit.%s.%s.>".formatted(zone, run);
    ask(() -> connection.jetStreamManagement().purgeStream(UNITS, PurgeOptions.subject(units)));
  }

  /**
   * Sends a request, again until the broker answers.
   *
   * @throws BrokerLostException if it does not
   * @throws RefusedRequestException if it refuses the request
   */
  <T> T ask(BrokerRequest<T> request) {
    long deadline = System.nanoTime() + patience.toNanos();
    while (true) {
      try {
        return request.send();
      } catch (JetStreamApiException | IOException | IllegalStateException e) {
        if (e instanceof JetStreamApiException refusal && !isTemporary(refusal)) {
          throw new RefusedRequestException(refusal);
        }
        if (lost || System.nanoTime() > deadline) {
          lost = true;
          throw new BrokerLostException(silence() + " (" + e.getMessage() + ")", e);
        }
        pause();
      } catch (IllegalArgumentException e) {
        // The client itself refuses a message that is larger than the broker's max_payload.
        if (String.valueOf(e.getMessage()).contains("payload size exceed")) {
          throw new RefusedRequestException(e);
        }
        throw e;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new BrokerLostException(e);
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("Every Java platform has SHA-256.", e);
      }
    }
  }

  static boolean isTemporary(JetStreamApiException refusal) {
    return refusal.getErrorCode() == UNAVAILABLE
        || refusal.getErrorCode() == TOO_MANY_REQUESTS
        || OFFLINE.contains(refusal.getApiErrorCode());
  }

  /** Returns the size of pieces that the broker accepts, which is at most the preferred one. */
  int pieceSize(int preferred) {
    long limit = connection.getMaxPayload();
    return limit <= 0 ? preferred : Math.clamp(limit - OVERHEAD, 1, preferred);
  }

  static void pause() {
    try {
      Thread.sleep(500);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new BrokerLostException(e);
    }
  }

  /** The broker refused a request, such as an update of an entry that has changed. */
  static final class RefusedRequestException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RefusedRequestException(Exception e) {
      super(e.getMessage(), e);
    }

    /** Returns whether another request came first. Otherwise a limit is the likely reason. */
    boolean isConflict() {
      return getCause() instanceof JetStreamApiException e
          && CONFLICTS.contains(e.getApiErrorCode());
    }

    /**
     * Explains a refusal that is no conflict.
     *
     * @param what such as "the project's files"
     */
    String explain(String what) {
      return "The broker refused %s: %s. Check its limits: max_payload, and max_file of JetStream and of the account."
          .formatted(what, getMessage());
    }
  }

  @Override
  public void close() {
    try {
      connection.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
