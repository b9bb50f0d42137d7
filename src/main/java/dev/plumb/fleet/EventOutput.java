package dev.plumb.fleet;

import dev.plumb.fleet.files.ProjectFiles;
import dev.plumb.fleet.key.RunKey;
import io.nats.client.impl.Headers;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Sends what is written to it to the submission, encrypted, in order and several times a second.
 * Messages end anywhere, so an event may have any size. Any thread may write, whole lines at a
 * time.
 */
final class EventOutput extends OutputStream {

  private static final int MAX_MESSAGE = 512 * 1024;

  private final Bus bus;
  private final String subject;
  private final RunKey key;
  private final ProjectFiles files;
  private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
  private final Thread sender;
  private int sent;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile boolean complete;
  private volatile Optional<String> refusal = Optional.empty();

  /**
   * @param files whose paths the submission has below its own directory
   */
  EventOutput(Bus bus, String subject, RunKey key, ProjectFiles files) {
    this.files = files;
    this.bus = bus;
    this.subject = subject;
    this.key = key;
    this.sender = Thread.ofPlatform().daemon().name("events").start(this::keepSending);
  }

  @Override
  public void write(int b) {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int from, int length) {
    String lines = new String(bytes, from, length, StandardCharsets.UTF_8);
    pending.writeBytes(files.withoutFolder(lines).getBytes(StandardCharsets.UTF_8));
  }

  private void keepSending() {
    boolean last;
    do {
      byte[] next;
      synchronized (this) {
        last = closed.getCount() == 0;
        next = pending.toByteArray();
        pending.reset();
      }
      try {
        if (bus.isLost()) {
          // These results are not those of the tasks, but of the lost connection.
          return;
        }
        int size = bus.pieceSize(MAX_MESSAGE);
        for (int from = 0; from < next.length; from += size) {
          byte[] part = Arrays.copyOfRange(next, from, Math.min(next.length, from + size));
          String name = subject + "." + sent++;
          bus.publish(subject, new Headers(), key.encrypt(part, name), name);
        }
        boolean _ = closed.await(next.length > MAX_MESSAGE ? 0 : 50, TimeUnit.MILLISECONDS);
      } catch (Bus.RefusedRequestException e) {
        refusal = Optional.of(e.explain("the results of the tasks, which have run"));
        return;
      } catch (BrokerLostException | InterruptedException _) {
        // The unit is repeated by a worker that has a connection.
        return;
      }
    } while (!last);
    complete = true;
  }

  /** Returns whether the submission has everything; known after the close. */
  boolean isComplete() {
    return complete;
  }

  /** Returns why the broker refused a part; known after the close. */
  Optional<String> refusal() {
    return refusal;
  }

  /** Waits until everything is sent, or the broker is lost. */
  @Override
  public void close() {
    closed.countDown();
    try {
      sender.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
