package dev.plumb.transport.ssh;

import java.util.concurrent.ThreadLocalRandom;

/** The pauses between attempts to connect. */
final class RetryPauses {

  private RetryPauses() {}

  /** Waits as long as ssh does after a TCP connection could not be opened. */
  static void afterConnect() {
    sleep(1000);
  }

  /** Waits for a random time, so that simultaneous logins do not meet again. */
  static void afterLogin(int attempt) {
    sleep(ThreadLocalRandom.current().nextLong(50, 100L << attempt));
  }

  private static void sleep(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
