package dev.plumb.builtin.archive;

import dev.plumb.host.files.FileAttributes;
import dev.plumb.value.FileMode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * The entry {@code ./} with which an archive of {@code tar -c .} begins.
 *
 * @param owner a name, or else a number
 */
record ArchiveTop(FileMode mode, String owner) {

  /** Reads a line of {@code tar -tv}. */
  static Optional<ArchiveTop> ofListing(String line) {
    if (!line.matches("d[-rwxsStT]{9} +[^/ ]+/.*")) {
      return Optional.empty();
    }
    int bits = 0;
    for (int i = 0; i < 9; i++) {
      char letter = line.charAt(i + 1);
      bits |= "-ST".indexOf(letter) < 0 ? 0400 >> i : 0;
      bits |= "sStT".indexOf(letter) < 0 ? 0 : 04000 >> (i / 3);
    }
    return Optional.of(
        new ArchiveTop(new FileMode(bits), line.substring(10, line.indexOf('/')).strip()));
  }

  /** Searches the first blocks of an archive. */
  static Optional<ArchiveTop> find(byte[] blocks) {
    try (TarArchiveInputStream tar =
        new TarArchiveInputStream(new ByteArrayInputStream(blocks), "UTF-8")) {
      for (TarArchiveEntry each = tar.getNextEntry(); each != null; each = tar.getNextEntry()) {
        if (each.getName().equals("./")) {
          String name = each.getUserName();
          return Optional.of(
              new ArchiveTop(
                  new FileMode(each.getMode() & 07777),
                  name.isEmpty() ? String.valueOf(each.getLongUserId()) : name));
        }
      }
    } catch (IOException _) {
      // The blocks end within an entry, or are of another format.
    }
    return Optional.empty();
  }

  boolean hasOwnerOf(FileAttributes directory) {
    return owner.equals(directory.ownerName()) || owner.equals(String.valueOf(directory.uid()));
  }
}
