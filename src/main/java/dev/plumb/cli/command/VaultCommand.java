package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.VaultDecryption;
import dev.plumb.cli.option.VaultPasswords;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Ciphertext;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.diagnostic.TextDecoder;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.PrivateFiles;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.value.Bytes;
import dev.plumb.value.Secret;
import dev.plumb.vault.Vault;
import dev.plumb.vault.VaultPassword;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** {@code plumb vault}: encrypts and decrypts files and values in the formats of Ansible Vault. */
public final class VaultCommand implements Subcommand<VaultCommand.Options> {

  /** Encrypted and indented, it must fit into a variables file. */
  private static final int MAX_VALUE = 6 << 20;

  private static final int PIECE = 1 << 20;

  /**
   * The options of the command.
   *
   * @param words the files, or the text of {@code encrypt-string}
   * @param encryptId the ID of the password to encrypt with
   * @param newPassword the password of {@code rekey}
   */
  public record Options(
      String verb,
      List<String> words,
      List<VaultPassword> passwords,
      Optional<String> encryptId,
      Optional<VaultPassword> newPassword,
      Optional<String> output,
      Optional<String> name) {}

  @Override
  public Usage usage() {
    return new Usage("vault", "Encrypt and decrypt files and values.");
  }

  @Override
  public List<Verb> verbs() {
    return List.of(
        new Verb("create FILE", "Write a new encrypted file in an editor."),
        new Verb("encrypt FILE...", "Encrypt files."),
        new Verb("decrypt FILE...", "Decrypt files."),
        new Verb("view FILE...", "Print encrypted files."),
        new Verb("edit FILE", "Change an encrypted file in an editor."),
        new Verb("rekey FILE...", "Encrypt files with a new password."),
        new Verb(
            "encrypt-string [STRING]",
            "Print an encrypted value for YAML (default: standard input)."));
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.verb(spec, "1..*");
    VaultDecryption.declare(spec);
    Flags.value(spec, "ID", "ID of the password to encrypt with.", "--encrypt-vault-id");
    Flags.value(spec, "FILE", "rekey: file with the new password.", "--new-vault-password-file");
    Flags.value(spec, "[ID@]FILE", "rekey: the same with an ID.", "--new-vault-id");
    Flags.value(spec, "FILE", "File to write to; - is standard output.", "--output");
    Flags.value(spec, "NAME", "encrypt-string: name of the variable.", "-n", "--name");
  }

  @Override
  public Options options(ParseResult given, ProcessEnvironment environment) {
    List<String> words = Flags.positionals(given);
    String verb = words.getFirst().replace('_', '-');
    List<String> rest = words.subList(1, words.size());
    List<String> names = verbs().stream().map(Verb::name).toList();
    if (!names.contains(verb)) {
      throw badUsage(given, "SUBCOMMAND must be one of " + String.join(", ", names));
    }
    if (rest.isEmpty() && !verb.equals("encrypt-string")) {
      throw badUsage(given, "Missing the FILE to " + verb);
    }
    if (Flags.has(given, "--output") && rest.size() > 1) {
      throw badUsage(given, "--output allows only one FILE");
    }
    List<VaultPassword> passwords = new ArrayList<>(VaultPasswords.read(given, environment));
    if (passwords.isEmpty()) {
      boolean encrypts = verb.equals("create") || verb.startsWith("encrypt");
      passwords.add(
          encrypts ? typedTwice(environment) : VaultPasswords.read("prompt", environment));
    }
    return new Options(
        verb,
        rest,
        passwords,
        Flags.text(given, "--encrypt-vault-id"),
        verb.equals("rekey") ? Optional.of(newPassword(given, environment)) : Optional.empty(),
        Flags.text(given, "--output"),
        Flags.text(given, "--name"));
  }

  private static VaultPassword newPassword(ParseResult given, ProcessEnvironment environment) {
    return Flags.text(given, "--new-vault-id")
        .map(source -> VaultPasswords.read(source, environment))
        .or(() ->
            Flags.text(given, "--new-vault-password-file")
                .map(file -> VaultPasswords.fromFile(VaultPassword.DEFAULT, file, environment)))
        .orElseGet(() -> typedTwice(environment));
  }

  /** Nobody could open a file again whose password has a typing error. */
  private static VaultPassword typedTwice(ProcessEnvironment environment) {
    Secret typed = environment.promptPassword("New vault password: ");
    if (!typed.equals(environment.promptPassword("Confirm the new vault password: "))) {
      throw new BadInputException("No vault password", "The two passwords differ.");
    }
    return new VaultPassword(VaultPassword.DEFAULT, typed);
  }

  private static ParameterException badUsage(ParseResult given, String message) {
    return new ParameterException(given.commandSpec().commandLine(), message);
  }

