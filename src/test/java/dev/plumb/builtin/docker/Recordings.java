package dev.plumb.builtin.docker;

import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** What probes printed on lab hosts; a name ends with docker's major version. */
public final class Recordings {

  private Recordings() {}

  /** Returns the state that a probe reads from a recording. */
  public static <T> T read(Probe<T> probe, String name) {
    try {
      String output = Files.readString(Path.of("src/test/resources/swarm", name + ".txt"));
      Reading<T> reading = probe.read(List.of(Exec.Exited.of(0, output, "")));
      if (reading instanceof Reading.Observed<T>(T state)) {
        return state;
      }
      throw new AssertionError(reading);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
