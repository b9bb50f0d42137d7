package dev.plumb.builtin.cluster.calico;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.module.ClusterHarness;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the modules' lines for the shell with small programs instead of calicoctl and docker. */
class CalicoScriptsTest {

  @TempDir private Path folder;

  @Test
  void reportsWhyDockerDidNotStartTheNode() throws Exception {
    program("calicoctl", "echo 'Error executing command: exit status 125'; exit 1");
    program(
        "docker",
        "case $* in *State.Error*) echo 'error mounting /lib/modules' ;; *logs*) ;; *) exit 1 ;;"
            + " esac");
    CalicoNodeSpec spec =
        ModuleHarness.of(new CalicoNodeModule())
            .read("{etcd_endpoints: ['http://a:1'], calicoctl: " + folder + "/calicoctl}");

    Exec.Exited ended = run(((Step.Run) NodeSteps.run(spec)).command());

    assertThat(ended.status()).isEqualTo(1);
    assertThat(ended.err())
        .isEqualTo("error mounting /lib/modules\nError executing command: exit status 125\n");
  }

  @Test
  void doesNotNeedDockerToFindThePoolInPlace() throws Exception {
    program(
        "calicoctl",
        """
        case $* in
          *ipPool*) printf '[\\n "cidr": "192.0.2.0/24"\\n "cidr": "fd00::/64"\\n]\\n' ;;
          *config*) echo off ;;
          *) echo '[]' ;;
        esac
        """);
    program("systemctl", "exit 3");

    assertThat(lookForPools("only: true")).endsWith("=== networks\n[]\n=== end\n");
    assertThat(lookForPools("only: false")).endsWith("=== networks\n[]\n=== end\n");
    assertThat(lookForPools("state: absent"))
        .endsWith("=== networks\ndockerd is not running.\n=== end\n");
  }

  @Test
  void passesTheCertificatesToCalicoctl() {
    CalicoIpPoolSpec spec =
        ClusterHarness.of(new CalicoIpPoolModule())
            .read(
                "{cidr: 192.0.2.0/24, etcd_endpoints: ['https://a:1'], etcd_ca_cert_file: /ca, etcd_cert_file: /crt, etcd_key_file: /key}");

    assertThat(PoolProbe.of(spec).questions().getFirst().environment())
        .containsEntry("ETCD_CA_CERT_FILE", "/ca")
        .containsEntry("ETCD_CERT_FILE", "/crt")
        .containsEntry("ETCD_KEY_FILE", "/key");
  }

  private String lookForPools(String args) throws Exception {
    CalicoIpPoolSpec spec =
        ClusterHarness.of(new CalicoIpPoolModule())
            .read(
                "{cidr: 192.0.2.0/24, etcd_endpoints: ['http://a:1'], calicoctl: %s/calicoctl, %s}"
                    .formatted(folder, args));
    return run(PoolProbe.of(spec).questions().getFirst()).out();
  }

  private void program(String name, String lines) throws IOException {
    Path file = folder.resolve(name);
    Files.writeString(file, "#!/bin/sh\n" + lines + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private Exec.Exited run(Command command) throws Exception {
    ProcessBuilder builder = new ProcessBuilder(command.words());
    builder.environment().put("PATH", folder + ":" + System.getenv("PATH"));
    Path errors = folder.resolve("errors");
    Process process = builder.redirectError(errors.toFile()).start();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return Exec.Exited.of(process.waitFor(), out, Files.readString(errors));
  }
}
