package dev.plumb.protect.validate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.engine.event.ValidationResult;
import dev.plumb.protect.validate.ViewEntry.Edit;
import dev.plumb.protect.validate.ViewEntry.Gap;
import dev.plumb.protect.validate.ViewEntry.Source;
import dev.plumb.remote.Exec;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Judges {@code nginx -t} after a task with {@code no_log} has written a site. */
class JudgementTest {

  @SuppressWarnings("NullAway") // A verdict only passes its task on.
  private static Source task(boolean hidden) {
    return new Source(null, "task", new HostName("web"), hidden);
  }

  /** A result is a status and a message. */
  private static HostView view(String result) {
    HostView view = HostView.failed("killed");
    String[] parts = (result + " ").split(" ", 2);
    if (!result.equals("none")) {
      view.results().put(1, Exec.Exited.of(Integer.parseInt(parts[0]), "", parts[1]));
    }
    return view;
  }

  private static ValidatorVerdict verdict(HostView before, HostView after, List<Gap> gaps) {
    Edit site =
        new Edit(
            task(true),
            ViewEntry.Operation.WRITE,
            RemotePath.of("/etc/nginx/site"),
            List.of(),
            Bytes.EMPTY);
    return new Judgement(
            List.of(site, KnownProgram.NGINX.validator(task(false), "", List.of())), 1, gaps, after)
        .verdict(before);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # on the host, in the view, what the view lacks
          0,           0,                     '', PASSED
          1 bad,       0,                     '', PASSED
          0,           1 bad,                 '', FAILED
          0,           1,                     '', FAILED
          0,           255 bad,               '', FAILED
          1 bad,       1 worse,               '', FAILED
          0,           0 conflicting server name "a", '', FAILED
          1 a 7#7 b:3, 1 a 8#8 b:4,           '', EXISTING_ERROR
          0,           none,                  '', NOT_VALIDATED
          none,        1 bad,                 '', NOT_VALIDATED
          0,           124,                   '', NOT_VALIDATED
          0,           126,                   '', NOT_VALIDATED
          0,           127,                   '', NOT_VALIDATED
          0,           137,                   '', NOT_VALIDATED
          0,           1 Connection refused,  '', NOT_VALIDATED
          0,           1 No space left,       '', NOT_VALIDATED
          0,           0,              FILE /etc/nginx/other,  NOT_VALIDATED
          0,           0,              FILE /etc/nginx/a.key,  NOT_VALIDATED
          0,           0,              RESOURCE package nginx, NOT_VALIDATED
          0,           1 bad,          FILE /etc/nginx/a.key,  FAILED
          0,           1 bad,          FILE /etc/other,        FAILED
          0,           1 bad,          COMMAND a,              FAILED
          0,           1 no such file, COMMAND a,              NOT_VALIDATED
          0,           1 no such file, PACKAGE a,              NOT_VALIDATED
          0,           1 no such file, START other,            NOT_VALIDATED
          0,           1 no such file, START nginx,            FAILED
          0,           1 getpwnam ann, ACCOUNT ann,            NOT_VALIDATED
          0,           1 getpwnam ann, ACCOUNT bob,            FAILED
          """)
  void claimsOnlyWhatTheViewProves(
      String before, String after, String gap, ValidationResult.Kind expected) {
    String[] parts = gap.split(" ", 2);
    List<Gap> gaps =
        gap.isEmpty()
            ? List.of()
            : List.of(new Gap(task(false), Gap.Kind.valueOf(parts[0]), parts[1]));

    assertThat(verdict(view(before), view(after), gaps).result()).isEqualTo(expected);
  }

  @Test
  void passesNothingOnAFileSystemThatTheViewLacks() {
    HostView after = view("0");
    after.omitted().add("/etc/nginx");

    assertThat(verdict(view("0"), after, List.of()).result())
        .isEqualTo(ValidationResult.Kind.NOT_VALIDATED);
  }

  @Test
  void hidesOutputThatMayQuoteASecret() {
    assertThat(verdict(view("0"), view("1 bad"), List.of()).source().hidden()).isTrue();
    assertThat(
            HostView.lines(
                Exec.Exited.of(1, "whole\n" + "x".repeat(HostView.OUTPUT_LIMIT - 6), "")))
        .containsExactly("whole");
  }
}
