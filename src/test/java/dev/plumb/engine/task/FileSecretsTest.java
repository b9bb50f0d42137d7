package dev.plumb.engine.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.engine.session.ShownFile;
import dev.plumb.module.internal.ShowsLines;
import dev.plumb.value.Bytes;
import dev.plumb.value.FileMode;
import dev.plumb.value.Redaction;
import dev.plumb.value.Secret;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FileSecretsTest {

  private static String masked(
      String path, String text, boolean isPrivate, Optional<ShowsLines.Hints> hints) {
    ShownFile.Texts file = new ShownFile.Texts(path, Bytes.EMPTY, Bytes.utf8(text), isPrivate);
    return text.lines()
        .map(new FileSecrets(file, hints, new Redaction())::mask)
        .collect(Collectors.joining("\n"));
  }

  private static String replacing(String before, String after, Redaction redaction) {
    ShownFile.Texts file =
        new ShownFile.Texts("/etc/a", Bytes.utf8(before), Bytes.utf8(after), true);
    return new FileSecrets(file, Optional.of(ShowsLines.Hints.NONE), redaction).mask(before);
  }

  @Test
  void masksWhatAnEncryptedFileReplaces() {
    Redaction redaction = new Redaction();
    assertThat(replacing("former words", "newer words", redaction)).isEqualTo("former words");

    redaction.register(Secret.of("newer words"));
    assertThat(replacing("former words", "newer words", redaction)).isEqualTo(Secret.MASK);
  }

  @Test
  void masksASecretThatAPublicTextReplaces() {
    assertThat(replacing("#!/bin/true", "#!/bin/false", new Redaction())).isEqualTo("#!/bin/true");
    assertThat(replacing("abcdef==", "#!/bin/false", new Redaction())).isEqualTo(Secret.MASK);
  }

  private static String copied(String path, String text) {
    return masked(path, text, false, Optional.of(ShowsLines.Hints.NONE));
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          true,  shadow gshadow shadow- .htpasswd htpasswd.site htdigest .pgpass .netrc a/passwd
          true,  pass db_password passphrases db.pw secret Secrets token tokens credentials .erlang.cookie
          true,  apikey privatekey secretkey keyfile wifi.psk tls.key host_key secrets/db
          true,  token.txt token.env token.yml token.yaml token.json token.ini token.toml token.properties token.bak
          false, passwd pam.d/passwd cron.d/token sudoers.d/token logrotate.d/token token.sh monkey
          """)
  void masksAWholeFileByItsName(boolean expected, String names) {
    assertThat(names.split(" "))
        .allMatch(name -> copied("/etc/" + name, "two words").equals(Secret.MASK) == expected);
  }

  @ParameterizedTest
  @CsvSource({
    "token, 0644, false, true",
    "a, 0640, false, true",
    "a, 0644, true, true",
    "a, 0644, false, false"
  })
  void masksASingleWordByItsSourceOrMode(
      String source, String mode, boolean isPrivate, boolean expected) {
    var hints = new ShowsLines.Hints(source, Optional.of(new FileMode(Integer.parseInt(mode, 8))));

    assertThat(masked("/etc/a", "abcdef==", isPrivate, Optional.of(hints)))
        .isEqualTo(expected ? Secret.MASK : "abcdef==");
  }

  @Test
  void masksWhatFollowsAKnownBeginning() {
    assertThat(
            """
            $1$ $5$ $6$ $7$ $2a$ $2b$ $2x$ $2y$ $y$ $gy$ $apr1$ $argon2id$ {SHA} {SSHA512} AGE-SECRET-KEY-
            <password> <passwd> <secret> <token> 'AUTH_KEY',' 'AUTH_SALT',' PresharedKey= client-key-data:
            """
                .split("\\s"))
        .allMatch(start -> copied("/etc/a", start + "a1".repeat(10)).equals(start + Secret.MASK));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "requirepass <<swordfish>>",
        "-----BEGIN RSA PRIVATE KEY-----\n<<MIIEow>>\n<<AAAA==>>\n-----END RSA PRIVATE KEY-----\nafter",
        "-----BEGIN OpenVPN Static key V1-----\n<<0a1b2c>>",
        "before\nPrivate-Lines: 1\n<<AAAAIA>>",
        "-----BEGIN PRIVATE KEY-----<<MIIEowMIIEowMIIEow>>-----END"
      })
  void masksWhatIsMarked(String text) {
    assertThat(copied("/etc/a", text.replaceAll("<<|>>", "")))
        .isEqualTo(text.replaceAll("<<.*?>>", Secret.MASK));
  }

  @Test
  void masksTheKeyThatAPublicTextReplaces() {
    for (String path : List.of("/etc/a.key", "/etc/a")) {
      Bytes key =
          Bytes.utf8(path.endsWith("key") ? "MIIEow" : "-----BEGIN PRIVATE KEY-----\nMIIEow");
      var file = new ShownFile.Texts(path, key, Bytes.utf8("-----BEGIN CERTIFICATE-----"), false);

      assertThat(
              new FileSecrets(file, Optional.of(ShowsLines.Hints.NONE), new Redaction())
                  .mask("MIIEow"))
          .isEqualTo(Secret.MASK);
    }
  }

  @ParameterizedTest
  @CsvSource({"/etc/cron.d/a, run", "/etc/a, @daily", "/etc/a, @reboot", "/etc/a, 0 1 * * *"})
  void masksTheCredentialsOfARenderedJob(String path, String start) {
    assertThat(masked(path, start + " a --token=b", false, Optional.empty()))
        .isEqualTo(start + " a --token=" + Secret.MASK);
  }
}
