package dev.plumb.report.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.ReasonWording;
import dev.plumb.engine.event.ValidationResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first column has the words of released reports. */
class PlainWordsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          it goes only by name; name it with --also | a prune removes it only on request; name it with --also
          it goes only together with /srv/$1%s      | it can be removed only together with /srv/$1%s
          in a.yml, it is held by b.yml             | in a.yml, it was declared by b.yml
          it has changed since                      | it has changed since
          """)
  void rewordsWhyAThingStays(String stored, String plain) {
    assertThat(PlainWords.whyKept(stored)).isEqualTo(plain);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          the view lacks the changes of the task "a "b"" | the task "a "b"" has to run first
          the view lacks what the task "a" does to b:c | it needs b:c, which the task "a" has yet to install or change
          the view lacks the file system at /mnt | a check cannot show it the files in /mnt
          it may need a daemon, an address or more space than the view has | it may need a daemon, an address or more space than a check gives it
          no validator reads it, and app restarts or reloads with it | no validator reads it, and app restarts or reloads with it. If a program can test the file, name it in the task's argument "validate".
          """)
  void rewordsWhyAValidatorHasNoVerdict(String stored, String plain) {
    assertThat(shown("nginx -t: " + stored)).isEqualTo("nginx -t: " + plain);
  }

  @Test
  void keepsTheOutputOfAValidatorAndItsColon() {
    String output = ":\n    no lock: it is held by 12";

    assertThat(shown(ReasonWording.LACKS_THING.of("install", "nginx") + output))
        .isEqualTo(
            "it needs nginx, which the task \"install\" has yet to install or change" + output);
  }

  private static String shown(String detail) {
    return PlainWords.of(Diagnostic.warning(ValidationResult.OMISSION, Place.NONE, detail))
        .detail();
  }
}
