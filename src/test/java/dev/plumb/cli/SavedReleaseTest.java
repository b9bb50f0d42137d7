package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An undo restores what a release has replaced, whatever else the destination has. */
@Tag("slow")
class SavedReleaseTest extends TeamFixture {

  SavedReleaseTest(@TempDir Path top) {
    super(top);
    Needs.programs("tar");
    sh("mkdir -p ~app/lib ~next/lib; echo good >~app/start; echo bad >~next/start");
  }

  private void assertUndoRestoresTheTree(String... tasks) {
    sh("tar -C ~next -cf ~next.tar .; cp -a ~app ~before");
    apply(tasks);
    assertThat(top.resolve("h/app/start")).hasContent("bad");

    plumb(0, "undo last");

    sh("diff -r --no-dereference ~before ~app");
    sh(
        "list() { cd $1; find . -printf '%p %m\\n' | sort; }; test \"$(list ~app)\" = \"$(list ~before)\"");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "unarchive: {src: ~next.tar, dest: ~app}",
        "unarchive: {src: ~next.tar, dest: ~app, remote_src: true}",
        "copy: {src: ~next/, dest: ~app, remote_src: true}",
        "synchronize: {src: ~next/, dest: ~app}"
      })
  void savesOnlyTheReplacedEntriesOfALargeTree(String task) {
    sh(
        """
        cd ~app; mkdir uploads; (cd uploads && touch $(seq 1001)); echo same | tee lib/same ../next/lib/same >lib/old
        cd ~next; mkdir 'new dir'; echo new | tee 'new dir/a' lib/added >lib/old
        """);

    assertUndoRestoresTheTree("other", task);
  }

  @Test
  void restoresModesLinksAndOddNamesThatAnArchiveHasReplaced() {
    sh(
        """
        cd ~app; mkdir 'a .'; echo x | tee mode 'back\\slash' >'a ./b'; ln -s start link; echo x >file
        cd ~next; mkdir 'a .'; echo x >mode; chmod 600 mode; chmod 700 lib; echo y | tee 'back\\slash' >'a ./b'; ln -s mode link; ln -s mode file
        """);

    assertUndoRestoresTheTree("unarchive: {src: ~next.tar, dest: ~app}");
  }

  @Test
  void restoresWhatASynchronizationHasDeleted() {
    sh("cd ~app; mkdir -p gone/deep; echo x | tee gone/deep/a >lib/b");

    assertUndoRestoresTheTree("synchronize: {src: ~next/, dest: ~app, delete: true}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"mkdir ~app/next; touch ~app/next/start", "true"})
  void restoresTheTopOfACopyBelowTheDestination(String before) {
    Needs.root();
    sh(before + "; find ~app -printf '%p %u\\n' | sort >~owners");
    apply("copy: {src: ~next, dest: ~app, remote_src: true, owner: nobody}");

    plumb(0, "undo last");

    sh("find ~app -printf '%p %u\\n' | sort | cmp - ~owners");
  }

  @Test
  void emptiesADestinationThatWasEmpty() {
    sh("rm -r ~app/*; touch ~next/lib/a");

    assertUndoRestoresTheTree("unarchive: {src: ~next.tar, dest: ~app}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "copy: {src: ~next/start, dest: ~app/start}",
        "unarchive: {src: ~next.tar, dest: ~app}"
      })
  void restoresAFileOfMoreThan100MiB(String task) {
    sh("truncate -s 101M ~app/start");

    assertUndoRestoresTheTree(task);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"copy: {src: ~next/, dest: ~app}", "unarchive: {src: ~next.tar, dest: ~app}"})
  void restoresAReplacedFileBesideManyNewOnes(String task) {
    sh("mkdir ~next/new; (cd ~next/new && touch $(seq 1001)); tar -C ~next -cf ~next.tar .");
    apply(task);

    assertThat(plumb(0, "undo last --partial")).contains("cannot take back");

    assertThat(top.resolve("h/app/start")).hasContent("good");
    assertThat(top.resolve("h/app/new/1001")).exists();
  }
}
