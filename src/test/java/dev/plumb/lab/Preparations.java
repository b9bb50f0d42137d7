package dev.plumb.lab;

import dev.plumb.engine.prepare.Preparer;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/** Counts how often this JVM prepares a task for a host. */
final class Preparations {
  private Preparations() {}

  static long during(Callable<?> run, Path directory) throws Exception {
    return MethodCalls.during(Preparer.class.getName() + "::prepare", run, directory);
  }
}
