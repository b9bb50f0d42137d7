package dev.plumb.builtin.docker.daemon;

import dev.plumb.host.systemd.StartDigests;
import dev.plumb.host.systemd.UnitAge;
import dev.plumb.host.systemd.UnitName;
import dev.plumb.state.Probe;
import dev.plumb.value.RemotePath;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Whether dockerd was started or reloaded after its configuration file last changed. The times come
 * from D-Bus, because systemctl rounds them to seconds.
 */
final class ConfigReadTime {

  /** ExecReload on D-Bus: four times follow the flag for ignored failures. */
  private static final Pattern RELOADED =
      Pattern.compile(
          "^a\\(sasbttttuii\\) .*\\b(?:true|false) (\\d+) \\d+ \\d+ \\d+ \\d+ \\d+ \\d+$");

  private static final UnitName DOCKER = new UnitName("docker.service");

  /** Has the time of plumb's last reload: systemd forgets that of ExecReload on a daemon-reload. */
  static final RemotePath STAMP = RemotePath.of("/run/plumb-docker-reloaded");

  private ConfigReadTime() {}

  /** Probes for a TLS file of the store that changed since the start; a reload reads none. */
  static Probe<Optional<RemotePath>> changedCertificate(List<RemotePath> files) {
    return files.isEmpty()
        ? Probe.constant(Optional.empty())
        : UnitAge.changedSinceStart(DOCKER, files);
  }

  static Probe<Boolean> hasReadCurrentFile(RemotePath file) {
    Probe<Optional<BigDecimal>> reloaded =
        UnitAge.property(DOCKER, "Service", "ExecReload")
            .map(text -> {
              Matcher times = RELOADED.matcher(text);
              return times.find() ? UnitAge.micros(times.group(1)) : Optional.empty();
            });
    return Probe.combine(
        UnitAge.modified(file),
        UnitAge.started(DOCKER),
        reloaded.and(UnitAge.modified(STAMP), (known, stamp) -> known.or(() -> stamp)),
        StartDigests.probe(DOCKER),
        (changed, start, reload, digests) ->
            changed.isEmpty()
                || Stream.of(start, reload)
                    .flatMap(Optional::stream)
                    .max(Comparator.naturalOrder())
                    .filter(read ->
                        read.compareTo(changed.get()) > 0
                            || (start.equals(Optional.of(read)) && digests.isSameAsAt(read, file)))
                    .isPresent());
  }
}
