package dev.plumb.builtin.disk;

import dev.plumb.value.RemotePath;
import java.util.Optional;

/**
 * The second field of fstab.
 *
 * @param word "none" or "swap", which swap areas have instead of a path
 */
record MountPoint(RemotePath path, Optional<String> word) {

  public static MountPoint of(String text) {
    return text.matches("none|swap")
        ? new MountPoint(RemotePath.of("/" + text), Optional.of(text))
        : new MountPoint(RemotePath.of(text), Optional.empty());
  }

  Optional<RemotePath> directory() {
    return word.isEmpty() ? Optional.of(path) : Optional.empty();
  }

  @Override
  public String toString() {
    return word.orElse(path.value());
  }
}
