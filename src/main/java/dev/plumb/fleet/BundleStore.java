package dev.plumb.fleet;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.value.Sha256;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * The project files that a worker has, each version in a directory named by its digest, which only
 * the worker's user can read. Several workers may share them.
 */
record BundleStore(Bus bus, Path folder) {

  /** How long unused files are kept. */
  private static final Duration KEPT = Duration.ofDays(2);

  /**
   * Returns the directory with the files of a unit, which are fetched if they are missing.
   *
   * @throws BadInputException if the broker does not have them, for example because the run ended
   */
  Path open(SealedUnit unit, Instant now) {
    Path unpacked = folder.resolve(unit.unit().bundle().hex());
    try {
      if (!Files.isDirectory(unpacked)) {
        deleteUnused(now);
        unpack(fetch(unit), unpacked);
      }
      Files.setLastModifiedTime(unpacked, FileTime.from(now));
    } catch (IOException e) {
      throw new UncheckedIOException("The project's files cannot be unpacked", e);
    }
    return unpacked;
  }

  private byte[] fetch(SealedUnit unit) {
    ByteArrayOutputStream archive = new ByteArrayOutputStream();
    try {
      bus.ask(() -> {
        archive.reset();
        return bus.bundles().get(unit.unit().run(), archive);
      });
    } catch (Bus.RefusedRequestException e) {
      throw new BadInputException(
          "Unit refused", "The broker has no files of the run: " + e.getMessage() + ".");
    }
    return unit.key()
        .decrypt(archive.toByteArray(), "bundle")
        .filter(files -> Sha256.of(files).equals(unit.unit().bundle()))
        .orElseThrow(() ->
            new BadInputException(
                "Unit refused", "The broker has other files than the submitter sent."));
  }

  private void deleteUnused(Instant now) throws IOException {
    Files.createDirectories(folder);
    List<Path> all;
    try (Stream<Path> versions = Files.list(folder)) {
      all = versions.toList();
    }
    for (Path version : all) {
      try {
        if (Files.getLastModifiedTime(version).toInstant().isBefore(now.minus(KEPT))) {
          delete(version);
        }
      } catch (NoSuchFileException | UncheckedIOException _) {
        // Another worker has renamed it, or is deleting it too.
      }
    }
  }

  private static void delete(Path version) throws IOException {
    try (Stream<Path> files = Files.walk(version)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    }
  }

  /** Links come last, so that nothing is written through one. */
  static void extract(byte[] archive, Path into) throws IOException {
    Map<Path, String> links = new HashMap<>();
    try (TarArchiveInputStream tar =
        new TarArchiveInputStream(
            new GZIPInputStream(new ByteArrayInputStream(archive)), "UTF-8")) {
      for (TarArchiveEntry each = tar.getNextEntry(); each != null; each = tar.getNextEntry()) {
        Path path = each.resolveIn(into.normalize());
        Files.createDirectories(
            each.isDirectory() ? path : Objects.requireNonNull(path.getParent()));
        if (each.isSymbolicLink()) {
          links.put(path, each.getLinkName());
          continue;
        }
        if (!each.isDirectory()) {
          Files.copy(tar, path);
        }
        Files.setLastModifiedTime(path, each.getLastModifiedTime());
        Files.setAttribute(path, "unix:mode", each.getMode());
      }
    }
    for (Map.Entry<Path, String> link : links.entrySet()) {
      Files.createSymbolicLink(link.getKey(), Path.of(link.getValue()));
    }
  }

  private void unpack(byte[] archive, Path unpacked) throws IOException {
    Path partial = Files.createTempDirectory(folder, "partial-");
    extract(archive, partial);
    try {
      Files.move(partial, unpacked, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      // Another worker may have been faster.
      if (!Files.isDirectory(unpacked)) {
        throw e;
      }
      delete(partial);
    }
  }
}
