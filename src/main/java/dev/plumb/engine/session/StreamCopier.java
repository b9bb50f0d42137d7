package dev.plumb.engine.session;

import dev.plumb.engine.files.TarWriter;
import dev.plumb.remote.Exec;
import dev.plumb.remote.StreamSource;
import dev.plumb.remote.StreamedProcess;
import dev.plumb.value.Bytes;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Copies a stream into a program on a host in pieces, at the pace of the slower side. */
final class StreamCopier {

  private static final long JOIN_TIMEOUT_MILLIS = 1000;

  /** The source of a stream. */
  interface Source {

    /**
     * Writes all of it.
     *
     * @return how it failed, when it is not whole
     * @throws IOException when it cannot be written
     */
    Optional<Exec> writeTo(OutputStream out) throws IOException;

    /** Makes {@link #writeTo} end soon. Any thread may call it. */
    void cancel();
  }

  private StreamCopier() {}

  /** Returns how the program ended, or how the stream failed if it failed first. */
  static Exec copy(StreamedProcess program, Source flow) {
    Writer writer = new Writer(program, flow);
    Thread thread = Thread.ofPlatform().daemon().name("plumb-carrier").start(writer);
    Exec end = program.waitFor();
    // The program may have ended without reading everything.
    flow.cancel();
    program.close();
    thread.interrupt();
    try {
      // One that waits within the kernel for a process that never reads goes when that process
      // does.
      thread.join(JOIN_TIMEOUT_MILLIS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    Exec failure = writer.failure;
    return failure == null ? end : failure;
  }

  private static final class Writer implements Runnable {

    private final StreamedProcess program;
    private final Source flow;
    private volatile @Nullable Exec failure;

    private Writer(StreamedProcess program, Source flow) {
      this.program = program;
      this.flow = flow;
    }

    @Override
    public void run() {
      try {
        Optional<Exec> failed = flow.writeTo(program.input());
        if (failed.isEmpty()) {
          program.input().close();
        } else {
          failure = failed.get();
          program.close();
        }
      } catch (IOException _) {
        // The program stopped reading; its end explains why.
      }
    }
  }

  /** Streams local files as a tar archive. */
  static Source from(StreamSource.Archive archive) {
    return new Source() {
      @Override
      public Optional<Exec> writeTo(OutputStream out) throws IOException {
        try {
          TarWriter.write(archive.files(), archive.exactModes(), out);
          return Optional.empty();
        } catch (TarWriter.FileChangedException e) {
          return Optional.of(
              new Exec.Exited(1, Bytes.EMPTY, Bytes.utf8(String.valueOf(e.getMessage()))));
        }
      }

      @Override
      public void cancel() {
        // Writing ends with the reader.
      }
    };
  }
}
