package dev.plumb.protect.login;

import dev.plumb.remote.BecomeOptions;
import dev.plumb.remote.Command;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.remote.Target;
import dev.plumb.shell.SimpleCommand;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a login depends on: the settings of sshd, sudo and PAM, and the keys, shell, groups and
 * password of the user.
 */
public final class LoginFiles {

  private static final List<String> NAMES =
      List.of(
          "/etc/ssh/sshd_config",
          "/etc/sudoers",
          "/etc/pam.d",
          "authorized_keys",
          "usermod",
          "chsh");

  private static final List<String> PATHS =
      List.of(
          "etc/ssh/sshd_config",
          "etc/ssh/sshd_config.d",
          "etc/sudoers",
          "etc/sudoers.d",
          "etc/pam.d");

  private static final List<String> GROUP_PROGRAMS =
      List.of("gpasswd", "groupdel", "delgroup", "groupmod", "groupmems");

  private static final List<String> ACCOUNT_FILES = List.of("/etc/group", "/etc/shadow");

  private static final List<String> USER_PROGRAMS = List.of("chpasswd", "chage", "deluser");

  /** What may change the account of a user without naming it. */
  private static final Pattern ANY_ACCOUNT =
      Pattern.compile(
          "\\b(%s)\\b|(%s)\\b|^/etc/passwd$"
              .formatted(String.join("|", GROUP_PROGRAMS), String.join("|", ACCOUNT_FILES)));

  private static final Pattern NAMED_ACCOUNT =
      Pattern.compile("\\b(%s|(?<!getent )passwd)\\b".formatted(String.join("|", USER_PROGRAMS)));

  /** Each match of these two patterns contains one of them. */
  private static final List<String> ACCOUNT_PARTS =
      Stream.of(GROUP_PROGRAMS, ACCOUNT_FILES, USER_PROGRAMS, List.of("passwd"))
          .flatMap(List::stream)
          .toList();

  private static final ShellScript SAVE = ShellScript.of(LoginFiles.class, "login-files-save.sh");

  private static final ShellScript RESTORE =
      ShellScript.of(LoginFiles.class, "login-files-restore.sh");

  private LoginFiles() {}

  /** Returns whether a step may change them, as far as its words show. */
  public static boolean mayChange(Step step) {
    return words(step, NAMES).stream().anyMatch(word -> NAMES.stream().anyMatch(word::contains));
  }

  /** Returns whether a step may change them, or the way by which the login became its user. */
  public static boolean mayChange(Step step, RunAs as, Optional<Target> login) {
    return mayChange(step)
        || (as.user().isPresent()
            && login
                .filter(target -> target.kind() == Target.Kind.SSH)
                .filter(target -> !target.login().user().equals(Optional.of("root")))
                .filter(target -> mayChangeWayToRoot(step, target))
                .isPresent());
  }

  private static boolean mayChangeWayToRoot(Step step, Target target) {
    List<String> rules = rules(target.become());
    List<String> words =
        words(step, Stream.concat(ACCOUNT_PARTS.stream(), rules.stream()).toList());
    return words.stream()
        .anyMatch(word ->
            ANY_ACCOUNT.matcher(word).find()
                || rules.stream().anyMatch(word::contains)
                || (NAMED_ACCOUNT.matcher(word).find() && namesLogin(step, words, target)));
  }

  /** Only ssh may know the name of the user. */
  private static boolean namesLogin(Step step, List<String> words, Target target) {
    String text =
        String.join(" ", words)
            + (step instanceof Step.Run(Command command) ? " " + command.input().utf8() : "");
    return target.login().user().map(text::contains).orElse(true)
        || (target.become().mayAsk() && text.contains("root"));
  }

  /** Returns the words of a step, unless none of them can contain what is sought. */
  private static List<String> words(Step step, List<String> sought) {
    return switch (step) {
      case Step.Write write -> List.of(write.path().value());
      case Step.Run(Command command) -> texts(command, sought);
      case Step.Pipe(Command command, _) -> texts(command, sought);
      default -> List.of();
    };
  }

  /** Returns the words as they are, and each command in them without its quotes. */
  private static List<String> texts(Command command, List<String> sought) {
    if (!SimpleCommand.mayContain(command.words(), sought)) {
      return List.of();
    }
    return Stream.concat(
            command.words().stream(),
            SimpleCommand.in(command.words()).stream().map(each -> String.join(" ", each.words())))
        .toList();
  }

  /** Returns the settings of a program that matter only to those who become root with it. */
  private static List<String> rules(BecomeOptions become) {
    return switch (become.method()) {
      case SUDO, SU -> List.of();
      case DOAS -> List.of("etc/doas.conf", "etc/doas.d");
      case RUN0 -> List.of("etc/polkit-1/rules.d");
    };
  }

  /** Returns a probe of the login user, who is empty if the connection is not SSH. */
  static Probe<String> user() {
    return Probe.output(Command.shell("[ -z \"$SSH_CONNECTION\" ] || id -un"));
  }

  /** Returns a probe of a copy, which is empty unless root asks. */
  static Probe<LoginCopy> copy(String user, BecomeOptions become) {
    // su asks for root's password, and so does sudo with rootpw.
    List<String> words = new ArrayList<>(List.of(user, become.mayAsk() ? "root" : user));
    words.addAll(PATHS);
    words.addAll(rules(become));
    Command save = SAVE.command(words.toArray(String[]::new));
    return Probe.of(
        save,
        exited ->
            exited.succeeded()
                ? Reading.of(new LoginCopy(exited.stdout()))
                : Probe.unreadable(save, exited));
  }

  static Step restore(String user, LoginCopy copy) {
    return new Step.Run(RESTORE.command(user).withInput(copy.bytes()).uninterrupted());
  }
}
