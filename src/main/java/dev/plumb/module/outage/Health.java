package dev.plumb.module.outage;

import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;

/**
 * What docker's health check has found of a running container. Times are seconds.
 *
 * @param status {@code starting}, {@code healthy} or {@code unhealthy}
 * @param streak the failed checks in a row; those of the start period do not count
 * @param checked when the last check began; without one, when the container was started
 * @param isFailing whether the last check since that start has failed
 * @param countsFrom the end of the start period
 */
public record Health(
    String status,
    long streak,
    long checked,
    boolean isFailing,
    long interval,
    long retries,
    long countsFrom) {

  private static final long DEFAULT_INTERVAL = 30;
  private static final long DEFAULT_RETRIES = 3;

  static Optional<Health> of(Map<String, String> details, long started) {
    String status = details.getOrDefault("health", "");
    if (!status.matches("starting|healthy|unhealthy")) {
      return Optional.empty();
    }
    // docker keeps the checks of an earlier start.
    long checked = time(details.getOrDefault("checked", ""));
    long interval = ServiceList.number(details.getOrDefault("Interval", ""));
    long retries = ServiceList.number(details.getOrDefault("Retries", ""));
    return Optional.of(
        new Health(
            status,
            ServiceList.number(details.getOrDefault("streak", "")),
            Math.max(checked, started),
            checked >= started && !"0".equals(details.get("status")),
            interval == 0 ? DEFAULT_INTERVAL : Duration.ofNanos(interval).toSeconds(),
            retries == 0 ? DEFAULT_RETRIES : retries,
            started
                + Duration.ofNanos(ServiceList.number(details.getOrDefault("StartPeriod", "")))
                    .toSeconds()));
  }

  /** Unlike its other times, dockerd prints these in the host's zone. */
  private static long time(String text) {
    try {
      return OffsetDateTime.parse(text).toEpochSecond();
    } catch (DateTimeParseException _) {
      return 0;
    }
  }

  /** After a pause, the status is "unhealthy" although no check has failed. */
  boolean isUnhealthy() {
    return status.equals("unhealthy") && streak > 0;
  }

  boolean isStarting() {
    return status.equals("starting");
  }

  /** Returns whether its check is known not to pass, now or ever. */
  boolean isDoubtful() {
    return isUnhealthy() || (isStarting() && isFailing);
  }

  boolean hasPassedAfter(long time) {
    return status.equals("healthy") && !isFailing && checked > time;
  }

  /** Returns when the next check is due. Since version 25, docker checks more often at a start. */
  long nextCheck() {
    return isStarting() && checked < countsFrom ? checked : checked + interval;
  }

  /** Returns when it is unhealthy if each further check fails. */
  long verdictAt() {
    return Math.max(checked, isStarting() ? countsFrom : 0) + (retries - streak) * interval;
  }
}
