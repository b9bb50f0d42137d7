package dev.plumb.host.files;

import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;

/** A small file that is read whole, to change some of its lines. */
public sealed interface TextFile {

  /** The file does not exist, or not even its directory. */
  record Missing() implements TextFile {}

  /** What the file holds. */
  record Present(Bytes bytes) implements TextFile {}

  /** Reading a pipe or a device may never end. */
  String CAT =
      """
      # cat
      [ -f "$1" ] || [ ! -e "$1" ] || { echo "$1 is not a regular file" >&2; exit 1; }
      exec cat -- "$1"
      """;

  /** Reads the file; links are followed. Asked once, however many tasks edit the same file. */
  static Probe<TextFile> probe(RemotePath path) {
    return Probe.of(Command.shell(CAT, path.value()).inEnglish(), TextFile::parse);
  }

  private static Reading<TextFile> parse(Exec.Exited cat) {
    if (cat.succeeded()) {
      return Reading.of(new Present(cat.stdout()));
    }
    String told = cat.err().strip();
    return FileErrors.failedWith(cat, FileErrors.NO_ENTRY)
        ? Reading.of(new Missing())
        : Reading.unreadable("The file could not be read: " + told);
  }

  /** The bytes; none when the file is missing. */
  default Bytes content() {
    return this instanceof Present(Bytes bytes) ? bytes : Bytes.EMPTY;
  }

  /** The text; empty when the file is missing. */
  default String text() {
    return switch (this) {
      case Missing _ -> "";
      case Present(Bytes bytes) -> bytes.utf8();
    };
  }
}
