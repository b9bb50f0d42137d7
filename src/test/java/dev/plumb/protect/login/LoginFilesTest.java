package dev.plumb.protect.login;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.remote.BecomeOptions;
import dev.plumb.remote.Command;
import dev.plumb.remote.LoginOptions;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import dev.plumb.remote.Target;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import dev.plumb.value.UserName;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginFilesTest {

  private static final Target ANN =
      new Target(
          new HostName("web"),
          Target.Kind.SSH,
          "web",
          new LoginOptions(
              Optional.empty(),
              Optional.of("ann"),
              List.of(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              List.of()),
          BecomeOptions.SUDO);

  private static boolean mayChange(String line) {
    return LoginFiles.mayChange(new Step.Run(Command.shell(line)));
  }

  @Test
  void seesItsFilesThroughQuotesAndInOtherLanguages() {
    assertThat(mayChange("echo Port 23 >>/etc/ssh/\"sshd_config\"")).isTrue();
    assertThat(mayChange("perl -e 'unlink(\"/etc/sudoers\")'")).isTrue();
    assertThat(mayChange("echo Port 23 >>/etc/ssh/ssh_config")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "gpasswd -d ann sudo, true",
    "groupdel admins, true",
    "delgroup admins, true",
    "groupmod -n staff admins, true",
    "groupmems -g admins -p, true",
    "sed -i /admins/d /etc/group, true",
    "cp saved /etc/shadow, true",
    "cp saved /etc/passwd, true",
    "echo ann:x | chpasswd, true",
    "chage -E 0 ann, true",
    "deluser ann admins, true",
    "passwd -l ann, true",
    "passwd -l bob, false",
    "ls /srv/group, false"
  })
  void seesEachWayToChangeTheAccountOfTheLogin(String line, boolean expected) {
    assertThat(
            LoginFiles.mayChange(
                new Step.Run(Command.of(line.split(" "))),
                RunAs.user(new UserName("root")),
                Optional.of(ANN)))
        .isEqualTo(expected);
  }

  @Test
  void seesEachFileAndProgramOfALogin() {
    assertThat(
            List.of("rm /etc/pam.d/sshd", "rm .ssh/authorized_keys", "usermod -L ann", "chsh ann"))
        .allMatch(LoginFilesTest::mayChange);
  }

  @Test
  void savesTheSettingsOfSshdSudoAndPam() {
    assertThat(LoginFiles.copy("ann", BecomeOptions.SUDO).questions().getFirst().words())
        .contains(
            "etc/ssh/sshd_config",
            "etc/ssh/sshd_config.d",
            "etc/sudoers",
            "etc/sudoers.d",
            "etc/pam.d");
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # from, to,       same,  keeps the account, new password, locked
          bob,    eve,      true,  true,  false, false
          rule,   other,    false, true,  false, false
          /sh,    /false,   false, false, false, false
          admins, users,    false, false, false, false
          old,    new,      false, true,  true,  false
          $6,     !$6,      false, true,  false, true
          old:5,  new:0,    false, true,  false, true
          old:5:::::, new:5:::::1, false, true, false, false
          """)
  void comparesTwoCopies(
      String from, String to, boolean same, boolean keeps, boolean hasNew, boolean locks) {
    String text =
        "shell /bin/sh\ngroup admins:7:ann,bob\nshadow ann:$6$salt$old:5::::::\nfiles\nrule\n";
    LoginCopy before = new LoginCopy(Bytes.utf8(text));
    LoginCopy now = new LoginCopy(Bytes.utf8(text.replace(from, to)));

    assertThat(
            List.of(
                now.isSameAs(before),
                now.keepsAccountOf(before),
                now.hasNewPassword("ann", before),
                now.locks("ann", before)))
        .containsExactly(same, keeps, hasNew, locks);
  }
}
