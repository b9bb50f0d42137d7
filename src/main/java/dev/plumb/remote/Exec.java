package dev.plumb.remote;

import dev.plumb.value.Bytes;
import java.time.Duration;
import java.util.Optional;

/** How a command ended on the host. */
public sealed interface Exec {

  /** Returns whether it exited with status 0, whatever is known of its output. */
  default boolean exitedWithZero() {
    return switch (this) {
      case Exited exited -> exited.succeeded();
      case Unread unread -> unread.end().map(Exec::exitedWithZero).orElse(false);
      case Killed _, TimedOut _, Lost _ -> false;
    };
  }

  /** The command exited. A non-zero status is an answer, not an error. */
  record Exited(int status, Bytes stdout, Bytes stderr) implements Exec {
    public boolean succeeded() {
      return status == 0;
    }

    public String out() {
      return stdout.text();
    }

    public String err() {
      return stderr.utf8();
    }

    /** For tests and transcripts. */
    public static Exited of(int status, String stdout, String stderr) {
      return new Exited(status, Bytes.utf8(stdout), Bytes.utf8(stderr));
    }
  }

  /**
   * A signal ended the command.
   *
   * @param signal its number; a POSIX shell reports 128 + n, so a program that exits with such a
   *     status by itself is reported as killed, too
   */
  record Killed(int signal, Bytes stdout, Bytes stderr) implements Exec {}

  /** No end was seen within the limit. The command may still be running on the host. */
  record TimedOut(Duration timeout) implements Exec {}

  /**
   * The host is connected, but the output of the command is not known, or not all of it.
   *
   * @param end how it ended, with the last part of its output; empty if that is not known either
   * @param reason a sentence without a period
   */
  record Unread(Optional<Exec> end, String reason) implements Exec {}

  /** The connection was lost. What the command did before that is unknown. */
  record Lost(String reason) implements Exec {

    /** The reason if a fleet has lost the way to a host, which itself may be well. */
    public static final String RELAY = "the broker or the relaying worker was lost";
  }
}
