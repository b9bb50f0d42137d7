package dev.plumb.builtin.docker.daemon;

import dev.plumb.builtin.docker.daemon.DaemonState.DaemonProcess;
import dev.plumb.builtin.docker.daemon.DaemonState.Installed;
import dev.plumb.builtin.docker.daemon.DaemonUnit.Word;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * New settings with which dockerd no longer finds what it has stored.
 *
 * @param directory where that stays
 * @param keepsVolumes another storage driver has other images and containers, but the same volumes
 */
record StorageChange(String setting, String directory, boolean keepsVolumes) {

  static final String DEFAULT_ROOT = "/var/lib/docker";

  /** The settings of dockerd in both places. */
  private record Settings(Map<String, Value> file, List<Word> commandLine) {
    String get(String key) {
      return DaemonFlags.read(commandLine).stream()
          .filter(flag -> flag.key().equals(key))
          .map(DaemonFlags.Flag::value)
          .reduce((_, last) -> last)
          .orElseGet(() -> file.getOrDefault(key, Value.text("")).toString());
    }

    String root() {
      String root = get("data-root").isEmpty() ? get("graph") : get("data-root");
      return root.isEmpty() ? DEFAULT_ROOT : root.replaceFirst("(?<=.)/+$", "");
    }
  }

  static Optional<StorageChange> of(DesiredConfig desired, Installed found) {
    Settings wanted = new Settings(desired.settings(), desired.unit().commandLine());
    Settings files = new Settings(found.file().settings(), found.unit().commandLine());
    if (!(found.process() instanceof DaemonProcess.Running running)) {
      return between(files, wanted, files.root(), files.get("storage-driver"));
    }
    DaemonState.Storage storage = running.storage();
    boolean isCurrent =
        running.hasReadCurrentFile() && running.commandLine().equals(found.unit().words());
    if (!storage.isUsed()) {
      return Optional.empty();
    }
    // dockerd reports its directory without links, so the files decide as long as it runs with
    // them.
    if (!isCurrent
        && !storage.directory().equals(wanted.root())
        && wanted.get("userns-remap").isEmpty()) {
      return Optional.of(new StorageChange("data-root", storage.directory(), false));
    }
    return between(files, wanted, storage.directory(), storage.driver());
  }

  private static Optional<StorageChange> between(
      Settings files, Settings wanted, String directory, String driver) {
    if (!files.root().equals(wanted.root()) && !directory.equals(wanted.root())) {
      return Optional.of(new StorageChange("data-root", directory, false));
    }
    if (!files.get("userns-remap").equals(wanted.get("userns-remap"))) {
      return Optional.of(new StorageChange("userns-remap", directory, false));
    }
    String next = wanted.get("storage-driver");
    return next.isEmpty() || driver.isEmpty() || next.equals(driver)
        ? Optional.empty()
        : Optional.of(new StorageChange("storage-driver", directory, true));
  }

  /** Names what dockerd starts without. */
  String lost() {
    return keepsVolumes ? "images and containers" : "volumes, images and containers";
  }

  Diagnostic warning(HostName host) {
    return Diagnostic.warning(
        "Data stays behind",
        Place.NONE,
        "With another %s, dockerd on %s starts without its %s. They stay in %s, and return with the former setting.%s"
            .formatted(
                setting,
                host,
                lost(),
                directory,
                setting.equals("data-root")
                    ? " To take them along, stop docker.socket and docker there, and copy that directory with cp -a before the apply."
                    : ""));
  }
}
