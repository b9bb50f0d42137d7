package dev.plumb.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RedactionTest {

  private final Redaction redaction = new Redaction();

  @Test
  void masksAVariableByItsName() {
    for (String name :
        List.of(
            "pass",
            "db_password",
            "db.passwd",
            "passphrase",
            "SECRET",
            "token",
            "apikey",
            "api_key",
            "private_key")) {
      Redaction own = new Redaction();
      own.registerByName(name, Value.text("1234"));

      assertThat(own.apply("a 1234")).as(name).isEqualTo("a " + Secret.MASK);
    }
  }

  @Test
  void masksBeforeItCuts() {
    redaction.register(Secret.of("hunter2"));

    for (String text : List.of("login hunter2", "token=abcdefg")) {
      assertThat(redaction.head(text, 9))
          .isEqualTo(text.substring(0, 6) + Secret.MASK.substring(0, 3));
      assertThat(Secret.MASK).endsWith(redaction.tail(text, 3));
    }
  }

  @Test
  void masksEachLineAndOverlappingSecrets() {
    redaction.register(Secret.of(" 'abcdefgh'\nbcde\nghijk"));

    assertThat(List.of("abcdefgh", "bcde", "abcdefghijk"))
        .map(redaction::apply)
        .containsOnly(Secret.MASK);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a", "a:"})
  void masksBase64AtEachOffset(String before) {
    redaction.register(Secret.of("hunter???>>>"));
    byte[] text = Bytes.utf8(before + "hunter???>>> and more").toArray();

    assertThat(redaction.apply(Base64.getEncoder().encodeToString(text))).contains(Secret.MASK);
    assertThat(redaction.apply(Base64.getUrlEncoder().encodeToString(text))).contains(Secret.MASK);
  }

  @Test
  void masksTheWordsThatAParserQuotes() {
    redaction.register(Secret.of("a! horse-battery"));
    redaction.registerCredential("TOKEN", "blue staple");

    assertThat(List.of("a!", "horse", "blue"))
        .map(redaction::applyByWord)
        .containsOnly(Secret.MASK);
  }

  @Test
  void showsOnlyADoubtfulCredentialWithinARenderedName() {
    redaction.register(Secret.of("hunter2"));
    redaction.registerCredential("TOKEN", "swordfish");
    redaction.registerCredential("PROJECT_KEY", "shop");
    redaction.derivedFrom("swordfish").accept("hsifdrows");
    List<String> names = List.of("a hunter2", "a swordfish", "a hsifdrows", "a shop");
    names.forEach(name -> redaction.registerName(name, "a ${b}"));

    assertThat(names)
        .filteredOn(name -> redaction.apply(name).equals(name))
        .containsExactly("a shop");
    assertThat(redaction.withoutNames().apply("a shop")).isEqualTo("a " + Secret.MASK);
  }

  @Test
  void takesThePasswordOfAUrlForASecret() {
    assertThat(redaction.hasSecret("db://ann:b@c")).isTrue();
    assertThat(redaction.apply("db://ann:b@c")).isEqualTo("db://ann:" + Secret.MASK + "@c");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 8, 0xb, 0xc, 0xd, 0x1b, 0x7f, 0x9b, 0x202e, 0x2066})
  void escapesWhatControlsATerminal(int code) {
    assertThat(redaction.apply(Character.toString(code))).isEqualTo("\\u%04x", code);
  }
}
