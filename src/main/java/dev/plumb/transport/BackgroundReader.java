package dev.plumb.transport;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Reads a stream in the background, so that waiting for it can time out. */
final class BackgroundReader {

  /** The result of waiting. */
  sealed interface ReadResult {
    record Data(ByteBuffer bytes) implements ReadResult {}

    /** Nothing was received in time. */
    record TimedOut() implements ReadResult {}

    /**
     * Nothing more will be received.
     *
     * @param reason how the connection broke; null when the stream came to its regular end
     */
    record Ended(@Nullable String reason) implements ReadResult {}
  }

  private static final int BUFFER_SIZE = 8 * 1024;
  private static final int IDLE_BUFFER_SIZE = 256;
  private static final String SILENT = "the host stopped answering";

  private final BlockingQueue<ReadResult> pieces = new ArrayBlockingQueue<>(8);
  private final long maxSilence;
  private final BooleanSupplier hostAnswers;
  private volatile ReadResult.@Nullable Ended ended;

  private BackgroundReader(Duration maxSilence, BooleanSupplier hostAnswers) {
    this.maxSilence = maxSilence.toNanos();
    this.hostAnswers = hostAnswers;
  }

  /**
   * @param hostAnswers asked when nothing was received for {@code maxSilence}
   */
  static BackgroundReader of(InputStream stream, Duration maxSilence, BooleanSupplier hostAnswers) {
    BackgroundReader pump = new BackgroundReader(maxSilence, hostAnswers);
    WaitingThread.start("plumb-pump", () -> pump.read(stream));
    return pump;
  }

  private void read(InputStream stream) {
    ReadResult.Ended end = new ReadResult.Ended(null);
    byte[] buffer = new byte[IDLE_BUFFER_SIZE];
    try {
      for (int n = stream.read(buffer); n >= 0; n = stream.read(buffer)) {
        ReadResult piece = new ReadResult.Data(ByteBuffer.wrap(Arrays.copyOf(buffer, n)));
        int size = n == buffer.length ? BUFFER_SIZE : IDLE_BUFFER_SIZE;
        if (size != buffer.length) {
          buffer = new byte[size];
        }
        while (!pieces.offer(piece, 1, TimeUnit.SECONDS)) {
          if (ended != null) {
            return;
          }
        }
      }
    } catch (IOException e) {
      String reason = e.getMessage() == null ? e.toString() : e.getMessage();
      // plumb closes the socket when the host does not answer.
      end = new ReadResult.Ended(reason.contains("Socket closed") ? SILENT : reason);
    } catch (InterruptedException _) {
      end = new ReadResult.Ended("interrupted");
    }
    finish(end);
  }

  /** Makes {@link #next} return immediately from now on. */
  void finish(ReadResult.Ended end) {
    if (ended == null) {
      ended = end;
    }
    // Wakes a reader; a full queue has none to wake.
    boolean _ = pieces.offer(end);
  }

  /** Returns whether the stream has ended, though unread pieces may be left. */
  boolean isEnded() {
    return ended != null;
  }

  /** Waits until the given {@link System#nanoTime()}, or until the host stops answering. */
  ReadResult next(long deadline) {
    while (true) {
      ReadResult next = pieces.poll();
      if (next == null && ended != null) {
        return ended;
      }
      long left = Math.max(0, deadline - System.nanoTime());
      try {
        if (next == null) {
          next = pieces.poll(Math.min(left, maxSilence), TimeUnit.NANOSECONDS);
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        return new ReadResult.Ended("the run was interrupted");
      }
      if (next != null) {
        return next;
      }
      if (left <= maxSilence) {
        return new ReadResult.TimedOut();
      }
      if (!hostAnswers.getAsBoolean()) {
        return new ReadResult.Ended(SILENT);
      }
    }
  }
}
