package dev.plumb.language.template;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Place;
import dev.plumb.language.function.ControllerAccess;
import dev.plumb.language.function.VaryingValues;
import dev.plumb.language.template.function.ExpressionFunction;
import dev.plumb.value.Redaction;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import freemarker.template.Configuration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Masks a secret in every form that an expression can give it. */
class SecretFormsTest {

  /** Return parts of a text, which docs/adr/0050 excludes. */
  private static final Set<String> PARTS = Set.of("word_list", "wordList");

  private static final List<String> SECRETS =
      List.of(
          "pa55 wörd",
          "it's \"50%\" <of> & {a\\b} $x ~!*#|`;=+/?@,:[]()^",
          "  begins and ends blank\t ",
          "%41&amp;\\u0041 + looks escaped",
          """
          -----BEGIN KEY-----
          MIIEvQIBADANBgkqhkiG9w0B/+AQEFAASC
          BKcwggSjAgEAAoIBAQC7
          -----END KEY-----
          """,
          "postgres://admin:h&nter2'\"@db.example/x?y=1");

  static Stream<String> expressions() {
    List<String> all = new ArrayList<>();
    for (ExpressionFunction function : Functions.all()) {
      String others = ", 'sha512'".repeat(Math.max(0, function.min() - 1));
      all.add(function.name() + "(secret" + others + ")");
    }
    new Configuration(Configuration.VERSION_2_3_34)
        .getSupportedBuiltInNames(Configuration.LEGACY_NAMING_CONVENTION).stream()
            .filter(name -> !PARTS.contains(name))
            .forEach(name -> all.add("secret?" + name));
    for (String form :
        List.of(
            "b64encode('user:' + secret)",
            "b64encode('u:' + secret + ':')",
            "to_json({'user': 'x', 'password': secret})",
            "to_yaml({'user': 'x', 'passwords': [secret]})",
            "quote('--password=' + secret)",
            "quote(to_json([secret]))",
            "hash(secret?trim, 'md5')",
            "('Bearer ' + secret)?url")) {
      all.add(form);
    }
    return all.stream();
  }

  @ParameterizedTest
  @MethodSource("expressions")
  void masksWhatAnExpressionMakesOfASecret(String expression) {
    for (String secret : SECRETS) {
      Redaction redaction = new Redaction();
      redaction.register(Secret.of(secret));
      Optional<Value> made = evaluate(expression, secret, redaction);
      if (made.isPresent() && made.get() instanceof Value.Text text && text.text().length() > 5) {
        String shown = redaction.apply(text.text());
        assertThat(shown).contains(Secret.MASK);
        // Blanks and ends of lines are no secrets, nor are the texts of the expressions above.
        String rest = shown.replaceAll("%[0-9A-F]{2}|\\\\u00..|user|passwords?|Bearer|dXNlcj", "");
        assertThat(rest.split("\\W+")).as(shown).allMatch(piece -> piece.length() < 4);
      }
    }
  }

  private static Optional<Value> evaluate(String expression, String secret, Redaction redaction) {
    ControllerAccess access =
        new ControllerAccess() {
          @Override
          public Optional<String> env(String name) {
            return Optional.empty();
          }

          @Override
          public String file(String path, String folder) {
            throw new IllegalArgumentException("none");
          }

          @Override
          public String password(String path, String folder, int length, VaryingValues varying) {
            throw new IllegalArgumentException("none");
          }

          @Override
          public Redaction redaction() {
            return redaction;
          }
        };
    Scope scope =
        new Scope() {
          @Override
          public Optional<Value> lookup(String name) {
            return name.equals("secret") ? Optional.of(Value.text(secret)) : Optional.empty();
          }

          @Override
          public Set<String> names() {
            return Set.of("secret");
          }
        };
    try {
      return Optional.of(
          new Templates(access).evaluate(new Value.Text(expression, true, Place.NONE), scope));
    } catch (BadInputException _) {
      // The function takes no text.
      return Optional.empty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://u:p%40ss@h/x", "got postgres://u:p@ss@h:5432/d, then \"b@c\""})
  void masksThePasswordOfAnyUrl(String text) {
    assertThat(new Redaction().apply(text))
        .contains("://u:********@h")
        .doesNotContain("p@ss", "p%40");
  }
}
