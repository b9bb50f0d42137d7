package dev.plumb.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Programs of plumb as separate processes. */
public final class PlumbProcess {

  private static final int SECONDS = 60;

  private PlumbProcess() {}

  /** Returns a process that will run a class in a directory, with this JVM and its class path. */
  public static ProcessBuilder of(
      Class<?> main, Path directory, List<String> options, String... args) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-XX:TieredStopAtLevel=1");
    command.addAll(options);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(List.of(args));
    return new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
  }

  /** Starts plumb in a directory and kills it as soon as the file exists. */
  public static void killWhenExists(Path file, Path directory, String... args) {
    Path output = directory.resolve("output");
    try {
      Process process =
          of(Main.class, directory, List.of(), args).redirectOutput(output.toFile()).start();
      long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
      while (!Files.exists(file) && process.isAlive() && System.nanoTime() < end) {
        LockSupport.parkNanos(50_000_000);
      }
      boolean reached = Files.exists(file);
      assertThat(process.destroyForcibly().waitFor()).as(Files.readString(output)).isEqualTo(137);
      assertThat(reached).as(Files.readString(output)).isTrue();
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
