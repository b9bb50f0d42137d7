package dev.plumb.transport.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.plumb.Needs;
import dev.plumb.remote.BecomeOptions;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.LoginOptions;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Target;
import dev.plumb.remote.UnreachableException;
import dev.plumb.transport.OutputMemory;
import dev.plumb.value.HostName;
import dev.plumb.value.Secret;
import dev.plumb.value.UserName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The programs that plumb becomes other users with. Most are replaced by scripts. */
class BecomeTest {

  @TempDir private Path temp;

  private static Exec ask(Target.Kind kind, String address, BecomeOptions become, RunAs as) {
    Target target = new Target(new HostName("here"), kind, address, LoginOptions.NONE, become);
    try (LocalHost host = new LocalHost(target, new OutputMemory())) {
      return host.send(Request.ask(as, List.of(Command.shell("id -un; cat")))).answers().getFirst();
    }
  }

  private static Exec asNobody(BecomeOptions become) {
    return ask(Target.Kind.LOCAL, "here", become, RunAs.user(UserName.of("nobody")));
  }

  private Optional<String> program(String text) throws IOException {
    Path file = Files.writeString(temp.resolve("program"), text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    return Optional.of(file.toString());
  }

  private static String refusal(BecomeOptions become) {
    return catchThrowableOfType(UnreachableException.class, () -> asNobody(become))
        .reason()
        .detail();
  }

  @Test
  void becomesAnotherUserBySu() {
    Needs.root();

    assertThat(
            asNobody(
                new BecomeOptions(BecomeOptions.Method.SU, Optional.empty(), "", Optional.empty())))
        .isEqualTo(Exec.Exited.of(0, "nobody\n", ""));
  }

  @ParameterizedTest
  @CsvSource({
    "SUDO, -n -H -E -u nobody",
    "DOAS, -n -E -u nobody",
    "RUN0, --no-ask-password --chdir=/ -E --user=nobody"
  })
  void passesTheUserAndTheFlags(BecomeOptions.Method method, String expected) throws IOException {
    assumeTrue(
        method != BecomeOptions.Method.RUN0
            || Files.readString(Path.of("/etc/passwd")).contains(":nobody:/nonexistent:"),
        "the user nobody has a home directory");
    Optional<String> program =
        program(
            """
            #!/bin/sh
            while [ "$1" != -- ]; do printf "%%s\\n" "$1"; shift; done >%s/arguments
            shift; exec "$@"
            """
                .formatted(temp));

    assertThat(asNobody(new BecomeOptions(method, program, "-H -S -E", Optional.empty())))
        .isEqualTo(Exec.Exited.of(0, System.getProperty("user.name") + "\n", ""));
    assertThat(Files.readAllLines(temp.resolve("arguments"))).containsExactly(expected.split(" "));
  }

  @Test
  void givesThePasswordThatSuAsksFor() throws IOException {
    Optional<String> program =
        program(
            """
            #!/bin/sh
            printf 'Password: ' >&2; read -r word
            [ "$word" = secret ] || { echo 'su: Authentication failure' >&2; exit 1; }
            line=$5; shift 7; exec /bin/sh -c "$line" "$@"
            """);
    BecomeOptions.Method su = BecomeOptions.Method.SU;

    assertThat(asNobody(new BecomeOptions(su, program, "-", Optional.of(Secret.of("secret")))))
        .isEqualTo(Exec.Exited.of(0, System.getProperty("user.name") + "\n", ""));
    assertThat(refusal(new BecomeOptions(su, program, "-", Optional.of(Secret.of("other")))))
        .startsWith("su on here rejected the password of nobody.");
    assertThat(refusal(new BecomeOptions(su, program, "-", Optional.empty())))
        .contains(" may become nobody on here only with a password, but none was given.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "sudo-rs: interactive authentication is required | Run with -K",
        "sudo-rs: I'm sorry anna. I'm afraid I can't do that | the sudoers policy denies it",
        "sudo-rs: user 'nobody' not found | There is no user nobody on here."
      })
  void explainsTheErrorsOfSudoRs(String error, String advice) throws IOException {
    Optional<String> program = program("#!/bin/sh\necho \"" + error + "\" >&2; exit 1\n");

    assertThat(refusal(new BecomeOptions(BecomeOptions.Method.SUDO, program, "", Optional.empty())))
        .contains(advice);
  }

  @Test
  void givesThePasswordToTheSudoThatStartsSu() throws IOException {
    Path sudo = temp.resolve("sudo");
    program(
        """
        #!/bin/sh
        [ "$1" = -S ] || { echo 'sudo: a password is required' >&2; exit 1; }
        printf %s "$3" >&2; read -r word
        line=$9; shift 9; shift 2; [ "$word" = secret ] && exec /bin/sh -c "$line" "$@"
        """);
    Files.move(temp.resolve("program"), sudo);

    assertThat(
            asNobody(
                new BecomeOptions(
                    BecomeOptions.Method.SU,
                    Optional.of(sudo + " su -"),
                    "",
                    Optional.of(Secret.of("secret")))))
        .isEqualTo(Exec.Exited.of(0, System.getProperty("user.name") + "\n", ""));
  }

  @Test
  void createsATerminalIfSudoRequiresOne() throws IOException {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/script")), "script is not installed");
    // The first call is refused even if the test itself runs in a terminal.
    Optional<String> program =
        program(
            """
            #!/bin/sh
            [ -e "$0.called" ] && (: </dev/tty) 2>/dev/null ||
              { : >"$0.called"; echo 'sudo: sorry, you must have a tty to run sudo' >&2; exit 1; }
            while [ "$1" != -- ]; do shift; done
            shift; exec "$@"
            """);

    assertThat(
            asNobody(new BecomeOptions(BecomeOptions.Method.SUDO, program, "", Optional.empty())))
        .isEqualTo(Exec.Exited.of(0, System.getProperty("user.name") + "\n", ""));
  }

  @Test
  void reportsAMissingProgram() {
    assertThat(
            refusal(
                new BecomeOptions(
                    BecomeOptions.Method.DOAS, Optional.of("no-such"), "", Optional.empty())))
        .startsWith("doas is not installed on here");
  }

  @Test
  void runsInAChangedRoot() {
    Needs.root();

    assertThat(ask(Target.Kind.CHROOT, "/", BecomeOptions.SUDO, RunAs.LOGIN))
        .isEqualTo(Exec.Exited.of(0, "root\n", ""));
    assertThat(
            catchThrowableOfType(
                    UnreachableException.class,
                    () -> ask(Target.Kind.CHROOT, "/no/such", BecomeOptions.SUDO, RunAs.LOGIN))
                .reason()
                .detail())
        .contains("/no/such");
  }

  @ParameterizedTest
  @CsvSource({"-i", "-s", "--login"})
  void passesTheShellOfTheUser(String flags) {
    Needs.root();
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/sudo")), "sudo is not installed");
    BecomeOptions become =
        new BecomeOptions(BecomeOptions.Method.SUDO, Optional.empty(), flags, Optional.empty());

    // By its number, the login user is reached through sudo, too. It has a shell, unlike nobody.
    assertThat(ask(Target.Kind.LOCAL, "here", become, RunAs.user(UserName.of("0"))))
        .isEqualTo(Exec.Exited.of(0, "root\n", ""));
  }
}
