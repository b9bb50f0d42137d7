package dev.plumb.remote;

import dev.plumb.value.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A program to run on a host, as words and never as a shell line. Only the transport quotes.
 *
 * @param words the program and its arguments
 * @param mergeable whether the program accepts many last words and prints, for each of them in the
 *     order given, one record on standard output that ends with the argument itself and a NUL, or
 *     else one line on standard error; nothing more. Commands that differ only in this last word
 *     are then run as one process. {@code stat --printf='...%n\0'} is of this kind.
 * @param environment variables of this program, in addition to those of the login
 * @param folder the working directory; the login's home directory by default
 * @param input its standard input, which may contain secrets
 * @param timeout how long it may take; the engine's default when absent
 */
public record Command(
    List<String> words,
    boolean mergeable,
    Map<String, String> environment,
    Optional<String> folder,
    Bytes input,
    Optional<Duration> timeout) {

  /** Where plumb's own scripts find their programs if a task sets another {@code PATH}. */
  public static final String SYSTEM_PATH =
      "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  /** A line for scripts that start a user's program, which gets {@code PATH=$task_path}. */
  public static final String EXTEND_PATH = "task_path=$PATH PATH=$PATH:" + SYSTEM_PATH + "\n";

  /**
   * The environment of a user's program: plumb's own commands have {@code LC_ALL=C}. The empty
   * value stands for the value of the task or else of the login, which may have none.
   */
  public static final Map<String, String> LOCALE_OF_THE_LOGIN = Map.of("LC_ALL", "");

  /** The variable that marks a command as {@link #uninterrupted}. */
  private static final String UNINTERRUPTED = "PLUMB_UNINTERRUPTED";

  private static final String TITLE = "PLUMB_TITLE";

  /** The variable that marks a command as {@link #unshared}. Its process does not get it. */
  public static final String UNSHARED = "PLUMB_UNSHARED";

  /** The variable that marks a command as {@link #concurrent}. Its process does not get it. */
  public static final String CONCURRENT = "PLUMB_CONCURRENT";

  private static final Map<String, String> ENGLISH =
      SortedVariables.of(Map.of("LC_ALL", "C", "LANG", "C", "LANGUAGE", ""));

  public Command {
    words = List.copyOf(words);
    if (words.isEmpty()) {
      throw new IllegalArgumentException("must have a program");
    }
    environment = SortedVariables.of(environment);
  }

  public static Command of(String... words) {
    return of(List.of(words));
  }

  public static Command of(List<String> words) {
    return new Command(words, false, Map.of(), Optional.empty(), Bytes.EMPTY, Optional.empty());
  }

  /** Returns a command that may be merged with others that differ only in their last word. */
  public static Command ofMergeable(List<String> prefix, String argument) {
    List<String> words = new ArrayList<>(prefix);
    words.add(argument);
    return new Command(words, true, Map.of(), Optional.empty(), Bytes.EMPTY, Optional.empty());
  }

  /**
   * Returns a {@code /bin/sh} command, for lines that a user wrote (module shell) and for probes
   * that need a pipe. Values never go into the line: pass them as arguments, {@code "$1"} and so
   * on.
   */
  public static Command shell(String line, String... arguments) {
    List<String> words = new ArrayList<>(List.of("/bin/sh", "-c", line, "sh"));
    words.addAll(List.of(arguments));
    return of(words);
  }

  /** Returns the words after the program. */
  public List<String> arguments() {
    return words.subList(1, words.size());
  }

  public Command withInput(Bytes newInput) {
    return new Command(words, mergeable, environment, folder, newInput, timeout);
  }

  public Command withEnvironment(Map<String, String> more) {
    return new Command(
        words, mergeable, SortedVariables.of(environment).with(more), folder, input, timeout);
  }

  /**
   * Returns the command for a caller that reads its messages. {@code LC_ALL} is not enough:
   * Python's gettext prefers {@code LANGUAGE}, and uutils read only {@code LANG}.
   */
  public Command inEnglish() {
    return withEnvironment(ENGLISH);
  }

  /**
   * Returns a command that ignores the signals of a shutdown, which then waits for it. For programs
   * that start no daemon, and whose half-done work a later run cannot finish.
   */
  public Command uninterrupted() {
    return withEnvironment(Map.of(UNINTERRUPTED, "yes"));
  }

  public boolean isUninterrupted() {
    return environment.containsKey(UNINTERRUPTED);
  }

  /**
   * Returns a question whose answer may differ each time, so that an equal question must not get
   * it.
   */
  public Command unshared() {
    return withEnvironment(Map.of(UNSHARED, "yes"));
  }

  public boolean isUnshared() {
    return environment.containsKey(UNSHARED);
  }

  /**
   * Returns a question that may run at the same time as others of its request. For one that takes
   * about 50 ms or more, takes no lock, and does not depend on the processes of other questions.
   */
  public Command concurrent() {
    return withEnvironment(Map.of(CONCURRENT, "yes"));
  }

  /** Returns a question that runs in its turn, even if it was {@link #concurrent}. */
  public Command sequential() {
    return isConcurrent() ? withEnvironment(Map.of(CONCURRENT, "no")) : this;
  }

  public boolean isConcurrent() {
    return "yes".equals(environment.get(CONCURRENT));
  }

  /** Returns a command that reports show by a title, which is in no argument of a process. */
  public Command withTitle(String title) {
    return withEnvironment(Map.of(TITLE, title));
  }

  public Command inFolder(String newFolder) {
    return new Command(words, mergeable, environment, Optional.of(newFolder), input, timeout);
  }

  public Command withTimeout(Duration newLimit) {
    return new Command(words, mergeable, environment, folder, input, Optional.of(newLimit));
  }

  /**
   * Joins the words with spaces, for people and never for a shell. A shell line that begins with a
   * comment is shown as that comment; a name given as {@code $0} replaces it.
   */
  @Override
  public String toString() {
    String title = environment.get(TITLE);
    if (title != null) {
      return title;
    }
    if (words.size() > 3 && words.get(1).equals("-c") && words.get(2).startsWith("# ")) {
      if (!words.get(3).equals("sh")) {
        return words.get(3);
      }
      List<String> shown = new ArrayList<>(words.subList(3, words.size()));
      shown.set(0, words.get(2).lines().findFirst().orElseThrow().substring(2));
      // A wrapper's last arguments are a command, which may be a script too.
      int inner = shown.indexOf("/bin/sh");
      if (inner > 0) {
        return String.join(" ", shown.subList(0, inner))
            + " "
            + of(shown.subList(inner, shown.size()));
      }
      return String.join(" ", shown);
    }
    return String.join(" ", words);
  }
}
