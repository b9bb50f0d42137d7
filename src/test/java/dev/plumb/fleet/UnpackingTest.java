package dev.plumb.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.plumb.engine.files.TarWriter;
import dev.plumb.value.Content;
import dev.plumb.value.FileMode;
import dev.plumb.value.FileTree;
import dev.plumb.value.FileTree.Entry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A worker, a host's tar and a host without tar unpack the same tree from what plumb writes. */
class UnpackingTest {

  private static final String LONG = "long/" + "n".repeat(120);
  private static final List<Entry> TREE =
      List.of(
          new Entry.Folder("empty"),
          new Entry.Folder("long"),
          new Entry.File(LONG, Content.utf8("x".repeat(513)), new FileMode(0750)),
          new Entry.File("-a b\\c ", Content.utf8(""), new FileMode(0400)),
          new Entry.Link("link", LONG));

  @TempDir private Path folder;

  private static byte[] gzip(List<Entry> entries) throws IOException {
    ByteArrayOutputStream archive = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(archive)) {
      TarWriter.write(new FileTree("tree", entries), true, out);
    }
    return archive.toByteArray();
  }

  private void assertTree() throws IOException {
    assertThat(folder.toFile().list())
        .filteredOn(name -> !name.equals(".header"))
        .containsExactlyInAnyOrder("empty", "long", "-a b\\c ", "link");
    assertThat(folder.resolve("empty")).isEmptyDirectory();
    assertThat(folder.resolve("link")).isSymbolicLink().hasContent("x".repeat(513));
    assertThat(Files.getAttribute(folder.resolve(LONG), "unix:mode")).isEqualTo(0100750);
    assertThat(Files.getAttribute(folder.resolve("-a b\\c "), "unix:mode")).isEqualTo(0100400);
  }

  @Test
  void unpacksOnAWorker() throws IOException {
    BundleStore.extract(gzip(TREE), folder);

    assertTree();
  }

  @ParameterizedTest
  @ValueSource(strings = {"untar -xpf", "untar_with_dd"})
  void unpacksOnAHost(String command) throws Exception {
    String functions = Files.readString(Path.of("src/main/resources/dev/plumb/remote/untar.sh"));
    Process shell =
        new ProcessBuilder("sh", "-c", functions + "gzip -d | " + command)
            .directory(folder.toFile())
            .start();
    try (OutputStream in = shell.getOutputStream()) {
      in.write(gzip(TREE));
    }

    assertThat(shell.errorReader().lines()).isEmpty();
    assertThat(shell.waitFor()).isZero();
    assertTree();
  }

  @Test
  void writesNothingOutsideAWorkersDirectory() throws IOException {
    Path inside = Files.createDirectory(folder.resolve("inside"));
    Content text = Content.utf8("x");

    for (List<Entry> entries :
        List.of(
            List.<Entry>of(new Entry.File("../out", text, false)),
            List.<Entry>of(new Entry.Link("up", ".."), new Entry.File("up/out", text, false)))) {
      assertThatThrownBy(() -> BundleStore.extract(gzip(entries), inside))
          .isInstanceOf(IOException.class);
    }
    assertThat(folder.resolve("out")).doesNotExist();
  }
}
