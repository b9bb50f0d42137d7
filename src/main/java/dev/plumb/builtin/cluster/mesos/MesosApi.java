package dev.plumb.builtin.cluster.mesos;

import dev.plumb.host.text.JsonView;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The HTTP API of a master or an agent, queried from its own host.
 *
 * @param address host and port
 * @param loginFile a configuration file of curl, which keeps the secret out of the arguments
 */
record MesosApi(String address, Optional<RemotePath> loginFile) {

  // $1: URL, $2: login file. A daemon without authentication has no such file, and that of one that
  // keeps exiting can vanish at any moment.
  private static final String GET =
      """
      # ask Mesos:
      cat -- "$2" 2>/dev/null | curl -qgfsS --config - --max-time 5 "$1"
      """;

  // $1: address, $2: pattern, $3: login file, if any. Slashes in JSON may be escaped.
  private static final String HAS_METRIC =
      """
      curl -qgfsS --max-time 5 "http://$1/health" >/dev/null &&
        cat -- "${3-}" 2>/dev/null | curl -qgfsS --config - --max-time 5 "http://$1/metrics/snapshot" |
        tr -d '\\\\ ' | grep -Eq "$2"
      """;

  /**
   * Exit statuses of curl without an answer of Mesos: unknown host, nobody listens, an HTTP error,
   * a timeout, a lost connection. And 127: curl is missing, like Mesos itself.
   */
  private static final Set<Integer> NO_ANSWER = Set.of(6, 7, 22, 28, 52, 56, 127);

  private static final int HTTP_ERROR = 22;
  private static final int TIMED_OUT = 28;

  /** Probes the flags in effect; empty without an answer. */
  Probe<Optional<Map<String, String>>> flags() {
    return json("/flags")
        .map(answer -> answer.map(object -> object.map("flags")).filter(flags -> !flags.isEmpty()));
  }

  /** Probes the metrics; empty without an answer. */
  Probe<Map<String, BigDecimal>> metrics() {
    return json("/metrics/snapshot")
        .map(answer -> {
          Map<String, BigDecimal> metrics = new TreeMap<>();
          answer.ifPresent(object ->
              object
                  .json()
                  .map()
                  .forEach((name, value) -> {
                    if (value instanceof Value.Num number) {
                      metrics.put(name, number.number());
                    }
                  }));
          return metrics;
        });
  }

  /** Probes the version; empty without an answer. */
  Probe<String> version() {
    return json("/version").map(answer -> answer.map(object -> object.text("version")).orElse(""));
  }

  /**
   * Probes whether it accepts connections without answering, or refuses the login. A daemon that
   * starts refuses connections.
   */
  Probe<Boolean> hangs() {
    return Probe.of(get("/flags"), this::readHanging);
  }

  Reading<Boolean> readHanging(Exec.Exited curl) {
    boolean refused = curl.status() == HTTP_ERROR && curl.err().matches("(?s).*: 401\\b.*");
    if (refused && loginFile.isEmpty()) {
      return Reading.unreadable(
          "Mesos at %s requires a login. Set the argument login_file.".formatted(address));
    }
    return read(curl).map(_ -> refused || curl.status() == TIMED_OUT);
  }

  private Probe<Optional<JsonView>> json(String path) {
    return Probe.of(get(path), MesosApi::read);
  }

  private Command get(String path) {
    String url = "http://" + address + path;
    return loginFile
        .map(file -> Command.shell(GET, url, file.value()))
        .orElseGet(() -> Command.of("curl", "-qgfsS", "--max-time", "5", url));
  }

  static Reading<Optional<JsonView>> read(Exec.Exited curl) {
    if (curl.succeeded()) {
      return Reading.of(JsonView.parseObject(curl.out()));
    }
    return NO_ANSWER.contains(curl.status())
        ? Reading.of(Optional.empty())
        : Reading.unreadable("curl ended with status " + curl.status() + ": " + curl.err().strip());
  }

  /** Waits until Mesos is healthy and the metric is 1. */
  Step.Await awaitServing(String metric, Duration timeout) {
    return await("Mesos is healthy and its metric is 1", metric, "1", timeout);
  }

  /**
   * Waits until Mesos is healthy and the metric matches.
   *
   * @param whole an extended regular expression for the digits before the point
   */
  Step.Await await(String question, String metric, String whole, Duration timeout) {
    String script = "# " + question + ":\n" + HAS_METRIC;
    String pattern = "\"" + metric + "\":" + whole + "[^0-9]";
    return new Step.Await(
        loginFile
            .map(file -> Command.shell(script, address, pattern, file.value()))
            .orElseGet(() -> Command.shell(script, address, pattern)),
        timeout,
        Duration.ofSeconds(1));
  }
}
