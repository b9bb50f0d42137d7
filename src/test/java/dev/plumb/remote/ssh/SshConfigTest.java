package dev.plumb.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.plumb.Needs;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SshConfigTest {

  private static final String SAMPLE =
      """
      # A comment
      Host bastion
        User=jump
        Port 2200
        HostName = "gate.example.org"

      Host *.lab !no.lab node?
          User "lab user"
          ProxyJump bastion,me@second:23
          identityfile ~/.ssh/lab   # the key of the lab
          IdentityFile ~/.ssh/other
      Host UPPER
        Port 7
      Match host *.example.org user jump
        StrictHostKeyChecking accept-new
      Match originalhost node1,node2 !user root
        ProxyCommand nc -X 5 "%h" %p # not a comment
        ConnectTimeout 7
      Match !host node*
        HostKeyAlias far
      Match final host gate.example.org
        ServerAliveInterval 9
      Match localuser nobody-such
        Port 9999
      Match all
        Include parts/*.conf
        Port 2022
      Host *
        User last
        Port 1
      """;

  @TempDir private Path temp;
  private Path folder;

  @BeforeEach
  void prepare() throws Exception {
    folder = Files.createDirectories(temp.resolve(".ssh"));
  }

  private SshConfig config(String text) throws Exception {
    Files.writeString(folder.resolve("config"), text);
    return new SshConfig(System.getProperty("user.name"), temp, temp);
  }

  /** OpenSSH's own reader is the reference. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "bastion",
        "a.lab",
        "no.lab",
        "node1",
        "node2",
        "node11",
        "upper",
        "UPPER",
        "gate.example.org",
        "root@node1",
        "elsewhere"
      })
  void findsTheOptionsThatSshFinds(String destination) throws Exception {
    Needs.programs("ssh");
    Files.createDirectory(folder.resolve("parts"));
    Files.writeString(
        folder.resolve("parts/b.conf"), "Host elsewhere\nHostName far.away\nUser included\n");
    Files.writeString(folder.resolve("parts/a.conf"), "Ciphers aes256-ctr\nHost no*\n Port 33\n");
    // ssh reads relative names below the real home.
    String text = SAMPLE.replace("parts/", folder + "/parts/");
    SshConfig config = config(text);
    String host = destination.replaceFirst(".*@", "");
    List<SshDirective> first =
        host.equals(destination) ? List.of() : SshArguments.parse("-l root", Place.NONE);

    SshOptions options = config.of(host, first);

    List<String> expected = new ArrayList<>();
    List<String> found = new ArrayList<>();
    for (String line : askSsh(destination)) {
      String keyword = line.split(" ", 2)[0];
      if (!options.all(keyword).isEmpty() && !keyword.equals("identityfile")) {
        expected.add(line);
        found.add(keyword + " " + String.join(" ", options.words(keyword)));
      }
    }
    String name = host;
    assertThat(found)
        .map(line -> line.replace("%h", name))
        .containsExactlyElementsOf(
            expected.stream()
                .map(line -> line.replace("proxycommand exec ", "proxycommand "))
                .toList())
        .anyMatch(line -> line.startsWith("user "))
        .anyMatch(line -> line.startsWith("port "));
    assertThat(askSsh(destination).stream().filter(line -> line.startsWith("identityfile ")))
        .containsAll(
            options.all("identityfile").stream()
                .map(file -> "identityfile " + file.value())
                .toList());
  }

  private List<String> askSsh(String destination) throws Exception {
    Process ssh =
        new ProcessBuilder("ssh", "-G", "-F", folder.resolve("config").toString(), destination)
            .redirectErrorStream(true)
            .start();
    return new String(ssh.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines().toList();
  }

  @Test
  void reportsAnUnsupportedCriterionOnlyIfItDecides() throws Exception {
    SshConfig config = config("\nMatch host a exec \"test -e /x\"\n  User x\n");

    assertThat(config.of("b", List.of()).text("user")).isEmpty();
    assertThatThrownBy(() -> config.of("a", List.of()))
        .hasMessageContaining("does not support the criterion \"exec\" of Match")
        .hasMessageContaining("config:2:1");
  }

  @Test
  void reportsOptionsThatItDoesNotSupport() throws Exception {
    SshConfig config =
        config(
            "Host a\n CanonicalizeHostname yes\nHost b\n UseKeyring yes\nHost c\n HostbasedAuthentication yes");

    assertThatThrownBy(() -> config.of("a", List.of()))
        .hasMessageContaining("plumb does not support \"canonicalizehostname yes\"");
    assertThatThrownBy(() -> config.of("b", List.of()))
        .hasMessageContaining("\"usekeyring\" is not an option of ssh that plumb supports");
    assertThat(
            config.of("b", SshArguments.parse("-o IgnoreUnknown=UseKey*", Place.NONE)).warnings())
        .isEmpty();
    assertThat(config.of("c", List.of()).warnings())
        .extracting(Diagnostic::detail)
        .containsExactly("plumb ignores \"hostbasedauthentication yes\". plumb logs in with keys.");
  }

  @Test
  void readsTheNamedFileInsteadOfTheDefaultOnes() throws Exception {
    SshConfig config = config("User a");
    Path other = Files.writeString(temp.resolve("other"), "User b");
    Files.writeString(temp.resolve("ssh_config"), "User system\nPort 5");

    assertThat(config.of("x", List.of()).text("user")).contains("a");
    assertThat(config.of("x", List.of()).text("port")).contains("5");
    assertThat(config.of("x", SshArguments.parse("-F " + other, Place.NONE)).text("user"))
        .contains("b");
    assertThat(config.of("x", SshArguments.parse("-F none", Place.NONE)).text("user")).isEmpty();
  }

  @Test
  void expandsTokensAndVariablesOfIncludes() throws Exception {
    Files.writeString(folder.resolve("config"), "Include ${PART}/%h\nInclude ${UNSET}\n");
    Files.writeString(Files.createDirectory(folder.resolve("part")).resolve("a"), "User Jürgen");
    LocalMachine machine =
        new LocalMachine() {
          @Override
          public Map<String, String> variables() {
            return Map.of("PART", "part");
          }
        };

    SshOptions options =
        new SshConfig(System.getProperty("user.name"), temp, temp, machine).of("a", List.of());

    assertThat(options.text("user")).contains("Jürgen");
    assertThat(options.warnings())
        .extracting(Diagnostic::detail)
        .containsExactly("\"include\" contains \"${UNSET}\", which has no value.");
  }
}
