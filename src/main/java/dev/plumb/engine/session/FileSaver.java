package dev.plumb.engine.session;

import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.value.Bytes;
import dev.plumb.value.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** Writes the output of a host to a file of the control machine: completely or not at all. */
final class FileSaver {

  private FileSaver() {}

  /**
   * Runs a step.
   *
   * @param output the output of its command
   * @param end waits for the end of the command
   * @return how the command ended, or why the file was not written
   */
  static Exec save(Step.Save step, InputStream output, Supplier<Exec> end) {
    Path file = Path.of(step.file());
    Path part = file.resolveSibling(".plumb-" + UUID.randomUUID());
    try {
      Files.createDirectories(file.resolveSibling("."));
      try {
        Sha256 digest = write(output, part, file);
        Exec ended = end.get();
        if (!ended.exitedWithZero()) {
          return ended;
        }
        Optional<Sha256> expected = step.expected();
        if (expected.isPresent() && !expected.get().equals(digest)) {
          return failed("The file on the host changed while it was copied.");
        }
        Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        return ended;
      } finally {
        Files.deleteIfExists(part);
      }
    } catch (IOException e) {
      return failed(file + " cannot be written on the control machine: " + e);
    }
  }

  private static Sha256 write(InputStream output, Path part, Path file) throws IOException {
    MessageDigest digest = Sha256.digest();
    try (OutputStream out = Files.newOutputStream(part, StandardOpenOption.CREATE_NEW)) {
      // Before the content, which may be private.
      keepMode(file, part);
      new DigestInputStream(output, digest).transferTo(out);
    }
    return Sha256.of(digest);
  }

  private static void keepMode(Path file, Path part) throws IOException {
    if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      Files.setPosixFilePermissions(part, Files.getPosixFilePermissions(file));
    }
  }

  private static Exec failed(String why) {
    return new Exec.Exited(1, Bytes.EMPTY, Bytes.utf8(why));
  }
}
