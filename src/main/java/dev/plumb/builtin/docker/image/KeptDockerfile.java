package dev.plumb.builtin.docker.image;

import dev.plumb.change.Change;
import dev.plumb.change.FileText;
import dev.plumb.module.Presence;
import dev.plumb.remote.Command;
import dev.plumb.remote.StateFolder;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Optional;

/**
 * The Dockerfile of an image's last build, which the building host keeps for the next diff. A label
 * would give the secrets of an earlier stage to everybody who has the image.
 */
final class KeptDockerfile {

  private static final String FOLDER = StateFolder.find("/dockerfiles");
  private static final String READ =
      "# read the Dockerfile of\n" + FOLDER + "cat -- \"$d/$1\" 2>/dev/null || true";

  /** Without the copy, only a diff is less precise. */
  private static final String KEEP =
      "# keep the Dockerfile of\n"
          + FOLDER
          + "mkdir -p -- \"$d\" && umask 077 && cat >\"$d/.$$\" && mv -f -- \"$d/.$$\" \"$d/$1\" || rm -f -- \"$d/.$$\" || true";

  private KeptDockerfile() {}

  static boolean appliesTo(ImageSpec spec) {
    return spec.state() == Presence.PRESENT
        && spec.build().isPresent()
        && spec.hostDirectory().isEmpty();
  }

  private static String fileName(ImageSpec spec) {
    return spec.image().replace('/', '+');
  }

  private static Bytes declared(ImageSpec spec) {
    return spec.build().orElseThrow().dockerfileContent();
  }

  static Probe<Bytes> probe(ImageSpec spec) {
    Command read = Command.shell(READ, fileName(spec));
    return Probe.of(
        read,
        ended -> ended.succeeded() ? Reading.of(ended.stdout()) : Probe.unreadable(read, ended));
  }

  static Step keep(ImageSpec spec) {
    return new Step.Run(Command.shell(KEEP, fileName(spec)).withInput(declared(spec)));
  }

  /**
   * Returns the change of the digest, described by its lines and with them as its diff.
   *
   * @param built the text from which the present image was built, if a host has it
   */
  static Change withLines(Change ofDigest, ImageSpec spec, Optional<Bytes> built) {
    List<String> after = declared(spec).utf8().lines().toList();
    List<String> before = built.orElse(Bytes.EMPTY).utf8().lines().toList();
    int same = 0;
    while (same < Math.min(before.size(), after.size())
        && before.get(same).equals(after.get(same))) {
      same++;
    }
    return ofDigest
        .describedAs(
            ofDigest.property(),
            built.isPresent() ? before.size() + " lines" : "lines that no host has kept",
            after.size()
                + " lines"
                + (built.isPresent() ? ", changed from line " + (same + 1) : ""))
        .withFileText(
            new FileText(
                RemotePath.of("/Dockerfile"),
                Optional.of(new Content.Inline(built.orElse(Bytes.EMPTY))),
                new Content.Inline(declared(spec))));
  }
}
