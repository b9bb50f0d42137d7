package dev.plumb.tool.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.value.Bytes;
import dev.plumb.value.Redaction;
import dev.plumb.value.Secret;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretsTest {

  private static boolean refuses(String path, String before, Bytes after) {
    Redaction redaction = new Redaction();
    redaction.register(Secret.of("hunter2"));
    try {
      new Secrets(redaction).refuse(path, "files/conf", Bytes.utf8(before), after, false, "");
      return false;
    } catch (NotAdoptableException _) {
      return true;
    }
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          login hunter2|port 1, login swordfish|port 1, true
          login hunter2|port 1, login hunter2|port 2,   false
          port 1,               login hunter2|port 1,   true
          port 1,               port 1|token=swordfish, true
          token=swordfish,      token=swordfish|port 1, false
          port 1,               '# AUTH <name> <password>.', false
          port 1,               '# Use <api_key>, or (<token>)', false
          port 1,               <password>swordfish</password>, true
          port 1,               <password>!swordfish</password>, true
          port 1,               <password>swordfish,   true
          port 1,               '# <password>. token=swordfish', true
          port 1,               $ANSIBLE_VAULT;1.1;AES256|3030, true
          """)
  void refusesALineThatHasOrReplacesASecret(String before, String after, boolean expected) {
    assertThat(
            refuses("/etc/conf", before.replace('|', '\n'), Bytes.utf8(after.replace('|', '\n'))))
        .isEqualTo(expected);
  }

  @Test
  void refusesHashes() {
    assertThat(
            "grub.pbkdf2. SCRAM-SHA-256$ md5 *01234567 $P$ $H$ $pbkdf2-sha256$ $scrypt$ $sha1$ $md5$ pbkdf2_sha256$"
                .split(" "))
        .allMatch(form -> refuses("/etc/conf", "", Bytes.utf8("ann " + form + "0A".repeat(16))));
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          a.p12 a.PFX a.p8 a.jks a.keystore a.keytab a.kdbx, 00, true
          a.key key.der secring.gpg private/a, ff, true
          a.png cert.der, 00, false
          a.bin, 302e020100300506, true
          a.bin, 308204be02010130, true
          a.bin, 308204be30820300, false
          """)
  void refusesBinaryKeys(String names, String content, boolean expected) {
    assertThat(names.split(" "))
        .allMatch(name ->
            refuses("/etc/" + name, "", Bytes.of(HexFormat.of().parseHex(content))) == expected);
  }
}
