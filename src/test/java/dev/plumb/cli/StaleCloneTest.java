package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ann has applied a commit that Bob has not fetched. Her repository is his remote. */
@Tag("slow")
class StaleCloneTest extends TeamFixture {

  StaleCloneTest(@TempDir Path top) {
    super(top);
  }

  private void fallBehind(String options) {
    sh("echo 'project: p%s' >>plumb.yml".formatted(top.getFileName()));
    commit();
    declare("copy: {dest: ~keys, content: old}");
    Project bob = cloned(options);
    apply("copy: {dest: ~keys, content: new}");
    at = bob;
    sh("git remote set-url origin ../ann");
  }

  @ParameterizedTest
  @CsvSource({"'', true", "--depth=1, true", "'', git commit -qm own --allow-empty"})
  void refusesEachTimeAndMovesNoReference(String options, String ownWork) {
    fallBehind(options);
    sh(ownWork + "; git show-ref --head >../references");

    assertThat(plumb(6, "apply site.yml --safe")).contains("newer than this checkout");
    assertThat(plumb(6, "apply site.yml --safe")).contains("newer than this checkout");

    assertThat(top.resolve("h/keys")).hasContent("new");
    sh("git show-ref --head | cmp - ../references; test ! -e .git/FETCH_HEAD");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "git remote remove origin",
        "git remote set-url origin ../missing",
        "git config remote.origin.uploadpack 'sleep 3600; :'",
        "git -C ../ann commit -q --amend -m rewritten"
      })
  void onlyWarnsIfTheRemoteDoesNotShowTheCommit(String situation) {
    fallBehind("");
    sh(situation);

    assertThat(plumb(0, "apply site.yml --safe")).contains("Checkout lacks an applied commit");
    assertThat(top.resolve("h/keys")).hasContent("old");
  }

  @Test
  void asksNeitherInACheckNorAfterAPull() {
    fallBehind("");
    sh("git config remote.origin.uploadpack 'touch ~asked; :'");

    plumb(2, "check site.yml");
    sh("git pull -q ../ann main");
    declare("copy: {dest: ~keys, content: third}");
    plumb(0, "apply site.yml --safe");

    assertThat(files()).containsExactly("keys");
  }
}
