package dev.plumb.cli;

import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.Prompter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A directory of a user's files, and plumb running in it within the process of the test. */
final class Project {

  private final Path folder;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  /** The environment variables of plumb. */
  final Map<String, String> variables = new HashMap<>();

  /** What the user types at prompts. */
  final Deque<String> typed = new ArrayDeque<>();

  /** What happens while plumb waits at a prompt. */
  Runnable atPrompt = () -> {};

  boolean hasTerminal = true;

  /** A command that starts plumb as a separate process. Empty: plumb runs within the test. */
  final List<String> launcher = new ArrayList<>();

  Project(Path folder) {
    this.folder = folder;
  }

  Path file(String name) {
    return folder.resolve(name);
  }

  String path(String name) {
    return file(name).toString();
  }

  String write(String name, String text) {
    return write(name, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the path of the file. */
  String write(String name, byte[] content) {
    try {
      Files.createDirectories(file(name).resolveSibling(""));
      return Files.write(file(name), content).toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String program(String name, byte[] content) throws IOException {
    Path file = Path.of(write(name, content));
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"))
        .toString();
  }

  /** Runs a command and returns its exit status. */
  int plumb(String... words) {
    out.reset();
    if (!launcher.isEmpty()) {
      return launch(words);
    }
    return new Cli(
            ProcessEnvironment.of(
                out,
                out,
                ProcessEnvironment.Terminals.NONE,
                variables,
                folder,
                Optional.empty(),
                !hasTerminal
                    ? Prompter.NONE
                    : (_, _) -> {
                      atPrompt.run();
                      return Optional.ofNullable(typed.poll());
                    }))
        .run(words);
  }

  private int launch(String... words) {
    ProcessBuilder builder =
        new ProcessBuilder(new ArrayList<>(launcher))
            .directory(folder.toFile())
            .redirectErrorStream(true);
    builder.command().addAll(List.of(words));
    builder.environment().putAll(variables);
    try {
      Process process = builder.start();
      process.getOutputStream().close();
      process.getInputStream().transferTo(out);
      return process.onExit().join().exitValue();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs check or apply with tasks on the control machine. */
  int run(String command, String tasks, String... options) {
    String site =
        write("site.yml", "- hosts: all\n  gather_facts: false\n  tasks:\n" + tasks.indent(4));
    List<String> words = new ArrayList<>(List.of(command, site, "-c", "local"));
    // Tests of other checkouts may change this machine as well.
    words.addAll(List.of("--lock-timeout", "600"));
    words.addAll(List.of(options));
    if (!words.contains("-i")) {
      words.addAll(List.of("-i", "localhost,"));
    }
    return plumb(words.toArray(String[]::new));
  }

  byte[] printed() {
    return out.toByteArray();
  }

  /** Returns the output of the last command, with relative paths. */
  String output() {
    return out.toString(StandardCharsets.UTF_8).replace(folder + "/", "");
  }
}
