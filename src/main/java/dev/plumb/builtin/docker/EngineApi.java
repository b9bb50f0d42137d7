package dev.plumb.builtin.docker;

import dev.plumb.json.JsonWriter;
import dev.plumb.module.Arg;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.value.Bytes;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Requests to dockerd, for what docker's command line takes only as arguments, where every user of
 * the host can read it.
 */
public record EngineApi(
    @Arg(doc = "The seconds that dockerd may take for a request. Default: 90.", example = "120")
        Optional<Integer> timeout,
    @Arg(doc = "Accepted for Ansible compatibility; ignored: -vv shows the commands.")
        boolean debug) {

  /** The exit status of a script on a host without curl. */
  public static final int NO_CURL = 69;

  /**
   * Defines the shell function {@code api PATH [OPTION...]}, which prints the answer, and fails
   * with dockerd's message unless the request succeeded. Without {@code api_version}, dockerd uses
   * its own.
   */
  public static final String FUNCTION =
      ShellScript.of(EngineApi.class, "engine-api.sh")
          .with("NO_CURL", String.valueOf(NO_CURL))
          .text();

  public EngineApi {
    if (timeout.orElse(1) < 1) {
      throw new IllegalArgumentException("must have a \"timeout\" of 1 or more");
    }
  }

  /** Returns a command that uses {@link #FUNCTION}, with the time limit. */
  public Command limited(Command command) {
    return timeout
        .map(seconds -> command.withEnvironment(Map.of("PLUMB_API_TIMEOUT", seconds.toString())))
        .orElse(command)
        .withTimeout(Duration.ofSeconds(timeout.orElse(90) + 30L));
  }

  /** Returns a step that posts JSON, which curl reads from standard input. */
  public Step post(String path, Value body) {
    return new Step.Run(
        limited(
            Command.shell("# docker API: POST\n" + FUNCTION + "api \"$1\" --data-binary @-\n", path)
                .withInput(Bytes.utf8(JsonWriter.write(body)))));
  }
}
