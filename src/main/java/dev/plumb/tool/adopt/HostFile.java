package dev.plumb.tool.adopt;

import dev.plumb.engine.event.RoundTrip;
import dev.plumb.engine.session.FileTextLoader;
import dev.plumb.engine.session.HostSession;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;

/**
 * The content of a file on the host.
 *
 * @param isPrivate whether others than its owner and group cannot read it
 */
record HostFile(Bytes bytes, boolean isPrivate) {

  private static final int MAX_BYTES = 8 << 20;

  /** It follows no link that another user has planted. */
  private static final ShellScript TEXT = ShellScript.of(FileTextLoader.class, "file-text.sh");

  static HostFile read(HostSession session, RunAs as, String path) {
    byte[] answer =
        ask(
            session,
            as,
            Probe.of(
                TEXT.command(Integer.toString(MAX_BYTES + 1), path),
                ended ->
                    ended.succeeded()
                        ? Reading.of(ended.stdout().toArray())
                        : Reading.<byte[]>unreadable(ended.err().strip())));
    int end = 0;
    while (end < answer.length && answer[end] != '\n') {
      end++;
    }
    if (end == 0 || end == answer.length) {
      throw new NotAdoptableException("It is no regular file on the host.");
    }
    if (answer.length - end - 1 > MAX_BYTES) {
      throw new NotAdoptableException(
          "It is larger than 8 MiB. Copy it into the project yourself.");
    }
    return new HostFile(Bytes.of(answer, end + 1, answer.length), answer[end - 1] == '0');
  }

  static <T> T ask(HostSession session, RunAs as, Probe<T> probe) {
    return switch (session.queryNow(RoundTrip.Cause.FILE_CONTENTS, as, probe)) {
      case Reading.Observed<T>(T state) -> state;
      case Reading.Unreadable<T>(String why) ->
          throw new NotAdoptableException("It cannot be read: " + why);
    };
  }
}
