package dev.plumb.process;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Ciphertext;
import dev.plumb.diagnostic.InputFile;
import dev.plumb.report.OutputFile;
import dev.plumb.transport.ControlMachine;
import dev.plumb.value.Bytes;
import dev.plumb.value.FileTrust;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Files with secrets. */
public final class PrivateFiles {

  private static final Set<PosixFilePermission> PRIVATE =
      PosixFilePermissions.fromString("rw-------");

  private PrivateFiles() {}

  /** Returns why a file is not safe: users other than the one who runs plumb can write it. */
  public static Optional<String> doubt(Path file, ProcessEnvironment environment) {
    try {
      return FileTrust.doubt(
          file,
          List.of(
              ControlMachine.local().user(),
              environment.variables().getOrDefault("SUDO_USER", "root")));
    } catch (IOException e) {
      return Optional.of(file + " cannot be examined: " + e.getMessage() + ".");
    }
  }

  /** Reads a file that messages call by the name the user gave. */
  public static String read(Path file, String name) {
    try {
      return InputFile.text(file);
    } catch (IOException e) {
      throw notRead(file, name, e);
    }
  }

  /** Reads a file that is, or is to become, a vault file. */
  public static byte[] readBytes(Path file, String name) {
    try {
      return InputFile.bytes(file, Ciphertext.MAX_VAULT_CONTENT);
    } catch (IOException e) {
      throw notRead(file, name, e);
    }
  }

  private static BadInputException notRead(Path file, String name, IOException e) {
    return new BadInputException(
        Files.exists(file) ? "File not readable" : "File not found",
        "The file \"" + name + "\" " + InputFile.problem(file, e));
  }

  /** Replaces a file. Encrypted text keeps the file mode, other text is for the owner only. */
  public static void write(Path file, String text) {
    write(file, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Replaces a file with bytes. */
  public static void write(Path file, byte[] content) {
    try {
      if (!Ciphertext.isVault(content) && Files.isRegularFile(file)) {
        Files.setPosixFilePermissions(file, PRIVATE);
      }
      OutputFile.write(file, true, out -> out.write(content));
    } catch (IOException e) {
      throw notDone("File not written", file, "written", e);
    }
  }

  /**
   * Opens a copy of the text in the user's editor.
   *
   * @param file whose name the copy gets
   * @return the edited text, or nothing if it is unchanged
   */
  public static Optional<Bytes> edit(Bytes text, Path file, Map<String, String> variables) {
    String editor = variables.getOrDefault("VISUAL", variables.getOrDefault("EDITOR", "vi"));
    List<String> command = new ArrayList<>(List.of(editor.split(" ")));
    try {
      // A separate directory, because editors put backup copies beside the file.
      Path directory = Files.createTempDirectory("plumb-vault");
      try {
        Path copy = directory.resolve(String.valueOf(file.getFileName()));
        write(copy, text.toArray());
        command.add(copy.toString());
        int status = new ProcessBuilder(command).inheritIO().start().waitFor();
        if (status != 0) {
          throw new BadInputException(
              "Editor failed",
              "The editor \"%s\" ended with status %d. The file is unchanged."
                  .formatted(command.getFirst(), status));
        }
        Bytes edited = Bytes.of(Files.readAllBytes(copy));
        return edited.equals(text) ? Optional.empty() : Optional.of(edited);
      } finally {
        delete(directory);
      }
    } catch (IOException e) {
      throw notDone("File not edited", file, "edited", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Deletes a directory with everything in it. */
  public static void delete(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    }
  }

  private static BadInputException notDone(String summary, Path file, String verb, IOException e) {
    return new BadInputException(
        summary, "The file \"%s\" cannot be %s: %s.".formatted(file, verb, e.getMessage()));
  }
}
