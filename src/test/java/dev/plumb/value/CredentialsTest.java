package dev.plumb.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class CredentialsTest {

  static List<String> lines() throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/credential-forms.txt"));
  }

  @ParameterizedTest
  @MethodSource("lines")
  void masksWhatIsMarkedAndNothingElse(String line) {
    String expected = line.replaceAll("<<.*?>>", Secret.MASK);

    assertThat(Credentials.mask(line.replaceAll("<<(.*?)>>", "$1"))).isEqualTo(expected);
    assertThat(Credentials.mask(expected)).isEqualTo(expected);
  }

  /** With a quadratic cost, one of these would take minutes. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "a",
        " ",
        "token=",
        "token='",
        "token: a ",
        "token:",
        "mysql -p ",
        "a://b:",
        "curl -u",
        "pw=$(",
        "pw=,"
      })
  void readsALongLine(String part) {
    assertThat(Credentials.mask(part.repeat(200_000) + "\ntoken=x"))
        .endsWith("\ntoken=" + Secret.MASK);
  }

  @Test
  void leavesAPatternThatMatchesTheText() {
    List<String> parts =
        List.of(
            "token", "--token", "mysql", "curl", "-p", "-u", "=", ":", " ", "'", "\"", "\\", ",",
            "\n", "x", ")", "Cookie");
    Random random = new Random(1);
    for (int i = 0; i < 20_000; i++) {
      String text =
          random.ints(8, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());

      assertThat(Wildcards.match(Credentials.mask(text), text)).as(text).isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          %s -p%s                  | mysql mysqldump mysqladmin mysqlcheck mysqlimport mysqlpump mysqlshow mysqlbinlog
          %s -p%s                  | mariadb mariadb-dump mariadb-admin mariadb-check mariabackup xtrabackup 7z 7za
          %s -p %s                 | sshpass login mongo mongosh mongodump mongorestore mongoexport useradd usermod
          %s -P %s                 | ipmitool mosquitto_pub mosquitto_sub sqlcmd zip unzip
          %s -a %s                 | redis-cli valkey-cli
          %s -w %s                 | ldapsearch ldapadd ldapmodify ldapdelete
          %s -u ann:%s             | curl lftp smbclient etcdctl
          curl %s ann:%s           | -U --user --proxy-user -fkLsSvu
          https://a.invalid/?%s=%s | key auth sig signature X-Amz-Signature
          Authorization: %s %s     | Basic Bearer Token ApiKey
          %s=%s                    | password passwd passphrase secret token credential credentials pwd pass pw db.pw
          %s=%s                    | apikey private-key access_key secret_key_base authkey REDISCLI_AUTH APP_KEY GH_PAT
          %s_1=%s                  | PASSWORD SECRET TOKEN API_KEY
          TOKEN_%s=%s              | PROD PRODUCTION STAGING DEV TEST OLD NEW B64
          """)
  void knowsEachProgramAndName(String form, String words) {
    assertThat(words.split(" "))
        .allMatch(word ->
            Credentials.mask(form.formatted(word, "s3cret"))
                .equals(form.formatted(word, Secret.MASK)));
  }

  @ParameterizedTest
  @ValueSource(strings = {";", "|", "&", "\n"})
  void forgetsAProgramOnlyAtTheEndOfItsCommand(String separator) {
    assertThat(Credentials.mask("mysql -e 'a'" + separator + " cp -pr")).endsWith("-pr");
    assertThat(Credentials.mask("mysql a\\" + separator + " -phush")).doesNotContain("hush");
  }

  @ParameterizedTest
  @ValueSource(strings = {"'a;'", "\"a;\"", "'a|b'", "'a&b'", "a 2>&1"})
  void remembersAProgramAfterASeparatorThatEndsNothing(String words) {
    assertThat(Credentials.mask("mysql -e " + words + " -phush")).endsWith("-p" + Secret.MASK);
  }
}
