package dev.plumb.cli.run;

import dev.plumb.process.ProcessEnvironment;
import java.util.function.Supplier;

/**
 * What has made a run. The report of a recorded run names this, not the process that prints it.
 *
 * @param version the version of plumb
 * @param startedBy who started the run and where; empty if that is not recorded. Finding out the
 *     machine's name takes time
 */
record RunAuthor(String version, Supplier<String> startedBy) {

  static RunAuthor thisProcess() {
    return new RunAuthor(ProcessEnvironment.version(), ProcessEnvironment::description);
  }
}
