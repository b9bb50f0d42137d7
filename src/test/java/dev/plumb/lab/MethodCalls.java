package dev.plumb.lab;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;

/** Counts the calls of a method in this JVM, with the JDK's flight recorder. */
public final class MethodCalls {
  private static final String EVENT = "jdk.MethodTrace";

  private MethodCalls() {}

  /**
   * @param method as {@code package.Class::name}
   */
  public static long during(String method, Callable<?> run, Path directory) throws Exception {
    Path file = directory.resolve("calls.jfr");
    try (Recording recording = new Recording()) {
      recording.enable(EVENT).with("filter", method).withoutStackTrace().withoutThreshold();
      recording.start();
      run.call();
      recording.dump(file);
    }
    return RecordingFile.readAllEvents(file).stream()
        .filter(event -> event.getEventType().getName().equals(EVENT))
        .count();
  }
}
