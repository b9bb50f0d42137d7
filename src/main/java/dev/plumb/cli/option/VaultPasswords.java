package dev.plumb.cli.option;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.InputFile;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.inventory.LocalProgram;
import dev.plumb.value.Bytes;
import dev.plumb.value.Secret;
import dev.plumb.vault.VaultPassword;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.ParseResult;

/** Reads the vault passwords that the options name: from files, programs or the terminal. */
public final class VaultPasswords {

  private static final String CLIENT = "-client";
  private static final String PROMPT = "prompt";

  /** A program may ask the user. */
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private VaultPasswords() {}

  public static List<VaultPassword> read(ParseResult given, ProcessEnvironment environment) {
    List<VaultPassword> passwords = new ArrayList<>();
    for (String source : Flags.all(given, "--vault-id")) {
      passwords.add(read(source, environment));
    }
    for (String file : Flags.all(given, "--vault-password-file")) {
      passwords.add(
          Flags.using(
              "--vault-password-file", () -> fromFile(VaultPassword.DEFAULT, file, environment)));
    }
    if (Flags.has(given, "--ask-vault-pass")) {
      passwords.add(prompted(VaultPassword.DEFAULT, environment));
    }
    return passwords;
  }

  /**
   * Reads one password.
   *
   * @param source {@code FILE}, {@code prompt}, or either after {@code ID@}
   */
  public static VaultPassword read(String source, ProcessEnvironment environment) {
    int at = source.indexOf('@');
    String id = at > 0 ? source.substring(0, at) : VaultPassword.DEFAULT;
    String file = source.substring(at + 1);
    return file.equals(PROMPT) ? prompted(id, environment) : fromFile(id, file, environment);
  }

  private static VaultPassword prompted(String id, ProcessEnvironment environment) {
    return new VaultPassword(id, environment.promptPassword(prompt(id)));
  }

  /** Returns the text of the prompt for a password. */
  public static String prompt(String id) {
    return "Vault password" + (id.equals(VaultPassword.DEFAULT) ? "" : " (" + id + ")") + ": ";
  }

  public static VaultPassword fromFile(String id, String name, ProcessEnvironment environment) {
    String home = environment.variables().getOrDefault("HOME", "~");
    Path file =
        environment
            .workingDirectory()
            .resolve(name.startsWith("~/") ? home + name.substring(1) : name);
    String text;
    try {
      text =
          Files.isExecutable(file) && Files.isRegularFile(file)
              ? runProgram(file, id)
              : InputFile.text(file);
    } catch (IOException e) {
      throw error("The vault password file \"%s\" %s".formatted(name, InputFile.problem(file, e)));
    }
    if (text.isBlank()) {
      throw error("The vault password from \"%s\" is empty.".formatted(name));
    }
    return new VaultPassword(id, Secret.of(text.strip()));
  }

  /** Returns the output of a program, which gets the ID if its name ends in {@code -client}. */
  private static String runProgram(Path program, String id) {
    List<String> command = new ArrayList<>(List.of(program.toString()));
    String name = String.valueOf(program.getFileName());
    int dot = name.lastIndexOf('.');
    if ((dot < 0 ? name : name.substring(0, dot)).endsWith(CLIENT)) {
      command.addAll(List.of("--vault-id", id));
    }
    LocalProgram.Result result;
    try {
      result = LocalProgram.run(command, LIMIT, true);
    } catch (IOException e) {
      throw error(
          "The program \"%s\", which must print the vault password, failed: %s."
              .formatted(program, e.getMessage()));
    }
    if (result.status() != 0) {
      throw error(
          "The program \"%s\", which must print the vault password, ended with status %d. If the file only contains a password, it must not be executable."
              .formatted(program, result.status()));
    }
    // Files that were encrypted with such a password have U+FFFD for its invalid bytes.
    return Bytes.utf8(result.out()).utf8();
  }

  private static BadInputException error(String detail) {
    return new BadInputException("No vault password", detail);
  }
}
