package dev.plumb.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.module.ModuleRegistry;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestorationRulesTest {

  private static FileState state(String lines) {
    FileState state = FileState.MISSING;
    for (String line : lines.split(";", -1)) {
      state = line.isEmpty() ? state : state.with(line);
    }
    return state;
  }

  /** The states are lines of file-state.sh. An interrupted run has noted none. */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # the run has left, the host has
          S 81a4 1 1;D new, S 8180 0 0;D old,   InSync
          S 81a4 1 1;D new, S 81a4 1 1;D new,   Needed
          S 81a4 1 1;D new, S 8180 0 0;D new,   Needed
          S 81a4 1 1;D new, S 81a4 0 0;D old,   Needed
          S 81a4 1 1;D new, S 8180 1 1;D old,   Needed
          S 81a4 1 1;D new, S 81a4 1 1;D other, Refused
          S 81a4 1 1;D new, S 81a0 1 1;D new,   Refused
          S 81a4 1 1;D new, S 81a4 1 2;D new,   Refused
          S 81a4 1 1;D new, S a1ff 1 1;L new,   Refused
          S 81a4 1 1;D new, '',                 Refused
          S 81a4 1 1;D new;X |user:7:r||, S 81a4 1 1;D new;X |user:8:r||, Refused
          '',               S 81a4 1 1;D new,   Refused
          S 41ed 0 0,       '',                 Needed
          interrupted,      S 81a4 1 1;D sent,  Needed
          interrupted,      S 81a4 1 1;D old,   Needed
          interrupted,      S 81a4 1 1;D other, Refused
          """)
  void restoresOnlyAFileThatNobodyElseHasChanged(String left, String now, String expected) {
    Optional<FileState> after =
        left.equals("interrupted") ? Optional.empty() : Optional.of(state(left));
    var probe =
        new FormerFile(
                "/srv/a",
                state("S 8180 0 0;D old"),
                after,
                Set.of("sent"),
                Set.of(),
                false,
                Optional.empty())
            .probe(new ModuleRegistry(List.of()));
    List<Exec> answers =
        List.of(Exec.Exited.of(0, now.replace(';', '\n'), ""), Exec.Exited.of(0, "", ""));

    assertThat(
            probe
                .read(answers.subList(0, probe.questions().size()))
                .map(outlook -> outlook.plan().getClass().getSimpleName()))
        .isEqualTo(Reading.of(expected));
  }

  @Test
  void knowsWhatGrantsAccess() {
    assertThat(
            List.of(
                "user",
                "database role",
                "account",
                "authorized key",
                "membership of",
                "htpasswd entry"))
        .allMatch(kind -> Thing.named("", kind, "a", true).grantsAccess());
    assertThat(
            "motd sudoers sudoers.d/a doas.conf authorized_keys2 authorized_principals .htpasswd pg_hba.conf polkit-1/rules.d/a"
                .split(" "))
        .filteredOn(file -> !Thing.line(RemotePath.of("/etc/" + file), "a", "a").grantsAccess())
        .containsExactly("motd");
  }
}
