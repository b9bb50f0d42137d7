package dev.plumb.builtin.docker.daemon;

import dev.plumb.json.JsonWriter;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.value.Content;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The steps that configure, reload and restart dockerd. */
final class DaemonSteps {

  private static final ShellScript RELOAD =
      ShellScript.of(DaemonSteps.class, "daemon-reload.sh")
          .with("STAMP", ConfigReadTime.STAMP.value());

  private DaemonSteps() {}

  static String text(Map<String, Value> settings) {
    return JsonWriter.pretty(Value.map(new TreeMap<>(settings)));
  }

  /**
   * @param mayValidate whether this version of dockerd can validate the file
   */
  static List<Step> write(RemotePath file, Map<String, Value> settings, boolean mayValidate) {
    return List.of(
        Step.run("mkdir", "-p", "--", file.parent().value()),
        new Step.Write(
            file,
            Content.utf8(text(settings)),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            mayValidate
                ? Optional.of(Command.of("dockerd", "--validate", "--config-file=%s"))
                : Optional.empty(),
            false,
            true));
  }

  /** Writes or removes a drop-in. */
  static List<Step> dropIn(RemotePath path, Optional<String> text) {
    return text.isEmpty()
        ? List.of(Step.run("rm", "-f", "--", path.value()), daemonReload())
        : List.of(
            Step.run("mkdir", "-p", "--", path.parent().value()),
            Step.Write.of(path, Content.utf8(text.get()), Optional.empty()),
            daemonReload());
  }

  static Step daemonReload() {
    return Step.run("systemctl", "daemon-reload");
  }

  static Step reload(RemotePath file) {
    return new Step.Run(RELOAD.command(file.value()));
  }

  static Step unit(String verb) {
    return Step.run("systemctl", verb, "--", "docker.service");
  }
}
