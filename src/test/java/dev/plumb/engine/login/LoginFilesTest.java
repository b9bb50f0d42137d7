package dev.plumb.engine.login;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import org.junit.jupiter.api.Test;

class LoginFilesTest {

  private static boolean mayChange(String line) {
    return LoginFiles.mayChange(new Step.Run(Command.shell(line)));
  }

  @Test
  void seesItsFilesThroughQuotesAndInOtherLanguages() {
    assertThat(mayChange("echo Port 23 >>/etc/ssh/\"sshd_config\"")).isTrue();
    assertThat(mayChange("perl -e 'unlink(\"/etc/sudoers\")'")).isTrue();
    assertThat(mayChange("echo Port 23 >>/etc/ssh/ssh_config")).isFalse();
  }
}
