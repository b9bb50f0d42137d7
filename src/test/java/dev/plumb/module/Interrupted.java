package dev.plumb.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.change.Plan;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

/** Runs the steps of a plan on this machine and kills them at a certain program. */
public final class Interrupted {

  private Interrupted() {}

  /**
   * @param script runs in place of the program, which it finds as {@code real}; {@code stop} kills
   *     the step
   */
  public static void run(Plan<?> plan, Path folder, String program, String script)
      throws IOException {
    Path bin = Files.createDirectories(folder.resolve("bin"));
    Files.writeString(
        bin.resolve(program),
        """
        #!/bin/sh
        real() { PATH=${PATH#*:} %s "$@"; }
        stop() { kill -s KILL "$STEP" $PPID $$; }
        %s
        """
            .formatted(program, script));
    Files.setPosixFilePermissions(
        bin.resolve(program), PosixFilePermissions.fromString("rwx------"));
    assertThat(
            ((Plan.Needed<?>) plan)
                .changes().stream()
                    .flatMap(change -> change.steps().stream())
                    .map(step -> withPath(((Step.Run) step).command(), bin))
                    .allMatch(command -> LocalModuleRunner.run(command).exitedWithZero()))
        .as("all steps succeeded")
        .isFalse();
  }

  private static Command withPath(Command command, Path bin) {
    return Command.shell("export STEP=$$; exec \"$@\"", command.words().toArray(String[]::new))
        .withEnvironment(command.environment())
        .withEnvironment(Map.of("PATH", bin + ":" + Command.SYSTEM_PATH));
  }
}
