package dev.plumb.process;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.report.DiagnosticPrinter;
import dev.plumb.report.RedactedStream;
import dev.plumb.report.TextStyle;
import dev.plumb.value.Bytes;
import dev.plumb.value.Redaction;
import dev.plumb.value.Secret;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What the process gets from its caller. Only this class reads environment variables, standard
 * input and the console, and only its streams lead to standard output and standard error.
 *
 * @param out standard output, which masks the secrets of {@code redaction}
 * @param screen standard output for a live terminal: it lets control characters pass
 * @param err standard error, which masks secrets too
 * @param errScreen standard error for coloured text
 * @param annotations standard output for commands to GitHub, which the other streams disarm
 * @param terminals which of the streams are terminals
 * @param variables the environment variables
 * @param settingsDirectory where the settings of the project are
 * @param home the directory of the launcher, which contains the playbooks that plumb ships
 * @param redaction the secrets known so far
 * @param connections those of earlier runs
 * @param warned the warnings of connections that this command has printed
 */
public record ProcessEnvironment(
    PrintStream out,
    PrintStream screen,
    PrintStream err,
    PrintStream errScreen,
    PrintStream annotations,
    Terminals terminals,
    ColorMode colors,
    Map<String, String> variables,
    Path workingDirectory,
    Path settingsDirectory,
    Optional<Path> home,
    Prompter prompter,
    Redaction redaction,
    ConnectionPool connections,
    Set<Diagnostic> warned) {

  /**
   * Whether standard output and standard error are terminals.
   *
   * @param columns of a terminal that only the caller can ask for its size; otherwise 0
   */
  public record Terminals(boolean out, boolean err, int columns, int rows) {
    public static final Terminals NONE = new Terminals(false, false);

    public Terminals(boolean out, boolean err) {
      this(out, err, 0, 0);
    }
  }

  /** Reads the environment of this process and redirects {@code System.out} and {@code err}. */
  public static ProcessEnvironment ofProcess() {
    ProcessEnvironment environment =
        of(
            new FileOutputStream(FileDescriptor.out),
            new FileOutputStream(FileDescriptor.err),
            new Terminals(
                Boolean.getBoolean("plumb.terminal"), Boolean.getBoolean("plumb.terminal.err")),
            System.getenv(),
            Path.of("").toAbsolutePath(),
            Optional.ofNullable(System.getProperty("plumb.home")).map(Path::of),
            new ConsolePrompter());
    // The JVM prints the stack traces of other threads there.
    System.setOut(environment.out);
    System.setErr(environment.err);
    return environment;
  }

  /** Returns an environment whose output and prompts mask every secret. */
  public static ProcessEnvironment of(
      OutputStream out,
      OutputStream err,
      Terminals terminals,
      Map<String, String> variables,
      Path workingDirectory,
      Optional<Path> home,
      Prompter prompter) {
    Redaction redaction = new Redaction();
    return new ProcessEnvironment(
        stream(new RedactedStream(out, redaction)),
        stream(RedactedStream.forScreen(out, redaction)),
        stream(new RedactedStream(err, redaction)),
        stream(RedactedStream.forScreen(err, redaction)),
        stream(RedactedStream.forAnnotations(out, redaction)),
        terminals,
        ColorMode.AUTO,
        variables,
        workingDirectory,
        workingDirectory,
        home,
        new RememberingPrompter(prompter, redaction),
        redaction,
        ConnectionPool.NONE,
        ConcurrentHashMap.newKeySet());
  }

  /** Returns the same environment with another way to ask the user. */
  public ProcessEnvironment withPrompter(Prompter other) {
    return with(colors, other, connections);
  }

  /** Returns the same environment with other colours. */
  public ProcessEnvironment withColors(ColorMode mode) {
    return with(mode, prompter, connections);
  }

  /** Returns the same environment with the connections of earlier runs. */
  public ProcessEnvironment withConnections(ConnectionPool pool) {
    return with(colors, prompter, pool);
  }

  /** Returns the same environment in another directory, with another way to ask the user. */
  public ProcessEnvironment in(Path folder, Prompter other) {
    return new ProcessEnvironment(
        out,
        screen,
        err,
        errScreen,
        annotations,
        terminals,
        colors,
        variables,
        folder,
        folder,
        home,
        new RememberingPrompter(other, redaction),
        redaction,
        connections,
        warned);
  }

  /** Returns the same environment with the settings of another directory. */
  public ProcessEnvironment withSettingsOf(Path folder) {
    return new ProcessEnvironment(
        out,
        screen,
        err,
        errScreen,
        annotations,
        terminals,
        colors,
        variables,
        workingDirectory,
        folder,
        home,
        prompter,
        redaction,
        connections,
        warned);
  }

  private ProcessEnvironment with(
      ColorMode newColors, Prompter newPrompter, ConnectionPool newConnections) {
    return new ProcessEnvironment(
        out,
        screen,
        err,
        errScreen,
        annotations,
        terminals,
        newColors,
        variables,
        workingDirectory,
        settingsDirectory,
        home,
        newPrompter,
        redaction,
        newConnections,
        warned);
  }

  /** Returns the style of text on {@link #screen}. */
  public TextStyle style() {
    return new TextStyle(colors.colors(terminals.out(), variables));
  }

  /** Prints problems to standard error. */
  public void printProblems(List<Diagnostic> problems) {
    if (!problems.isEmpty()) {
      printError(printer -> printer.print(problems));
    }
  }

  /** Prints to standard error, in colours if it has them. */
  public void printError(Function<DiagnosticPrinter, String> text) {
    TextStyle style = new TextStyle(colors.colors(terminals.err(), variables));
    PrintStream to = style.colors() ? errScreen : err;
    DiagnosticPrinter printer = new DiagnosticPrinter(style, redaction()::apply);
    to.print(text.apply(terminals.err() ? printer.joiningWarnings() : printer));
    to.flush();
  }

  /** UTF-8 in every locale, because playbooks are. */
  private static PrintStream stream(RedactedStream out) {
    return new PrintStream(out, false, StandardCharsets.UTF_8);
  }

  private static final class ConsolePrompter implements Prompter {

    private static Optional<Console> console() {
      return Optional.ofNullable(System.console()).filter(Console::isTerminal);
    }

    @Override
    public boolean isInteractive() {
      return console().isPresent();
    }

    @Override
    public Optional<String> prompt(String text, boolean hidden) {
      return console()
          .map(console -> {
            if (!hidden) {
              return Optional.ofNullable(console.readLine("%s", text)).orElse("");
            }
            char[] typed = console.readPassword("%s", text);
            return typed == null ? "" : new String(typed);
          });
    }
  }

  /**
   * Asks for a password.
   *
   * @throws BadInputException if there is no terminal
   */
  public Secret promptPassword(String text) {
    return prompter
        .prompt(text, true)
        .map(Secret::of)
        .orElseThrow(() ->
            new BadInputException(
                "No terminal to ask on",
                "The options -k, -K and -J ask for a password, but there is no terminal to"
                    + " type it on. Log in with a key, and set ansible_become_password in"
                    + " an encrypted file."));
  }

  /** Reads standard input to its end, but at most a number of bytes. */
  public Bytes standardInput(int limit) {
    try {
      return Bytes.of(System.in.readNBytes(limit));
    } catch (IOException e) {
      throw new UncheckedIOException("Standard input is not readable", e);
    }
  }

  /**
   * Finds a default file in the working directory or else beside the launcher. The path is relative
   * if the file is below the working directory, as a user would write it in a message.
   */
  public Optional<Path> findFile(String path) {
    return Stream.concat(Stream.of(Path.of(path)), home.stream().map(it -> displayPath(it, path)))
        .filter(candidate -> Files.exists(workingDirectory.resolve(candidate)))
        .findFirst();
  }

  private Path displayPath(Path directory, String path) {
    Path file = directory.resolve(path);
    return file.startsWith(workingDirectory) ? workingDirectory.relativize(file) : file;
  }

  /** Describes this process to people on other machines. */
  public static String description() {
    return Description.TEXT;
  }

  /** Determined once, when it is first used: each request that changes a host has it. */
  private static final class Description {

    private static final String TEXT =
        System.getProperty("user.name")
            + "@"
            + machine()
            + ", process "
            + ProcessHandle.current().pid();

    private static String machine() {
      try {
        // The JVM would ask the name service.
        return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
      } catch (IOException _) {
        try {
          return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException _) {
          return "an unknown machine";
        }
      }
    }
  }

  /** The version in the manifest of the jar; classes that run without their jar have none. */
  public static String version() {
    String version = ProcessEnvironment.class.getPackage().getImplementationVersion();
    return version == null ? "unpackaged" : version;
  }
}
