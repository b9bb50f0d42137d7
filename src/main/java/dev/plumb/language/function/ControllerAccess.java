package dev.plumb.language.function;

import dev.plumb.value.Bytes;
import dev.plumb.value.ControlPaths;
import dev.plumb.value.Redaction;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Gives expressions access to the control machine. Thread-safe. */
public interface ControllerAccess {

  /** Returns an environment variable. */
  Optional<String> env(String name);

  /**
   * Returns the text of a file.
   *
   * @param folder the base of a relative path
   * @throws IllegalArgumentException with a full sentence that describes the problem
   */
  String file(String path, String folder);

  /** Returns the absolute path of the first existing file, if any. */
  default Optional<String> find(String path, List<String> folders) {
    return Optional.empty();
  }

  /**
   * Returns the absolute paths of the files whose names match a glob pattern, sorted. As in
   * Ansible, only the first existing directory counts, and a wildcard matches no leading dot.
   *
   * @throws IllegalArgumentException with a full sentence that describes the problem
   */
  default List<String> matching(String pattern, List<String> folders) {
    throw new IllegalArgumentException("Files are not available here.");
  }

  /** Returns the absolute path without symbolic links; the file need not exist. */
  default String realPath(String path, String folder) {
    throw new IllegalArgumentException("Files are not available here.");
  }

  /**
   * Returns the text of the first existing file.
   *
   * @param folders the bases of a relative path, in order; the last one is named in errors
   * @throws IllegalArgumentException with a full sentence that describes the problem
   */
  default String file(String path, List<String> folders) {
    return file(path, folders.getLast());
  }

  /**
   * Returns the password in a file; if the file is missing, creates one in a file that only its
   * owner can read.
   *
   * @param varying the source of a password that is not stored
   * @throws IllegalArgumentException with a full sentence that describes the problem
   */
  String password(String path, String folder, int length, VaryingValues varying);

  /**
   * Returns what a shell command prints.
   *
   * @param folder its working directory
   * @throws IllegalArgumentException with a full sentence that describes the problem
   */
  default String output(String command, String folder) {
    throw new IllegalArgumentException("Commands are not available here.");
  }

  /**
   * Returns the secret line in a file after a change; a missing file is empty. A changed line is
   * stored where only its owner can read it.
   *
   * @throws IllegalArgumentException with a full sentence that describes the problem
   */
  default String updateSecret(String path, String folder, UnaryOperator<String> change) {
    throw new IllegalArgumentException("Passwords are not available here.");
  }

  /** Returns the names in a directory. */
  default List<String> names(String directory) {
    throw new IllegalArgumentException("Files are not available here.");
  }

  /**
   * What a path names.
   *
   * @param unix the attributes of the JDK's view {@code unix}
   * @param link the target of a symbolic link
   */
  record PathStatus(
      PosixFileAttributes attributes, Map<String, Object> unix, Optional<String> link) {
    /** Returns {@code dev}, {@code uid}, {@code gid} or {@code mode}. */
    public long number(String name) {
      return ((Number) Objects.requireNonNull(unix.get(name), name)).longValue();
    }

    public boolean isSame(PathStatus other) {
      return Objects.equals(attributes.fileKey(), other.attributes.fileKey());
    }
  }

  /**
   * Returns what a path names, if anything.
   *
   * @param follow whether a symbolic link is followed
   * @throws IllegalArgumentException with a full sentence that describes the problem
   */
  default Optional<PathStatus> status(String path, boolean follow) {
    throw new IllegalArgumentException("Files are not available here.");
  }

  /** Returns the content of a file, neither decoded nor decrypted. */
  default Bytes bytes(String path) {
    throw new IllegalArgumentException("Files are not available here.");
  }

  /**
   * A request for the content of a URL.
   *
   * @param proxy whether a proxy that the environment names is used
   * @param redirects whether redirects are followed
   */
  record UrlRequest(
      String url,
      Map<String, String> headers,
      Duration timeout,
      boolean proxy,
      boolean redirects) {}

  /**
   * Returns the content of a URL.
   *
   * @throws IllegalArgumentException with a full sentence that describes the problem
   */
  default String download(UrlRequest request) {
    throw new IllegalArgumentException("URLs are not available here.");
  }

  /** Returns an access that passes each file to a check before it reads it. */
  default ControllerAccess checkingFiles(Consumer<Path> check) {
    return this;
  }

  /**
   * Returns an access through which templates and what they include have other texts.
   *
   * @param drafts gets the path and the text of each such file, and returns the text to use
   */
  default ControllerAccess drafting(BinaryOperator<String> drafts) {
    return this;
  }

  /** Returns the text to use in place of the stored text of a template. */
  default String drafted(String path, String text) {
    return text;
  }

  default Instant now() {
    throw new IllegalArgumentException("The time is not available here.");
  }

  default String hostName() {
    throw new IllegalArgumentException("The name of the control machine is not available here.");
  }

  default ControlPaths paths() {
    return ControlPaths.LOCAL;
  }

  /** Returns the known secrets. What a function makes of one is added to them. */
  default Redaction redaction() {
    return new Redaction();
  }

  /** Denies access, for templates that may depend only on variables. */
  ControllerAccess NONE =
      new ControllerAccess() {
        @Override
        public Optional<String> env(String name) {
          return Optional.empty();
        }

        @Override
        public String file(String path, String folder) {
          throw new IllegalArgumentException("Files are not available here.");
        }

        @Override
        public String password(String path, String folder, int length, VaryingValues varying) {
          throw new IllegalArgumentException("Passwords are not available here.");
        }
      };
}
