package dev.plumb.engine.files;

import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.ControlPaths;
import dev.plumb.value.FileTree;
import dev.plumb.value.Sha256;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The contents of a run's sources that git keeps encrypted. They are known by their digests, so
 * that a copy on a host counts too. Only a diff asks for them. Thread-safe.
 */
public final class EncryptedSources {

  private final ControlPaths paths;
  private final Map<Path, Content> unexamined = new HashMap<>();
  private final Set<Sha256> encrypted = new HashSet<>();

  EncryptedSources(ControlPaths paths) {
    this.paths = paths;
  }

  synchronized void add(Path file, Content content) {
    if (content.size() > 0) {
      unexamined.put(file, content);
    }
  }

  void addTree(Path directory, FileTree tree) {
    for (FileTree.Entry entry : tree.entries()) {
      if (entry instanceof FileTree.Entry.File file) {
        add(directory.resolve(file.path()), file.content());
      }
    }
  }

  public synchronized boolean contains(Bytes text) {
    if (!unexamined.isEmpty()) {
      Set<Path> files = unexamined.keySet();
      files.retainAll(paths.encryptedByGit(files));
      unexamined.values().forEach(content -> encrypted.add(content.sha256()));
      unexamined.clear();
    }
    return !encrypted.isEmpty() && encrypted.contains(text.sha256());
  }
}
