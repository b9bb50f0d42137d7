package dev.plumb.transport.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.plumb.diagnostic.Place;
import dev.plumb.remote.BecomeOptions;
import dev.plumb.remote.LoginOptions;
import dev.plumb.remote.Target;
import dev.plumb.remote.ssh.SshArguments;
import dev.plumb.remote.ssh.SshConfig;
import dev.plumb.transport.ControlMachine;
import dev.plumb.value.HostName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random configurations, read by plumb and by {@code ssh -G}, which connects to nothing. More of
 * them: {@code -Dplumb.configurations=2000}.
 */
class GeneratedSshConfigTest {

  private static final List<String> HOSTS = List.of("web1", "web2.lab", "DB", "10.0.0.1");

  /** A keyword, and its values. */
  private static final List<String> LINES =
      """
      Host|*|web*|web? !web2*|db DB|*.lab other|10.0.0.?|"web1"|real.*
      Match|all|final|final host real.*|host web1,db|!host *.lab|originalhost db user ann|user !ann,*|exec true|exec "test %h = web1"|!exec "test %p = 22"|host WEB*|localuser *
      Include|DIR/*/config|DIR/d?/*.conf|DIR/[!a]*/con*|DIR/none DIR/d2/config|DIR/d1/{a,b}.conf|DIR/.*/config
      HostName|real.example|%h.Example|10.0.0.9|"REAL.other"
      Port|22|2200|65535
      User|ann|"bob"|'c d'
      Compression|yes|No|YES
      IdentitiesOnly|Yes|no|TRUE|false
      PubkeyAuthentication|Yes|NO|unbound|host-bound
      PasswordAuthentication|yes|No
      StrictHostKeyChecking|Yes|ask|Accept-New|OFF|no
      ConnectTimeout|5|1m|1M30s|2h|0
      ServerAliveInterval|0|15|2m|1h1S
      ConnectionAttempts|1|3
      HostKeyAlias|alias|Other
      UserKnownHostsFile|/k/%h-%p-%r|/k/%n /k/%k|/k/%l-%L-%i-%u|"/k/a b%%"|/k/%C
      RSAAuthentication|yes
      Cipher|blowfish
      UsePrivilegedPort|no
      Protocol|2
      ControlMaster|auto
      SendEnv|LANG LC_*\
      """
          .lines()
          .toList();

  @TempDir private Path folder;

  @Test
  void findsTheSettingsThatSshFinds() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/ssh")), "openssh-client is not installed");
    for (int seed = 0; seed < Integer.getInteger("plumb.configurations", 60); seed++) {
      Random random = new Random(seed);
      StringBuilder all = new StringBuilder();
      for (String name :
          List.of("d1/config", "d2/config", "d1/a.conf", "d1/.b.conf", ".d/config")) {
        all.append(write(name, random, false));
      }
      all.append(write("main", random, true));
      String host = HOSTS.get(random.nextInt(HOSTS.size()));

      Map<String, String> found = ofPlumb(host);

      assertThat(ofSsh(host))
          .as("seed %d, host %s%n%s", seed, host, all)
          .containsAllEntriesOf(found);
    }
  }

  private String write(String name, Random random, boolean isMain) throws IOException {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(isMain ? 25 : 5); i > 0; i--) {
      // Blocks and includes are more frequent.
      List<String> line =
          List.of(
              LINES.get(random.nextInt(random.nextInt(3) == 0 ? 3 : LINES.size())).split("\\|"));
      if (isMain || !line.getFirst().equals("Include")) {
        text.append(List.of("", "  ", "\t").get(random.nextInt(3)))
            .append(line.getFirst())
            .append(List.of(" ", "=", " = ", "\t").get(random.nextInt(4)))
            .append(line.get(1 + random.nextInt(line.size() - 1)).replace("DIR", folder.toString()))
            .append(List.of("\n", "\n", " # note\n", "\r\n").get(random.nextInt(4)));
      }
    }
    if (isMain) {
      text.append(
          "Match all\nUserKnownHostsFile /k/default\nConnectTimeout 7\nGlobalKnownHostsFile /g\n");
    }
    Path file = folder.resolve(name);
    Files.createDirectories(file.resolve("..").normalize());
    Files.writeString(file, text);
    return "## " + name + "\n" + text;
  }

  private Map<String, String> ofPlumb(String host) {
    LoginOptions none = LoginOptions.NONE;
    LoginOptions login =
        new LoginOptions(
            none.port(),
            none.user(),
            none.keys(),
            none.passphrase(),
            none.password(),
            none.knownHosts(),
            none.hostKeys(),
            none.connectTimeout(),
            SshArguments.parse("-F " + folder + "/main", Place.NONE));
    ControlMachine control = ControlMachine.local();
    SshSettings settings =
        new SshSettings(
            new Target(new HostName("node"), Target.Kind.SSH, host, login, BecomeOptions.SUDO),
            control,
            new SshConfig(control.user(), folder, folder, new LocalShell(Map.of())));
    Map<String, String> found = new TreeMap<>();
    found.put("hostname", settings.address());
    found.put("port", "" + settings.port());
    found.put("user", settings.user());
    found.put("compression", "" + settings.options().flag("compression", false));
    found.put("identitiesonly", "" + settings.options().flag("identitiesonly", false));
    found.put("pubkeyauthentication", "" + settings.allows("publickey"));
    found.put("passwordauthentication", "" + settings.allows("password"));
    found.put("stricthostkeychecking", settings.hostKeys().name());
    long timeout = settings.connectTimeout().toSeconds();
    found.put("connecttimeout", "" + (timeout == 86_400 ? 0 : timeout));
    found.put("serveraliveinterval", "" + settings.aliveInterval());
    found.put("connectionattempts", "" + settings.connectionAttempts());
    found.put(
        "userknownhostsfile",
        settings.files("userknownhostsfile").stream()
            .map(Path::toString)
            .collect(Collectors.joining(" ")));
    return found;
  }

  private Map<String, String> ofSsh(String host) throws Exception {
    Map<String, String> found = new TreeMap<>();
    for (String line :
        OpenSshServer.run(List.of("/usr/bin/ssh", "-G", "-F", folder + "/main", host))
            .lines()
            .toList()) {
      String[] words = line.split(" ", 2);
      Optional<String> value = words.length == 2 ? Optional.of(words[1]) : Optional.empty();
      value.ifPresent(text -> found.put(words[0], inWordsOfPlumb(words[0], text)));
    }
    return found;
  }

  private static String inWordsOfPlumb(String keyword, String value) {
    if (keyword.equals("stricthostkeychecking")) {
      return switch (value) {
        case "accept-new" -> "ACCEPT_NEW";
        case "false" -> "OFF";
        default -> "STRICT";
      };
    }
    return switch (value) {
      case "yes", "unbound", "host-bound" -> "true";
      case "no" -> "false";
      default -> value;
    };
  }
}
