package dev.plumb.warm;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;

/**
 * What a process inherits beyond its variables and descriptors, and cannot take over from another
 * one. The client uses this class, so it needs few others.
 */
final class ProcessContext {

  private static final List<String> STATUS =
      List.of("Umask", "Uid", "Gid", "Groups", "CapEff", "NoNewPrivs", "Seccomp");

  /** The index of the nice value among the fields behind the name in /proc/PID/stat. */
  private static final int NICE = 16;

  private ProcessContext() {}

  /** Returns a text that is equal for two processes if a run does the same in both. */
  static String describe() throws IOException {
    StringBuilder text = new StringBuilder();
    // Not only by name: another directory may have that by now.
    text.append(Path.of("").toAbsolutePath()).append(identity(".")).append(identity("/"));
    text.append(System.getProperty("java.home"));
    for (String jar : System.getProperty("java.class.path").split(File.pathSeparator)) {
      text.append(jar).append(new File(jar).lastModified());
    }
    if (!Files.exists(Path.of("/proc/self/status"))) {
      Process shell = new ProcessBuilder("/bin/sh", "-c", "umask; id; ulimit -a").start();
      return text + new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
    for (String line : proc("status").split("\n")) {
      if (STATUS.contains(line.substring(0, Math.max(0, line.indexOf(':'))))) {
        text.append(line);
      }
    }
    String stat = proc("stat");
    text.append(stat.substring(stat.lastIndexOf(')') + 2).split(" ")[NICE]).append(proc("limits"));
    for (String namespace : List.of("mnt", "net", "pid", "user", "uts")) {
      Path link = Path.of("/proc/self/ns", namespace);
      text.append(Files.isSymbolicLink(link) ? Files.readSymbolicLink(link) : "");
    }
    return text.toString();
  }

  private static String identity(String directory) throws IOException {
    return String.valueOf(
        Files.readAttributes(Path.of(directory), BasicFileAttributes.class).fileKey());
  }

  private static String proc(String name) throws IOException {
    return Files.readString(Path.of("/proc/self", name), StandardCharsets.ISO_8859_1);
  }
}
