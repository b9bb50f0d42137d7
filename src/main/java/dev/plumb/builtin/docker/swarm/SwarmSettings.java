package dev.plumb.builtin.docker.swarm;

import dev.plumb.change.Change;
import dev.plumb.host.text.JsonView;
import dev.plumb.module.Arg;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The arguments that set something for the whole swarm. What they do not name stays. */
record SwarmSettings(
    @Arg(doc = "All labels of the swarm.", example = "{team: data}")
        Optional<Map<String, String>> labels,
    @Arg(doc = "The number of ended tasks that are kept for each slot.", example = "3")
        Optional<Integer> taskHistoryRetentionLimit,
    @Arg(doc = "The number of Raft's log entries between two snapshots.", example = "5000")
        Optional<Integer> snapshotInterval,
    @Arg(doc = "The number of snapshots that are kept beside the newest.", example = "1")
        Optional<Integer> keepOldSnapshots,
    @Arg(doc = "The number of log entries that are kept after a snapshot.", example = "1000")
        Optional<Integer> logEntriesForSlowFollowers,
    @Arg(doc = "The seconds between two heartbeats of the leader.", example = "2")
        Optional<Integer> heartbeatTick,
    @Arg(doc = "The seconds without a leader after which managers elect one.", example = "20")
        Optional<Integer> electionTick,
    @Arg(doc = "The nanoseconds between two heartbeats of a node.", example = "10000000000")
        Optional<Long> dispatcherHeartbeatPeriod,
    @Arg(
            doc = "The nanoseconds for which a node's certificate is valid.",
            example = "2592000000000000")
        Optional<Long> nodeCertExpiry,
    @Arg(
            doc = "A counter. Another value makes the swarm replace its CA and its join tokens.",
            example = "1")
        Optional<Integer> caForceRotate,
    @Arg(
            doc = "The certificate of the swarm's CA, in PEM format.",
            example = "${swarm_ca_certificate}")
        Optional<String> signingCaCert,
    @Arg(doc = "Its private key.", example = "${swarm_ca_key}") Optional<Secret> signingCaKey) {

  /** A number in a section of docker's specification of a swarm. */
  private record Setting(
      String name, String section, String key, Optional<? extends Number> desired) {}

  SwarmSettings {
    if (signingCaCert.isPresent() != signingCaKey.isPresent()) {
      throw new IllegalArgumentException(
          "must have \"signing_ca_cert\" and \"signing_ca_key\" together");
    }
    if (!areValidTicks(heartbeatTick.orElse(1), electionTick.orElse(Integer.MAX_VALUE))) {
      throw new IllegalArgumentException(
          "must have a positive \"heartbeat_tick\" and a greater \"election_tick\"");
    }
  }

  /** Raft panics with others, and a manager that has stored them does not start again. */
  private static boolean areValidTicks(long heartbeat, long election) {
    return heartbeat > 0 && election > heartbeat;
  }

  /** Returns whether the ticks are valid together with those that the task leaves as they are. */
  boolean fitTicks(JsonView found) {
    JsonView raft = new JsonView(setIn(found)).object("Raft");
    // A swarm that a check has only predicted gets docker's defaults.
    return areValidTicks(
        raft.text("HeartbeatTick").isEmpty() ? 1 : raft.number("HeartbeatTick"),
        raft.text("ElectionTick").isEmpty() ? 10 : raft.number("ElectionTick"));
  }

  private List<Setting> numbers() {
    return List.of(
        new Setting(
            "task_history_retention_limit",
            "Orchestration",
            "TaskHistoryRetentionLimit",
            taskHistoryRetentionLimit),
        new Setting("snapshot_interval", "Raft", "SnapshotInterval", snapshotInterval),
        new Setting("keep_old_snapshots", "Raft", "KeepOldSnapshots", keepOldSnapshots),
        new Setting(
            "log_entries_for_slow_followers",
            "Raft",
            "LogEntriesForSlowFollowers",
            logEntriesForSlowFollowers),
        new Setting("heartbeat_tick", "Raft", "HeartbeatTick", heartbeatTick),
        new Setting("election_tick", "Raft", "ElectionTick", electionTick),
        new Setting(
            "dispatcher_heartbeat_period",
            "Dispatcher",
            "HeartbeatPeriod",
            dispatcherHeartbeatPeriod),
        new Setting("node_cert_expiry", "CAConfig", "NodeCertExpiry", nodeCertExpiry),
        new Setting("ca_force_rotate", "CAConfig", "ForceRotate", caForceRotate));
  }

  boolean isEmpty() {
    return labels.isEmpty()
        && signingCaCert.isEmpty()
        && numbers().stream().allMatch(one -> one.desired().isEmpty());
  }

  /** Returns the differences from docker's description of the swarm, as changes without steps. */
  List<Change> differences(JsonView swarm) {
    JsonView found = swarm.object("Spec");
    List<Change> changes = new ArrayList<>();
    // Only a predicted specification has the certificate; docker leaves it out.
    String predicted = found.object("CAConfig").text("SigningCACert");
    String root = predicted.isEmpty() ? swarm.object("TLSInfo").text("TrustRoot") : predicted;
    signingCaCert
        .filter(
            certificate -> !certificate.replaceAll("\\s", "").equals(root.replaceAll("\\s", "")))
        .ifPresent(_ -> changes.add(Change.of("signing_ca_cert", "different", "as declared")));
    labels
        .filter(all -> !all.equals(found.map("Labels")))
        .ifPresent(all ->
            changes.add(
                Change.of("labels", new TreeMap<>(found.map("Labels")), new TreeMap<>(all))));
    for (Setting one : numbers()) {
      JsonView section = found.object(one.section());
      long now = section.number(one.key());
      one.desired()
          .filter(number -> number.longValue() != now)
          .ifPresent(number ->
              changes.add(
                  Change.of(one.name(), found.json().map().isEmpty() ? "default" : now, number)));
    }
    return changes;
  }

  /** Returns docker's specification with these settings. An update must send all of it. */
  Value.Entries setIn(JsonView found) {
    Map<String, Value> all = new LinkedHashMap<>(found.json().map());
    labels.ifPresent(given -> all.put("Labels", Value.of(given)));
    signingCaCert.ifPresent(certificate ->
        all.put(
            "CAConfig",
            found
                .object("CAConfig")
                .json()
                .overriddenBy(
                    Value.object(
                        "SigningCACert",
                        certificate,
                        "SigningCAKey",
                        signingCaKey.orElseThrow().reveal()))));
    for (Setting one : numbers()) {
      if (one.desired().isPresent()) {
        Map<String, Value> section =
            new LinkedHashMap<>(new JsonView(Value.map(all)).object(one.section()).json().map());
        section.put(one.key(), Value.number(one.desired().get().longValue()));
        all.put(one.section(), Value.map(section));
      }
    }
    return Value.map(all);
  }
}
