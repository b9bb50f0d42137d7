package dev.plumb.builtin.docker.service;

import dev.plumb.builtin.docker.ByteSize;
import dev.plumb.host.text.JsonView;
import dev.plumb.host.text.QuotedWords;
import dev.plumb.module.Arg;
import dev.plumb.value.Value;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The types of the arguments of a service that are more than a text or a number. */
final class ServiceOptions {

  private ServiceOptions() {}

  /** An element of {@code mounts}. */
  record Mount(
      @Arg(doc = "The path in the container.", example = "/data") String target,
      @Arg(doc = "A path on the node or the name of a volume.", example = "/srv/data")
          Optional<String> source,
      @Arg(doc = "The type of the mount.", example = "volume", defaultValue = "bind") Type type,
      @Arg(doc = "Whether the mount is read-only.", aliases = "read_only") boolean readonly,
      @Arg(doc = "For a bind: the propagation of mounts.", example = "rslave")
          Optional<Propagation> propagation,
      @Arg(doc = "For a volume: the labels of a new one.", example = "{team: data}")
          Map<String, String> labels,
      @Arg(
              doc =
                  "For a volume: whether a new one stays empty instead of getting the image's files.")
          boolean noCopy,
      @Arg(
              doc = "For a volume: the driver of a new one, and its options.",
              example = "{name: local, options: {type: tmpfs}}")
          Optional<VolumeDriver> driverConfig,
      @Arg(doc = "For a tmpfs: its size.", example = "64M") Optional<ByteSize> tmpfsSize,
      @Arg(doc = "For a tmpfs: its mode, as an integer.", example = "448")
          Optional<Integer> tmpfsMode) {

    enum Type {
      BIND,
      VOLUME,
      TMPFS
    }

    enum Propagation {
      SHARED,
      SLAVE,
      PRIVATE,
      RSHARED,
      RSLAVE,
      RPRIVATE
    }

    Mount {
      if (type == Type.BIND && !source.orElse("").startsWith("/")) {
        throw new IllegalArgumentException("must have an absolute path as \"source\" of a bind");
      }
    }
  }

  /** The driver of a volume in {@code mounts}. */
  record VolumeDriver(
      @Arg(doc = "The driver.", example = "local") Optional<String> name,
      @Arg(doc = "Its options.", example = "{type: tmpfs}") Map<String, String> options) {}

  /** An element of {@code publish}. */
  record Port(
      @Arg(doc = "The port in the container.", example = "8888") int targetPort,
      @Arg(doc = "The port on the nodes. Default: chosen by docker.", example = "8888")
          Optional<Integer> publishedPort,
      @Arg(doc = "The protocol.", example = "udp", defaultValue = "tcp") Protocol protocol,
      @Arg(doc = "On all nodes, or the task's own.", example = "host", defaultValue = "ingress")
          Mode mode) {

    enum Protocol {
      TCP,
      UDP,
      SCTP
    }

    enum Mode {
      INGRESS,
      HOST
    }

    Port {
      if (Stream.of(targetPort, publishedPort.orElse(1)).anyMatch(p -> p < 1 || p > 65_535)) {
        throw new IllegalArgumentException("must have ports from 1 to 65535");
      }
    }
  }

  /** The argument {@code placement}. */
  record Placement(
      @Arg(doc = "Conditions that a node must meet.", example = "['node.role == worker']")
          Optional<List<String>> constraints,
      @Arg(doc = "Labels to spread the tasks over.", example = "[{spread: node.labels.rack}]")
          Optional<List<Preference>> preferences,
      @Arg(doc = "The maximum number of tasks on one node.", example = "1")
          Optional<Integer> replicasMaxPerNode) {}

  /** An element of {@code preferences}. */
  record Preference(@Arg(doc = "The label.", example = "node.labels.rack") String spread) {}

  /** The arguments {@code limits} and {@code reservations}. */
  record Resources(
      @Arg(doc = "The number of processors; 0 for none.", example = "0.5") Optional<Decimal> cpus,
      @Arg(doc = "The memory, in bytes or with a unit; 0 for none.", example = "512M")
          Optional<ByteSize> memory) {}

  /** The argument {@code restart_config}. */
  record Restart(
      @Arg(doc = "After which ends a task is restarted.", example = "on-failure")
          Optional<When> condition,
      @Arg(doc = "The time before a restart.", example = "5s") Optional<Time> delay,
      @Arg(doc = "The maximum number of restarts.", example = "3") Optional<Integer> maxAttempts,
      @Arg(doc = "The time in which restarts are counted.", example = "2m") Optional<Time> window) {

    enum When {
      NONE,
      ON_FAILURE,
      ANY
    }
  }

