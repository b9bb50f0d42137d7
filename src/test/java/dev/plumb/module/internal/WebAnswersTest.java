package dev.plumb.module.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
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
          nginx 200 | 80 - nginx 401 | fine
          nginx 403 | '' | fine
          nginx 200 | 80 - nginx 500 | broken
          nginx 404 | 80 - nginx 502 | broken
          nginx 200 | 80 - nginx 504 | broken
          nginx 200 | 80 - nginx timeout | broken
          puma 200 | 80 - puma closed | broken
          puma 200 | 0 - puma deaf | broken

          puma 200 | '' | remark
          nginx 200 | 0 - nginx deaf | remark
          nginx 200 | 80 - nginx closed | remark
          nginx 200 | 80 - nginx 503 | remark
          nginx 200 | 80 - nginx 403 | remark
          nginx 200 | 81 - nginx 200 | remark
          nginx 200 | 80 - nginx 301:loop | broken
          nginx 200 | 80 - nginx 301:possible_loop | remark
          nginx 301:possible_loop | 80 - nginx 301:possible_loop | fine
          nginx 200 | 80 - nginx 403:no_page | remark
          haproxy 200 | 80 - haproxy 503:no_server | remark
          nginx unasked | 80 - nginx unasked | remark
          """)
  void judgesALaterAnswer(String first, String later, String expected) {
    WebAnswers before = parse("80 - " + first);

    WebAnswers.Site site = parse(later).since(before).getLast();

    assertThat(site.isBroken() ? "broken" : before.remarkOn(site).isPresent() ? "remark" : "fine")
        .isEqualTo(expected);
  }

  @Test
  void takesSilenceAtAnotherPathForALongPoll() {
    WebAnswers.Site poll = WebAnswers.Site.of(80, "", "/events", "nginx", "/events", "timeout");

    assertThat(List.of(poll.works(), poll.isBroken())).containsExactly(true, false);
  }

  private static WebAnswers parse(String lines) {
    List<String[]> all =
        Stream.of(lines.split(","))
            .map(line -> line.split(" "))
            .filter(words -> words.length == 4)
            .toList();
    Function<String, Set<String>> values =
        key ->
            all.stream()
                .filter(words -> words[2].equals(key))
                .map(words -> words[3])
                .collect(Collectors.toSet());
    return new WebAnswers(
        all.stream()
            .filter(words -> !words[0].equals("0"))
            .map(words ->
                WebAnswers.Site.of(
                    Integer.parseInt(words[0]),
                    words[1].replace("-", ""),
                    "/",
                    words[2],
                    "/",
                    words[3]))
            .toList(),
        all.stream()
            .filter(words -> words[3].equals("deaf"))
            .map(words -> words[2])
            .collect(Collectors.toSet()),
        values.apply("open"),
        values.apply("setup"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          80 - caddy 308,0 - open 80 | false
          0 - open 80 | false
          80 - caddy 404,0 - open 80 | true
          80 - nginx 200,0 - open 80 | true

          0 - open 81 | true
          """)
  void missesNoSiteWhosePortAnotherProgramHasTakenOver(String later, boolean warns) {
    WebAnswers before = parse("80 shop.test nginx 200");

    assertThat(
            parse(later).since(before).stream().anyMatch(site -> before.remarkOn(site).isPresent()))
        .isEqualTo(warns);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nginx 200,0 - setup nginx=1 | nginx 403:no_page,0 - setup nginx=1 | true
          haproxy 200,0 - setup haproxy=1 | haproxy 503:no_server,0 - setup haproxy=1 | true
          nginx 200,0 - setup nginx=1 | nginx 403:no_page,0 - setup nginx=2 | false
          nginx 200,0 - setup nginx=1 | nginx 404,0 - setup nginx=1 | false
          nginx 403:no_page,0 - setup nginx=1 | nginx 404:no_page,0 - setup nginx=1 | false
          nginx 200 | nginx 404:no_page | false
          haproxy 200,0 - setup haproxy=1 | haproxy 503,0 - setup haproxy=1 | false
          haproxy 200,0 - setup haproxy=1 | haproxy 503:no_server,0 - setup haproxy=2 | false
          """)
  void blamesNoChangeOfRoutesAndNoApplication(String first, String later, boolean isLost) {
    WebAnswers now = parse("80 - " + later);

    assertThat(now.hasLost(now.sites().getFirst(), parse("80 - " + first))).isEqualTo(isLost);
  }
}
