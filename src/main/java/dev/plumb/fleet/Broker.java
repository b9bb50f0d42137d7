package dev.plumb.fleet;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.fleet.key.Certificates;
import dev.plumb.fleet.key.FleetMember;
import io.nats.client.Connection;
import io.nats.client.ErrorListener;
import io.nats.client.JetStreamApiException;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.api.KeyValueConfiguration;
import io.nats.client.api.ObjectStoreConfiguration;
import io.nats.client.api.RetentionPolicy;
import io.nats.client.api.StorageType;
import io.nats.client.api.StreamConfiguration;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/** Connects to the broker, and creates the streams and buckets of a fleet. */
final class Broker {

  /** How long the broker keeps what a run sent. */
  private static final Duration KEPT = Duration.ofDays(1);

  private static final int NO_SUCH_BUCKET = 404;

  private Broker() {}

  /**
   * Connects to a broker that has a fleet.
   *
   * @throws BadInputException if it does not exist
   */
  static Bus connect(FleetMember member) {
    return connect(member, open(member));
  }

  private static Bus connect(FleetMember member, Connection connection) {
    String url = member.url();
    try {
      Duration patience = connection.keyValueManagement().getStatus("plumb-alive").getTtl();
      return new Bus(connection, Objects.requireNonNull(patience));
    } catch (JetStreamApiException e) {
      throw new BadInputException(
          "No fleet",
          "The broker at %s has no fleet (%s). Start a worker first:\n    plumb worker --fleet %s --allow FILE"
              .formatted(url, e.getMessage(), url));
    } catch (IOException e) {
      throw unreachable(url, e);
    }
  }

  /**
   * Connects to a broker and creates what a fleet needs there.
   *
   * @param patience after how long a silent worker is lost, if the broker has no fleet yet
   */
  static Bus initialize(FleetMember member, Duration patience) {
    String url = member.url();
    Connection connection = open(member);
    try {
      connection
          .jetStreamManagement()
          .addStream(
              stream(Bus.UNITS, "plumb.unit.>").retentionPolicy(RetentionPolicy.WorkQueue).build());
      connection.jetStreamManagement().addStream(stream(Bus.EVENTS, "plumb.event.>").build());
      createBucket(connection, bucket("plumb-hosts").build());
      createBucket(connection, bucket("plumb-actions").ttl(KEPT).build());
      createBucket(connection, bucket("plumb-runs").ttl(KEPT).build());
      connection
          .objectStoreManagement()
          .create(ObjectStoreConfiguration.builder("plumb-bundles").ttl(KEPT).build());
      // The last one: a submission waits for it.
      createBucket(connection, bucket("plumb-alive").ttl(patience).build());
    } catch (JetStreamApiException e) {
      throw new BadInputException(
          "Broker not suitable",
          "The broker at %s must have JetStream: %s".formatted(url, e.getMessage()));
    } catch (IOException e) {
      throw unreachable(url, e);
    }
    return connect(member, connection);
  }

  private static StreamConfiguration.Builder stream(String name, String subject) {
    return StreamConfiguration.builder()
        .name(name)
        .subjects(subject)
        .storageType(StorageType.File)
        .maxAge(KEPT);
  }

  private static KeyValueConfiguration.Builder bucket(String name) {
    return KeyValueConfiguration.builder(name).storageType(StorageType.File);
  }

  /** The first worker decides; a later one may have another patience. */
  private static void createBucket(Connection connection, KeyValueConfiguration bucket)
      throws IOException, JetStreamApiException {
    try {
      connection.keyValueManagement().getStatus(bucket.getBucketName());
    } catch (JetStreamApiException e) {
      if (e.getErrorCode() != NO_SUCH_BUCKET) {
        throw e;
      }
      connection.keyValueManagement().create(bucket);
    }
  }

  private static Connection open(FleetMember member) {
    String url = member.url();
    if (url.contains("@")) {
      throw new BadInputException(
          "Password in the address",
          "Other users can see the arguments of a command. Name a file of credentials in the"
              + " variable PLUMB_FLEET_CREDENTIALS.");
    }
    Options.Builder options =
        new Options.Builder()
            .server(url)
            .maxReconnects(-1)
            .reconnectWait(Duration.ofMillis(500))
            .errorListener(new ErrorListener() {});
    Optional.ofNullable(member.variables().get("PLUMB_FLEET_CREDENTIALS"))
        .ifPresent(options::credentialPath);
    Optional.ofNullable(member.variables().get("PLUMB_FLEET_TLS"))
        .ifPresent(file -> options.sslContext(Certificates.read(Path.of(file))));
    try {
      return withJetStream(url, Nats.connect(options.build()));
    } catch (IOException | IllegalArgumentException | IllegalStateException e) {
      throw unreachable(url, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw unreachable(url, e);
    }
  }

  private static Connection withJetStream(String url, Connection connection)
      throws InterruptedException {
    if (!connection.getServerInfo().isJetStreamAvailable()) {
      connection.close();
      throw new BadInputException(
          "Broker not suitable",
          "The broker at %s must have JetStream. Start it with:\n    nats-server --jetstream"
              .formatted(url));
    }
    return connection;
  }

  private static BadInputException unreachable(String url, Exception e) {
    return new BadInputException(
        "Broker not reachable", "There is no broker at %s: %s.".formatted(url, e.getMessage()));
  }
}
