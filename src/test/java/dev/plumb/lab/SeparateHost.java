package dev.plumb.lab;

import dev.plumb.lab.LabHosts.Ran;
import java.nio.file.Path;

/** A new node0 of a Debian release, in a separate lab, for a test that leaves much behind. */
final class SeparateHost implements AutoCloseable {

  private static final String NAME = LabHosts.NAME + "-one";

  SeparateHost(String release) {
    // A test run that was killed may have left one.
    close();
    LabHosts.lab("--name", NAME, "up", "--release", release, "node0").endedWith(0);
  }

  /** Runs a line of shell that must succeed, and returns its output. */
  String output(String line) {
    return LabHosts.lab("--name", NAME, "ssh", "node0", line).endedWith(0).out().strip();
  }

  Ran plumb(String... arguments) {
    return LabHosts.plumbOn(Path.of(LabHosts.status(NAME, "inventory")), arguments);
  }

  @Override
  public void close() {
    LabHosts.lab("--name", NAME, "down", "--forget").endedWith(0);
  }
}
