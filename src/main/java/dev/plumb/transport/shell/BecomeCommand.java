package dev.plumb.transport.shell;

import dev.plumb.remote.BecomeOptions;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The command that starts a {@link ShellLoop} as another user.
 *
 * <p>Like the loop, the texts pass through any login shell. Their arguments are the user for sudo,
 * the user, the loop, the greeting, and the prompt that sudo prints.
 */
public final class BecomeCommand {

  private static final String ARGUMENTS = "sh \"$4\" \"=$_locale\" \"$SSH_CONNECTION\" 2>&1; ";

  private static final String SHELL = " -- /bin/sh -c \"$3\" " + ARGUMENTS;

  private static final String SU = "exec su %s -s /bin/sh -c \"$3\" -- \"$2\" " + ARGUMENTS;

  /*
   * Runs the line "$6" with a controlling terminal, which the program script creates. Input and output
   * bypass the terminal, which would alter bytes.
   */
  private static final String IN_TERMINAL =
      """
      command -v script >/dev/null || { echo "plumb: must have a tty, but script is missing"; exit 1; };
      export _1="$1" _2="$2" _3="$3" _4="$4" _5="$5" _shell="$SHELL" SHELL=/bin/sh;
      exec script -qc "$6" /dev/null 3<&0 4>&1 </dev/null >/dev/null\
      """
          .replace("\n", " ");

  private static final String BYPASS_TERMINAL =
      """
      set -- "$_1" "$_2" "$_3" "$_4" "$_5"; SHELL=$_shell; unset _1 _2 _3 _4 _5 _shell;
      exec <&3 >&4 2>&1 3<&- 4>&-;
      """
          .replace("\n", " ");

  /** run0 starts in the user's home directory, and fails silently if that does not exist. */
  private static final String WITHOUT_HOME =
      "$(test -d \"$(getent passwd \"$2\" | cut -d: -f6)\" || echo --chdir=/)";

  /** sudo adds 022 to the umask, but sudo-rs may keep the login's. */
  private static final String UMASK_OF_SUDO =
      "if command -v sudo-rs >/dev/null; then umask go-w; fi; ";

  /** The prompt of su in the C locale. */
  private static final String SU_PROMPT = "Password: ";

  private static final Pattern THROUGH_SHELL =
      Pattern.compile(" (-[A-Za-z]*[is]|--login|--shell|--via-shell)");

  private BecomeCommand() {}

  /** Returns the text that the program prints when it asks for a password. */
  public static String prompt(BecomeOptions become, String nonce) {
    return become.method() == BecomeOptions.Method.SU ? SU_PROMPT : nonce;
  }

  /**
   * Returns the command. Ansible's default flags for sudo are implied.
   *
   * @param prompt what sudo prints when it asks for a password
   */
  public static List<String> of(BecomeOptions become, String user, String greeting, String prompt) {
    String name = become.method().toString();
    String flags = become.flags().replaceAll("(?<!\\S)-[HSn]+(?!\\S)", "").strip();
    String program = become.program().orElse(name);
    String start =
        switch (become.method()) {
          // Where sudo is missing and the login is root, su needs no password.
          case SUDO ->
              (become.password().isPresent() ? "-S -p \"$5\"" : "-n")
                  + " -H %s -u \"$1\"".formatted(flags)
                  + SHELL;
          case SU -> "";
          case DOAS -> "-n %s -u \"$2\"".formatted(flags) + SHELL;
          case RUN0 ->
              "--no-ask-password %s %s --user=\"$2\"".formatted(WITHOUT_HOME, flags) + SHELL;
        };
    String line =
        (become.method() == BecomeOptions.Method.SUDO ? UMASK_OF_SUDO : "")
            + "if command -v %s >/dev/null 2>&1; then _locale=$LC_ALL LC_ALL=C; export LC_ALL; %s fi; "
                .formatted(
                    program.split(" ", 2)[0],
                    start.isEmpty()
                        ? SU.formatted(flags)
                            .replace("exec su", "exec " + suProgram(program, become))
                        : "exec " + program + " " + start)
            + (become.method() == BecomeOptions.Method.SUDO
                ? "if [ \"$(id -u)\" = 0 ]; then _locale=$LC_ALL; " + SU.formatted("") + "fi; "
                : "")
            + "echo \"%s: command not found\"; exit 1".formatted(name);
    return List.of(
        "/bin/sh", "-c", line, "sh", forSudo(user), user, loop(become), greeting, prompt);
  }

  /** Returns a command of {@link #of} for a host whose sudo requires a terminal. */
  public static List<String> inTerminal(List<String> command) {
    List<String> words = new ArrayList<>(command);
    words.add(BYPASS_TERMINAL + words.set(2, IN_TERMINAL));
    return words;
  }

  /** Returns whether su is started by sudo, which then asks for the password of the login. */
  public static boolean startsWithSudo(BecomeOptions become) {
    return become.program().filter(program -> program.matches("(\\S*/)?sudo .*")).isPresent();
  }

  private static String suProgram(String program, BecomeOptions become) {
    return startsWithSudo(become) ? program.replaceFirst(" ", " -S -p \"\\$5\" ") : program;
  }

  /**
   * With -i or -s, sudo passes the command through the user's shell and escapes all but "$". So the
   * loop is then encoded.
   */
  private static String loop(BecomeOptions become) {
    String options = become.program().orElse("") + " " + become.flags();
    if (become.method() == BecomeOptions.Method.SU || !THROUGH_SHELL.matcher(options).find()) {
      return ShellLoop.LOOP;
    }
    byte[] text = ShellLoop.LOOP.getBytes(StandardCharsets.UTF_8);
    return "eval \"`echo %s | base64 -d`\"".formatted(Base64.getEncoder().encodeToString(text));
  }

  private static String forSudo(String user) {
    return user.chars().allMatch(c -> c >= '0' && c <= '9') ? "#" + user : user;
  }
}
