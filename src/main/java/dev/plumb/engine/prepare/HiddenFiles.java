package dev.plumb.engine.prepare;

import dev.plumb.engine.files.EncryptedSources;
import dev.plumb.module.PathUse;
import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import java.util.HashSet;
import java.util.Set;

/** The files of one host whose text must not appear in the diff of another task. Thread-safe. */
public final class HiddenFiles {

  private final EncryptedSources encrypted;
  private final Set<PathUse> written = new HashSet<>();
  private final Set<RemotePath> closed = new HashSet<>();

  HiddenFiles(EncryptedSources encrypted) {
    this.encrypted = encrypted;
  }

  /** Hides all that a call writes. */
  public synchronized void add(ModuleCall<?, ?> call) {
    for (PathUse use : call.footprint().paths()) {
      boolean writes =
          switch (use.access()) {
            case WRITES, EDITS, CREATES -> true;
            case AFFECTS -> !use.tree();
            case NEEDS, READS, DIRECTORY, LINK, REMOVES, ADJUSTS -> false;
          };
      if (writes) {
        written.add(use);
      }
    }
  }

  public synchronized void add(RemotePath file) {
    written.add(PathUse.of(PathUse.Access.WRITES, file));
  }

  public synchronized boolean contains(RemotePath file) {
    return written.stream().anyMatch(use -> use.mayChange(file));
  }

  /**
   * Notes whether a task keeps other users out of a directory. In a check, the host cannot show
   * that.
   */
  public synchronized void setClosed(RemotePath directory, boolean isClosed) {
    if (isClosed) {
      closed.add(directory);
    } else {
      closed.remove(directory);
    }
  }

  public synchronized boolean isInClosedDirectory(RemotePath file) {
    return closed.stream().anyMatch(each -> !each.equals(file) && each.contains(file.value()));
  }

  /** Returns whether a text is that of a source that git may keep encrypted. */
  public boolean isEncrypted(Bytes text) {
    return encrypted.contains(text);
  }
}
