package dev.plumb.value;

import java.util.Optional;

/**
 * The source of a module that can download: a file, or a URL in place of a path on the host.
 * Exactly one of them is present.
 */
public record FileOrUrl(Optional<FileSource> file, Optional<String> url) {

  public FileOrUrl {
    if (file.isPresent() == url.isPresent()) {
      throw new IllegalArgumentException("must be either a file or a URL");
    }
  }

  public static FileOrUrl ofFile(FileSource file) {
    return new FileOrUrl(Optional.of(file), Optional.empty());
  }

  public static FileOrUrl ofUrl(String url) {
    return new FileOrUrl(Optional.empty(), Optional.of(url));
  }
}
