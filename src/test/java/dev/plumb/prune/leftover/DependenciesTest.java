package dev.plumb.prune.leftover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.module.Resource;
import dev.plumb.restore.PathThings;
import dev.plumb.restore.Thing;
import dev.plumb.value.Content;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DependenciesTest {

  /** Reads "KIND:NAME", "PATH" or "LINK>TARGET". ~ is systemd's directory. */
  @SuppressWarnings("NullAway") // No rule asks the owner's host.
  private static Candidate leftover(String text) {
    String[] parts = text.replace("~", "/etc/systemd/system/").split("[:>]", 2);
    String kind =
        parts[0]
            .replace("running", Resource.RUNNING_SERVICE)
            .replace("enabled", Resource.ENABLED_SERVICE);
    Thing thing =
        text.contains(":")
            ? Thing.named("module", kind, parts[1], true)
            : PathThings.of(RemotePath.of(parts[0]), Content.utf8(""));
    return Candidate.foreign(
        null,
        text.contains(">") ? thing.with("link " + parts[1]) : thing,
        Optional.empty(),
        List.of());
  }

  private static Stream<Thing> removed(Stream<Candidate> all) {
    return Dependencies.settle(all.toList()).stream().filter(Candidate::goes).map(Candidate::now);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          /srv/a/b/c,          /srv/a/b /srv/a
          /srv/link>a,         /srv/a
          running:a.service,   ~a.service enabled:a.service ~a.service.d/b.conf
          enabled:a@1.service, ~a@.service
          running:a.timer,     ~a.timer ~a.service
          ~a.socket,           ~a.service running:a.service
          ~a.path,             ~a.service
          """)
  void keepsWhatARemainingThingNeeds(String kept, String needed) {
    Stream<Candidate> others =
        Stream.of((needed + " /srv/other").split(" ")).map(DependenciesTest::leftover);

    assertThat(removed(Stream.concat(Stream.of(leftover(kept).keptBy(KeepRule.CHANGED)), others)))
        .map(Thing::name)
        .containsExactly("/srv/other");
  }

  @Test
  void removesEachThingBeforeWhatItNeeds() {
    List<Candidate> ordered =
        Stream.of(
                "running:a@1.service job:a /a>b /srv/a/b /srv/a ~a@.service user:a group:a package:a"
                    .split(" "))
            .map(DependenciesTest::leftover)
            .toList();

    assertThat(removed(ordered.reversed().stream()))
        .isEqualTo(ordered.stream().map(Candidate::now).toList());
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          /etc/crontab:/srv/a/b, /srv/ab /srv/a/c
          /etc/crontab:/srv/a/,  /srv/ab
          /etc/crontab:/srv/a/x, /srv/ab /srv/a/c /srv/a/b
          /srv/ab:/srv/a,        /srv/ab /srv/a/c /srv/a/b /srv/a
          /etc/crontab:/srv/ab /srv/ab:/srv/a/b, /srv/a/c
          """)
  void keepsWhatARemainingFileNames(String found, String expected) {
    Set<String> paths = Set.of("/srv/a", "/srv/a/b", "/srv/a/c", "/srv/ab");
    List<Candidate> all = new ArrayList<>(paths.stream().map(DependenciesTest::leftover).toList());
    Mentions mentions = new Mentions(paths);
    mentions.add(List.of(found.split(" ")));
    mentions.apply(all);

    assertThat(removed(all.stream())).map(Thing::name).containsExactly(expected.split(" "));
  }

  @Test
  void keepsEvenANamedThingForAFirmReason() {
    Candidate named = leftover("/srv/a").namedBy(List.of("/srv/*"));

    assertThat(KeepRule.values())
        .filteredOn(rule -> !named.keptBy(rule, "", "").goes())
        .extracting(KeepRule::name)
        .containsExactlyInAnyOrder(
            """
            DECLARED_ELSEWHERE NEEDED TOGETHER OTHER_CONNECTION CHANGED OTHER_CONTENT UNKNOWN_CONTENT
            NOT_REMOVABLE SECRET_TEXT UNREADABLE REFUSED OWN_LOGIN HOME_OF_REMOVED FORGOTTEN
            """
                .split("\\s"));
  }

  @Test
  void takesNothingForDriftThatTheProjectMayDeclare() {
    assertThat(KeepRule.values())
        .filteredOn(KeepRule::mayBeDeclared)
        .extracting(KeepRule::name)
        .containsExactlyInAnyOrder(
            """
            TASK_NOT_RUN IN_WRITTEN_TREE UNCHECKED_PLAYBOOK PLAY_LEFT NEWER_COMMIT UNKNOWN_AGE
            OTHER_HOLDER FORMER_HOLDER OLDER_PLUMB LOST_RUN DECLARED_ELSEWHERE LOGIN_UNKNOWN
            """
                .split("\\s"));
  }
}
