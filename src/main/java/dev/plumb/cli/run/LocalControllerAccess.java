package dev.plumb.cli.run;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Ciphertext;
import dev.plumb.diagnostic.InputFile;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.TextDecoder;
import dev.plumb.language.function.ControllerAccess;
import dev.plumb.language.function.LookupException;
import dev.plumb.language.function.VaryingValues;
import dev.plumb.process.PrivateFiles;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.inventory.LocalProgram;
import dev.plumb.value.Bytes;
import dev.plumb.value.Redaction;
import dev.plumb.value.Secret;
import dev.plumb.value.UnknownValueException;
import dev.plumb.yaml.Decryption;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives expressions access to the control machine. */
public final class LocalControllerAccess implements ControllerAccess {

  private static final String LETTERS =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";

  private static final String NO_FILE = "/dev/null";

  private static final Duration PIPE_LIMIT = Duration.ofMinutes(5);

  private final ProcessEnvironment environment;

  private final Decryption decryption;

  private final boolean reachesOut;
  private final Consumer<Path> check;
  private final BinaryOperator<String> drafts;

  /** Decrypted contents by their encrypted text: deriving a key for each host would be slow. */
  private final Map<String, String> decrypted = new ConcurrentHashMap<>();

  public LocalControllerAccess(ProcessEnvironment environment) {
    this(environment, Decryption.NONE);
  }

  public LocalControllerAccess(ProcessEnvironment environment, Decryption decryption) {
    this(environment, decryption, true, _ -> {}, (_, text) -> text);
  }

  private LocalControllerAccess(
      ProcessEnvironment environment,
      Decryption decryption,
      boolean reachesOut,
      Consumer<Path> check,
      BinaryOperator<String> drafts) {
    this.drafts = drafts;
    this.check = check;
    this.environment = environment;
    this.decryption = decryption;
    this.reachesOut = reachesOut;
  }

  /** Returns an access for which the output of a command and the content of a URL are unknown. */
  static LocalControllerAccess withoutCommandsAndUrls(
      ProcessEnvironment environment, Decryption decryption) {
    return new LocalControllerAccess(environment, decryption, false, _ -> {}, (_, text) -> text);
  }

  @Override
  public ControllerAccess checkingFiles(Consumer<Path> other) {
    return new LocalControllerAccess(environment, decryption, reachesOut, other, drafts);
  }

  @Override
  public ControllerAccess drafting(BinaryOperator<String> others) {
    return new LocalControllerAccess(environment, decryption, reachesOut, check, others);
  }

  @Override
  public String drafted(String path, String text) {
    return drafts.apply(path, text);
  }

  @Override
  public Redaction redaction() {
    return environment.redaction();
  }

  @Override
  public Optional<String> env(String name) {
    String value = environment.variables().get(name);
    if (value != null && value.indexOf('\uFFFD') >= 0) {
      throw new IllegalArgumentException(
          "The environment variable \"%s\" has bytes that are no text in the locale. Set it in UTF-8."
              .formatted(name));
    }
    if (value != null) {
      redaction().registerCredential(name, value);
    }
    return Optional.ofNullable(value);
  }

  @Override
  public String file(String path, String folder) {
    Path file = Path.of(folder).resolve(path);
    check.accept(file);
    try {
      String text = InputFile.text(file);
      Optional<String> problem = Ciphertext.ofOtherProgram(text);
      if (problem.isPresent()) {
        throw new IllegalArgumentException("The file \"%s\" %s".formatted(file, problem.get()));
      }
      return Ciphertext.isVault(text)
          ? TextDecoder.decode(Bytes.utf8(decrypt(text, file)).toArray())
          : text;
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  private String decrypt(String text, Path file) {
    try {
      return decrypted.computeIfAbsent(text, _ -> Wiring.decrypt(text, Place.NONE, decryption));
    } catch (BadInputException e) {
      throw new IllegalArgumentException(
          "The file \"%s\" cannot be decrypted. %s"
              .formatted(file, e.diagnostics().getFirst().detail()),
          e);
    }
  }

  @Override
  public Optional<String> find(String path, List<String> folders) {
    return folders.stream()
        .map(folder -> Path.of(folder).resolve(path).toAbsolutePath().normalize())
        .filter(file -> {
          check.accept(file);
          return Files.isRegularFile(file);
        })
        .map(Path::toString)
        .findFirst();
  }

  @Override
  public String file(String path, List<String> folders) {
    String found = find(path, folders).orElse(path);
    return drafted(found, file(found, folders.getLast()));
  }

  @Override
  public List<String> matching(String pattern, List<String> folders) {
    Path name = Path.of(pattern).getFileName();
    for (String base : folders) {
      Path folder = Path.of(base).resolve(pattern).getParent();
      if (name != null && folder != null && Files.isDirectory(folder)) {
        check.accept(folder);
        return matching(name.toString(), folder);
      }
    }
    return List.of();
  }

  private static List<String> matching(String name, Path folder) {
    List<Path> found = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, name)) {
      files.forEach(found::add);
    } catch (IOException | DirectoryIteratorException e) {
      throw new IllegalArgumentException(
          "The directory \"%s\", which may contain matching files, is not readable (%s)."
              .formatted(folder, e.getMessage()),
          e);
    }
    boolean namesHidden = name.matches("(?s)(.*[{,])?\\..*");
    return found.stream()
        .filter(Files::isRegularFile)
        .filter(file -> namesHidden || !String.valueOf(file.getFileName()).startsWith("."))
        .map(file -> file.toAbsolutePath().normalize().toString())
        .sorted()
        .toList();
  }

