package dev.plumb.warm;

import dev.plumb.process.ProcessEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/**
 * Where the server of a working directory listens: a file whose path contains that of the directory
 * and whose text is the path of a socket, which must be short. The launcher reads the file.
 *
 * @param folder only for this user
 */
record WarmAddress(Path folder, Path file) {

  private static final FileAttribute<?> PRIVATE =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

  static WarmAddress of(ProcessEnvironment environment) {
    Path folder = folder(environment);
    String directory = environment.workingDirectory().toString();
    return new WarmAddress(folder, Path.of(folder + directory, "address"));
  }

  private static Path folder(ProcessEnvironment environment) {
    String runtime = environment.variables().getOrDefault("XDG_RUNTIME_DIR", "");
    return Path.of(
        runtime.isEmpty() ? environment.variables().getOrDefault("HOME", "") + "/.cache" : runtime,
        "plumb-warm");
  }

  /** Returns the addresses of all servers of this user. */
  static List<Path> all(ProcessEnvironment environment) throws IOException {
    try (Stream<Path> files = Files.walk(folder(environment))) {
      return files.filter(file -> file.endsWith("address") && Files.isRegularFile(file)).toList();
    } catch (NoSuchFileException _) {
      return List.of();
    }
  }

  Path newSocket() throws IOException {
    Files.createDirectories(file.resolveSibling(""), PRIVATE);
    return folder.resolve(ProcessHandle.current().pid() + ".socket");
  }

  /** Replaces the file of an earlier server. */
  void publish(Path socket) throws IOException {
    Path complete = Path.of(socket + ".new");
    Files.writeString(complete, socket.toString());
    Files.move(complete, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
  }

  /** Removes the file unless it is that of a later server. */
  void remove(Path socket) throws IOException {
    if (Files.exists(file) && Files.readString(file).equals(socket.toString())) {
      Files.deleteIfExists(file);
    }
    Files.deleteIfExists(socket);
  }
}
