package dev.plumb.engine.files;

import dev.plumb.remote.FileFingerprint;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.FileTree;
import dev.plumb.value.Sha256;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * Writes files as a reproducible tar archive: they belong to root and have no time. Long paths and
 * large sizes go into pax headers.
 */
public final class TarWriter {

  private static final int BLOCK_SIZE = 512;

  /** A file has changed since the run began. */
  public static final class FileChangedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    FileChangedException(String message) {
      super(message, null, false, false);
    }
  }

  private final TarArchiveOutputStream out;
  private final boolean exactModes;
  private final byte[] buffer = new byte[64 * 1024];

  private TarWriter(OutputStream to, boolean exactModes) {
    this.out = new TarArchiveOutputStream(to, BLOCK_SIZE, "UTF-8");
    this.exactModes = exactModes;
    out.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    out.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
    out.setAddPaxHeadersForNonAsciiNames(true);
  }

  /**
   * Writes the files in the order of the tree.
   *
   * @param exactModes whether files keep their modes; otherwise they have 0755 or 0644
   * @throws IOException when they cannot be written
   * @throws FileChangedException when a file cannot be read or has changed
   */
  public static void write(FileTree files, boolean exactModes, OutputStream out)
      throws IOException {
    OutputStream buffered = new BufferedOutputStream(out, 64 * 1024);
    TarWriter tar = new TarWriter(buffered, exactModes);
    for (FileTree.Entry entry : files.entries()) {
      tar.write(entry);
    }
    tar.out.finish();
    buffered.flush();
  }

  private void write(FileTree.Entry entry) throws IOException {
    switch (entry) {
      case FileTree.Entry.Folder(String path) ->
          begin(path + "/", TarConstants.LF_DIR, 0755, 0, "");
      case FileTree.Entry.Link(String path, String target) ->
          begin(path, TarConstants.LF_SYMLINK, 0777, 0, target);
      case FileTree.Entry.File entryFile -> {
        Content content = entryFile.content();
        int mode = exactModes ? entryFile.mode().bits() : entryFile.executable() ? 0755 : 0644;
        begin(entryFile.path(), TarConstants.LF_NORMAL, mode, content.size(), "");
        switch (content) {
          case Content.Inline(Bytes bytes) -> out.write(bytes.toArray());
          case Content.LocalFile file -> copy(file);
        }
      }
    }
    out.closeArchiveEntry();
  }

  private void begin(String path, byte type, int mode, long size, String target)
      throws IOException {
    TarArchiveEntry entry = new TarArchiveEntry(path, type);
    entry.setMode(mode);
    entry.setSize(size);
    entry.setLinkName(target);
    entry.setModTime(0);
    out.putArchiveEntry(entry);
  }

  private void copy(Content.LocalFile file) throws IOException {
    MessageDigest digest = FileFingerprint.digestFor(file);
    try (InputStream in = open(file)) {
      long left = file.size();
      while (left > 0) {
        int n = read(in, file, (int) Math.min(left, buffer.length));
        digest.update(buffer, 0, n);
        out.write(buffer, 0, n);
        left -= n;
      }
    }
    if (!Sha256.of(digest).equals(file.fingerprint())) {
      throw new FileChangedException(file.path() + " changed while it was sent");
    }
  }

  private static InputStream open(Content.LocalFile file) {
    try {
      return Files.newInputStream(Path.of(file.path()));
    } catch (IOException e) {
      throw new FileChangedException(file.path() + " could not be read: " + e.getMessage());
    }
  }

  private int read(InputStream in, Content.LocalFile file, int most) {
    try {
      int n = in.read(buffer, 0, most);
      if (n > 0) {
        return n;
      }
    } catch (IOException e) {
      throw new FileChangedException(file.path() + " could not be read: " + e.getMessage());
    }
    throw new FileChangedException(file.path() + " became shorter while it was sent");
  }
}
