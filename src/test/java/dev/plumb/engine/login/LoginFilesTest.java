package dev.plumb.engine.login;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.remote.BecomeOptions;
import dev.plumb.remote.Command;
import dev.plumb.remote.LoginOptions;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import dev.plumb.remote.Target;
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
}