  @Override
  public int run(Options options, ProcessEnvironment environment) {
    environment.redaction().turnOff();
    if (options.verb().equals("encrypt-string")) {
      Bytes content =
          options.words().isEmpty()
              ? environment.standardInput(MAX_VALUE + 1)
              : Bytes.utf8(String.join(" ", options.words()));
      if (content.size() > MAX_VALUE) {
        throw new BadInputException(
            "Value too large",
            "An encrypted value holds at most %d MiB. Encrypt a file instead."
                .formatted(MAX_VALUE >> 20));
      }
      String encrypted = Vault.encrypt(content, encryptionPassword(options));
      print(utf8(Vault.toYaml(encrypted, options.name())), environment);
      return ExitStatus.DONE.number();
    }
    Vault vault = new Vault(options.passwords());
    List<String> names = distinct(options.words(), environment);
    if (names.size() > 1 && List.of("encrypt", "decrypt", "rekey").contains(options.verb())) {
      // A failure must not leave some files with the old password and some with the new one.
      names.forEach(name -> converted(name, vault, options, environment));
    }
    for (String name : names) {
      Path file = environment.workingDirectory().resolve(name);
      switch (options.verb()) {
        case "create" -> create(file, name, options, environment);
        case "view" -> print(decrypt(vault, file, name).content().toArray(), environment);
        case "edit" -> {
          Vault.Decrypted decrypted = decrypt(vault, file, name);
          PrivateFiles.edit(decrypted.content(), file, environment.variables())
              .ifPresent(it -> PrivateFiles.write(file, Vault.encrypt(it, decrypted.password())));
        }
        default -> write(converted(name, vault, options, environment), file, options, environment);
      }
    }
    return ExitStatus.DONE.number();
  }

  /** Returns one name for each file: patterns and links may lead to a file twice. */
  private static List<String> distinct(List<String> names, ProcessEnvironment environment) {
    Map<Path, String> byFile = new LinkedHashMap<>();
    for (String name : names) {
      Path file = environment.workingDirectory().resolve(name);
      try {
        byFile.putIfAbsent(file.toRealPath(), name);
      } catch (IOException _) {
        byFile.putIfAbsent(file, name);
      }
    }
    return List.copyOf(byFile.values());
  }

  /** Returns what encrypt, decrypt or rekey makes of a file. */
  private static byte[] converted(
      String name, Vault vault, Options options, ProcessEnvironment environment) {
    Path file = environment.workingDirectory().resolve(name);
    if (options.verb().equals("encrypt")) {
      return utf8(Vault.encrypt(unencrypted(file, name), encryptionPassword(options)));
    }
    Bytes content = decrypt(vault, file, name).content();
    return options
        .newPassword()
        .map(it -> utf8(Vault.encrypt(content, it)))
        .orElseGet(content::toArray);
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static Bytes unencrypted(Path file, String name) {
    byte[] content = PrivateFiles.readBytes(file, name);
    if (Ciphertext.isVault(content)) {
      throw new BadInputException(
          "Already encrypted", "The file \"" + name + "\" is already encrypted.");
    }
    return Bytes.of(content);
  }

  private static void create(
      Path file, String name, Options options, ProcessEnvironment environment) {
    if (Files.exists(file)) {
      throw new BadInputException(
          "File exists",
          "The file \"" + name + "\" exists already. To change it:\n    plumb vault edit " + name);
    }
    // Before the editor, so that a failure does not discard what the user typed.
    VaultPassword password = encryptionPassword(options);
    if (!ensureWritableDirectory(file.toAbsolutePath().resolveSibling(""))) {
      throw new BadInputException(
          "File not written",
          "The directory of \"" + name + "\" cannot be created or is not writable.");
    }
    PrivateFiles.edit(Bytes.EMPTY, file, environment.variables())
        .ifPresent(content -> PrivateFiles.write(file, Vault.encrypt(content, password)));
  }

  private static boolean ensureWritableDirectory(Path directory) {
    try {
      return Files.isWritable(Files.createDirectories(directory));
    } catch (IOException _) {
      return false;
    }
  }

  private static Vault.Decrypted decrypt(Vault vault, Path file, String name) {
    byte[] content = PrivateFiles.readBytes(file, name);
    if (!Ciphertext.isVault(content)) {
      throw new BadInputException("Not encrypted", "The file \"" + name + "\" is not encrypted.");
    }
    String text;
    try {
      text = TextDecoder.decode(content);
    } catch (TextDecoder.NotTextException e) {
      throw new BadInputException("Invalid text", "The file \"" + name + "\" " + e.getMessage());
    }
    Diagnostics problems = new Diagnostics();
    Place place = Place.of(new SourceText(name, text.lines().findFirst().orElse("")), 1, 1);
    Optional<Vault.Decrypted> decrypted = vault.decryptForEditing(text, place, problems);
    problems.throwIfErrors();
    return decrypted.orElseThrow();
  }

  private static void write(
      byte[] content, Path file, Options options, ProcessEnvironment environment) {
    if (options.output().equals(Optional.of("-"))) {
      print(content, environment);
    } else {
      PrivateFiles.write(
          options.output().map(environment.workingDirectory()::resolve).orElse(file), content);
    }
  }

  private static void print(byte[] content, ProcessEnvironment environment) {
    // In pieces, because the stream copies what it gets.
    for (int from = 0; from < content.length; from += PIECE) {
      environment.out().write(content, from, Math.min(PIECE, content.length - from));
      if (environment.out().checkError()) {
        throw new BadInputException(
            "Output not written", "Standard output is closed, or its file system is full.");
      }
    }
  }

  private static VaultPassword encryptionPassword(Options options) {
    List<VaultPassword> passwords = options.passwords();
    if (options.encryptId().isEmpty() && passwords.size() > 1) {
      throw new BadInputException(
          "Several vault passwords",
          "Several passwords are given. Name the one to encrypt with:\n    --encrypt-vault-id "
              + passwords.getFirst().id());
    }
    String id = options.encryptId().orElse(passwords.getFirst().id());
    return passwords.stream()
        .filter(password -> password.id().equals(id))
        .findFirst()
        .orElseThrow(() ->
            new BadInputException(
                "No vault password", "No given password has the ID \"" + id + "\"."));
  }
}
