package dev.plumb.transport.shell;

import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Target;
import java.util.List;

/**
 * The program on a host: a loop that reads scripts and runs them.
 *
 * <p>The loop comes by {@code -c}, as a shell that reads its program from standard input reads
 * ahead, and would eat the scripts and files that follow. It greets with {@code GREETING PID
 * FOLDER}, where the folder is its own, for outputs, and goes with it; a further word means that
 * {@link #TIDY} has work to do. Then it reads, again and again, a line {@code NONCE SIZE} and a
 * script of so many bytes; what the script takes from standard input (file contents, inputs of
 * commands) follows behind. {@link Script} writes such scripts, {@link ReplyParser} reads what they
 * print.
 *
 * <p>The texts pass through the login shell of a user, which may be anything. So they hold no
 * single quote, backslash, exclamation mark or newline.
 */
public final class ShellLoop {

  /** Sets the variable {@code _lock} to the file of a user's lock. */
  public static final String LOCK_FILE = oneLine("lock-file.sh");

  /**
   * Prints the description of the run that has the lock, if any. The first shell of that run, which
   * the file names, may have ended: its other shells share the lock.
   */
  public static final String LOCK_HOLDER =
      LOCK_FILE
          + " exec 2>/dev/null; read -r _pid _run _before _holder <\"$_lock\" && { kill -s 0 \"$_pid\""
          + " || { command -v flock >/dev/null && ! flock -n \"$_lock\" true; }; }"
          + " && echo \"$_holder\"; :";

  /** Removes the temporary files that killed processes left beside their destinations. */
  public static final Command TIDY = ShellScript.of(ShellLoop.class, "tidy.sh").command();

  /** How the greeting begins of a shell that starts after others have answered questions. */
  public static final String LATE = "late";

  /** The input that ends a loop. */
  public static final String EXIT = "- 6\nexit 0";

  private ShellLoop() {}

  /**
   * Returns the greeting of a new shell. As in Ansible, tasks on the control machine begin where
   * plumb was started, others in the home directory.
   *
   * @param late whether others have answered questions before
   */
  public static String greeting(boolean late, Target target, String nonce) {
    return (late ? LATE : "") + (target.kind() == Target.Kind.LOCAL ? "here" : "") + nonce;
  }

  static final String LOOP = oneLine("loop.sh");

  private static String oneLine(String script) {
    return ShellScript.of(ShellLoop.class, script).text().strip().replace('\n', ' ');
  }

  /** The loop for the user that logged in. */
  public static List<String> loginCommand(String greeting) {
    return List.of("/bin/sh", "-c", LOOP, "sh", greeting);
  }

  /**
   * A line for {@code /bin/sh} that ends a job of another loop: all its processes, first with TERM
   * and, when some are left after a second, with KILL. Linux only; elsewhere it does nothing. It
   * spares a loop that has ended that job by now.
   *
   * @param process the loop's process id, from its greeting
   * @param folder the loop's folder, from its greeting
   * @param onlyIfVerbose whether to spare it as well if its outputs are of a reasonable size
   */
  public static List<String> killCommand(
      String process, String folder, int job, boolean onlyIfVerbose) {
    String maxBlocks = onlyIfVerbose ? String.valueOf(MAX_OUTPUT_ON_HOST / 512) : "";
    return List.of("/bin/sh", "-c", KILL.text(), "sh", process, folder, "" + job, maxBlocks);
  }

  /**
   * Returns a command that ends a loop of an earlier connection after its current work.
   *
   * @param greeting distinguishes the loop from a later process with the same id
   */
  public static Command endCommand(String process, String greeting) {
    return Command.shell(END, process, greeting);
  }

  private static final String END =
      """
      runs() { tr '\\0' ' ' 2>/dev/null <"/proc/$1/cmdline" | grep -qF -e "$2"; }
      runs "$@" && kill -s TERM "$1" || exit 0
      for i in 1 2 3 4 5 6 7 8 9 10; do
        runs "$@" || exit 0
        sleep 0.1 2>/dev/null || sleep 1
      done
      """;

  private static final int MAX_OUTPUT_ON_HOST = 256 << 20;

  private static final ShellScript KILL = ShellScript.of(ShellLoop.class, "kill.sh");
}
