package dev.plumb.process.warm;

import dev.plumb.process.ProcessEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where the server of a working directory listens: a file whose path contains that of the directory
 * and whose text is the stem of the server's named pipes. The launcher reads the file.
 *
 * @param folder only for this user
 */
record WarmAddress(Path folder, Path file) {

  private static final String LAST_COMMAND = ".last-command";

  private static final FileAttribute<?> PRIVATE =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

  /** A server whose process exists. */
  record RunningServer(long processId, WarmSetting setting) {}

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

  boolean exists() {
    return Files.exists(file);
  }

  /** Returns the server that has announced itself, unless it was killed. */
  Optional<RunningServer> server() {
    try {
      String stem = Files.readString(file);
      long processId = Long.parseLong(stem.substring(stem.lastIndexOf('/') + 1));
      return ProcessHandle.of(processId)
          .flatMap(process -> process.info().arguments())
          .map(List::of)
          .filter(words -> Collections.indexOfSubList(words, List.of("warm", "serve")) >= 0)
          .flatMap(words -> WarmSetting.parse(words.getLast()))
          .map(setting -> new RunningServer(processId, setting));
    } catch (IOException | NumberFormatException _) {
      return Optional.empty();
    }
  }

  /**
   * Returns whether this user can create the address. Under sudo or su, the variables may still
   * name the directories of another user, who could not use what root creates there.
   */
  boolean isUsable() {
    for (Path each = file.getParent(); each != null; each = each.getParent()) {
      if (Files.exists(each)) {
        try {
          return Files.isDirectory(each)
              && Files.isWritable(each)
              && Files.getOwner(each).getName().equals(System.getProperty("user.name"));
        } catch (IOException _) {
          break;
        }
      }
    }
    return false;
  }

  /** Returns whether the working directory has or had a server. */
  boolean wasUsed() {
    return exists() || Files.exists(file.resolveSibling(LAST_COMMAND));
  }

  void noteCommand(String line) {
    try {
      if (isUsable()) {
        Files.createDirectories(file.resolveSibling(""), PRIVATE);
        Files.writeString(file.resolveSibling(LAST_COMMAND), line);
      }
    } catch (IOException _) {
      // The command does not depend on it.
    }
  }

  Optional<String> lastCommand() {
    try {
      return Optional.of(Files.readString(file.resolveSibling(LAST_COMMAND)));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** Returns the pipe on which launchers write their process ids, each as a line. */
  static Path calls(Path stem) {
    return Path.of(stem + ".calls");
  }

  /** Returns the pipe that the server only keeps open: its end tells launchers of the server's. */
  static Path alive(Path stem) {
    return Path.of(stem + ".alive");
  }

  /** Creates the pipes of this process, and returns their stem. */
  Path createPipes() throws IOException {
    Files.createDirectories(file.resolveSibling(""), PRIVATE);
    Path stem = ownStem();
    removePipes(stem);
    Process mkfifo =
        new ProcessBuilder("mkfifo", "-m", "600", calls(stem).toString(), alive(stem).toString())
            .redirectErrorStream(true)
            .start();
    String problem = new String(mkfifo.getInputStream().readAllBytes(), WarmRequest.ENCODING);
    if (mkfifo.onExit().join().exitValue() != 0) {
      throw new IOException(problem.strip());
    }
    return stem;
  }

  private Path ownStem() {
    return folder.resolve(Long.toString(ProcessHandle.current().pid()));
  }

  /** Removes what leads to this process. */
  void withdraw() throws IOException {
    remove(ownStem());
  }

  /** Replaces the file of an earlier server. */
  void publish(Path stem) throws IOException {
    Path complete = Path.of(stem + ".new");
    Files.writeString(complete, stem.toString());
    Files.move(complete, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
  }

  /** Removes the pipes, and the file unless a later server has replaced it. */
  void remove(Path stem) throws IOException {
    if (Files.exists(file) && Files.readString(file).equals(stem.toString())) {
      Files.deleteIfExists(file);
    }
    removePipes(stem);
  }

  private static void removePipes(Path stem) throws IOException {
    Files.deleteIfExists(calls(stem));
    Files.deleteIfExists(alive(stem));
  }
}