  @Override
  public String realPath(String path, String folder) {
    Path rest = Path.of(folder).toAbsolutePath().resolve(path).normalize();
    Deque<String> missing = new ArrayDeque<>();
    while (!Files.exists(rest)) {
      missing.push(String.valueOf(rest.getFileName()));
      rest = Objects.requireNonNull(rest.getParent(), path);
    }
    try {
      return missing.stream().reduce(rest.toRealPath(), Path::resolve, (a, _) -> a).toString();
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "The path \"%s\" cannot be resolved: %s".formatted(rest, e.getMessage()), e);
    }
  }

  @Override
  public String output(String command, String folder) {
    if (!reachesOut) {
      throw new UnknownValueException("the command is not run");
    }
    try {
      LocalProgram.Result ended = LocalProgram.shell(command, folder, PIPE_LIMIT);
      if (ended.status() != 0) {
        throw new IOException("it ended with status %d: %s".formatted(ended.status(), ended.err()));
      }
      return ended.out();
    } catch (IOException e) {
      throw new LookupException(
          "The command \"%s\" failed: %s".formatted(command, e.getMessage()), e);
    }
  }

  // Hosts run in parallel: the first one creates the password, the others read it.
  @Override
  public synchronized String password(
      String path, String folder, int length, VaryingValues varying) {
    if (length < 8 || length > 1000) {
      throw new IllegalArgumentException(
          "A password must have 8 to 1000 characters, not " + length + ".");
    }
    if (path.matches("(?s).* (length|chars|encrypt|ident|seed)=.*")) {
      throw new IllegalArgumentException(
          "The path \"%s\" contains an option. The only one is the length: password('FILE', 32)."
              .formatted(path));
    }
    Path file = Path.of(folder).resolve(path);
    // Ansible stores the salt of a hash behind the password.
    String password =
        Files.exists(file) && !path.equals(NO_FILE)
            ? file(path, folder).strip().replaceFirst(" salt=\\S+( ident=\\S+)?$", "")
            : "";
    if (password.isEmpty()) {
      password =
          (path.equals(NO_FILE) ? varying : VaryingValues.FRESH)
              .random()
              .ints(length, 0, LETTERS.length())
              .mapToObj(i -> String.valueOf(LETTERS.charAt(i)))
              .collect(Collectors.joining());
      if (!path.equals(NO_FILE)) {
        store(file, password);
      }
    }
    environment.redaction().register(Secret.of(password));
    return password;
  }

  @Override
  public synchronized String updateSecret(
      String path, String folder, UnaryOperator<String> change) {
    Path file = Path.of(folder).resolve(path);
    String before = Files.exists(file) ? file(path, folder).stripTrailing() : "";
    String after = change.apply(before);
    if (!after.equals(before)) {
      if (Files.exists(file) && Ciphertext.isVault(bytes(file.toString()).text())) {
        throw new IllegalArgumentException(
            "The file \"%s\" is encrypted, so no salt can be added to it.".formatted(file));
      }
      store(file, after);
    }
    return after;
  }

  @Override
  public Optional<PathStatus> status(String path, boolean follow) {
    Path file = Path.of(path);
    check.accept(file);
    LinkOption[] options =
        follow ? new LinkOption[0] : new LinkOption[] {LinkOption.NOFOLLOW_LINKS};
    try {
      return Files.exists(file, options)
          ? Optional.of(
              new PathStatus(
                  Files.readAttributes(file, PosixFileAttributes.class, options),
                  Files.readAttributes(file, "unix:*", options),
                  Files.isSymbolicLink(file)
                      ? Optional.of(Files.readSymbolicLink(file).toString())
                      : Optional.empty()))
          : Optional.empty();
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  @Override
  public List<String> names(String directory) {
    try (Stream<Path> files = Files.list(Path.of(directory))) {
      return files.map(file -> String.valueOf(file.getFileName())).toList();
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "The directory \"%s\" is not readable.".formatted(directory), e);
    }
  }

  @Override
  public Bytes bytes(String path) {
    check.accept(Path.of(path));
    try {
      return Bytes.of(InputFile.bytes(Path.of(path)));
    } catch (IOException e) {
      throw unreadable(Path.of(path), e);
    }
  }

  private static IllegalArgumentException unreadable(Path file, IOException e) {
    return new LookupException("The file \"%s\" %s".formatted(file, InputFile.problem(file, e)), e);
  }

  @Override
  public String download(UrlRequest request) {
    if (!reachesOut) {
      throw new UnknownValueException("the URL is not requested");
    }
    return UrlReader.read(request, environment.variables());
  }

  @Override
  public Instant now() {
    return Instant.now();
  }

  @Override
  public String hostName() {
    return output("uname -n", ".").strip();
  }

  private static void store(Path file, String password) {
    try {
      Path parent = file.getParent();
      if (parent != null) {
        Files.createDirectories(parent);
      }
    } catch (IOException e) {
      throw new IllegalArgumentException("The file \"%s\" cannot be created.".formatted(file), e);
    }
    PrivateFiles.write(file, password + "\n");
  }
}
