package dev.plumb.module.internal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebAnswersTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nginx 200 | 80 - nginx 301 | fine
          nginx 404 | 80 - nginx 401 | fine
          nginx 503 | 80 - nginx 503 | fine
          nginx 200 | 80 - caddy 200 | fine
          nginx 200 | 80 - nginx 500 | broken
          nginx 404 | 80 - nginx 502 | broken
          nginx 200 | 80 - nginx 504 | broken
          nginx 200 | 80 - nginx timeout | broken
          puma 200 | 80 - puma closed | broken
          puma 200 | 0 - puma deaf | broken
          puma 200 | 0 - puma deaf,0 - puma listens | remark
          puma 200 | '' | remark
          nginx 200 | 0 - nginx deaf | remark
          nginx 200 | 80 - nginx closed | remark
          nginx 200 | 80 - nginx 503 | remark
          nginx 200 | 80 - nginx 403 | remark
          nginx 200 | 81 - nginx 200 | remark
          nginx unasked | 80 - nginx unasked | remark
          """)
  void judgesALaterAnswer(String first, String later, String expected) {
    WebAnswers before = WebAnswers.parse("80 - " + first);

    WebAnswers.Site site = WebAnswers.parse(later.replace(',', '\n')).since(before).getLast();

    assertThat(site.isBroken() ? "broken" : before.remarkOn(site).isPresent() ? "remark" : "fine")
        .isEqualTo(expected);
  }
}
