package dev.plumb.builtin.docker;

import dev.plumb.json.JsonWriter;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.value.Bytes;
import dev.plumb.value.Value;
import java.time.Duration;

/**
 * Requests to dockerd's socket, for what docker's command line takes only as arguments, where every
 * user of the host can read it.
 */
public final class EngineApi {

  /** The exit status of a script on a host without curl. */
  public static final int NO_CURL = 69;

  /**
   * Defines the shell function {@code api PATH [OPTION...]}, which prints the answer, and fails
   * with dockerd's message unless the request succeeded. Paths have no version, so that dockerd
   * uses its own.
   */
  public static final String FUNCTION =
      ShellScript.of(EngineApi.class, "engine-api.sh")
          .with("NO_CURL", String.valueOf(NO_CURL))
          .text();

  private EngineApi() {}

  /** Returns a step that posts JSON, which curl reads from standard input. */
  public static Step post(String path, Value body) {
    return new Step.Run(
        Command.shell("# docker API: POST\n" + FUNCTION + "api \"$1\" --data-binary @-\n", path)
            .withInput(Bytes.utf8(JsonWriter.write(body)))
            .withTimeout(Duration.ofMinutes(2)));
  }
}
