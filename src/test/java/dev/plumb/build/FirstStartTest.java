package dev.plumb.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.plumb.process.UnpackedPlumb;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What somebody sees first: the tour, and the answer of a machine that cannot run the lab. */
@Tag("process")
class FirstStartTest {

  private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

  @TempDir private Path home;

  @BeforeEach
  void copy() throws Exception {
    assumeTrue(System.getProperty("os.name").equals("Linux"), "needs Linux");
    Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxr-xr-x"));
    sh(
        0,
        "cd %s && cp -a --parents plumb lab examples/tour %s"
            .formatted(Path.of("").toAbsolutePath(), home));
  }

  private String sh(int status, String script) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", script).directory(home.toFile()).redirectErrorStream(true);
    builder.environment().keySet().removeIf(name -> name.startsWith("PLUMB_LAB"));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process = builder.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(status);
    return output;
  }

  @Test
  void toursThreeHostsAndLeavesNothing() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/sbin/sshd")), "openssh-server is not installed");
    Files.delete(home.resolve("plumb"));
    UnpackedPlumb _ = UnpackedPlumb.in(home);

    String output = sh(0, "examples/tour/tour");

    assertThat(output)
        .containsSubsequence(
            "3 hosts changed",
            "Welcome to web2",
            "-<p>Closed today",
            "stopped -> running (drift)",
            "2 hosts changed",
            "Welcome to web3",
            "3 hosts in sync");
    String directory = output.replaceFirst("(?s).*?(/tmp/plumb-tour\\.\\w+).*", "$1");
    assertThat(Path.of(directory)).doesNotExist();
    assertThat(ProcessHandle.allProcesses())
        .noneMatch(each -> each.info().commandLine().orElse("").contains(directory));
  }

  @Test
  void namesTheCommandThatWorksBeforeItBuilds() throws Exception {
    Files.createFile(home.resolve("pom.xml"));
    String user = IS_ROOT ? "setpriv --reuid 65534 --regid 65534 --clear-groups " : "";

    assertThat(sh(5, user + "./plumb up --lab -e 'note=a b'"))
        .contains("needs root", " ./plumb up --lab -e 'note=a b'\n", "examples/tour/tour");
    assertThat(sh(5, user + "./plumb lab --name x up")).contains(" ./plumb lab --name x up\n");
    assertThat(home.resolve("target")).doesNotExist();
  }

  @Test
  void namesTheCapabilitiesThatRootLacks() throws Exception {
    assumeTrue(IS_ROOT, "needs root");
    Files.createFile(home.resolve("pom.xml"));
    String root = "PLUMB_LAB_DIR=$PWD/labs setpriv --bounding-set -sys_admin,-net_admin ";

    assertThat(sh(5, root + "./plumb up --lab"))
        .contains("CAP_SYS_ADMIN and CAP_NET_ADMIN", "examples/tour/tour");
    assertThat(sh(5, root + "./plumb lab up")).contains("CAP_SYS_ADMIN");
    assertThat(sh(0, root + "./plumb lab down")).contains("there is no lab");
    assertThat(home.resolve("target")).doesNotExist();
  }
}
