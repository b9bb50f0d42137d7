package dev.plumb.yaml;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Ciphertext;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.InputFile;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.diagnostic.TextDecoder;
import dev.plumb.value.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the text of a playbook, a variables file or an inventory, and decrypts it. */
public final class SourceFile {

  private SourceFile() {}

  /**
   * Reads a file; empty after a reported problem. The text of an encrypted file is hidden.
   *
   * @param name the name of the file in messages
   * @param asked where the file is referenced, or {@link Place#NONE}
   */
  public static Optional<SourceText> read(
      Path file, String name, Place asked, Diagnostics problems, Decryption decryption) {
    Place whole = new Place(new SourceText(name, ""), 0, 0, 0);
    try {
      String text = InputFile.text(file);
      if (Ciphertext.isVault(text)) {
        SourceText header = new SourceText(name, text.lines().findFirst().orElse(""));
        Optional<String> content = decryption.decrypt(text, Place.of(header, 1, 1), problems);
        return content.isEmpty()
            ? Optional.empty()
            : Optional.of(
                SourceText.hidden(name, TextDecoder.decode(Bytes.utf8(content.get()).toArray())));
      }
      Optional<String> encrypted = Ciphertext.ofOtherProgram(text);
      if (encrypted.isEmpty()) {
        return Optional.of(new SourceText(name, text));
      }
      problems.addError("Encrypted file", whole, "The file \"" + name + "\" " + encrypted.get());
    } catch (BadInputException e) {
      problems.addAll(e.diagnostics());
    } catch (TextDecoder.NotTextException e) {
      problems.addError("Invalid text", whole, "The file \"" + name + "\" " + e.getMessage());
    } catch (IOException _) {
      problems.add(notRead(file, name, asked));
    }
    return Optional.empty();
  }

  private static Diagnostic notRead(Path file, String name, Place asked) {
    if (Files.isDirectory(file)) {
      return Diagnostic.error("Not a file", asked, "\"" + name + "\" is a directory, not a file.");
    }
    return Files.exists(file)
        ? Diagnostic.error(
            "File not readable",
            asked,
            "The file \"" + name + "\" cannot be read. Check its permissions.")
        : Diagnostic.error(
            ProblemKind.FILE_NOT_FOUND.summary(), asked, "There is no file \"" + name + "\".");
  }
}
