package dev.plumb.module.internal;

import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.remote.StreamSource;
import dev.plumb.value.HostName;
import java.time.Duration;
import java.util.Map;

/**
 * Marks the steps of a cluster module that need not wait for the previous host, such as downloads.
 * The hosts of marked pipes can share one run of their source; a pipe that falls behind runs again.
 */
public final class ConcurrentSteps {
  /** The hosts share a link, and the slowest one sets the pace of a stream. */
  public static final int MAX_HOSTS = 4;

  /** The default timeout of a step, once for each host on the link. */
  private static final Duration TIMEOUT = Duration.ofMinutes(30L * MAX_HOSTS);

  /** An environment variable, like a command's other marks. Saved plans have its digest. */
  private static final String MARK = "PLUMB_CONCURRENT";

  private ConcurrentSteps() {}

  public static Step run(Command command) {
    return new Step.Run(marked(command));
  }

  public static Step pipe(Command command, HostName from, Command source) {
    return new Step.Pipe(
        marked(command), new StreamSource.CommandOutput(from, source.withTimeout(TIMEOUT)));
  }

  public static boolean isMarked(Step step) {
    return (step instanceof Step.Run run && run.command().environment().containsKey(MARK))
        || (step instanceof Step.Pipe pipe && pipe.command().environment().containsKey(MARK));
  }

  private static Command marked(Command command) {
    return command.withEnvironment(Map.of(MARK, "yes")).withTimeout(TIMEOUT);
  }
}
