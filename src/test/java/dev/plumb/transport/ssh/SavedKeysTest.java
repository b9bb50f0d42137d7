package dev.plumb.transport.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import dev.plumb.cli.SavedForm;
import dev.plumb.remote.ssh.SshConfig;
import dev.plumb.transport.ssh.algorithm.FastCurve;
import dev.plumb.value.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of OpenSSH, as editors and shells on Windows save them. */
class SavedKeysTest {

  @TempDir private Path folder;

  @ParameterizedTest
  @EnumSource
  void readsKeysKnownHostsAndTheConfiguration(SavedForm form)
      throws IOException, InterruptedException {
    Needs.programs("ssh-keygen");
    Path key = folder.resolve("id");
    Process keygen =
        new ProcessBuilder("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key.toString())
            .start();
    assertThat(keygen.waitFor()).isZero();
    String line = Files.readString(folder.resolve("id.pub"));
    byte[] expected = Base64.getDecoder().decode(line.split(" ")[1]);
    Files.write(key, form.of(Files.readString(key)));
    Path pub = Files.write(folder.resolve("id.pub"), form.of(line));
    Path known = Files.write(folder.resolve("known_hosts"), form.of("first " + line));
    KnownHosts.append(known, "second " + line.strip());
    Path config = Files.createDirectories(folder.resolve(".ssh")).resolve("config");
    SshConfig ssh = new SshConfig(System.getProperty("user.name"), folder, folder);
    Files.write(config, form.of("Port 2222\n"));

    assertThat(new KeyFile(key, new FastCurve()).publicKey()).isEqualTo(expected);
    assertThat(new KeyFile(key, new FastCurve()).sign("ssh-ed25519", new byte[1])).isNotEmpty();
    assertThat(KeyFile.readPublicKey(pub)).isEqualTo(expected);
    assertThat(new KnownHosts().read(known, "first")).hasSize(1);
    assertThat(new KnownHosts().read(known, "second")).hasSize(1);
    assertThat(ssh.of("any", List.of()).text("port")).contains("2222");
  }

  /** One wrong passphrase in 256 gives a valid padding, and its result is then parsed. */
  @ParameterizedTest
  @ValueSource(strings = {"ecdsa", "rsa"})
  void takesEachWrongPassphraseOfAPemKeyAsWrong(String type) throws Exception {
    KeyFile key =
        new KeyFile(
            OpenSshServer.keygen(folder, "pem", "-t", type, "-m", "PEM", "-N", "pass word"),
            new FastCurve());

    for (int i = 0; i < 3000; i++) {
      assertThat(key.unlock(Secret.of("wrong " + i))).isFalse();
    }
    assertThat(key.unlock(Secret.of("pass word"))).isTrue();
  }
}
