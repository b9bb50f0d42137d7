package dev.plumb.remote;

import dev.plumb.value.Content;
import dev.plumb.value.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.TreeMap;
import java.util.zip.CRC32;

/**
 * Shows whether two readings of a local file found the same content, faster than SHA-256. The inode
 * and its time of change, which only root can set, reveal each write(2) and each replacement. A
 * checksum reveals writes through a memory mapping, which may leave that time.
 */
public final class FileFingerprint extends MessageDigest {

  private final Path path;
  private final String before;
  private final CRC32 checksum = new CRC32();

  /** Must be created before the file is opened. */
  public FileFingerprint(Path path) {
    super("fingerprint");
    this.path = path;
    this.before = state(path);
  }

  /** Returns a new digest that gives the fingerprint of a file if it has not changed. */
  public static MessageDigest digestFor(Content.LocalFile file) {
    return file.fingerprint().equals(file.sha256())
        ? Sha256.digest(file.size())
        : new FileFingerprint(Path.of(file.path()));
  }

  /**
   * Returns a text that changes when a file is written, or replaced even by one with an old date;
   * empty if it cannot be read.
   */
  public static String state(Path path) {
    try {
      return new TreeMap<>(Files.readAttributes(path, "unix:dev,ino,size,ctime")).toString();
    } catch (IOException | UnsupportedOperationException _) {
      return "";
    }
  }

  @Override
  protected void engineUpdate(byte input) {
    checksum.update(input);
  }

  @Override
  protected void engineUpdate(byte[] input, int offset, int length) {
    checksum.update(input, offset, length);
  }

  @Override
  protected byte[] engineDigest() {
    return Sha256.digest()
        .digest((before + checksum.getValue() + state(path)).getBytes(StandardCharsets.UTF_8));
  }

  @Override
  protected void engineReset() {
    checksum.reset();
  }
}
