package dev.plumb.engine.session;

import dev.plumb.remote.Exec;
import dev.plumb.remote.StreamedProcess;
import dev.plumb.value.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * The output of a program on a host, for one or more readers. Readers can join until it prints, so
 * nothing is stored, and no reader waits for one that has not begun. The program ends with its last
 * reader.
 */
final class SharedOutput {
  /**
   * The result of a reader that was dropped because it held up the others. It can start again
   * alone.
   */
  static final Exec FELL_BEHIND =
      new Exec.Unread(Optional.empty(), "the host fell behind the others");

  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final int PIECE_SIZE = 64 * 1024;
  private static final int PIECES_AHEAD = 8;
  private static final byte[] END = {};

  private final StreamedProcess program;
  private final String what;
  private final Duration patience;
  private final List<Reader> readers = new CopyOnWriteArrayList<>();
  private boolean isJoinable = true;

  /**
   * @param what the program and its host, for messages
   */
  SharedOutput(StreamedProcess program, String what) {
    this(program, what, PATIENCE);
  }

  SharedOutput(StreamedProcess program, String what, Duration patience) {
    this.patience = patience;
    this.program = program;
    this.what = what;
  }

  /** Returns the whole output, unless its beginning has passed. The first call always gets it. */
  synchronized Optional<StreamCopier.Source> join() {
    if (!isJoinable) {
      return Optional.empty();
    }
    Reader reader = new Reader();
    readers.add(reader);
    if (readers.size() == 1) {
      // Not a reader's thread, which is interrupted when its own host fails.
      Thread.ofPlatform().daemon().name("plumb-source").start(this::distribute);
    }
    return Optional.of(reader);
  }

  private void distribute() {
    Exec end = new Exec.Lost("its output could not be read");
    try {
      program.input().close();
      byte[] buffer = new byte[PIECE_SIZE];
      InputStream in = program.output();
      for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
        handOut(Arrays.copyOf(buffer, n));
      }
      end = program.waitFor();
    } catch (IOException e) {
      end = new Exec.Lost(String.valueOf(e.getMessage()));
    } finally {
      finish(end.exitedWithZero() ? Optional.empty() : Optional.of(described(end)));
    }
  }

  private void finish(Optional<Exec> failure) {
    synchronized (this) {
      isJoinable = false;
      readers.forEach(reader -> reader.failure = failure);
    }
    handOut(END);
  }

  private void handOut(byte[] piece) {
    synchronized (this) {
      isJoinable = false;
    }
    try {
      for (Reader reader : readers) {
        while (!reader.pieces.offer(piece, patience.toMillis(), TimeUnit.MILLISECONDS)) {
          if (readers.size() > 1) {
            reader.drop(Optional.of(FELL_BEHIND));
          }
        }
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException("nothing interrupts this thread", e);
    }
  }

  private synchronized void leave(Reader reader) {
    if (readers.remove(reader) && readers.isEmpty()) {
      isJoinable = false;
      program.close();
    }
  }

  private final class Reader implements StreamCopier.Source {
    private final BlockingQueue<byte[]> pieces = new ArrayBlockingQueue<>(PIECES_AHEAD);
    private volatile Optional<Exec> failure = Optional.empty();

    @Override
    public Optional<Exec> writeTo(OutputStream out) throws IOException {
      try {
        for (byte[] piece = pieces.take(); piece.length > 0; piece = pieces.take()) {
          out.write(piece);
        }
      } catch (InterruptedException _) {
        throw new InterruptedIOException();
      }
      out.flush();
      return failure;
    }

    @Override
    public void cancel() {
      drop(Optional.empty());
    }

    private void drop(Optional<Exec> why) {
      leave(this);
      failure = why;
      // At most one more piece arrives, so the others never wait for this reader again.
      pieces.clear();
      pieces.add(END);
    }
  }

  private Exec described(Exec end) {
    return switch (end) {
      case Exec.Exited(int status, Bytes _, Bytes err) ->
          new Exec.Exited(status, Bytes.EMPTY, named(err));
      case Exec.Killed(int signal, Bytes _, Bytes err) ->
          new Exec.Killed(signal, Bytes.EMPTY, named(err));
      case Exec.TimedOut late -> late;
      case Exec.Unread(var known, String why) -> new Exec.Unread(known, what + ": " + why);
      // The other host, not the one that the step runs on.
      case Exec.Lost(String why) -> new Exec.Unread(Optional.empty(), what + ": " + why);
    };
  }

  private Bytes named(Bytes err) {
    return Bytes.utf8("This command failed: " + what + "\n" + err.utf8());
  }
}
