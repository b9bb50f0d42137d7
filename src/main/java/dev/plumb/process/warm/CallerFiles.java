package dev.plumb.process.warm;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds out whether a command needs descriptors or the terminal of its caller. */
final class CallerFiles {

  /** Names that mean another file in each process. */
  private static final Pattern OWN =
      Pattern.compile("/dev/(std(in|out|err)|tty|fd/.*)|/proc/(thread-)?self/.*");

  private static final Pattern SEPARATORS = Pattern.compile("[\\s=@,:\"'\\[\\]{}]+");
  private static final int MAX_LINKS = 40;

  private CallerFiles() {}

  /** Returns why options, variables or settings need them: such a file, or a password program. */
  static Optional<String> need(WarmRequest request, Path directory) throws IOException {
    List<String> texts = new ArrayList<>(request.command());
    request
        .variables()
        .forEach((name, value) -> {
          if (name.startsWith("PLUMB_") || name.startsWith("ANSIBLE_")) {
            texts.add(name + "=" + value);
          }
        });
    for (String name : List.of("plumb.yml", "plumb.yaml", "ansible.cfg")) {
      if (Files.isRegularFile(directory.resolve(name))) {
        texts.add(Files.readString(directory.resolve(name), StandardCharsets.ISO_8859_1));
      }
    }
    String[] words = SEPARATORS.split(String.join(" ", texts));
    int option = -3;
    for (int i = 0; i < words.length; i++) {
      try {
        Path file = directory.resolve(words[i]);
        if (leadsToOwnFile(file)
            || (words[i].equals("-") && i > 0 && words[i - 1].contains("pass"))) {
          return Optional.of("an option or setting names a file of the caller, such as /dev/stdin");
        }
        // A label may follow the option first.
        if (i - option <= 2 && Files.isRegularFile(file) && Files.isExecutable(file)) {
          return Optional.of("a program prints a password");
        }
      } catch (InvalidPathException _) {
        // The word is no file name.
      }
      String word = words[i].toLowerCase(Locale.ROOT);
      // The errors of a password program reach the caller only through a terminal.
      if (word.contains("vault") || (word.contains("pass") && !request.terminals().err())) {
        option = i;
      }
    }
    return Optional.empty();
  }

  private static boolean leadsToOwnFile(Path named) throws IOException {
    Path file = named;
    for (int i = 0; i < MAX_LINKS && !OWN.matcher(file.normalize().toString()).matches(); i++) {
      if (!Files.isSymbolicLink(file)) {
        return false;
      }
      file = file.resolveSibling(Files.readSymbolicLink(file));
    }
    return true;
  }
}