  /** The arguments {@code update_config} and {@code rollback_config}. */
  record Update(
      @Arg(doc = "The number of tasks replaced at once; 0 for all.", example = "2")
          Optional<Integer> parallelism,
      @Arg(doc = "The time between two groups of tasks.", example = "10s") Optional<Time> delay,
      @Arg(doc = "What follows when a new task fails.", example = "pause")
          Optional<Action> failureAction,
      @Arg(doc = "How long a new task is watched for failure.", example = "10s")
          Optional<Time> monitor,
      @Arg(doc = "The share of tasks that may fail.", example = "0.25")
          Optional<Decimal> maxFailureRatio,
      @Arg(doc = "Whether the old task stops before the new one starts.", example = "start-first")
          Optional<Order> order) {

    enum Action {
      CONTINUE,
      PAUSE,
      ROLLBACK
    }

    enum Order {
      STOP_FIRST,
      START_FIRST
    }
  }

  /** The argument {@code healthcheck}. */
  record TaskHealthcheck(
      @Arg(
              doc = "A shell line, or a list that begins with NONE, CMD or CMD-SHELL.",
              example = "pgrep jupyter")
          Optional<Value> test,
      @Arg(doc = "The time between checks.", example = "30s") Optional<Time> interval,
      @Arg(doc = "The time that a check may take.", example = "10s") Optional<Time> timeout,
      @Arg(doc = "The failures in a row that end a task.", example = "3") Optional<Integer> retries,
      @Arg(doc = "The time after the start in which failures do not count.", example = "1m")
          Optional<Time> startPeriod) {}

  /** The argument {@code logging}. */
  record Logging(
      @Arg(doc = "The log driver.", example = "journald") Optional<String> driver,
      @Arg(doc = "All of its options.", example = "{tag: jupyter}")
          Optional<Map<String, String>> options) {}

  /** An element of {@code networks}. */
  record Attachment(String name, List<String> aliases, Map<String, String> options) {

    static Attachment of(Value given) {
      Value.Entries entries =
          given instanceof Value.Entries all ? all : Value.object("name", given);
      JsonView view = new JsonView(entries);
      if (!view.text("name").matches("[a-zA-Z0-9][\\w.-]*")
          || !Set.of("name", "aliases", "options").containsAll(entries.map().keySet())
          || entries
              .get("aliases")
              .filter(list ->
                  !(list instanceof Value.Items items
                      && items.list().stream().allMatch(Value::isScalar)))
              .isPresent()
          || entries.get("options").filter(map -> !(map instanceof Value.Entries)).isPresent()) {
        throw new IllegalArgumentException(
            "must have names in \"networks\", or mappings with \"name\", a list \"aliases\" and a mapping \"options\", but was given "
                + given.describe());
      }
      return new Attachment(view.text("name"), view.texts("aliases"), view.map("options"));
    }
  }

  /** A number that is not negative. */
  record Decimal(BigDecimal value) {
    public static Decimal of(String text) {
      if (!text.matches("\\d{1,9}(\\.\\d+)?")) {
        throw new IllegalArgumentException(
            "must be a number such as 0.5, but was \"" + text + "\"");
      }
      return new Decimal(new BigDecimal(text));
    }
  }

  /** A time in docker's syntax, or in seconds. */
  record Time(long nanos) {

    private static final Pattern PART = Pattern.compile("(\\d{1,6}(?:\\.\\d+)?)(us|ms|s|m|h|$)");

    public static Time of(String text) {
      if (!text.matches("(" + PART + ")+")) {
        throw new IllegalArgumentException(
            "must be a time such as \"1m30s\", but was \"" + text + "\"");
      }
      return new Time(
          PART.matcher(text)
              .results()
              .mapToLong(part ->
                  new BigDecimal(part.group(1))
                      .multiply(BigDecimal.valueOf(unit(part.group(2))))
                      .longValue())
              .sum());
    }

    private static long unit(String name) {
      return switch (name) {
        case "us" -> 1_000L;
        case "ms" -> 1_000_000L;
        case "m" -> 60_000_000_000L;
        case "h" -> 3_600_000_000_000L;
        default -> 1_000_000_000L;
      };
    }
  }

  static List<String> words(Value command) {
    if (command instanceof Value.Items items) {
      return items.list().stream().map(Value::toString).toList();
    }
    if (command instanceof Value.Text line) {
      return QuotedWords.split(line.text());
    }
    throw new IllegalArgumentException(
        "must have a list of words or a line as \"command\", but was given " + command.kind());
  }

  /** Returns the variables as NAME=VALUE. */
  static List<String> variables(Value env) {
    List<String> all =
        env instanceof Value.Entries entries
            ? new JsonView(Value.object("env", entries))
                .map("env").entrySet().stream().map(Object::toString).toList()
            : env instanceof Value.Items items
                ? items.list().stream().map(Value::toString).toList()
                : List.of(env.toString().split(","));
    if (all.stream().anyMatch(one -> !one.matches("(?s)[^\\s=]+=.*"))) {
      throw new IllegalArgumentException("must have a mapping or a list of NAME=VALUE as \"env\"");
    }
    return all;
  }
}
