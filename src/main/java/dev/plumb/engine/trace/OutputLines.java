package dev.plumb.engine.trace;

import dev.plumb.value.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * Cuts one output of a command into lines. Only a whole line can be masked, so no part of one is
 * passed on.
 */
final class OutputLines {
  private static final int MAX_LINE = 1 << 20;

  private final Consumer<String> lines;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private long received;
  private byte last;

  OutputLines(Consumer<String> lines) {
    this.lines = lines;
  }

  void add(Bytes piece) {
    for (byte each : piece.toArray()) {
      if (each == '\r' ? line.size() > 0 : each == '\n' && last != '\r') {
        flush();
      } else if (each != '\r' && each != '\n' && line.size() < MAX_LINE) {
        line.write(each);
      }
      last = each;
    }
    received += piece.size();
  }

  /** Passes on what is left of the whole output. */
  void end(Bytes all) {
    if (received <= all.size()) {
      add(Bytes.of(all.toArray(), (int) received, all.size()));
      if (line.size() > 0) {
        flush();
      }
    }
  }

  private void flush() {
    lines.accept(
        line.size() < MAX_LINE
            ? line.toString(StandardCharsets.UTF_8)
            : "(a line of more than 1 MiB)");
    line.reset();
  }
}
