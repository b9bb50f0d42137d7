package dev.plumb.tool.adopt;

import dev.plumb.engine.event.RoundTrip;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.session.HostText;
import dev.plumb.remote.RunAs;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;

/** Reads the files of the host that is adopted from. */
final class HostFile {

  private static final int MAX_BYTES = 8 << 20;

  private HostFile() {}

  /**
   * @param isNamed whether the user has asked for this very file
   */
  static HostText read(CheckedHost host, RunAs as, String path, boolean isNamed) {
    HostSession session = host.host().session();
    byte[] answer =
        ask(
            session,
            as,
            Probe.of(
                HostText.question(path, MAX_BYTES + 1),
                ended ->
                    ended.succeeded()
                        ? Reading.of(ended.stdout().toArray())
                        : Reading.<byte[]>unreadable(ended.err().strip())));
    String playbook = host.run().plays().getFirst().target().play().place().source().name();
    HostText text =
        HostText.parse(answer, session, playbook)
            .orElseThrow(() -> new NotAdoptableException("It is no regular file on the host."));
    if (text.bytes().size() > MAX_BYTES) {
      throw new NotAdoptableException(
          "It is larger than 8 MiB. Copy it into the project yourself.");
    }
    if (text.isPrivate() && !isNamed) {
      throw new NotAdoptableException(
          "Other users cannot read %s, so it may have secrets. To adopt it, name its whole path."
              .formatted(path));
    }
    return text;
  }

  static <T> T ask(HostSession session, RunAs as, Probe<T> probe) {
    return switch (session.queryNow(RoundTrip.Cause.FILE_CONTENTS, as, probe)) {
      case Reading.Observed<T>(T state) -> state;
      case Reading.Unreadable<T>(String why) ->
          throw new NotAdoptableException("It cannot be read: " + why);
    };
  }
}
