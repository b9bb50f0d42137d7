package dev.plumb.builtin.docker.daemon;

import dev.plumb.builtin.docker.daemon.DaemonState.Installed;
import dev.plumb.host.text.UnitText;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The desired configuration of dockerd: its file and its command line.
 *
 * @param settings the content of the file
 * @param unit the unit, with or without the drop-in of plumb
 */
record DesiredConfig(Map<String, Value> settings, DaemonUnit unit) {

  static DesiredConfig of(DaemonSpec spec, Installed found) {
    return new DesiredConfig(
        spec.settings().orElse(found.file().settings()), unit(spec, found.unit()));
  }

  static DaemonUnit unit(DaemonSpec spec, DaemonUnit unit) {
    if (spec.flags().isEmpty()) {
      return unit.without(DaemonUnit.DROP_IN);
    }
    List<String> words =
        new ArrayList<>(
            DaemonFlags.without(unit.ownCommandLine(), spec.keys().collect(Collectors.toSet())));
    words.addAll(DaemonFlags.write(spec.flags().get()));
    String text =
        """
        # Written by plumb: settings of dockerd on its command line.
        [Service]
        ExecStart=
        ExecStart=%s
        """
            .formatted(SystemdWords.join(words));
    return UnitText.meanTheSame(unit.text(DaemonUnit.DROP_IN).orElse(""), text)
        ? unit
        : unit.with(DaemonUnit.DROP_IN, text);
  }

  /** Returns the cluster store from either place. */
  Optional<String> store() {
    return get("cluster-store");
  }

  /** Returns a setting from either place. */
  Optional<String> get(String key) {
    return Optional.ofNullable(settings.get(key))
        .map(Value::toString)
        .or(() ->
            DaemonFlags.read(unit.commandLine()).stream()
                .filter(flag -> flag.key().equals(key))
                .map(DaemonFlags.Flag::value)
                .reduce((_, last) -> last));
  }
}
