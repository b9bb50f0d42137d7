package dev.plumb.process.warm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.plumb.remote.BecomeOptions;
import dev.plumb.remote.Command;
import dev.plumb.remote.LoginOptions;
import dev.plumb.remote.RemoteHost;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Target;
import dev.plumb.remote.UnreachableException;
import dev.plumb.transport.ControlMachine;
import dev.plumb.transport.OutputMemory;
import dev.plumb.transport.ssh.OpenSshServer;
import dev.plumb.transport.ssh.SshHosts;
import dev.plumb.value.HostName;
import dev.plumb.value.Secret;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The logins of a warm process, with OpenSSH's sshd. */
@Tag("process")
class KeptHostsTest {

  /** A change on the host this shortly before a login may count as a later one. */
  static final Duration SETTLING = Duration.ofSeconds(2);

  @TempDir private Path folder;
  private OpenSshServer sshd;
  private Path key;
  private Path authorized;
  private Duration ahead = Duration.ZERO;
  private KeptHosts hosts = pool(WarmSetting.AUTO);

  private KeptHosts pool(WarmSetting setting) {
    return new KeptHosts(List.of(), Optional.of(setting), () -> Instant.now().plus(ahead));
  }

  @BeforeEach
  void start() throws Exception {
    authorized = Files.createDirectories(folder.resolve("sshd/.ssh")).resolve("authorized_keys");
    key = OpenSshServer.keygen(folder, "key", "-t", "ed25519", "-N", "");
    Files.copy(folder.resolve("key.pub"), authorized);
    sshd = OpenSshServer.start(folder.resolve("sshd"), "AuthorizedKeysFile " + authorized);
    Thread.sleep(SETTLING);
  }

  @AfterEach
  void stop() {
    hosts.closeAll();
    sshd.close();
  }

  /** Does a run of one request, and returns the number of logins so far. */
  private int run(BecomeOptions become) throws Exception {
    Target target =
        new Target(
            new HostName("loopback"),
            Target.Kind.SSH,
            "127.0.0.1",
            new LoginOptions(
                Optional.of(sshd.port()),
                Optional.empty(),
                List.of(key.toString()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(LoginOptions.HostKeys.OFF),
                Optional.of(Duration.ofSeconds(60)),
                List.of()),
            become);
    ControlMachine control =
        new ControlMachine(
            System.getProperty("user.name"), folder, folder, Map.of(), _ -> Optional.empty());
    SshHosts ssh = new SshHosts(control, new OutputMemory(), _ -> {});
    try (RemoteHost host = hosts.get(target, () -> ssh.to(target))) {
      Request request = Request.ask(RunAs.LOGIN, List.of(Command.of("true")));
      assertThat(host.send(request).answers().getFirst().exitedWithZero()).isTrue();
      assertThat(host.roundTrips()).isOne();
    }
    return Files.readString(folder.resolve("sshd/log")).split("Accepted publickey", -1).length - 1;
  }

  private int run() throws Exception {
    return run(BecomeOptions.SUDO);
  }

  @Test
  void keepsALoginUntilTheHostWithdrawsItsKey() throws Exception {
    assertThat(List.of(run(), run())).containsExactly(1, 1);

    Files.delete(authorized);

    assertThatThrownBy(this::run).isInstanceOf(UnreachableException.class);
  }

  @Test
  void logsInAgainIfThePrivateKeyIsGone() throws Exception {
    run();

    Files.delete(key);

    assertThatThrownBy(this::run).isInstanceOf(UnreachableException.class);
  }

  @Test
  void keepsALoginWithAPasswordOnlyForAGivenTime() throws Exception {
    BecomeOptions become = BecomeOptions.sudo(Optional.of(Secret.of("password")));

    assertThat(List.of(run(become), run(become))).containsExactly(1, 2);

    hosts = pool(WarmSetting.parse("2m").orElseThrow());
    assertThat(List.of(run(become), run(become))).containsExactly(3, 3);
  }

  @Test
  void closesALoginAfterAMinuteWithoutUse() throws Exception {
    run();
    hosts.closeIdle(WarmSetting.AUTO.logins());
    assertThat(run()).isOne();

    ahead = Duration.ofSeconds(61);
    hosts.closeIdle(WarmSetting.AUTO.logins());
    ahead = Duration.ZERO;

    assertThat(run()).isEqualTo(2);
  }
}
